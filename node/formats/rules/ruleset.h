/* ruleset: joins the rules of several authors into one file for a sensor. A rule that is broken, or that may never enter, is left
   out with its reason. Of rules with the same name, id or sid, the first keeps it: this agency's, then by author. The others get
   one that stays the same from export to export. Pure. */
#ifndef NODE_RULESET_H
#define NODE_RULESET_H

#include "node/formats/markings/markrefs.h"
#include "node/formats/rules/rule.h"

struct ruleset_entry {
    struct bytes author, id, pattern;
    struct bytes conditions; /* of use, as one line */
    struct markrefs_label label;
    bool own;

    struct buf text;  /* as it stands in the file */
    struct buf names; /* of the YARA rules that `text` should define, each ended by a line feed */
    struct rule_fault fault;
    bool repeats, renamed; /* repeats: an earlier entry has the same pattern */
};
static inline bool ruleset_entry_written(const struct ruleset_entry *entry) {
    return entry->fault.kind == RULE_FITS && !entry->repeats;
}

/* Zero-initialise all but the first two members. */
struct ruleset {
    enum rule_language language;
    bool any_setting; /* as for suricata_fits */
    struct ruleset_entry *entries;
    size_t count, capacity;
    struct arena arena;
};
void ruleset_free(struct ruleset *set);

/* Copies the first members of `entry`. ERR_MEMORY. */
enum err ruleset_add(struct ruleset *set, const struct ruleset_entry *entry);
/* Orders the entries, and gives each its text or its fault. The caller may then add the faults that the sensor's own program finds.
   ERR_MEMORY. */
enum err ruleset_join(struct ruleset *set);
void ruleset_put(struct buf *out, const struct ruleset *set);

#endif
