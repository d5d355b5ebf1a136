/* rule: a detection rule in YARA, Sigma or Suricata. It travels as a STIX indicator of that pattern type, and no value in it is an
   indicator. Pure. */
#ifndef NODE_RULE_H
#define NODE_RULE_H

#include "gossip/records/item.h"
#include "node/base/budget.h"
#include "node/formats/json/jsontree.h"
#include "node/formats/markings/textlabel.h"

#define RULE_BYTES_MAX (512 * 1024)
#define RULE_WHY_BYTES 200
#define RULE_TOO_SLOW  "reading it takes too long"

/* The numbers are in requests. */
enum rule_language { RULE_NONE, RULE_YARA, RULE_SIGMA, RULE_SURICATA };
const char *rule_language_name(enum rule_language language); /* its pattern_type */

/* A format of `comity export`. */
struct rule_format {
    const char *name, *summary;
    enum rule_language language;
};
extern const struct rule_format rule_formats[]; /* ends with one without a name */
const struct rule_format *rule_format_find(const char *name);

/* What keeps a rule out of a sensor's file. */
struct rule_fault {
    enum {
        RULE_FITS,
        RULE_BROKEN,
        RULE_NEVER /* it would switch other rules off, or use files or programs */
    } kind;
    char why[RULE_WHY_BYTES];
};
/* Keeps the first fault, and returns false. */
bool rule_broken(struct rule_fault *fault, const char *format, ...) __attribute__((format(printf, 2, 3)));
bool rule_never(struct rule_fault *fault, const char *why);
/* For "%.*s": the beginning of a foreign text. */
#define RULE_QUOTE(text) (int)((text).size < 60 ? (text).size : 60), (text).size > 0 ? (const char *)(text).data : ""

struct rule {
    enum rule_language language;
    struct bytes name, pattern; /* in the tree */
};
/* Is the item a rule? Snort's count as Suricata's. Clears the tree if it has to read the item. */
bool rule_of_item(struct rule *out, struct jsontree *tree, const struct item *item);

/* Adds the labels in a rule's comment or description, also as `tlp = "amber"`, `tlp.amber` and `tlp amber`. */
void rule_label_read(struct textlabel *label, struct bytes text);

/* Cuts the next line off `text`, and returns it without its end. */
struct bytes rule_line(struct bytes *text);
struct bytes rule_trim(struct bytes text);
/* Is `word` one of the words of `list`, in any case? They are separated by blanks. */
bool rule_word_in(struct bytes word, const char *list);

#endif
