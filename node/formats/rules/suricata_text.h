/* suricata_text: Suricata's rules, read as Suricata 7 reads them. The check knows its keywords and the common mistakes; only
   Suricata itself can say that a rule loads with a given configuration. Pure. */
#ifndef NODE_SURICATA_TEXT_H
#define NODE_SURICATA_TEXT_H

#include "node/formats/rules/rule.h"

/* Views into the line. */
struct suricata_rule {
    struct bytes line;
    struct bytes header[7]; /* action, protocol, addresses, ports, direction, addresses, ports */
    struct bytes options;
    struct bytes msg, sid_text;
    uint32_t sid;
    struct textlabel label; /* of its msg and metadata */
};

/* Is some line a rule? */
bool suricata_likely(struct bytes head);
/* Cuts the next line off `text`, together with those that a backslash joins to it, and adds their number to *lines. */
void suricata_line(struct buf *out, struct bytes *text, uint64_t *lines);

/* Reads the form of a rule. */
bool suricata_read(struct suricata_rule *out, struct bytes line, struct rule_fault *fault);
/* May it enter a sensor's file? `any_setting`: also with variables and protocols that Suricata's own configuration lacks. */
bool suricata_fits(const struct suricata_rule *rule, bool any_setting, struct rule_fault *fault);
/* Can these rules do no more than raise alerts? One that drops, rejects, or clears a bit that other rules read can do more. What
   suricata_fits keeps out of every file is not looked at. */
bool suricata_only_alerts(struct bytes text);
/* Appends what the rules' addresses, contents and expressions spell, for a search for values: escapes are undone, and the lengths
   within a DNS name become dots. */
void suricata_spelled(struct buf *out, struct bytes text);
/* Writes it as one line, with this sid. */
void suricata_put(struct buf *out, const struct suricata_rule *rule, uint32_t sid);

#endif
