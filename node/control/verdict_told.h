/* verdict_told: a verdict as the engine tells it, and as commands, feeds and the console print it. Pure. */
#ifndef NODE_VERDICT_TOLD_H
#define NODE_VERDICT_TOLD_H

#include "gossip/codec/schema.h"
#include "node/assess/verdict.h"

struct json_out;

/* The last frame of the engine's reply to a query for a value: a count, and the verdict on the value. */
struct told_verdict {
    /* number of objects found; for ASK_VERDICT, the number of interpretations of the queried text (such as domain or hash) that
       have a verdict */
    uint64_t count;
    struct value_verdict verdict;
    unsigned score; /* the value's score, from 0 to 100; computed only for the request ASK_VERDICT */
};
SCHEMA_FOR(told_verdict);

/* Writes the members "verdict" and "verdict_reason" into an open JSON object; nothing for VERDICT_UNREPORTED. */
void verdict_json(struct json_out *json, enum verdict_reason reason);
/* Writes the verdict and its deciding reason into an open JSON object, like verdict_json. Adds "verdict_reasons" (the reasons of
   all reports of the value) and, if there are such, "verdict_detail" and "verdict_lacking". */
void value_verdict_json(struct json_out *json, const struct value_verdict *verdict);
/* Appends the reason that decided the verdict, as readable text that is safe to print on a terminal: "it is on the never-block list
   popular-names". */
void value_verdict_why(struct buf *out, const struct value_verdict *verdict);

#endif
