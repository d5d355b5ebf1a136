#include "node/cmd/query/export_withdrawn.h"

#include "node/control/requests_objects.h"
#include "node/formats/stix/properties.h"

#include <stdlib.h>

#define PAGE_ROWS 10000

struct taking {
    struct export *work;
    struct item *item;
};

static enum err row_take(void *context, const struct page_record *record) {
    const struct taking *taking = context;
    struct item *item = taking->item;
    if (item_decode(item, record->encoded) != OK) return ERR_FORMAT;
    uint8_t event[UUID_CHARS];
    export_misp_withdrawn(taking->work, &(struct export_withdrawal){.author = record->author,
                                                                    .event = property_withdrawn_event(item->text, event),
                                                                    .tlp = record->tlp,
                                                                    .time_ms = item->modified_ms});
    return OK;
}

enum outcome export_withdrawn(struct export *work, struct client *client, enum policy_exit exit) {
    struct taking taking = {work, calloc(1, sizeof *taking.item)};
    struct link_records rows = {row_take, &taking};
    struct told_page_end end = {.more = true};
    enum outcome outcome = taking.item ? OUTCOME_SUCCESS : client_lost(client, ERR_MEMORY);
    while (outcome == OUTCOME_SUCCESS && end.more) {
        const struct ask_page ask = {.after = end.after,
                                     .labels = UINT8_MAX, /* request the withdrawals of objects with any TLP label */
                                     .versions = CONTROL_VERSION_GONE,
                                     .limit = PAGE_ROWS,
                                     .exit = exit};
        outcome = client_exchange(client, QUESTION_OF(PAGE, ask_page, &ask, TOLD(told_page_end, &end)), link_page, &rows, NULL);
    }
    free(taking.item);
    return outcome;
}
