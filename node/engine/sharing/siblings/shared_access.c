#include "node/engine/sharing/siblings/shared_access.h"

#include "crypto/bisect.h"
#include "gossip/codec/schema_table.h"
#include "node/access/access_files.h"
#include "node/base/dir.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/siblings/access_room.h"
#include "node/engine/sharing/siblings/decisions.h"
#include "node/engine/sharing/siblings/grant_kinds.h"
#include "node/engine/sharing/siblings/lost_grants.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/store/keys.h"
#include "node/engine/sharing/siblings/suspensions.h"
#include "node/engine/sharing/siblings/unapplied.h"
#include "node/identity/trust_origin.h"

#include <string.h>

#define KEY_BYTES  512
#define LINE_BYTES (40 * 1024) /* longest line of an access file that is shared with sibling nodes; it must fit into one message */

SCHEMA(access_line, IS(1), UINT(file, 1, 255), UINT(generation), UINT(changed_ms), BIN(key, 0, KEY_BYTES), BIN(text, 0, LINE_BYTES),
       BOOL(due));

/* --- rows --- */

static size_t row_keys(const struct records *records, size_t at, uint64_t out[static RECORDS_KEYS_MAX]) {
    struct access_line line;
    if (!access_line_read(&line, records_at(records, at))) return 0;
    out[0] = line.file;
    out[1] = hashtable_hash(line.key);
    return 2;
}

/* Reads the next line of the file from index *at on that may be filed under `key`, one of row_keys. */
static bool row_under(const struct engine *engine, uint64_t file, uint64_t key, size_t *at, struct access_line *out) {
    const struct records *rows = access_rows_of(engine);
    for (; (*at = records_index_next(&exchanges_of(engine)->access_index, rows, row_keys, key, *at)) < rows->count; ++*at)
        if (dialogue_at(engine, &dialogue_access, *at, out) && out->file == file) return true;
    *at = SIZE_MAX;
    return false;
}

static size_t row_find(const struct engine *engine, uint64_t file, struct bytes key, struct access_line *out) {
    size_t at = 0;
    while (row_under(engine, file, hashtable_hash(key), &at, out) && !bytes_equal(out->key, key)) at++;
    return at;
}

/* Finds the next shared line of this access file, from index *at on. With `due`, finds only lines from sibling nodes that have not
   been applied here yet. */
static bool row_next(const struct engine *engine, uint64_t file, bool due, size_t *at, struct access_line *out) {
    while (row_under(engine, file, file, at, out) && due && !out->due) ++*at;
    return *at != SIZE_MAX;
}

struct replaced {
    uint64_t number, version;
};

static uint64_t version_of(const struct access_line *line) {
    const uint64_t facts[] = {line->generation, line->changed_ms, hashtable_hash(line->text)};
    return hashtable_hash(bytes_of(facts, sizeof facts)) | 1;
}

/* Call before the row at `index` is replaced. Without memory, all rows count as new. */
static void replaced_note(struct engine *engine, size_t index) {
    struct exchanges *exchanges = exchanges_of(engine);
    struct access_line held;
    if (index == SIZE_MAX || !dialogue_at(engine, &dialogue_access, index, &held)) return;
    struct replaced *replaced =
        hashtable_put(&exchanges->access_replaced, sizeof *replaced, access_rows_of(engine)->rows[index].number);
    if (!replaced) exchanges->access_added = 0;
    if (replaced && replaced->version == 0) replaced->version = version_of(&held);
}

/* Stores a shared access setting in the row at `index`, or (SIZE_MAX) in a new row, and notes that the sibling nodes must be
   told. */
static enum err row_put(struct engine *engine, struct store_batch *batch, size_t index, const struct access_line *line) {
    if (index == SIZE_MAX && !access_room_for(engine, line->file)) return ERR_FULL;
    exchanges_of(engine)->access_noted = true;
    replaced_note(engine, index);
    return dialogue_keep(engine, batch, &dialogue_access, index, engine->agency_id, line);
}

