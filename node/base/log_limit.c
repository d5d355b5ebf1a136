#include "node/base/log_limit.h"

#include <stddef.h>
#include <string.h>

/* FNV-1a: nobody gains by making two texts collide but silence about a second misdeed of his own. */
static uint64_t kind_hash(const char *text) {
    static const char *const numbered[] = {"entry ", "block ", "batch ", "epoch "};
    uint64_t hash = 0xcbf29ce484222325u;
    while (*text != 0) {
        size_t skip = 0;
        for (size_t i = 0; i < sizeof numbered / sizeof *numbered; i++)
            if (strncmp(text, numbered[i], strlen(numbered[i])) == 0) skip = strlen(numbered[i]);
        if (skip > 0) {
            text += skip;
            text += strspn(text, "0123456789");
        } else {
            hash = (hash ^ (uint8_t)*text++) * 0x100000001b3u;
        }
    }
    return hash;
}

static struct log_limit_kind *kind_find(struct log_limit *notices, uint64_t hash) {
    struct log_limit_kind *oldest = &notices->kinds[0];
    for (size_t i = 0; i < LOG_LIMIT_KINDS; i++) {
        struct log_limit_kind *kind = &notices->kinds[i];
        if (kind->count > 0 && kind->hash == hash) return kind;
        if (kind->count == 0 || (oldest->count > 0 && kind->since_ms < oldest->since_ms)) oldest = kind;
    }
    *oldest = (struct log_limit_kind){.hash = hash};
    return oldest;
}

enum log_limit_verdict log_limit_judge(struct log_limit *notices, const char *text, uint64_t monotonic_ms) {
    struct log_limit_kind *kind = kind_find(notices, kind_hash(text));
    if (kind->count == 0 || monotonic_ms - kind->since_ms >= LOG_LIMIT_SPAN_MS) {
        kind->since_ms = monotonic_ms;
        kind->count = 0;
    }
    if (kind->count >= LOG_LIMIT_BURST) return LOG_LIMIT_SILENT;
    return ++kind->count == LOG_LIMIT_BURST ? LOG_LIMIT_SAY_LAST : LOG_LIMIT_SAY;
}
