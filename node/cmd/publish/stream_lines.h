/* stream_lines: cuts a stream with one message in each line into parts, each of which can be published like a file. Pure. */
#ifndef NODE_STREAM_LINES_H
#define NODE_STREAM_LINES_H

#include "node/formats/json/jsontree.h"
#include "node/formats/text/encoding.h"
#include "node/formats/text/input.h"

#define STREAM_LINE_BYTES_MAX (16 * 1024 * 1024)

enum stream_kind {
    STREAM_BLANK,
    STREAM_VALUES,
    STREAM_STIX,
    STREAM_MISP,     /* one event */
    STREAM_BROKEN,   /* one line of faulty JSON; it is a part of its own, so that the following lines do not fail with it */
    STREAM_TOO_LONG, /* one line; its text is not kept */
    STREAM_CUT,      /* a last line of values without a line end: its writer may have died inside a value */
    STREAM_HEADING   /* a heading line, which in a file would set the marking or the kind of the lines after it */
};

/* Consecutive lines of one kind. */
struct stream_part {
    enum stream_kind kind;
    enum intake_format format;
    struct bytes text; /* valid until the next stream_lines_feed */
    uint64_t lines;
};

struct stream_lines {
    struct encoding encoding;  /* the caller may set its name before the first chunk */
    enum intake_format format; /* of all lines; INTAKE_AUTO: each line shows its own */
    enum tlp tlp;              /* the least label of all lines; a heading that says no more is a comment */
    struct buf text;
    size_t taken;                        /* the bytes at the start of `text` that were published */
    size_t open;                         /* where in `text` the line without an end begins */
    uint64_t dropped;                    /* the bytes of the first waiting line that were not kept */
    uint64_t lines_before, bytes_before; /* in the stream, before the first waiting line */
    bool ended;
    struct jsontree tree;
};

enum err stream_lines_init(struct stream_lines *lines, enum intake_format format, enum tlp tlp);
void stream_lines_free(struct stream_lines *lines);

/* An empty chunk is the end of the stream. ERR_MEMORY. */
enum err stream_lines_feed(struct stream_lines *lines, struct bytes chunk);
/* The size of the whole lines that wait. */
size_t stream_lines_waiting(const struct stream_lines *lines);
/* Has a line begun whose end has not come? */
bool stream_lines_unended(const struct stream_lines *lines);

/* Finds the next part, of at most `lines_max` lines. False: no whole line waits. The part waits until stream_lines_take. */
bool stream_lines_next(struct stream_lines *lines, uint64_t lines_max, struct stream_part *out);
void stream_lines_take(struct stream_lines *lines, const struct stream_part *part);

#endif