bool access_each(const struct engine *engine, uint64_t file, size_t *at, struct access_line *out) {
    return row_next(engine, file, false, at, out);
}

/* --- recording who changed access --- */

struct bytes access_state(const struct access_line *line) {
    return line->file == ACCESS_POLICY ? policy_entry_file(line->text) : line->text;
}

static struct grant_change change_of(const struct access_line *line, struct bytes before) {
    return (struct grant_change){line->file, line->key, line->generation, before, access_state(line)};
}

/* Records who changed a shared access setting from the state `before` to `line`. */
static enum err change_note(struct engine *engine, struct store_batch *batch, struct bytes before, const struct access_line *line,
                            const struct origin *origin) {
    const struct grant_change change = change_of(line, before);
    if (line->generation == 0 && line->text.size > 0) origin = NULL;
    const enum err err = decision_setting_came(engine, batch, before, line, origin ? origin->node_id : NULL);
    if (err != OK) return err;
    origins_of(engine)->changed |= line->file == ACCESS_STOLEN;
    if (line->file == ACCESS_SUSPENDED) return suspension_note(engine, batch, before, line, origin);
    if (!origin_kind_recorded(line->file) || bytes_equal(before, change.after)) return OK;
    return origin_note(engine, batch, &change, origin);
}

/* Stores a shared access setting that this node changed, as row_put does. For a grant, also records who changed it and tells the
   sibling nodes. */
static enum err row_change(struct engine *engine, struct store_batch *batch, size_t index, const struct access_line *line) {
    const struct origin origin = origin_here(engine, line->file);
    const bool grant = origin_kind_recorded(line->file) || line->file == ACCESS_SUSPENDED;
    struct access_line held = {0};
    if (index != SIZE_MAX) (void)dialogue_at(engine, &dialogue_access, index, &held);
    enum err err = change_note(engine, batch, access_state(&held), line, &origin);
    if (err == OK && grant && (line->generation > 0 || line->text.size == 0))
        err = origin_say(engine, batch, COMMON_ACCESS, access_line_schema(), line, origin.by);
    if (err != OK) engine_notice(engine, "the origin of a change of access cannot be recorded: %s", err_text(err));
    return row_put(engine, batch, index, line);
}

/* --- rows from other nodes --- */

static bool newer(const void *one, const void *other) {
    const struct access_line *held = one, *said = other;
    if (said->generation != held->generation) return said->generation > held->generation;
    if ((said->text.size == 0) != (held->text.size == 0)) return said->text.size == 0;
    if (said->changed_ms != held->changed_ms) return said->changed_ms > held->changed_ms;
    return bytes_compare(said->text, held->text) > 0;
}

static struct bytes second_field(struct bytes text) {
    (void)fields_split(&text, '\t');
    return fields_split(&text, '\t');
}

/* Resolves a conflict between the access line `said` and a stored line, such as when two nodes admitted the same client under
   different names. At all nodes the later line wins, and the other one is removed. */
static enum err rivals_settle(struct engine *engine, struct store_batch *batch, struct access_line *said) {
    struct access_line other;
    enum err err = OK;
    for (size_t i = 0; err == OK && said->text.size > 0 && row_next(engine, said->file, false, &i, &other); i++) {
        if (other.text.size == 0 || bytes_equal(other.key, said->key)) continue;
        if (!bytes_equal(second_field(other.text), second_field(said->text))) continue;
        bool later =
            said->changed_ms != other.changed_ms ? said->changed_ms > other.changed_ms : bytes_compare(said->key, other.key) > 0;
        struct access_line *loser = later ? &other : said;
        loser->text = bytes_of(NULL, 0);
        loser->due = true;
        if (later) err = row_put(engine, batch, i, &other);
    }
    return err;
}

/* Checks a line of an access file that a sibling node sent. If its text contained a newline or did not match its key, it would
   later be read back from the file as a new line, and be mistaken for a change made at this node. */
