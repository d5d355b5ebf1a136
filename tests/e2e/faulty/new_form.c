/* new_form: linked into a node of its own, to which values that begin with "later-form" are of a kind that released versions cannot
   open: what a later version does with its first new kind of observables. */
#include "gossip/records/features.h"
#include "gossip/records/forms.h"

/* What the linker makes of calls of forms_needed (ld, --wrap). */
uint32_t __wrap_forms_needed(const struct item *item, const char **what);

uint32_t __wrap_forms_needed(const struct item *item, const char **what) {
    for (size_t i = 0; i < item->observable_count; i++) {
        struct bytes value = item->observables[i].value;
        if (value.size < 10 || memcmp(value.data, "later-form", 10) != 0) continue;
        *what = "a later form";
        return FEATURE_LACKS;
    }
    return 0;
}
