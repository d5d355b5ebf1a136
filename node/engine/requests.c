#include "node/engine/requests.h"

#include "node/base/apps.h"
#include "node/control/fetch_wire.h"
#include "node/control/requests.h"
#include "node/engine/base/runtime/request_answers.h"

#include <threads.h>

#define REQUEST_ROWS "node/control/requests.h"
#include "node/engine/request_table.h"

static struct request all[512];

static void all_join(void) {
    struct joined joined = JOINED(all);
    for (const struct request *row = request_rows; row->name; row++) joined_add(&joined, row);
    EACH_APP_ROW (row, requests, name) joined_add(&joined, row);
}

const struct request *requests_all(void) {
    static once_flag once = ONCE_FLAG_INIT;
    call_once(&once, all_join);
    return all;
}
