/* metrics: the numbers that a monitoring system reads: families of samples, as the engine sends them over the control socket and as
   Prometheus reads them (text format 0.0.4). Pure.
   In MessagePack: an array of rows, each a family [type uint, name str, help str] or, after its family, a sample [suffix str,
   [[label str, value str]...], value uint, decimals uint]. Names and labels are our own, a-z 0-9 and _. Label values come from
   small sets (rules, roles, petnames of pinned agencies, names of hooks and of some subscriptions), never from an object. */
#ifndef NODE_METRICS_H
#define NODE_METRICS_H

#include "gossip/codec/schema.h"
#include "node/base/histogram.h"

enum metric_type { METRIC_GAUGE = 1, METRIC_COUNTER = 2, METRIC_HISTOGRAM = 3 };
#define METRIC_LABELS_MAX 4

/* --- writing; zero-initialise, and release `rows` --- */
struct metrics {
    struct buf rows;
    uint32_t count;
};

void metrics_family(struct metrics *out, enum metric_type type, const char *name, const char *help);
/* Samples of the family that was begun last; `label` may be null, then there is none. */
void metrics_put(struct metrics *out, const char *label, const char *label_value, uint64_t value);
/* value / 10^decimals */
void metrics_put_decimals(struct metrics *out, uint64_t value, unsigned decimals);
void metrics_put_histogram(struct metrics *out, const struct histogram *histogram);
/* A family of one sample without labels. */
void metrics_one(struct metrics *out, enum metric_type type, const char *name, const char *help, uint64_t value);
/* Appends all rows as one array. */
void metrics_pack(struct buf *out, const struct metrics *figures);

/* --- reading: views into the input --- */
struct metric_label {
    struct bytes name, value;
};
struct metric {
    enum metric_type type;
    struct bytes name, help; /* of its family */
    bool family;             /* this row starts a family: the fields below are not set */
    struct bytes suffix;
    struct schema_list label_list; /* the packed form of `labels` */
    struct metric_label labels[METRIC_LABELS_MAX];
    size_t label_count;
    uint64_t value;
    unsigned decimals;
};
struct metrics_reader {
    struct pack_reader reader;
    uint32_t left;
    struct metric last;
};
struct metrics_reader metrics_reader_of(struct bytes packed);
/* ERR_NOT_FOUND at the end, ERR_FORMAT. */
enum err metrics_next(struct metrics_reader *reader, struct metric *out) MUST_USE;

/* The sum of a family's samples without a suffix, or of those with this label (null: all); false when there is none. */
bool metrics_sum(struct bytes packed, const char *name, const char *label, const char *label_value, uint64_t *out);

/* Appends the families in Prometheus' text format. ERR_FORMAT, ERR_MEMORY. */
enum err metrics_expose(struct buf *out, struct bytes packed) MUST_USE;

#endif
