#include "node/cmd/sharing/share_kept.h"

#include "crypto/units.h"
#include "node/base/clock.h"
#include "node/base/hashtable.h"
#include "node/base/texts.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/cli/client.h"
#include "node/control/requests_publish.h"
#include "node/control/requests_dossiers.h"
#include "node/engine/blocking/stale.h"
#include "node/engine/exchange/whole.h"
#include "node/engine/policy/policy_file.h"
#include "node/export/export_misp.h"
#include "node/formats/markings/conditions.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/misp/misp_put.h"
#include "node/formats/misp/misp_twin.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/stix/properties.h"
#include "node/formats/values/own_list.h"
#include "node/formats/values/stixid.h"
#include "node/engine/objects/recall_text.h"
#include "node/engine/runtime/list_rows.h"

#include <inttypes.h>

struct sharing {
    const struct invocation *invocation;
    struct client client;
    struct answer_reader reader;
    struct policy_settings policy;
    uint64_t now_ms;
    void (*take)(struct sharing *work, const struct answer *answer);
    struct bytes id;
    uint8_t author[AGENCY_ID_BYTES]; /* the list; zeros: none was met */
    bool several;                    /* other lists or partners have the id too */
    char event[MISP_ID_BYTES];       /* the id of its head, if the object is of the own archive */
    struct export *export;           /* of that event */
    struct hashtable parts;          /* struct part */
    struct hashtable named;          /* the ids in `wanted`, and those that were */
    struct buf wanted, text;         /* MessagePack strings; what is published, or the export */
    bool content;                    /* the object is a file */
    uint64_t restricted;
    enum err err;
};

/* An attribute of the event, by its UUID. */
struct part {
    uint64_t key;
    char id[MISP_ID_BYTES];
    bool stale;
};

static uint64_t uuid_key(struct bytes uuid) {
    uint8_t room[UUID_CHARS];
    return uuid.size == UUID_CHARS ? hashtable_hash(bytes_lowered(room, uuid)) : 1;
}

/* --- reading --- */

static enum err frame_take(void *context, const struct frame *frame) {
    struct sharing *work = context;
    const enum err err = frame->type == FRAME_ANSWER_OBJECT ? answer_read(&work->reader, frame->body) : ERR_FORMAT;
    if (err == OK) work->take(work, &work->reader.answer);
    return err == OK ? work->err : err;
}

static enum outcome gather(struct sharing *work, const struct observable *terms, size_t count) {
    struct told_gathered told = {0};
    struct buf list = {0};
    const struct schema_list asked = observables_list(&list, terms, count);
    enum outcome outcome;
    do {
        const struct link_question question = {ASK(DOSSIER, ask_gather, told.before, asked), TOLD(told_gathered, &told)};
        outcome = client_exchange(&work->client, &question, frame_take, work, NULL);
    } while (outcome == OUTCOME_SUCCESS && told.before != 0 && !told.cut);
    buf_free(&list);
    if (outcome != OUTCOME_SUCCESS || !told.cut) return outcome;
    return command_fail(work->invocation, OUTCOME_REFUSED,
                        "it has too many parts to be read at once, and nothing was shared: publish its export instead");
}

static void author_take(struct sharing *work, const struct answer *answer) {
    const char *from = command_value(work->invocation, "from");
    uint8_t room[UUID_CHARS];
    if (!bytes_equal(answer->item.id, work->id) || answer->evidence.own || (from && !bytes_equal_text(answer->author, from)))
        return;
    const bool listed = list_is_author(answer->agency_id.data);
    work->several |= !listed || (work->author[0] && memcmp(work->author, answer->agency_id.data, AGENCY_ID_BYTES) != 0);
    if (!listed) return;
    memcpy(work->author, answer->agency_id.data, AGENCY_ID_BYTES);
    const struct bytes event = property_event(answer->item.text, room);
    if (event.size > 0 && bytes_equal_text(answer->author, OWN_LIST_AUTHOR)) misp_id(work->event, MISP_HEAD, event);
}

static void want(void *context, struct bytes id, bool content) {
    struct sharing *work = context;
    (void)content;
    if (hashtable_note(&work->named, hashtable_hash(id)) == OK) pack_write_str(&work->wanted, id);
}

static bool is_new(struct sharing *work, const struct answer *answer) {
    return memcmp(work->author, answer->agency_id.data, AGENCY_ID_BYTES) == 0 &&
           hashtable_note(&work->named, ~hashtable_hash(answer->item.id)) == OK;
}

