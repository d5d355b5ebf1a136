/* The order of the engine's modules. Each kind of callback runs through the levels from the first to the last, and through a
   level's rows from the top. A module belongs to the level of its subject, and must stand after each module that its `load`
   reads. Starting and ending use the same order. An application's module names the one that it follows, and
   tests/golden/modules.txt has the result. */
#include "node/engine/modules.h"

#include "node/base/apps.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/sharing/exchange/leaving.h"
#include "node/engine/holdings/objects/ranks.h"
#include "node/engine/sharing/publish/outgoing.h"
#include "node/engine/sharing/trust/introductions.h"

#include <assert.h>
#include <threads.h>

static const struct module *const levels[] = {
    modules_memory,    /* first, because ends and holds are loaded from the memory's facts */
    modules_ends,      /* before all that sends or shows: in each round, and for each page that arrives, the ends come first */
    modules_log,       /* statements reach their handlers before the modules below hear that they have arrived */
    modules_sharing,   /* groups are loaded before the tokens and filters that name them */
    modules_blocking,  /* the quarantine hears of a new object before the cases and the news do */
    modules_cases,     /* own work of a round is done before clients are served */
    modules_service,   /* reads new entries: the levels above work on their pages in the next round, those below in this one */
    modules_community, /* builds on all of the above */
    modules_late,      /* the make-up reviews the pages of this round; the publisher and the epochs are freed last */
    NULL,
};

static const struct dialogue *const dialogues[] = {
    &dialogue_permissions, &dialogue_inquiries, &dialogue_sightings, &dialogue_alerts, &dialogue_pins, &dialogue_access, NULL};

static struct module table[320];
static typeof(table->arrived) hearers[countof(table)];
static struct message_type messages[128];
static const struct modules all = {
    table, messages, dialogues, leaving_judge, introduced_name, ranks_of_statement, outgoing_statement, outgoing_reason, hearers};

static void all_join(void) {
    struct joined modules = JOINED(table), types = JOINED(messages);
    size_t at = 0;
    for (const struct module *const *level = levels; *level; level++)
        for (const struct module *row = *level; row->name; row++) joined_add(&modules, row);
    EACH_APP_ROW (row, modules, name) {
        assert(row->behind || row != row_app->modules);
        at = row->behind ? joined_behind(&modules, row->behind) : at + 1;
        joined_insert(&modules, at, row);
    }
    for (size_t row = 0, count = 0; table[row].name; row++)
        if (table[row].arrived) hearers[count++] = table[row].arrived;
    for (const struct message_type *row = engine_messages; row->type; row++) joined_add(&types, row);
    EACH_APP_ROW (row, messages, type) joined_add(&types, row);
}

const struct modules *engine_modules(void) {
    static once_flag once = ONCE_FLAG_INIT;
    call_once(&once, all_join);
    return &all;
}
