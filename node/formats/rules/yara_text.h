/* yara_text: YARA's source, as far as is needed to cut a file into rules and to join rules of several authors into one file.
   Whether a rule is valid, only YARA's compiler can say. Pure. */
#ifndef NODE_YARA_TEXT_H
#define NODE_YARA_TEXT_H

#include "node/formats/rules/rule.h"

#define YARA_NAME_BYTES_MAX 128
#define YARA_IMPORTS_MAX    32

/* Views into the source. */
struct yara_rule {
    struct bytes text;      /* from its first word to its closing brace */
    struct bytes name;      /* empty: this is something else, and `fault` says what */
    struct bytes head;      /* tags and meta */
    struct bytes condition; /* up to the closing brace */
    bool hidden, global;    /* hidden: private */
    bool includes;
    const char *fault; /* null: none */
    size_t stamp;      /* for yara_alone */
};

struct yara_source {
    struct yara_rule *rules; /* in their order */
    size_t count, capacity;
    struct yara_rule **by_name;
    struct buf globals; /* size_t: their indexes */
    struct bytes imports[YARA_IMPORTS_MAX];
    size_t import_count;
    struct textlabel label; /* of the comments between the rules */
    struct budget *budget;  /* once it is spent, what is written of this source is incomplete */
};

/* Does the text begin like YARA? */
bool yara_likely(struct bytes head);
/* Is the text nothing but comments, with a rule in them? */
bool yara_disabled(struct bytes head);
/* A broken rule ends where the next one begins. ERR_MEMORY. Free it in any case. */
enum err yara_read(struct yara_source *out, struct bytes text, struct budget *budget);
void yara_free(struct yara_source *source);

/* Writes one rule so that it compiles alone: after its imports, the global rules and the rules that it uses, which become private.
   Adds the labels of all these. */
bool yara_alone(struct buf *out, struct yara_source *source, size_t index, struct textlabel *label, struct rule_fault *fault);

/* Can the source stand in a file with others? */
bool yara_fits(const struct yara_source *source, struct rule_fault *fault);
/* Writes such a source, its rules under these names. It refers to none but its own rules, and its global ones bind only those. */
void yara_put(struct buf *out, const struct yara_source *source, const struct bytes *names);

#endif