static bool well_formed(const struct access_line *line, const struct access_kind *kind) {
    if (origin_kind_of_partner(line->file)) return line->key.size == AGENCY_ID_BYTES && line->text.size < TRUST_ORIGIN_BYTES;
    if (line->file == ACCESS_POLICY) return bytes_equal_text(line->key, DIR_POLICY);
    if (line->file == ACCESS_FOLLOW) return line->key.size == HASH_BYTES;
    if (grant_kind_of(line->file)->well_formed) return grant_kind_of(line->file)->well_formed(line->key, line->text);
    if (!kind || line->text.size == 0) return true;
    return !memchr(line->text.data, '\n', line->text.size) && bytes_equal(access_key(line->text, kind->key_fields), line->key);
}

static bool copied(struct engine *engine, struct store_batch *batch, const void *held, void *row) {
    struct access_line *said = row;
    const struct access_kind *kind = access_kind(said->file);
    bool plain = said->file >= ACCESS_SUBSCRIPTION && said->file < ACCESS_PLAIN_END;
    const uint64_t generation = held ? ((const struct access_line *)held)->generation : 0;
    /* reject a row without a key, which is no setting but the sending node's private marker; also reject a kind of setting that
       only a later release knows */
    if (said->key.size == 0 || (!kind && !plain)) return false;
    if (!well_formed(said, kind) || said->generation - generation > COMMON_GENERATION_STEP_MAX) return false;
    /* A line of generation 0 dates from when each node managed its own tokens and clients. Only a new node accepts such a line, so
       that an upgrade gives nobody access to more nodes. */
    if (said->generation == 0 && said->text.size > 0 && !agreements_of(engine)->awaited) return false;
    said->due = true;
    exchanges_of(engine)->access_changed |= !plain;
    exchanges_of(engine)->access_waits |= plain;
    exchanges_of(engine)->access_noted = true;
    return !kind || !kind->second_once || rivals_settle(engine, batch, said) == OK;
}

/* Prepares a row with an access setting (such as a token's line) for sending to the sibling nodes, by clearing its node-local flag.
   Returns false for a row that must not be sent: one without a key, which only marks that this node has read an access file. */
static bool plain(void *row) {
    struct access_line *line = row;
    line->due = false;
    return line->key.size > 0;
}

void access_news_each(struct engine *engine, common_record_visit *visit, void *context) {
    struct exchanges *exchanges = exchanges_of(engine);
    const struct records *rows = access_rows_of(engine);
    SCOPED struct buf essence = {};
    struct access_line line;
    uint64_t first = exchanges->access_added;
    for (const struct replaced *each = nullptr; (each = hashtable_each(&exchanges->access_replaced, each));)
        if (each->number < first) first = each->number;
    for (size_t at = BISECT(i, 0, rows->count, rows->rows[i].number < first); at < rows->count; at++) {
        const bool added = rows->rows[at].number >= exchanges->access_added;
        const struct replaced *was = added ? nullptr : hashtable_find(&exchanges->access_replaced, rows->rows[at].number);
        if ((!added && !was) || !dialogue_at(engine, &dialogue_access, at, &line)) continue;
        buf_clear(&essence);
        if ((added || was->version != version_of(&line)) && plain(&line) && access_line_write(&essence, &line) == OK)
            visit(context, COMMON_ACCESS, records_at(rows, at), bytes_of_buf(&essence));
    }
    hashtable_free(&exchanges->access_replaced);
    exchanges->access_added = rows->next;
}

/* Only access_room_work drops rows, because a walk over the table may add some. */
static bool stays(const void *row) { return row != NULL; }

static const struct dialogue_key keys[] = {DIALOGUE_KEY(access_line, key), DIALOGUE_KEY(access_line, file), {0}};
static const struct dialogue_message messages[] = {{0}};

const struct dialogue dialogue_access = {
    .kind = ROW_ACCESS,
    .records = access_rows_of,
    .max = ACCESS_ROWS_MAX,
    .row = access_line_schema,
    .keys = keys,
    .newer = newer,
    .stays = stays,
    .messages = messages,
    .plain = plain,
    .copied = copied,
};

