#include "node/apps/hits/engine/offer_grants.h"

#include "gossip/codec/schema_table.h"
#include "node/apps/hits/engine/hit_notes.h"
#include "node/apps/hits/engine/offers.h"
#include "node/apps/hits/requests.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/sharing/siblings/grant_kinds.h"

#include <stdio.h>

static bool terms_sound(const void *record) { return ((const struct offer_terms *)record)->cases.size % OFFER_CASE_BYTES == 0; }

SCHEMA_WITH(offer_terms, 0, terms_sound, IS(1), UINT(label_max, TLP_CLEAR, TLP_AMBER), BOOL(internal),
            STR(filter, 0, OFFER_FILTER_BYTES_MAX), BIN(cases, 0, OFFER_CASES_MAX *OFFER_CASE_BYTES));

bool offer_names_case(const struct offer_terms *terms, const uint8_t case_id[static CASE_ID_BYTES], uint64_t opened_ms) {
    for (size_t at = 0; at < terms->cases.size; at += OFFER_CASE_BYTES)
        if (memcmp(terms->cases.data + at, case_id, CASE_ID_BYTES) == 0)
            return opened_ms == 0 || opened_ms == get_be64(terms->cases.data + at + CASE_ID_BYTES);
    return false;
}

static const struct group_known *alarm_group(const struct engine *engine, struct bytes key) {
    return groups_find(engine, key.data) ? nullptr : community_of(engine, key.data);
}

void offer_grant_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key) {
    const struct group_known *known = alarm_group(engine, key);
    grant_group_name(out, engine, known ? bytes_of(known->id, HASH_BYTES) : key);
    if (known) snprintf(out + strlen(out), ORIGIN_NAME_BYTES - strlen(out), "/incidents");
}

void offer_grant_describe(struct buf *out, const struct engine *engine, struct bytes key, struct bytes encoded) {
    struct offer_terms terms;
    if (!offer_terms_read(&terms, encoded)) return;
    buf_put_format(out, "hits on %s up to %s%s%s", alarm_group(engine, key) ? "the open incidents" : "the own archive",
                   tlp_name(terms.label_max), terms.filter.size > 0 ? ", filtered" : "",
                   terms.internal ? ", with internal events" : "");
    if (terms.cases.size > 0) buf_put_format(out, ", and on %zu of the cases", terms.cases.size / OFFER_CASE_BYTES);
}

void listing_grant_describe(struct buf *out, const struct engine *engine, struct bytes key, struct bytes state) {
    struct hit_listing listing;
    struct case_file file;
    if (!hit_listing_read(&listing, state) || !case_of_id(engine, key.data, &file)) return;
    buf_put_format(out, "hit/no-hit (%s) on the case %.*s", listing_mode_name(listing.mode), (int)file.name.size,
                   (const char *)file.name.data);
}
