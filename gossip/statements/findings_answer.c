#include "gossip/statements/findings_answer.h"

#include "gossip/codec/schema_table.h"
#include "gossip/records/item.h"

SCHEMA(findings_marked, STR(part, 1, ITEM_ID_BYTES_MAX), BIN(states, 1, FINDINGS_ROWS_MAX));
SCHEMA(findings_answer, IS(1), FIXED(author), UINT(notification, 1), UINT(at_ms, 1), UINT(received),
       RECORDS(marked, findings_marked));

const char *finding_state_name(uint64_t number) {
    static const char *const names[] = {NULL, "open", "handled", "not-ours"};
    return number < countof(names) ? names[number] : NULL;
}
