#include "node/apps/console/engine/dossiers/reading.h"

#include "node/engine/holdings/objects/versions.h"
#include "node/engine/serving/query/query.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>
#include <string.h>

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
    reading->sight.folds = true;
    return reading;
}

enum err reading_end(struct reading *reading) {
    const enum err err = reading->err;
    jsontree_free(&reading->tree);
    buf_free(&reading->copy);
    free(reading);
    return err;
}

size_t reading_find(struct reading *reading, struct observable term, uint64_t *cursors, size_t max) {
    struct found found = {0};
    if (found_add(&found, reading->engine, term) == ERR_MEMORY) reading->err = ERR_MEMORY;
    const size_t count = found.count < max ? found.count : max;
    if (count > 0) memcpy(cursors, found.cursors + found.count - count, count * sizeof *cursors);
    found_free(&found);
    return count;
}

static bool copy_at(struct reading *reading, uint64_t cursor) {
    const enum err err = object_copy_at(reading->engine, &reading->view, &reading->copy, cursor);
    if (err == ERR_MEMORY) reading->err = err;
    return err == OK;
}

bool reading_version_at(struct reading *reading, uint64_t cursor) {
    return copy_at(reading, cursor) && sight_shows_version(&reading->sight, &reading->view);
}

bool reading_at(struct reading *reading, uint64_t cursor) {
    return copy_at(reading, cursor) && sight_shows(&reading->sight, &reading->view) &&
           !sight_folds(&reading->sight, &reading->view, reading->by_id);
}

bool reading_parse(struct reading *reading) { return subject_read(&reading->subject, &reading->tree, &reading->view.item); }

const char *reading_author(const struct reading *reading) { return engine_agency_name(reading->engine, reading->view.author); }