/* Reads the objects in `wanted`, and those that they lead to. */
static enum outcome wanted_read(struct sharing *work) {
    struct observable terms[DOSSIER_ASKED_MAX];
    enum outcome outcome = OUTCOME_SUCCESS;
    while (outcome == OUTCOME_SUCCESS && work->wanted.size > 0 && !work->wanted.failed) {
        struct buf ids = work->wanted;
        work->wanted = (struct buf){0};
        for (struct pack_reader each = pack_reader_of(bytes_of_buf(&ids)); outcome == OUTCOME_SUCCESS && each.cursor.left > 0;) {
            size_t count = 0;
            while (count < DOSSIER_ASKED_MAX && each.cursor.left > 0) terms[count++] = (struct observable){0, pack_read_str(&each)};
            outcome = gather(work, terms, count);
        }
        buf_free(&ids);
    }
    work->text.failed |= work->wanted.failed;
    return outcome;
}

/* --- an object as it is --- */

/* The archive's files and sightings name no event, so only their label tells that MISP may restrict them. */
static bool needs_event(const struct answer *answer) {
    const struct bytes type = answer->item.type;
    const bool unnamed = bytes_equal_text(type, "file") || bytes_equal_text(type, "artifact") ||
                         bytes_equal_text(type, "sighting") || bytes_equal_text(type, "opinion");
    return bytes_equal_text(answer->author, OWN_LIST_AUTHOR) &&
           (property_event(answer->item.text, (uint8_t[UUID_CHARS]){0}).size > 0 || (unnamed && answer->tlp >= TLP_AMBER_STRICT));
}

static void object_take(struct sharing *work, const struct answer *answer) {
    const struct item *item = &answer->item;
    const size_t start = work->text.size;
    if (!is_new(work, answer)) return;
    if (needs_event(answer)) {
        work->restricted++;
        command_fail(work->invocation, OUTCOME_REFUSED, "%.*s may be part of a MISP event, and is shared only with that",
                     (int)item->id.size, (const char *)item->id.data);
        return;
    }
    answer_object(&work->text, answer);
    conditions_put(&work->text, start, item->marks);
    buf_put_u8(&work->text, '\n');
    const bool head = bytes_equal(item->id, work->id), whole = command_has(work->invocation, "whole");
    work->content |= head && bytes_equal_text(item->type, "file");
    if (whole || !bytes_equal_text(item->type, "relationship")) work->err = whole_leads(item, head && whole, want, work);
}

/* --- a MISP event --- */

static bool is_stale(const struct sharing *work, const struct item *item) {
    const uint64_t dated_ms = misp_archive_date_ms(item);
    for (size_t i = 0; dated_ms != 0 && i < item->observable_count; i++) {
        const unsigned days = stale_days(&work->policy, item->observables[i].kind);
        if (days != 0 && dated_ms / DAY_MS + days < work->now_ms / DAY_MS) return true;
    }
    return false;
}

static void part_take(struct sharing *work, const struct answer *answer) {
    const struct item *item = &answer->item;
    const struct bytes event = property_event(item->text, (uint8_t[UUID_CHARS]){0});
    struct buf ids = {0};
    if ((event.size > 0 && uuid_key(event) != uuid_key(stixid_uuid(bytes_of_text(work->event)))) || !is_new(work, answer)) return;
    (void)!hashtable_note(&work->named, hashtable_hash(item->id));
    struct part *part = hashtable_put(&work->parts, sizeof *part, uuid_key(stixid_uuid(item->id)));
    if (part && item->id.size < sizeof part->id && !bytes_equal_text(item->type, "identity")) {
        memcpy(part->id, item->id.data, item->id.size);
        part->stale = is_stale(work, item);
    }
    const uint32_t count = misp_archive_parts(&ids, item) + file_object_parts(&ids, item);
    struct pack_reader each = pack_reader_of(bytes_of_buf(&ids));
    for (uint32_t i = 0; i < count; i++) want(work, pack_read_str(&each), false);
    work->err = !part || ids.failed ? ERR_MEMORY : export_add(work->export, answer);
    buf_free(&ids);
}

static enum err on_open(void *context, const char *name) {
    (void)context;
    (void)name;
    return OK;
}

static enum err on_write(void *exported, struct bytes text) {
    buf_put(exported, text);
    return buf_result(exported);
}

static bool on_stale(void *work, struct bytes uuid) {
    const struct part *part = hashtable_find(&((struct sharing *)work)->parts, uuid_key(uuid));
    return part && part->stale;
}

static bool on_mapped(void *context, struct bytes uuid) {
    const struct sharing *work = context;
    const char *to = command_value(work->invocation, "to");
    for (size_t i = 0; strncmp(to, "group:", strlen("group:")) == 0 && i < work->policy.sharing_groups.count; i++)
        if (uuid.size == UUID_CHARS && bytes_begins_any_case(uuid, work->policy.sharing_groups.names[i]))
            return strcmp(to + strlen("group:"), work->policy.sharing_names.names[i]) == 0;
    return false;
}

