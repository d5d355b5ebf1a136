/* report: a running text becomes a table of its indicators, under the label that the text gives itself. Every door that
   takes prose reads it here. Pure. */
#ifndef NODE_REPORT_H
#define NODE_REPORT_H

#include "node/formats/markings/textlabel.h"
#include "node/formats/table/untaken.h"
#include "node/formats/text/input.h"
#include "node/formats/values/extract.h"

struct report_row {
    enum observable_kind kind;
    bool defanged;
    enum extract_aside aside;
    enum tlsprint print;
    size_t at, value_size, sentence_size; /* in `texts`, where the sentence follows the value */
};

/* The caller may set the first five fields and a label to begin with, zeroes the others, and calls report_free. */
struct report {
    bool all;       /* the table also has the values that were set aside */
    bool forwarder; /* it also has those of whoever has forwarded a mail, which `all` leaves out */
    bool converted; /* the text has come through textfile.h, which reads web pages; otherwise one is refused */
    /* Is the value known to be harmless? It is then only counted. Null: none is. */
    bool (*harmless)(void *context, struct observable value, struct bytes text);
    void *context;

    struct textlabel label;
    struct report_row *rows; /* each value once, in the order of the text */
    size_t count, capacity;
    struct buf texts;
    uint64_t taken, harmless_count, aside[EXTRACT_ASIDE_COUNT]; /* every value is counted in one of these */
    struct untaken untaken;
    char reason[INTAKE_REASON_BYTES];
};

/* ERR_FORMAT, with `reason`: it is a web page, or a line with a value is not UTF-8. ERR_MEMORY. */
enum err report_read(struct report *report, struct bytes text);
void report_free(struct report *report);

bool report_takes(const struct report *report, const struct report_row *row);
struct bytes report_value(const struct report *report, const struct report_row *row);
struct bytes report_sentence(const struct report *report, const struct report_row *row);

/* Writes the values that are taken as CSV, with their sentences if asked. A label above TLP:CLEAR gets the column "marking". */
void report_table(struct buf *out, const struct report *report, bool sentences);

#endif
