/* Distributes policy.yaml to all nodes of the agency. Once a node has put a change in force, the others do so when it arrives.
   A node sends the file with the hashes of its earlier versions, and only a node that has one of those versions accepts it.
   A node whose operators gave it a separate policy keeps that policy.

   The entry's text: a count (1 byte), that many hashes (32 bytes each, newest first), the file. Meta "secret/policy-here": the hash
   of the file that this node last sent or accepted. */
#include "node/access/access_files.h"
#include "node/base/dir.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/edited_policy.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/engine/base/policy/policy_gain.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/sharing/siblings/two_persons.h"
#include "node/engine/sharing/siblings/unapplied.h"

#include <string.h>

#define FILE_BYTES (36 * 1024) /* a longer policy file is not sent to the agency's other nodes */
#define BEFORE_MAX 16
#define COUNT_MASK 0x1f /* stored entries have flags in the upper bits of their count */

struct told_policy {
    size_t count;
    struct bytes before, file;
};

static bool told_read(struct told_policy *out, struct bytes text) {
    struct cursor in = cursor_of(text);
    out->count = cursor_u8(&in) & COUNT_MASK;
    out->before = cursor_take(&in, out->count * HASH_BYTES);
    out->file = cursor_take(&in, in.left);
    return !in.failed && out->count <= BEFORE_MAX;
}

struct bytes policy_entry_file(struct bytes text) {
    struct told_policy told;
    return told_read(&told, text) ? told.file : bytes_of(NULL, 0);
}

enum err policy_here(struct buf *out, const struct engine *engine) {
    enum err err = dir_read(out, engine->settings.dir, DIR_POLICY, YAML_TREE_BYTES_MAX);
    return err == ERR_NOT_FOUND ? OK : err;
}

static void file_hash(uint8_t out[static HASH_BYTES], struct bytes file) { hash_of(out, "comity-policy", file, bytes_of(NULL, 0)); }

static bool replaces(const struct told_policy *told, const uint8_t hash[static HASH_BYTES]) {
    for (size_t i = 0; i < told->count; i++)
        if (memcmp(told->before.data + i * HASH_BYTES, hash, HASH_BYTES) == 0) return true;
    return false;
}

static void here_put(struct engine *engine, const uint8_t hash[static HASH_BYTES]) {
    struct store_batch *batch = store_batch_new(engine->store);
    rows_put(batch, ROW_KEY(ROW_POLICY_HASH), bytes_of(hash, HASH_BYTES));
    store_commit(engine->store, batch, 0);
}

static enum err file_replace(struct engine *engine, struct bytes file) {
    const char *dir = engine->settings.dir;
    enum err err = file.size > 0 ? dir_write(dir, DIR_POLICY, file, 0600) : dir_remove(dir, DIR_POLICY);
    if (err == ERR_NOT_FOUND && file.size == 0) err = OK;
    if (err == OK) two_persons_adopt(engine, file, true);
    return err;
}

static bool is_valid(struct bytes file) {
    struct policy_settings *settings = policy_text_parse(file);
    const bool valid = settings != NULL;
    policy_text_free(settings);
    return valid;
}

static enum policy_fate heard(struct engine *engine, const struct access_line *line, enum err *why) {
    uint8_t here[HASH_BYTES], there[HASH_BYTES];
    struct told_policy told;
    struct buf file = {0};
    if (!told_read(&told, line->text)) return POLICY_APPLIED;
    two_persons_adopt(engine, told.file, false);
    *why = policy_here(&file, engine);
    file_hash(here, bytes_of_buf(&file));
    file_hash(there, told.file);
    const bool fresh = file.size == 0 && agreements_of(engine)->awaited, same = memcmp(here, there, HASH_BYTES) == 0;
    buf_free(&file);
    if (*why != OK) return POLICY_UNCOMPARED;
    if (same && !ledger_policy_changed(engine) && unapplied_of(engine)->policy == POLICY_APPLIED) return POLICY_APPLIED;
    if (!same && !fresh && !replaces(&told, here)) {
        engine_notice(engine,
                      DIR_POLICY " was changed at another node of this agency and differs from the file here: compare them");
        return POLICY_APPLIED;
    }
    /* The node could not start with an invalid file, nor compare the next change with it. */
    if (!is_valid(told.file)) return POLICY_INVALID;
    *why = same ? OK : file_replace(engine, told.file);
    if (*why == OK) here_put(engine, there);
    edited_policy_of(engine)->arrived = true;
    edited_policy_of(engine)->looked_ms = 0;
    engine_wake_at(engine, 0);
    return *why == OK ? POLICY_APPLIED : POLICY_UNWRITTEN;
}

static void file_tell(struct engine *engine, struct bytes file) {
    uint8_t here[HASH_BYTES], there[HASH_BYTES];
    SCOPED struct buf before = {0}, text = {0};
    struct access_line line;
    struct told_policy told = {0};
    bool first = !rows_get_or_halt(engine, ROW_KEY(ROW_POLICY_HASH), &before) || before.size != HASH_BYTES;
    file_hash(here, file);
    if (first || memcmp(before.data, here, HASH_BYTES) != 0) {
        bool said = access_said(engine, ACCESS_POLICY, bytes_of_text(DIR_POLICY), &line) && told_read(&told, line.text);
        file_hash(there, told.file);
        if (first || !said || memcmp(there, before.data, HASH_BYTES) != 0) told = (struct told_policy){0};
        if (told.count == BEFORE_MAX) told.count--;
        buf_put_u8(&text, (uint8_t)(told.count + !first));
        buf_put(&text, bytes_of_buf(&before));
        buf_put_raw(&text, told.before.data, told.count * HASH_BYTES);
        buf_put(&text, file);
        if (!text.failed && !(first && said))
            access_say(engine, ACCESS_POLICY, bytes_of_text(DIR_POLICY), bytes_of_buf(&text), first);
        here_put(engine, here);
    }
}

void policy_tell(struct engine *engine) {
    SCOPED struct buf file = {0};
    enum err err = dir_read(&file, engine->settings.dir, DIR_POLICY, FILE_BYTES);
    /* The policy's `two_persons` lists the acts that need a second person's approval. Do not send the policy file to the sibling
       nodes if it removes an act from that list and two persons have not yet confirmed the removal. */
    if ((err == OK || err == ERR_NOT_FOUND) && !two_persons_contested(engine)) file_tell(engine, bytes_of_buf(&file));
}

enum err policy_impose(struct engine *engine, struct bytes file) {
    enum err err = file_replace(engine, file);
    if (err == OK) policy_tell(engine);
    return err;
}

static bool due_find(const struct engine *engine, struct access_line *out) {
    return access_said(engine, ACCESS_POLICY, bytes_of_text(DIR_POLICY), out) && out->due;
}

static void applied(struct engine *, const struct access_line *) {}

/* The entry stays due until it is applied, so the next start tries again too. */
void policy_hear(struct engine *engine) {
    struct access_line line;
    enum err why = OK;
    const bool due = due_find(engine, &line);
    const enum policy_fate fate = due ? heard(engine, &line, &why) : POLICY_APPLIED;
    unapplied_policy_note(engine, fate, why);
    if (!due || fate != POLICY_APPLIED) return;
    exchanges_of(engine)->access_waits = true;
    access_do(engine, ACCESS_POLICY, applied);
}

bool policy_unwritten(const struct engine *engine, struct buf *out) {
    struct access_line line;
    if (unapplied_of(engine)->policy != POLICY_UNWRITTEN || !due_find(engine, &line)) return false;
    buf_put(out, policy_entry_file(line.text));
    return true;
}
