#include "gossip/statements/alert.h"

#include "gossip/records/item.h"
#include "gossip/codec/schema_table.h"

SCHEMA(alert_receipt, IS(1), STR(id, 1, ITEM_ID_BYTES_MAX), FIXED(author), UINT(received_ms, 1), UINT(seen_ms));

const char *alert_kind_name(uint64_t number) {
    static const char *const names[] = {NULL,      "wanted",          "missing",        "identify", "unidentified-remains",
                                        "warning", "imminent-threat", "modus-operandi", "assets"};
    return number < countof(names) ? names[number] : NULL;
}
