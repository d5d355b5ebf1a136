/* explain: describes a record field by field, for people who inspect a file: each field's position, name and value, up to the first
   invalid field. It uses the same tables as the decoders (gossip/codec/schema.h). Pure. */
#ifndef NODE_EXPLAIN_H
#define NODE_EXPLAIN_H

#include "gossip/codec/schema.h"

#define EXPLAIN_DEPTH_MAX  8
#define EXPLAIN_NAME_BYTES 160

struct explain {
    struct buf *out;               /* lines: "   at  name  value" */
    const uint8_t *start;          /* of the file: places are counted from here */
    char path[EXPLAIN_NAME_BYTES]; /* of the record: "card.chain[0]" */
    bool wrong;                    /* `problem` names the field and why */
    char problem[512];
};

/* Takes a record from the front of `text`, which is left behind it. False: something is wrong, and said. */
bool explain_record(struct explain *explain, const char *name, const struct schema *schema, struct bytes *text);
/* One line; `value` is made safe for a terminal by who prints it. */
void explain_line(struct explain *explain, const uint8_t *at, const char *name, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* Notes what is wrong, unless something was before. Returns false. */
bool explain_wrong(struct explain *explain, const uint8_t *at, const char *name, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* The names of what follows begin with this; returns the length to go back to with explain_leave. */
size_t explain_enter(struct explain *explain, const char *name);
void explain_leave(struct explain *explain, size_t length);
/* The first bytes in hexadecimal, and how many there are. */
void explain_bytes(struct buf *out, struct bytes value);

#endif
