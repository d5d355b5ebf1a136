/* case_sync: keeps the rows of cases equal at all nodes of the agency. Rows travel over the link only, never through a log.
   Changes are sent at once. Afterwards, and when a link opens, two nodes compare
   checksums and send each other the buckets that differ, which also repairs whatever a crash or a restore has lost.
   The table of tags goes the same way in messages of its own. gossip/AGENCY.md 5 */
#ifndef NODE_CASE_SYNC_H
#define NODE_CASE_SYNC_H

#include "crypto/agency.h"
#include "node/engine/holdings/own_records/case_rows.h"
#include "node/engine/base/runtime/module.h"

#define CASE_SUMS_TYPE  "comity-case-sums"
#define CASE_ROWS_TYPE  "comity-case-rows"
#define TAG_SUMS_TYPE   "comity-tag-sums"
#define TAG_ROWS_TYPE   "comity-tag-rows"
#define CASE_PART_BYTES (7 * 1024)

struct case_sums {
    bool asks; /* the recipient answers with its own sums */
    struct bytes sums;
};
SCHEMA_FOR(case_sums);

/* A piece of a bundle of rows, which has `size` bytes in all. */
struct case_part {
    uint64_t bundle, offset, size;
    struct bytes text;
};
SCHEMA_FOR(case_part);

/* The exchange with one other node. Times are monotonic. */
struct case_sibling {
    /* the case rows up to this number were sent to the sibling, or are left until the two nodes next compare checksums */
    uint64_t sent;
    /* while `repairing`: the case rows up to this number were sent again if the two nodes' checksums of their bucket differ */
    uint64_t repaired;
    bool differs[CASE_SUMS];
    bool linked, repairing;
    bool compares;      /* the checksums of the case rows are to be sent to the sibling once no row has changed for a while */
    uint64_t repair_ms; /* rows that differ between the two nodes are not sent again before this time */
    /* the pause between two rounds of sending differing rows again; it doubles while the nodes' rows still differ */
    uint64_t pause_ms;
    uint64_t dial_ms;
    uint64_t equal_at;  /* 1 + cases_changes when both nodes last had the same rows; 0: not since the start */
    uint64_t behind_ms; /* since when the node is not known to have this node's rows; 0: it has them */
    struct buf out, in;
    uint64_t out_bundle, out_offset, in_bundle;
};

struct case_sync {
    struct case_sibling siblings[AGENCY_NODES_MAX]; /* in the order of the agency's nodes */
    uint64_t changes, changed_ms;                   /* cases_changes at the last round, and when it last rose */
};
MODULE_STATE(case_sync);
MODULE_STATE_AS(tag_sync, case_sync);

enum err case_sync_load(struct engine *engine);
void case_sync_free(struct engine *engine);
void case_sync_work(struct engine *engine);
void case_sync_matters(struct engine *engine, const struct matter_visitor *visitor);
statement_handler case_sums_take, case_part_take;

#endif