enum err access_take(struct engine *engine, struct store_batch *batch, struct bytes value, const struct origin *origin) {
    struct access_line said, held = {0};
    SCOPED struct buf before = {0};
    if (!access_line_read(&said, value)) return ERR_FORMAT;
    if (said.file == ACCESS_STOLEN && origin && !suspensions_report_by(said.key, origin->node_id)) return OK;
    const bool recorded = origin_kind_recorded(said.file), known = access_said(engine, said.file, said.key, &held);
    if (known && !newer(&held, &said)) {
        const struct grant_change change = change_of(&said, bytes_of(NULL, 0));
        if (!origin || !origin->maker) return OK;
        if (said.file == ACCESS_SUSPENDED) return suspension_note(engine, batch, said.text, &said, origin);
        return recorded ? origin_correct(engine, batch, &change, origin) : OK;
    }
    if (!known && !access_room_for(engine, said.file)) return ERR_FULL;
    /* To record what a sibling's policy file changes here, compare it with this node's own policy file, which may differ from the
       one that the nodes last exchanged. If the own file is unreadable, compare with the default policy. */
    if (said.file == ACCESS_POLICY && policy_here(&before, engine) != OK) buf_clear(&before);
    if (said.file != ACCESS_POLICY && known) buf_put(&before, held.text);
    const struct grant_change change = change_of(&said, bytes_of_buf(&before));
    const bool taken = !recorded || !lost_grant_refuse(engine, batch, COMMON_ACCESS, value, &change, origin);
    enum err err = buf_result(&before);
    if (known) replaced_note(engine, row_find(engine, said.file, said.key, &held));
    if (err == OK && taken) err = dialogue_copy_take(engine, batch, &dialogue_access, value);
    if (err == OK && taken && access_said(engine, said.file, said.key, &held) && held.generation == said.generation &&
        held.changed_ms == said.changed_ms)
        err = change_note(engine, batch, bytes_of_buf(&before), &held, origin);
    return err;
}

/* --- shared entries that are kept in no file --- */

static void kept(struct engine *engine, struct store_batch *batch, enum err err) {
    store_commit(engine->store, batch, 0);
    if (err != OK) engine_notice(engine, "access changes cannot be sent to this agency's other nodes: %s", err_text(err));
    common_records_again(engine);
}

/* Makes the setting's next line, and finds its row. False: it has this text already. */
static bool line_changes(struct access_line *line, size_t *at, const struct engine *engine, uint64_t file, struct bytes key,
                         struct bytes text) {
    struct access_line held;
    *at = row_find(engine, file, key, &held);
    *line = (struct access_line){.file = file, .changed_ms = engine_wall_ms(engine), .key = key, .text = text};
    line->generation = *at == SIZE_MAX ? 1 : held.generation + (text.size > 0);
    return *at == SIZE_MAX ? text.size > 0 : !bytes_equal(held.text, text);
}

void access_say(struct engine *engine, uint64_t file, struct bytes key, struct bytes text, bool first) {
    struct access_line line;
    size_t at;
    if (!line_changes(&line, &at, engine, file, key, text)) return;
    if (first && at == SIZE_MAX) line.generation = 0;
    struct store_batch *batch = store_batch_new(engine->store);
    kept(engine, batch, row_change(engine, batch, at, &line));
}

enum err access_say_in(struct engine *engine, struct store_batch *batch, uint64_t file, struct bytes key, struct bytes text) {
    struct access_line line;
    size_t at;
    if (!line_changes(&line, &at, engine, file, key, text)) return OK;
    common_records_again(engine);
    return row_change(engine, batch, at, &line);
}

