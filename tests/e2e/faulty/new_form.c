/* new_form: linked into a special node that treats values beginning with "later-form" as a kind that released versions cannot open.
   It simulates a later version with a new kind of observable. */
#include "gossip/records/features.h"
#include "gossip/records/forms.h"

/* The linker redirects calls of forms_needed here (ld --wrap). */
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
