#include "node/engine/sharing/siblings/shared_neverblock.h"

#include "node/access/access_files.h"
#include "node/base/dir.h"
#include "node/base/hashtable.h"
#include "node/base/log.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/formats/values/observable.h"
#include "node/neverblock/collect.h"
#include "node/neverblock/lists_edit.h"
#include "node/neverblock/textlist_edit.h"

#include <string.h>

#define EVERY_MS   1000
#define RETRY_MS   60000
#define NOTE_BYTES 200

struct looking {
    struct engine *engine;
    struct buf own, shared;
    struct lists *made; /* has the own entries as they were last loaded; null: unknown */
    struct buf entry;
    bool shared_found, own_changed;
    bool removes;                                      /* an entry that is in neither file was removed here */
    struct hashtable in_own, in_shared, removed, told; /* the entries' hashes */
    bool failed;
};

static bool in_force(const struct access_line *line) {
    return line->text.size > 0 && line->text.data[0] == SHARED_NEVERBLOCK_IN_FORCE;
}

static bool has(const struct hashtable *entries, struct bytes entry) { return hashtable_find(entries, hashtable_hash(entry)); }

static void entry_note(struct looking *looking, struct hashtable *entries, struct bytes entry) {
    looking->failed |= hashtable_note(entries, hashtable_hash(entry)) == ERR_MEMORY;
}

static bool any_due(const struct engine *engine) {
    struct access_line line;
    for (size_t i = 0; access_each(engine, ACCESS_NEVER_BLOCK, &i, &line); i++)
        if (line.due) return true;
    return false;
}

/* The entry as text; empty if it is none of the operator's. */
static struct bytes own_entry(struct looking *looking, const struct lists_about *list, enum lists_match match,
                              struct observable value) {
    buf_clear(&looking->entry);
    if (!list->own || match == LISTS_ANYWAY || strcmp(list->name, "this-node") == 0) return bytes_of(NULL, 0);
    buf_put_text(&looking->entry, match == LISTS_TREE ? "*." : "");
    observable_text(&looking->entry, value);
    looking->failed |= looking->entry.failed;
    return looking->failed ? bytes_of(NULL, 0) : bytes_of_buf(&looking->entry);
}

/* --- what another node has removed --- */

/* Also notes the own entries that stay. */
static bool is_kept(void *context, const struct lists_about *list, enum lists_match match, struct observable value) {
    struct looking *looking = context;
    const struct bytes entry = own_entry(looking, list, match, value);
    struct access_line line;
    const char *reason;
    if (entry.size == 0) return true;
    const bool removed = access_said(looking->engine, ACCESS_NEVER_BLOCK, entry, &line) && line.due && line.text.size == 0;
    entry_note(looking, removed ? &looking->removed : &looking->in_own, entry);
    looking->own_changed |= removed && textlist_remove(&looking->own, entry, &reason) == OK;
    return !removed;
}

/* The engine cannot gather the lists anew, so it takes the entries out of what was gathered. */
static enum err removals_apply(struct looking *looking) {
    const char *dir = looking->engine->settings.dir;
    struct lists_writer writer = {0};
    lists_copy(&writer, looking->made, is_kept, looking);
    enum err err = looking->failed ? ERR_MEMORY : lists_write_end(&writer);
    if (err == OK && looking->own_changed) err = dir_write(dir, COLLECT_OWN, bytes_of_buf(&looking->own), 0600);
    if (err == OK && looking->removed.count > 0) err = dir_write(dir, COLLECT_MADE, bytes_of_buf(&writer.out), 0600);
    buf_free(&writer.out);
    return err;
}

/* --- what has changed here --- */

static void own_tell(void *context, struct bytes entry, struct bytes note) {
    struct looking *looking = context;
    struct access_line line;
    char text[1 + NOTE_BYTES] = {SHARED_NEVERBLOCK_IN_FORCE};
    if (!has(&looking->in_own, entry) || looking->told.count >= SHARED_NEVERBLOCK_MAX) return;
    entry_note(looking, &looking->told, entry);
    if (access_said(looking->engine, ACCESS_NEVER_BLOCK, entry, &line) && in_force(&line)) return;
    log_escape(text + 1, NOTE_BYTES, note);
    access_say(looking->engine, ACCESS_NEVER_BLOCK, entry, bytes_of_text(text), false);
}

static void made_tell(void *context, const struct lists_about *list, enum lists_match match, struct observable value) {
    own_tell(context, own_entry(context, list, match, value), bytes_of_text(""));
}

static void shared_note(void *context, struct bytes entry, struct bytes note) {
    struct looking *looking = context;
    (void)note;
    entry_note(looking, &looking->in_shared, entry);
}

