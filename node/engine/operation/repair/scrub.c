#include "node/engine/operation/repair/scrub.h"

#include "node/base/dir.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/store/health.h"

#include <stdlib.h>

#define STEP_BYTES     (1024 * 1024)
#define STEP_MS        100              /* between steps, unless somebody waits: 10 MiB a second */
#define FIRST_MS       (10 * 60 * 1000) /* a pass that is overdue at the start leaves the disk to the start */
#define PAUSE_FIRST_MS 5000
#define PAUSE_LAST_MS  (60 * 60 * 1000)
#define FILES_MS       (60 * 60 * 1000)
#define MEND_TRIES     100

/* --- cards and key files --- */

static bool card_in_use(void *context, const char *name) {
    uint8_t agency_id[AGENCY_ID_BYTES];
    return engine_agency_of_name(context, bytes_of_text(name), agency_id);
}

void scrub_files_look(struct engine *engine, bool all) {
    struct scrub *scrub = scrub_of(engine);
    all = all || scrub->files.size > 0;
    buf_clear(&scrub->files);
    own_files_check(&scrub->files, engine->settings.dir, &scrub->checked, all ? NULL : card_in_use, engine);
    scrub->aside = store_has_aside(engine->store);
    scrub->files_looked_ms = engine_wall_ms(engine);
    scrub->files_due_ms = engine_monotonic_ms(engine) + FILES_MS;
}

/* If it cannot be written, the next start only scrubs sooner. */
static void checked_keep(struct engine *engine) {
    struct scrub *scrub = scrub_of(engine);
    const struct checked *now = &scrub->checked, *then = &scrub->written;
    if (now->scrubbed_ms == then->scrubbed_ms && now->damaged == then->damaged &&
        memcmp(now->keys, then->keys, sizeof now->keys) == 0)
        return;
    if (checked_write(now, engine->settings.dir) == OK) scrub->written = *now;
}

/* --- a pass --- */

static void pass_begin(struct engine *engine) {
    struct scrub *scrub = scrub_of(engine);
    scrub->errors = store_read_errors(engine->store);
    inspection_begin(&scrub->inspection, scrub->folder);
    scrub->phase = SCRUB_READING;
}

static void pass_end(struct engine *engine, uint64_t now_ms) {
    struct scrub *scrub = scrub_of(engine);
    struct damage known;
    struct buf text = {0};
    store_damage(engine->store, &known);
    damage_text(&text, &known, 4);
    if (known.count > 0)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "the store is damaged: %.*s", (int)text.size, (const char *)text.data);
    else if (scrub->inspection.failed != OK)
        engine_notice(engine, "the store could not be scrubbed: %s", err_text(scrub->inspection.failed));
    buf_free(&text);
    const bool sound = known.count == 0 && scrub->inspection.failed == OK;
    if (sound) scrub->checked.scrubbed_ms = engine_wall_ms(engine);
    scrub->checked.damaged = known.count > 0;
    scrub->pause_ms = sound ? 0 : scrub->pause_ms == 0 ? PAUSE_FIRST_MS : 2 * scrub->pause_ms;
    if (scrub->pause_ms > PAUSE_LAST_MS) scrub->pause_ms = PAUSE_LAST_MS;
    scrub->due_ms = now_ms + (sound ? engine->settings.scrub_every_ms : scrub->pause_ms);
    scrub->errors = known.errors;
    scrub->phase = SCRUB_IDLE;
    if (++scrub->passes <= scrub->asked) engine_wake_at(engine, now_ms);
    scrub_files_look(engine, true);
    checked_keep(engine);
}

static void read_step(struct engine *engine, uint64_t now_ms) {
    struct scrub *scrub = scrub_of(engine);
    scrub->due_ms = now_ms + (scrub->asked > scrub->passes ? 0 : STEP_MS);
    if (inspection_step(&scrub->inspection, STEP_BYTES)) return;
    inspection_free(&scrub->inspection);
    if (scrub->inspection.failed == OK) store_inspected(engine->store, &scrub->inspection.found, scrub->errors);
    scrub->mend_tries = 0;
    scrub->phase = SCRUB_MENDING;
    if (scrub->mended.count > 0 || engine->room.full || !store_mendable(&scrub->inspection.found)) pass_end(engine, now_ms);
}

