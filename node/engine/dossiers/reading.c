#include "node/engine/dossiers/reading.h"

#include "node/engine/ledger/ledger.h"
#include "node/engine/objects/versions.h"
#include "node/engine/query/query.h"
#include "node/engine/runtime/runtime.h"

#include <stdlib.h>

struct reading *reading_new(struct engine *engine, struct client *client) {
    struct reading *reading = calloc(1, sizeof *reading);
    if (!reading || jsontree_init(&reading->tree) != OK) {
        free(reading);
        return NULL;
    }
    reading->engine = engine;
    reading->client = client;
    neverblock_fresh(engine);
    verdict_reader_of(&reading->verdicts, engine, &client->principal);
    sight_of_person(&reading->sight, engine, &client->principal);
    return reading;
}

enum err reading_end(struct reading *reading) {
    struct client *client = reading->client;
    const enum err err = reading->err;
    jsontree_free(&reading->tree);
    buf_free(&reading->copy);
    free(reading);
    if (err == OK || err == ERR_MEMORY) return err;
    return server_refuse(client, ERR_CORRUPT, "the index cannot be read (%s): stop the node and run `comity rebuild`",
                         err_text(err));
}

size_t reading_find(struct reading *reading, struct observable term, uint64_t *cursors, size_t max) {
    struct store *store = reading->engine->store;
    const size_t count = ledger_asked_find(store, term, cursors, max);
    if (reading->err == OK) reading->err = store_find_result(store);
    return count;
}

bool reading_version_at(struct reading *reading, uint64_t cursor) {
    const enum err err = object_copy_at(reading->engine, &reading->view, &reading->copy, cursor);
    if (err == ERR_MEMORY) reading->err = err;
    return err == OK && sight_allows(&reading->sight, &reading->view);
}

bool reading_at(struct reading *reading, uint64_t cursor) {
    return reading_version_at(reading, cursor) && !versions_superseded(reading->engine, &reading->view);
}

bool reading_parse(struct reading *reading) { return subject_read(&reading->subject, &reading->tree, &reading->view.item); }

const char *reading_author(const struct reading *reading) { return engine_agency_name(reading->engine, reading->view.author); }
