#include "node/engine/sharing/restoring/restored.h"

#include "gossip/codec/schema_table.h"
#include "node/access/access_files.h"
#include "node/base/dir.h"
#include "node/base/fields.h"
#include "node/base/moment.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/identity/root_file.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>

#define NOTE_FILE      "restored-from"
#define NOTE_BYTES_MAX (1u << 20)
#define LOOK_MS        500
#define ACCESS_BYTES   36 /* of the names of one kind */
#define UNHEARD_BYTES  80

SCHEMA_SHORT(restored_note, 5, NULL, IS(1), FIXED(node_id), FIXED(lost), UINT(backup_ms), BIN(heard), BOOL(beside));

enum err restored_note_put(const struct restored_note *note, const char *dir) {
    char folder[DIR_PATH_MAX];
    SCOPED struct buf file = {0};
    enum err err = dir_path(folder, dir, DIR_BACKUPS);
    if (err == OK) err = dir_make(folder);
    if (err == OK) err = restored_note_write(&file, note);
    if (err == OK) err = dir_write(folder, NOTE_FILE, bytes_of_buf(&file), 0600);
    return err;
}

static void keep(struct engine *engine) {
    struct restored_note note = restored_of(engine)->note;
    note.heard = bytes_of_buf(&restored_of(engine)->heard);
    const enum err err = restored_note_put(&note, engine->settings.dir);
    if (err != OK) engine_notice(engine, DIR_BACKUPS "/" NOTE_FILE " cannot be written: %s", err_text(err));
}

/* `comity backup PATH` is itself the ledger's last row. */
static uint64_t last_row_ms(struct engine *engine) {
    struct disclosure_record record = {0};
    struct disclosure_row row;
    uint8_t hash[HASH_BYTES];
    const uint64_t number = store_disclosure_last(engine->store, hash);
    const bool known = number > 0 && store_disclosure(engine->store, number, &record) == OK &&
                       record.row_state == DISCLOSURE_GOOD &&
                       disclosure_row_read(&row, bytes_of(record.row, sizeof record.row)) == OK;
    buf_free(&record.details);
    return known ? row.time_ms : gossip_agency(engine->gossip, 0)->nodes[0].not_before_ms;
}

/* False: there is none for this node's key. The note points into `file`. */
static bool note_read(struct restored_note *note, struct buf *file, const struct engine *engine) {
    return dir_read(file, engine->settings.dir, DIR_BACKUPS "/" NOTE_FILE, NOTE_BYTES_MAX) == OK &&
           restored_note_read(note, bytes_of_buf(file)) && memcmp(note->node_id, engine->node_id, NODE_ID_BYTES) == 0;
}

bool restored_beside(const struct engine *engine) {
    struct restored_note note;
    SCOPED struct buf file = {0};
    const bool beside = note_read(&note, &file, engine) && note.beside;
    return beside;
}

enum err restored_load(struct engine *engine) {
    struct restored *restored = restored_of(engine);
    struct restored_note note;
    SCOPED struct buf file = {0};
    restored->is = note_read(&note, &file, engine);
    if (restored->is) {
        const bool nameless = sodium_is_zero(note.lost, NODE_ID_BYTES);
        buf_put_raw(&restored->heard, note.heard.data, note.heard.size / AGENCY_ID_BYTES * AGENCY_ID_BYTES);
        note.heard = bytes_of(NULL, 0);
        restored->note = note;
        if (nameless) memcpy(restored->note.lost, memory_sync_of(engine)->former, NODE_ID_BYTES);
        if (note.backup_ms == 0) restored->note.backup_ms = last_row_ms(engine);
        if (nameless || note.backup_ms == 0) keep(engine);
    }
    return buf_result(&restored->heard);
}

void restored_free(struct engine *engine) { buf_free(&restored_of(engine)->heard); }

/* --- who was heard --- */

static bool heard(const struct restored *restored, const uint8_t *agency_id) {
    for (size_t at = 0; at < restored->heard.size; at += AGENCY_ID_BYTES)
        if (memcmp(restored->heard.data + at, agency_id, AGENCY_ID_BYTES) == 0) return true;
    return false;
}

