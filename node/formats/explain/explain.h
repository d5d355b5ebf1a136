/* explain: describes a record field by field, for people who inspect a file: each field's position, name and value, up to the first
   invalid field. It uses the same tables as the decoders (gossip/codec/schema.h). Pure. */
#ifndef NODE_EXPLAIN_H
#define NODE_EXPLAIN_H

#include "gossip/codec/schema.h"

#define EXPLAIN_DEPTH_MAX  8
#define EXPLAIN_NAME_BYTES 160

struct explain {
    struct buf *out;               /* receives lines of offset, name and value */
    const uint8_t *start;          /* start of the file: offsets count from here */
    char path[EXPLAIN_NAME_BYTES]; /* position of the current record within the records that enclose it, such as "card.chain[0]" */
    bool wrong;                    /* an invalid field was found; `problem` names it and the reason */
    char problem[512];
};

/* Describes the record at the front of `text`, and advances `text` past it. False: the record is invalid, and `problem` says
   why. */
bool explain_record(struct explain *explain, const char *name, const struct schema *schema, struct bytes *text);
/* Writes one line of the description: a field's offset, name and value. The caller that prints it must escape the value for a
   terminal. */
void explain_line(struct explain *explain, const uint8_t *at, const char *name, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* Records why the data being decoded is invalid at the field `name`, unless an earlier problem was recorded. Always returns false,
   so that the caller can return the result. */
bool explain_wrong(struct explain *explain, const uint8_t *at, const char *name, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* Enters a nested record of the file being described: appends `name` to the path that is printed with each following field. Returns
   the path's previous length, which explain_leave restores. */
size_t explain_enter(struct explain *explain, const char *name);
void explain_leave(struct explain *explain, size_t length);
/* Appends the first bytes in hexadecimal, and the total size. */
void explain_bytes(struct buf *out, struct bytes value);

#endif
