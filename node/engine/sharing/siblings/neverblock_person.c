/* A person in the agency's own never-block list: in this node's file, and in the shared settings, from which the engine writes
   never-block.shared. */
#include "node/engine/sharing/siblings/shared_neverblock.h"

#include "node/access/access_files.h"
#include "node/base/dir.h"
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/neverblock/collect.h"
#include "node/neverblock/textlist_edit.h"

#include <sys/stat.h>

struct reading {
    struct person_query *query;
    const char *note_remedy; /* null: the engine can erase a note */
    struct buf line;
    bool offered, note_goes; /* of the line that is being read */
};

static void entry_offer(void *context, struct bytes value, struct bytes note) {
    struct reading *reading = context;
    buf_clear(&reading->line);
    buf_put(&reading->line, value);
    buf_put_text(&reading->line, note.size == 0 ? "" : value.size > 0 ? "  # " : "# ");
    buf_put(&reading->line, note);
    if (reading->line.failed) reading->query->err = ERR_MEMORY;
    const struct bytes line = bytes_of_buf(&reading->line);
    const struct person_entry entry = {"x-comity-protected", TLP_AMBER_STRICT, value, line, "comity never-block remove VALUE"},
                              noted = {"x-comity-protected-note", TLP_AMBER_STRICT, note, line, reading->note_remedy};
    (void)person_entry_goes(reading->query, &entry);
    reading->note_goes |= person_entry_goes(reading->query, &noted);
    reading->offered = true;
}

/* Appends the line, without its note if that goes. */
static enum err line_copy(struct reading *reading, struct buf *out, struct bytes line) {
    struct bytes note = line;
    const struct bytes values = fields_split(&note, '#');
    reading->offered = reading->note_goes = false;
    const enum err err = textlist_each(line, entry_offer, reading);
    if (!reading->offered) entry_offer(reading, bytes_trimmed(values), bytes_trimmed(note)); /* a comment, or "block anyway" */
    buf_put(out, reading->note_goes ? bytes_trimmed(values) : line);
    if (reading->note_goes && line.data[line.size - 1] == '\r') buf_put_u8(out, '\r');
    return err;
}

/* A command may have changed the file since it was read. */
static enum err file_replace(const char *dir, struct bytes before, struct bytes after) {
    SCOPED struct buf now = {};
    int lock = -1;
    enum err err = access_hold(&lock, dir, false);
    if (err == OK) err = dir_read(&now, dir, COLLECT_OWN, COLLECT_OWN_BYTES_MAX);
    if (err == OK) err = bytes_equal(bytes_of_buf(&now), before) ? dir_write(dir, COLLECT_OWN, after, 0600) : ERR_BUSY;
    access_let_go(&lock);
    return err;
}

/* The file is a link, or a copy that `comity run --config` would make again. */
static bool kept_elsewhere(const char *dir) {
    char path[DIR_PATH_MAX];
    struct stat facts;
    if (dir_path(path, dir, COLLECT_OWN) != OK || lstat(path, &facts) != 0) return false;
    return S_ISLNK(facts.st_mode) || (dir_path(path, dir, DIR_SOURCE) == OK && lstat(path, &facts) == 0);
}

static enum err file_search(struct reading *reading) {
    const char *dir = reading->query->engine->settings.dir;
    SCOPED struct buf file = {}, kept = {};
    enum err err = dir_read(&file, dir, COLLECT_OWN, COLLECT_OWN_BYTES_MAX);
    /* The sandbox follows no link out of the directory. The gap of the settings names that. */
    if (err == ERR_NOT_FOUND || (err == ERR_DENIED && reading->note_remedy)) err = OK;
    for (struct bytes rest = bytes_of_buf(&file); err == OK && rest.size > 0;) {
        const size_t before = rest.size;
        const struct bytes line = fields_split(&rest, '\n');
        err = line_copy(reading, &kept, line);
        if (line.size < before) buf_put_u8(&kept, '\n');
    }
    if (err == OK) err = buf_result(&kept);
    if (err == OK && kept.size < file.size) err = file_replace(dir, bytes_of_buf(&file), bytes_of_buf(&kept));
    return err;
}

/* The setting keeps its state, and its generation, so that a removal at another node still wins. */
static enum err settings_search(struct reading *reading) {
    struct engine *engine = reading->query->engine;
    struct access_line line;
    SCOPED struct buf key = {};
    enum err err = OK;
    for (size_t i = 0; err == OK && access_each(engine, ACCESS_NEVER_BLOCK, &i, &line); i++) {
        if (line.text.size == 0) continue;
        const uint8_t state = line.text.data[0];
        reading->note_goes = false;
        entry_offer(reading, line.key, bytes_of(line.text.data + 1, line.text.size - 1));
        if (!reading->note_goes) continue;
        buf_clear(&key);
        buf_put(&key, line.key);
        err = key.failed ? ERR_MEMORY : access_impose(engine, ACCESS_NEVER_BLOCK, bytes_of_buf(&key), bytes_of(&state, 1), true);
    }
    return err;
}

enum err shared_neverblock_person(struct person_query *query) {
    struct reading reading = {query, .note_remedy = kept_elsewhere(query->engine->settings.dir) ? "$EDITOR " COLLECT_OWN : nullptr};
    enum err err = file_search(&reading);
    reading.note_remedy = nullptr;
    if (err == OK) err = settings_search(&reading);
    buf_free(&reading.line);
    return err;
}