enum err access_impose(struct engine *engine, uint64_t file, struct bytes key, struct bytes text, bool narrows) {
    struct access_line held, line = {.file = file, .changed_ms = engine_wall_ms(engine), .key = key, .text = text, .due = true};
    const size_t at = row_find(engine, file, key, &held);
    struct store_batch *batch = store_batch_new(engine->store);
    line.generation = at == SIZE_MAX ? 1 : held.generation + (text.size > 0);
    if (narrows && at != SIZE_MAX && held.text.size > 0 && text.size > 0 && held.changed_ms < UINT64_MAX) {
        line.generation = held.generation;
        line.changed_ms = held.changed_ms + 1;
    }
    enum err err = row_change(engine, batch, at, &line);
    exchanges_of(engine)->access_changed |= access_kind(file) != NULL;
    exchanges_of(engine)->access_waits |= access_kind(file) == NULL;
    kept(engine, batch, err);
    return err;
}

bool access_said(const struct engine *engine, uint64_t file, struct bytes key, struct access_line *out) {
    return row_find(engine, file, key, out) != SIZE_MAX;
}

void access_do(struct engine *engine, uint64_t file, access_act *act) {
    struct access_line line;
    struct store_batch *batch = exchanges_of(engine)->access_waits ? store_batch_new(engine->store) : NULL;
    enum err err = OK;
    if (!batch) return;
    for (size_t i = 0; err == OK && row_next(engine, file, true, &i, &line); i++) {
        act(engine, &line);
        line.due = false;
        err = row_put(engine, batch, i, &line);
    }
    kept(engine, batch, err);
}

/* --- the files --- */

struct looking {
    struct engine *engine;
    struct store_batch *batch;
    uint64_t file, now_ms;
    bool first; /* this access file has never been read before, so its lines predate the sharing between nodes */
    enum err err;
    enum err unwritten; /* why a file could not be read or written */
};

/* Records a line of a local access file as this node's change, if the line is new or edited. A sibling node's change to the line
   that has not been applied yet takes precedence. */
static void line_note(struct looking *looking, struct bytes key, struct bytes text) {
    struct access_line held;
    size_t at = row_find(looking->engine, looking->file, key, &held);
    struct access_line line = {.file = looking->file, .changed_ms = looking->now_ms, .key = key, .text = text};
    if (at != SIZE_MAX && (held.due || bytes_equal(held.text, text))) return;
    line.generation = at != SIZE_MAX ? held.generation + 1 : looking->first ? 0 : 1;
    looking->err = row_change(looking->engine, looking->batch, at, &line);
}

static bool stands(struct bytes file, const struct access_line *line, unsigned key_fields) {
    struct bytes text;
    for (bool elsewhere; access_next(&text, &elsewhere, &file);)
        if (bytes_equal(access_key(text, key_fields), line->key)) return true;
    return false;
}

static void removals_note(struct looking *looking, struct bytes file, unsigned key_fields) {
    struct access_line line;
    for (size_t i = 0; looking->err == OK && row_next(looking->engine, looking->file, false, &i, &line); i++) {
        if (line.due || line.text.size == 0 || stands(file, &line, key_fields)) continue;
        line.text = bytes_of(NULL, 0);
        line.changed_ms = looking->now_ms;
        looking->err = row_change(looking->engine, looking->batch, i, &line);
    }
}

/* Builds the new text of an access file in `out`: the old text without the lines that sibling nodes changed or removed, followed by
   the new versions of those lines. False: there are no such changes. */
static bool others_put(struct looking *looking, struct buf *out, struct bytes file, unsigned key_fields) {
    struct access_line line;
    SCOPED struct buf rest = {0};
    bool some = false;
    for (struct bytes text = file; text.size > 0;) {
        struct bytes one = fields_split(&text, '\n'), behind = text, next = fields_split(&behind, '\n');
        struct bytes key = access_key(bytes_equal_text(one, ACCESS_ELSEWHERE) ? next : one, key_fields);
        if (one.size > 0 && row_find(looking->engine, looking->file, key, &line) != SIZE_MAX && line.due) continue;
        buf_put(out, one);
        buf_put_text(out, "\n");
    }
    for (size_t i = 0; row_next(looking->engine, looking->file, true, &i, &line); i++) {
        some = true;
        if (line.text.size == 0) continue;
        buf_put_text(&rest, ACCESS_ELSEWHERE "\n");
        buf_put(&rest, line.text);
        buf_put_text(&rest, "\n");
    }
    buf_put(out, bytes_of_buf(&rest));
    out->failed |= rest.failed;
    return some;
}

