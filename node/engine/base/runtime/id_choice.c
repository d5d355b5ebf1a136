#include "node/engine/base/runtime/id_choice.h"

#include "node/engine/base/runtime/runtime.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

bool id_choice_offer(struct id_choice *choice, struct bytes id) {
    char hex[2 * ID_CHOICE_BYTES_MAX + 1];
    const struct bytes typed = choice->typed;
    const size_t used = strlen(choice->candidates);
    assert(id.size <= ID_CHOICE_BYTES_MAX);
    hex_encode(hex, id);
    if (typed.size < ID_CHOICE_DIGITS_MIN || typed.size > 2 * id.size || memcmp(hex, typed.data, typed.size) != 0) return false;
    if (used + strlen(", ") + strlen(hex) < sizeof choice->candidates)
        snprintf(choice->candidates + used, sizeof choice->candidates - used, "%s%s", used > 0 ? ", " : "", hex);
    choice->count++;
    return true;
}

enum err id_choice_refuse(const struct id_choice *choice, struct client *client, const char *things) {
    return server_refuse_as(client, ERR_DENIED, "id.ambiguous", WITH(count, choice->count), WITH(things, things),
                            WITH(candidates, choice->candidates));
}
