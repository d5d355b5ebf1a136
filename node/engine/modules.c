/* The order of the engine's modules. Each kind of callback runs through the levels from the first to the last, and through a
   level's rows from the top. A module belongs to the level of its subject, and must stand after each module that its `load`
   reads. Starting and ending use the same order. */
#include "node/engine/modules.h"

#include "node/engine/exchange/dialogue.h"
#include "node/engine/exchange/leaving.h"
#include "node/engine/objects/ranks.h"
#include "node/engine/publish/outgoing.h"
#include "node/engine/trust/introductions.h"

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

const struct modules engine_modules = {levels,          engine_messages,    dialogues,          leaving_judge,
                                       introduced_name, ranks_of_statement, outgoing_statement, outgoing_reason};