bool restored_other_node(const struct engine *engine, const struct agency_node *node) {
    return !node->revoked && memcmp(node->id, engine->node_id, NODE_ID_BYTES) != 0 &&
           (restored_of(engine)->note.beside || memcmp(node->id, restored_of(engine)->note.lost, NODE_ID_BYTES) != 0);
}

bool restored_unheard(const struct engine *engine, const struct agency *agency) {
    bool any = false;
    for (size_t i = 0; i < agency->node_count && !any; i++) any = restored_other_node(engine, &agency->nodes[i]);
    return any && !heard(restored_of(engine), agency->id);
}

bool restored_in_place_of(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct restored *restored = restored_of(engine);
    return restored->is && !restored->note.beside && memcmp(node_id, restored->note.lost, NODE_ID_BYTES) == 0 &&
           !heard(restored, engine->agency_id);
}

bool restored_alone(const struct engine *engine) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    for (size_t i = 0; i < own->node_count; i++)
        if (restored_other_node(engine, &own->nodes[i])) return false;
    return gossip_agency_count(engine->gossip) == 1;
}

void restored_work(struct engine *engine) {
    struct restored *restored = restored_of(engine);
    const size_t before = restored->heard.size;
    struct gossip_link_view link;
    if (!restored->is || engine_monotonic_ms(engine) < restored->look_ms) return;
    restored->look_ms = engine_monotonic_ms(engine) + LOOK_MS;
    for (size_t i = 0; i < gossip_link_count(engine->gossip); i++) {
        gossip_link_view(engine->gossip, i, &link);
        if (link.open && !heard(restored, link.agency_id)) buf_put_raw(&restored->heard, link.agency_id, AGENCY_ID_BYTES);
    }
    if (restored->heard.size != before) keep(engine);
}

/* --- matters --- */

void short_names_add(struct short_names *names, struct bytes name, size_t bytes_max) {
    const size_t used = strlen(names->text);
    if (names->count++ > names->shown || used + name.size + 2 > bytes_max) return;
    (void)snprintf(names->text + used, sizeof names->text - used, "%s%.*s", used > 0 ? ", " : "", (int)name.size, name.data);
    names->shown++;
}

const char *short_names_end(struct short_names *names) {
    const size_t used = strlen(names->text);
    if (names->count > names->shown)
        (void)snprintf(names->text + used, sizeof names->text - used, "%s+%zu", used > 0 ? ", " : "", names->count - names->shown);
    return names->count > 0 ? names->text : "-";
}

static void access_add(struct short_names *names, const struct engine *engine, enum access_file file) {
    struct access_line line;
    for (size_t at = 0; access_each(engine, file, &at, &line); at++)
        if (line.key.size > 0 && line.text.size > 0) short_names_add(names, fields_split(&line.key, '\t'), ACCESS_BYTES);
}

static const char *access_names(struct short_names *names, const struct engine *engine, enum access_file file) {
    access_add(names, engine, file);
    return short_names_end(names);
}

static void access_tell(struct engine *engine, const struct matter_visitor *visitor) {
    struct matter matter = {.source = secrecy_unknown(), .once = true};
    struct short_names tokens = {0}, users = {0}, clients = {0}, partners = {0};
    char moment[MOMENT_TEXT_BYTES], hex[9];
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++)
        short_names_add(&partners, bytes_of_text(engine_agency_name(engine, gossip_agency(engine->gossip, i)->id)), ACCESS_BYTES);
    access_add(&tokens, engine, ACCESS_CONSTITUENTS);
    access_add(&partners, engine, ACCESS_GUESTS);
    moment_text(moment, restored_of(engine)->note.backup_ms);
    hex_encode(hex, bytes_of(engine->node_id, 4));
    matter_id(&matter, MATTER_PROBLEM, "restored-%s", hex);
    matter_cause(&matter, "restored.access",
                 "restored from the backup of %.19sZ. Who has access: tokens %s; users %s; live clients %s; partners %s. If you "
                 "have removed or limited one of them since, do it again. Then acknowledge this",
                 moment, access_names(&tokens, engine, ACCESS_TOKENS), access_names(&users, engine, ACCESS_USERS),
                 access_names(&clients, engine, ACCESS_CLIENTS), short_names_end(&partners));
    matter_command(&matter, "comity grant list");
    visitor->visit(visitor->context, &matter);
}