static void others_done(struct looking *looking) {
    struct access_line line;
    for (size_t i = 0; looking->err == OK && row_next(looking->engine, looking->file, true, &i, &line); i++) {
        line.due = false;
        looking->err = row_put(looking->engine, looking->batch, i, &line);
    }
}

/* Records local edits of one access file, and applies other nodes' changes to it. True: the file was written. */
static bool file_look(struct looking *looking, const struct access_kind *kind) {
    const char *dir = looking->engine->settings.dir;
    const struct access_line mark = {.file = looking->file};
    struct access_line held;
    SCOPED struct buf file = {0}, changed = {0};
    struct bytes line, text;
    enum err err = dir_read(&file, dir, kind->name, kind->bytes_max);
    looking->first = row_find(looking->engine, looking->file, mark.key, &held) == SIZE_MAX;
    if (looking->first) looking->err = row_put(looking->engine, looking->batch, SIZE_MAX, &mark);
    text = bytes_of_buf(&file);
    bool readable = err == OK || err == ERR_NOT_FOUND, written = false;
    for (bool elsewhere; readable && looking->err == OK && access_next(&line, &elsewhere, &text);)
        if (line.size <= LINE_BYTES) line_note(looking, access_key(line, kind->key_fields), line);
    if (readable) removals_note(looking, bytes_of_buf(&file), kind->key_fields);
    origins_asked_end(looking->engine, looking->file);
    if (readable && looking->err == OK && others_put(looking, &changed, bytes_of_buf(&file), kind->key_fields)) {
        err = changed.size > kind->bytes_max ? ERR_LIMIT : buf_result(&changed);
        if (err == OK) err = dir_write(dir, kind->name, bytes_of_buf(&changed), 0600);
        written = err == OK;
        if (written) others_done(looking);
    }
    if (err != OK && err != ERR_NOT_FOUND) {
        looking->unwritten = err;
        engine_notice(looking->engine, "changes to %s from another node of this agency cannot be applied here: %s", kind->name,
                      err_text(err));
    }
    return written;
}

void access_changed(struct engine *engine) { exchanges_of(engine)->access_changed = true; }

bool access_due(const struct engine *engine) { return exchanges_of(engine)->access_changed || exchanges_of(engine)->access_waits; }

bool access_done(struct engine *engine) {
    bool first = !exchanges_of(engine)->access_begun;
    exchanges_of(engine)->access_waits = false;
    exchanges_of(engine)->access_begun = true;
    return first;
}

unsigned access_look(struct engine *engine) {
    struct exchanges *exchanges = exchanges_of(engine);
    int held;
    unsigned written = 0;
    if (!exchanges->access_changed) return 0;
    const enum err locked = access_hold(&held, engine->settings.dir, false);
    if (locked != OK) return unapplied_files_note(engine, locked); /* a later call tries again */
    struct looking looking = {.engine = engine, .batch = store_batch_new(engine->store), .now_ms = engine_wall_ms(engine)};
    exchanges->access_changed = exchanges->access_noted = false;
    for (looking.file = 1; looking.file < ACCESS_FILE_END; looking.file++)
        if (file_look(&looking, access_kind(looking.file))) written |= 1u << looking.file;
    access_let_go(&held);
    store_commit(engine->store, looking.batch, 0);
    if (exchanges->access_noted) common_records_again(engine);
    if (looking.err != OK)
        engine_notice(engine, "this node's access lists cannot be shared with the agency's other nodes: %s", err_text(looking.err));
    return written | unapplied_files_note(engine, looking.unwritten != OK ? looking.unwritten : looking.err);
}
