/* verdict_told: a verdict as the engine tells it, and as commands, feeds and the console print it. Pure. */
#ifndef NODE_VERDICT_TOLD_H
#define NODE_VERDICT_TOLD_H

#include "gossip/codec/schema.h"
#include "node/assess/verdict.h"

struct json_out;

/* The final reply to a request for a value. */
struct told_verdict {
    uint64_t count; /* objects found; ASK_VERDICT: readings of the value that have a verdict */
    struct value_verdict verdict;
    unsigned score; /* 0 to 100; only ASK_VERDICT computes it */
};
SCHEMA_FOR(told_verdict);

/* Writes the members "verdict" and "verdict_reason" into an open JSON object; nothing for VERDICT_UNREPORTED. */
void verdict_json(struct json_out *json, enum verdict_reason reason);
/* Like verdict_json, followed by "verdict_reasons" (those of all reports) and, if there is one, "verdict_detail". */
void value_verdict_json(struct json_out *json, const struct value_verdict *verdict);
/* Appends the deciding reason for people, safe for a terminal: "it is on the never-block list popular-names". */
void value_verdict_why(struct buf *out, const struct value_verdict *verdict);

#endif