/* A contact that was replaced would get links again, and an offer that was withdrawn would answer. */
static void sharing_tell(struct engine *engine, const struct matter_visitor *visitor) {
    const size_t constituents = constituents_of(engine)->count;
    struct access_line line;
    size_t offers = 0;
    struct matter matter = {.source = secrecy_unknown(), .once = true};
    char hex[9];
    for (size_t at = 0; access_each(engine, ACCESS_OFFER, &at, &line); at++) offers += line.text.size > 0;
    if (constituents + offers == 0) return;
    hex_encode(hex, bytes_of(engine->node_id, 4));
    matter_id(&matter, MATTER_PROBLEM, "shared-again-%s", hex);
    matter_cause(&matter, "restored.sharing",
                 "the restored node has constituents (%zu) and offers to communities (%zu). If you have changed or removed one "
                 "since the backup, do it again. Then acknowledge this",
                 constituents, offers);
    matter_command(&matter, offers > 0 ? "comity hit status" : "comity constituent list");
    visitor->visit(visitor->context, &matter);
}

/* The own agency's nodes are named one by one, for one of them may have been lost earlier. */
static void unheard_names(struct short_names *names, const struct engine *engine) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    char name[16] = "node ";
    for (size_t i = 0; i < own->node_count && restored_unheard(engine, own); i++) {
        hex_encode(name + strlen("node "), bytes_of(own->nodes[i].id, 4));
        if (restored_other_node(engine, &own->nodes[i])) short_names_add(names, bytes_of_text(name), UNHEARD_BYTES);
    }
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        if (restored_unheard(engine, agency))
            short_names_add(names, bytes_of_text(engine_agency_name(engine, agency->id)), UNHEARD_BYTES);
    }
}

/* A restore also makes a second node beside one that still runs. */
static void lost_tell(struct engine *engine, const struct matter_visitor *visitor) {
    const struct agency_node *lost = agency_node_find(gossip_agency(engine->gossip, 0), restored_of(engine)->note.lost);
    struct matter matter = {.source = secrecy_of_agency()};
    struct short_names unheard = {0};
    struct gossip_log_view log;
    char hex[9];
    if (!lost || (lost->revoked && !lost->suspended) || !gossip_log_find(engine->gossip, lost->id, &log) || log.linked || log.own)
        return;
    unheard_names(&unheard, engine);
    hex_encode(hex, bytes_of(lost->id, 4));
    matter_id(&matter, MATTER_PROBLEM, "old-node-%s", hex);
    if (unheard.count > 0)
        matter_cause(&matter, "restored.revoke-later",
                     "the old node %s is not revoked. Not heard yet: %s. They may have its last recalls, which a revocation would "
                     "hide, so wait for them. If its disk was stolen, revoke it now, with --stolen",
                     hex, short_names_end(&unheard));
    else if (engine->replaying)
        matter_cause(&matter, "restored.revoke-soon",
                     "the old node %s is not revoked. Wait until this node has caught up, which takes about a minute. If its disk "
                     "was stolen, revoke it now, with --stolen",
                     hex);
    else
        matter_cause(&matter, "restored.revoke",
                     "the old node %s is not revoked, and this node waits for no more partners: revoke it", hex);
    const bool sealed_here = root_file_of(engine->settings.dir, DIR_ROOT_KEY) == ROOT_FILE_SAFE;
    matter_command(&matter, "comity node revoke %s%s", hex, sealed_here ? "" : " --key - < ROOT.KEY");
    visitor->visit(visitor->context, &matter);
}

void restored_matters(struct engine *engine, const struct matter_visitor *visitor) {
    if (!restored_of(engine)->is || restored_of(engine)->note.beside) return;
    access_tell(engine, visitor);
    sharing_tell(engine, visitor);
    lost_tell(engine, visitor);
}