static void mend_step(struct engine *engine, uint64_t now_ms) {
    struct scrub *scrub = scrub_of(engine);
    SCOPED struct buf text = {0};
    engine_settle(engine);
    const enum err err = store_mend(engine->store, &scrub->inspection.found);
    damage_text(&text, &scrub->inspection.found, 4);
    if (err == OK) {
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "%.*s: the node has made that anew. Check the disk", (int)text.size,
                     (const char *)text.data);
        scrub->mended = scrub->inspection.found;
        pass_begin(engine);
    } else if (err != ERR_BUSY) {
        engine_fail(engine, "%.*s, and could not be made anew (%s): run `comity rebuild`", (int)text.size, (const char *)text.data,
                    err_text(err));
    } else if (++scrub->mend_tries < MEND_TRIES) {
        scrub->due_ms = now_ms + STEP_MS;
    } else {
        pass_end(engine, now_ms);
    }
}

void scrub_work(struct engine *engine) {
    struct scrub *scrub = scrub_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (now_ms >= scrub->files_due_ms) {
        scrub_files_look(engine, false);
        checked_keep(engine);
    }
    if (scrub->phase == SCRUB_IDLE) {
        const bool news = scrub->pause_ms == 0 && store_read_errors(engine->store) != scrub->errors;
        if (news) scrub->checked.damaged = true;
        if (news) checked_keep(engine);
        if (news || scrub->asked > scrub->passes || now_ms >= scrub->due_ms) {
            scrub->mended.count = 0;
            scrub->due_ms = now_ms;
            pass_begin(engine);
        }
    }
    if (scrub->phase == SCRUB_READING && now_ms >= scrub->due_ms)
        read_step(engine, now_ms);
    else if (scrub->phase == SCRUB_MENDING && now_ms >= scrub->due_ms)
        mend_step(engine, now_ms);
    /* The next regular pass begins in the first round after its time: there is one every minute. */
    if (scrub->phase != SCRUB_IDLE || scrub->pause_ms > 0) engine_wake_at(engine, scrub->due_ms);
}

enum err scrub_load(struct engine *engine) {
    struct scrub *scrub = scrub_of(engine);
    const uint64_t now_ms = engine_wall_ms(engine), every_ms = engine->settings.scrub_every_ms;
    checked_read(&scrub->checked, engine->settings.dir);
    scrub->written = scrub->checked;
    const uint64_t age_ms = now_ms >= scrub->checked.scrubbed_ms ? now_ms - scrub->checked.scrubbed_ms : every_ms;
    const uint64_t wait_ms = scrub->checked.damaged ? 0 : age_ms + FIRST_MS < every_ms ? every_ms - age_ms : FIRST_MS;
    scrub->due_ms = engine_monotonic_ms(engine) + wait_ms;
    scrub->own_end = store_own_log(engine->store, engine->node_id);
    scrub_files_look(engine, false);
    scrub->folder = malloc(DIR_PATH_MAX);
    return scrub->folder ? dir_path(scrub->folder, engine->settings.dir, DIR_STORE) : ERR_MEMORY;
}

void scrub_free(struct engine *engine) {
    struct scrub *scrub = scrub_of(engine);
    inspection_free(&scrub->inspection);
    buf_free(&scrub->files);
    free(scrub->folder);
}

/* --- on request --- */

static enum err ask_go_on(struct engine *engine, struct client *client) {
    const struct scrub *scrub = scrub_of(engine);
    struct buf body = {0}, damaged = {0}, mended = {0};
    struct damage known;
    if (scrub->passes < scrub_asking_of(client)->pass) return OK;
    if (scrub->inspection.failed != OK)
        return server_refuse_as(client, ERR_IO, "store.unscrubbed", WITH(why, err_text(scrub->inspection.failed)));
    store_damage(engine->store, &known);
    damage_text(&damaged, &known, DAMAGE_FILES_MAX);
    damage_text(&mended, &scrub->mended, DAMAGE_FILES_MAX);
    document_map(&body, KEY("bytes", scrub->inspection.bytes), KEY("damaged", bytes_of_buf(&damaged)),
                 KEY("damaged_keys_and_cards", bytes_of_buf(&scrub->files)), KEY("files", scrub->inspection.files),
                 KEY("mended", bytes_of_buf(&mended)));
    buf_free(&damaged);
    buf_free(&mended);
    return server_document(client, client->tag, &body);
}

/* A pass under way may have gone by a file already, so the client waits for the next. */
enum err scrub_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct scrub *scrub = scrub_of(engine);
    scrub->asked = scrub_asking_of(client)->pass = scrub->passes + (scrub->phase == SCRUB_IDLE ? 1 : 2);
    server_later(client, frame->tag, ask_go_on);
    return OK;
}
