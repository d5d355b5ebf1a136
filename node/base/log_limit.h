/* log_limit: rate limiter for log lines of one kind. A sender that floods a node cannot flood its log, or push the entries about
   other senders out of the list. Pure. */
#ifndef NODE_LOG_LIMIT_H
#define NODE_LOG_LIMIT_H

#include <stdint.h>

#define LOG_LIMIT_KINDS   32 /* remembered; the one that began longest ago is forgotten */
#define LOG_LIMIT_BURST   4  /* of one kind, in LOG_LIMIT_SPAN_MS */
#define LOG_LIMIT_SPAN_MS 60000

struct log_limit_kind {
    uint64_t hash; /* of the text without the numbers of entries, blocks and epochs */
    uint64_t since_ms;
    unsigned count; /* 0: free */
};

/* Zero-initialise. */
struct log_limit {
    struct log_limit_kind kinds[LOG_LIMIT_KINDS];
};

enum log_limit_verdict {
    LOG_LIMIT_SAY,
    LOG_LIMIT_SAY_LAST, /* and that more of this kind follow in silence */
    LOG_LIMIT_SILENT
};

/* Texts are of one kind when they differ in the numbers of entries, blocks or epochs only: same misdeed, same culprit. */
enum log_limit_verdict log_limit_judge(struct log_limit *notices, const char *text, uint64_t monotonic_ms);

#endif
