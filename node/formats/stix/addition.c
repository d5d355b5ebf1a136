#include "node/formats/stix/addition.h"

#include "node/base/contains.h"
#include "node/formats/json/jsonpick.h"

#include <string.h>

struct bytes addition_part_of(struct bytes text, uint8_t room[static ITEM_ID_BYTES_MAX]) {
    if (!bytes_contain_text(text, ADDITION_KEY)) return bytes_of(NULL, 0);
    return jsonpick_string(text, ADDITION_KEY, room, ITEM_ID_BYTES_MAX);
}
