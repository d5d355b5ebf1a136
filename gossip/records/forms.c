#include "gossip/records/forms.h"

/* For each kind of observable, the feature that a reader must support. Every new kind needs one here (PROTOCOL.md 6.8). */
static const uint32_t kind_needs[] = {
    [OBSERVABLE_IPV4] = 0, [OBSERVABLE_IPV6] = 0, [OBSERVABLE_DOMAIN] = 0, [OBSERVABLE_URL] = 0,    [OBSERVABLE_EMAIL] = 0,
    [OBSERVABLE_MD5] = 0,  [OBSERVABLE_SHA1] = 0, [OBSERVABLE_SHA256] = 0, [OBSERVABLE_SHA512] = 0, [OBSERVABLE_TEXT] = 0,
};
_Static_assert(sizeof kind_needs / sizeof *kind_needs == OBSERVABLE_KIND_COUNT,
               "a new kind says here what its readers must have announced");

uint32_t forms_needed(const struct item *item, const char **what) {
    uint32_t needs = 0;
    for (size_t i = 0; i < item->observable_count; i++) {
        uint32_t kind = kind_needs[item->observables[i].kind];
        if (kind & ~needs) *what = observable_kind_name(item->observables[i].kind);
        needs |= kind;
    }
    return needs;
}