static void on_restricted(void *context, const char *id, const char *change) {
    struct sharing *work = context;
    const struct part *part = hashtable_find(&work->parts, uuid_key(stixid_uuid(bytes_of_text(id))));
    if (work->restricted++ < 20)
        command_fail(work->invocation, OUTCOME_REFUSED,
                     "MISP restricts a part: `comity correct %s --set %s --reason TEXT` releases it",
                     part && part->id[0] ? part->id : id, change);
}

static void on_left_out(void *work, const char *reason, uint64_t count) {
    command_fail(((struct sharing *)work)->invocation, OUTCOME_SUCCESS, "left out %" PRIu64 ": %s", count, reason);
}

static enum outcome event_read(struct sharing *work, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct bytes head = bytes_of_text(work->event);
    struct buf exported = {0};
    struct misp_twin twin = {.now_ms = work->now_ms,
                             .only = bytes_equal(head, work->id) ? bytes_of(NULL, 0) : stixid_uuid(work->id),
                             .texts = command_has(work->invocation, "texts"),
                             .files = command_has(work->invocation, "files"),
                             .context = work,
                             .stale = on_stale,
                             .mapped = on_mapped,
                             .restricted = on_restricted,
                             .left_out = on_left_out};
    memcpy(twin.agency_id, agency_id, AGENCY_ID_BYTES);
    work->export = export_new(
        &(struct export_options){.format = &export_misp_archive, .sink = {&exported, on_open, on_write}, .now_ms = work->now_ms});
    work->text.failed |= !work->export;
    if (!work->export) return OUTCOME_SUCCESS;
    work->take = part_take;
    want(work, head, false);
    enum outcome outcome = gather(work, &(struct observable){OBSERVABLE_TEXT, head}, 1);
    if (outcome == OUTCOME_SUCCESS) outcome = wanted_read(work);
    enum err err = outcome == OUTCOME_SUCCESS ? export_finish(work->export) : OK;
    if (outcome == OUTCOME_SUCCESS && err == OK) err = misp_twin_write(&work->text, &twin, bytes_of_buf(&exported));
    export_free(work->export);
    buf_free(&exported);
    return err == OK ? outcome : command_fail(work->invocation, command_outcome(err), "%s; nothing was shared", err_text(err));
}

/* --- either --- */

static enum outcome kept_read(struct sharing *work) {
    struct card_file own = {0};
    bool found;
    work->take = object_take;
    if (!work->event[0]) {
        want(work, work->id, false);
        return wanted_read(work);
    }
    enum outcome outcome = setup_own_card(work->invocation, &own);
    if (outcome == OUTCOME_SUCCESS && (outcome = setup_policy(work->invocation, &work->policy, &found)) == OUTCOME_SUCCESS) {
        outcome = event_read(work, own.card.agency.id);
        policy_file_free(&work->policy);
    }
    card_file_free(&own);
    return outcome;
}

/* Reading an object is a look, which the ledger records. So a rehearsed recall first tells whether it may be a kept one. */
static bool may_be_kept(struct sharing *work) {
    const char *from = command_value(work->invocation, "from");
    struct link_end end;
    struct buf id = {0};
    if (from) return bytes_begins(bytes_of_text(from), LIST_AUTHOR_PREFIX);
    pack_write_str(&id, work->id);
    const struct ask_recall ask = {
        .cause = RECALL_BY_AUTHOR, .reason = asked_text("rehearsal"), .dry_run = true, .ids = {1, bytes_of_buf(&id)}};
    const bool ours =
        link_ask(&work->client.link, QUESTION_OF(RECALL, ask_recall, &ask, .part = link_document), &end) == OK && end.err == OK;
    buf_free(&id);
    return ours;
}

enum outcome share_kept_read(const struct invocation *invocation, struct share_kept *out) {
    struct sharing work = {
        .invocation = invocation, .id = bytes_of_text(invocation->arguments[0]), .now_ms = clock_wall_ms(), .take = author_take};
    *out = (struct share_kept){0};
    enum outcome outcome = client_open(&work.client, invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (answer_reader_init(&work.reader) != OK) outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (outcome == OUTCOME_SUCCESS && may_be_kept(&work)) outcome = gather(&work, &(struct observable){0, work.id}, 1);
    const bool kept = outcome == OUTCOME_SUCCESS && work.author[0] != 0;
    if (kept)
        outcome = work.several ? command_fail(invocation, OUTCOME_REFUSED, "several sources have this id: name one with --from")
                               : kept_read(&work);
    if (outcome == OUTCOME_SUCCESS && work.text.failed)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    *out = (struct share_kept){kept, work.content, work.text, work.restricted};
    client_close(&work.client);
    answer_reader_free(&work.reader);
    hashtable_free(&work.parts);
    hashtable_free(&work.named);
    buf_free(&work.wanted);
    return outcome;
}
