/* keyless: the values of own records that hit/no-hit cannot compare, because they have no key (comparison_gap). The asker is told
   them, and at the holder they are an open matter. No partner learns of them. While a case is listed, each record is examined once,
   in the background. */
#ifndef NODE_KEYLESS_H
#define NODE_KEYLESS_H

#include "node/apps/hits/engine/listings.h"
#include "node/formats/json/document_map.h"

#define KEYLESS_HANDLE "hit/no-hit does not compare chat handles: send a request instead"

struct principal;

struct keyless {
    uint64_t *rows; /* the numbers of the records with such a value; some may be gone */
    size_t count, capacity;
    uint64_t after; /* the records up to this number are examined */
    const struct country *home;
    uint64_t serial, losses; /* of the listings and the cases, when the listed cases' `keyless` were counted */
    bool busy;
};
MODULE_STATE(keyless);

void keyless_work(struct engine *engine);
bool keyless_busy(const struct engine *engine);
void keyless_free(struct engine *engine);
void keyless_matters(struct engine *engine, const struct matter_visitor *visitor);

/* The first such values of a case, as {reason, value, why}, and how many were left out. Zero-initialise; free rows.values. */
struct keyless_shown {
    struct document_rows rows;
    uint64_t more;
    uint64_t asked_ms; /* set it for a question: a record that was entered later is no part of that */
};
void keyless_add(struct keyless_shown *out, const char *reason, struct bytes value, const char *why);
/* Gets those that the principal may see. If more than KEYLESS_READ_MAX records are not yet examined, these count as `more`. */
#define KEYLESS_READ_MAX 2048
void keyless_show(struct keyless_shown *out, struct engine *engine, const struct principal *principal,
                  const uint8_t case_id[static CASE_ID_BYTES]);

#endif
