#include "node/engine/base/policy/group_word.h"

const char *group_word(const struct engine *engine, const struct group_known *known, char room[static GROUP_WORD_BYTES]) {
    const char *name = group_name(known);
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group_known *other = groups_of(engine)->list[i];
        if (other == known || !group_is_named(other, bytes_of_text(name))) continue;
        hex_encode(room, bytes_of(known->id, HASH_BYTES));
        return room;
    }
    return name;
}