/* Another node's entry must not bring further lines or values into the file. */
static bool is_plain(struct bytes entry) {
    for (size_t i = 0; i < entry.size; i++)
        if (entry.data[i] <= ' ' || entry.data[i] > '~' || entry.data[i] == '#' || entry.data[i] == ',') return false;
    return true;
}

/* Tells what was removed here, and writes the others' entries. */
static enum err shared_write(struct looking *looking) {
    struct access_line line;
    SCOPED struct buf text = {0}, entry = {0};
    char note[4 * NOTE_BYTES];
    for (size_t i = 0; access_each(looking->engine, ACCESS_NEVER_BLOCK, &i, &line); i++) {
        if (!in_force(&line) || has(&looking->in_own, line.key) || !is_plain(line.key)) continue;
        if (line.due || !looking->removes || has(&looking->in_shared, line.key)) {
            log_escape(note, sizeof note, bytes_of(line.text.data + 1, line.text.size - 1));
            buf_put_format(&text, "%.*s  # %s%sfrom another node\n", (int)line.key.size, (const char *)line.key.data, note,
                           note[0] ? "; " : "");
            continue;
        }
        buf_clear(&entry);
        buf_put(&entry, line.key);
        if (!entry.failed) access_say(looking->engine, ACCESS_NEVER_BLOCK, bytes_of_buf(&entry), bytes_of(NULL, 0), false);
    }
    /* Once there are entries the file exists, though it may be empty: without it nothing counts as removed. */
    const bool same =
        bytes_equal(bytes_of_buf(&text), bytes_of_buf(&looking->shared)) && (looking->shared_found || looking->in_own.count == 0);
    enum err err = buf_result(&text);
    if (err == OK && !same) err = dir_write(looking->engine->settings.dir, COLLECT_SHARED, bytes_of_buf(&text), 0600);
    return err;
}

static void applied(struct engine *engine, const struct access_line *line) {
    (void)engine;
    (void)line;
}

static enum err look(struct looking *looking) {
    struct engine *engine = looking->engine;
    enum err err = neverblock_file_read(&looking->made, engine, COLLECT_MADE);
    if (err != OK && err != ERR_NOT_FOUND) return err;
    /* The file gives only the notes. It may be a link to one that the engine cannot read. */
    if (dir_read(&looking->own, engine->settings.dir, COLLECT_OWN, COLLECT_OWN_BYTES_MAX) != OK) buf_free(&looking->own);
    looking->shared_found = dir_read(&looking->shared, engine->settings.dir, COLLECT_SHARED, COLLECT_OWN_BYTES_MAX) == OK;
    err = removals_apply(looking);
    if (err == OK) err = textlist_each(bytes_of_buf(&looking->own), own_tell, looking);
    if (err == OK && looking->made) lists_each(looking->made, made_tell, looking);
    if (err == OK) err = textlist_each(bytes_of_buf(&looking->shared), shared_note, looking);
    /* A line that the start has skipped is mistyped, and not removed. */
    looking->removes = looking->shared_found && looking->made && neverblock_of(engine)->skipped.size == 0;
    if (err == OK) err = looking->failed ? ERR_MEMORY : shared_write(looking);
    if (err != OK || !any_due(engine)) return err;
    exchanges_of(engine)->access_waits = true;
    access_do(engine, ACCESS_NEVER_BLOCK, applied);
    return OK;
}

void shared_neverblock_work(struct engine *engine) {
    struct shared_neverblock *shared = shared_neverblock_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine), writes = access_rows_of(engine)->writes + 1;
    const uint64_t stamp = neverblock_of(engine)->stamp;
    struct looking looking = {.engine = engine};
    int lock;
    if (shared->stamp == stamp && (shared->writes == writes || !any_due(engine))) {
        shared->writes = writes;
        return;
    }
    if (now_ms < shared->next_ms || access_hold(&lock, engine->settings.dir, false) != OK) {
        engine_wake_at(engine, now_ms + EVERY_MS);
        return;
    }
    const enum err err = look(&looking);
    access_let_go(&lock);
    shared->next_ms = now_ms + (err == OK ? EVERY_MS : RETRY_MS);
    if (err == OK) shared->stamp = stamp;
    if (err != OK) engine_notice(engine, "the never-block list cannot be shared with this agency's other nodes: %s", err_text(err));
    if (looking.in_own.count > SHARED_NEVERBLOCK_MAX)
        log_warn("only the first %d entries of " COLLECT_OWN " are shared with this agency's other nodes", SHARED_NEVERBLOCK_MAX);
    buf_free(&looking.own);
    buf_free(&looking.shared);
    hashtable_free(&looking.in_own);
    hashtable_free(&looking.in_shared);
    hashtable_free(&looking.removed);
    hashtable_free(&looking.told);
    buf_free(&looking.entry);
    lists_free(looking.made);
    neverblock_fresh(engine);
}
