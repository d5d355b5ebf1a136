/* "objection list", and the choice of those that "accept" or "decline" means. */
#include "node/apps/discussions/requests.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/apps/discussions/engine/objections/objection.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/answer.h"

#define SHOWN_MAX       1000
#define SHOWN_BYTES_MAX (768 * 1024)
#define TEXT_BYTES      2000
#define CHOSEN_MAX      4096

/* --- listing --- */

struct listing {
    struct engine *engine;
    struct client *client;
    struct document_rows rows;
    bool cut;
};

static void row_put(void *context, const struct objection *objection) {
    static const char *const kinds[] = {"dispute", "false-positive", "disagreement", "proposal"};
    static const char *const states[] = {"open", "accepted", "declined", "unknown"};
    static const char *const effects[] = {"", "recall", "correct", "add", "by-hand"};
    struct listing *listing = context;
    struct engine *engine = listing->engine;
    const struct comment_subject *subject = objection->subject;
    char hex[2 * AGENCY_ID_BYTES + 1], publication[REGISTER_ID_CHARS + 1] = "";
    struct profile_claim claim;
    listing->cut |= listing->rows.count == SHOWN_MAX || listing->rows.values.size > SHOWN_BYTES_MAX;
    if (listing->cut) return;
    (void)objection_claimed(engine, listing->client, objection, &claim);
    if (objection->publication.registered) register_id_text(publication, objection->publication.id);
    document_row(&listing->rows, KEY("about", subject->item.id), KEY("agency", objection_agency(engine, objection, hex)),
                 KEY("answer", said_cut(objection->answer, TEXT_BYTES)), KEY("author", AGENCY(engine, subject->author)),
                 KEY("claims", claim.text), KEY("comment", objection->comment), KEY("effect", effects[objection->effect]),
                 KEY("former_member", objection->former), KEY("harmless", said_cut(objection->harmless, TEXT_BYTES)),
                 KEY("id", objection->id), KEY("kind", kinds[objection->kind]),
                 KEY("own", agency_is_own(engine, objection->agency_id)), KEY("publication", publication),
                 KEY("state", states[objection->state]), KEY("text", said_cut(objection->text, TEXT_BYTES)),
                 KEY("time_ms", objection->at_ms), KEY("title", subject->title.text), KEY("tlp", tlp_name(objection->secrecy.tlp)),
                 KEY("value", objection->value));
}

enum err objections_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_objections *ask = frame->record;
    struct listing listing = {.engine = engine, .client = client};
    struct objection_search search = {client, ask->about, ask->further, .visit = row_put, .context = &listing};
    if (ask->further.count > OBJECTION_NAMES_MAX)
        return server_refuse_as(client, ERR_LIMIT, "objection.too-many", WITH(most, OBJECTION_NAMES_MAX));
    enum err err = objections_find(engine, &search);
    if (err == OK && listing.rows.count > 0) {
        ledger_access(engine, client, "objection");
        if (ask->about.size > 0) ledger_access_asked(engine, client, 0, ask->about);
        ledger_client_of(client)->look.shown += listing.rows.count;
    }
    if (err == OK) err = reply(client, frame, KEY("more", (bool)(listing.cut || search.more)), KEY("objections", &listing.rows));
    buf_free(&listing.rows.values);
    return err;
}

/* --- choosing --- */

struct choosing {
    const struct ask_objection_answer *ask;
    struct choice *out;
    bool foreign, answered, other_kind; /* why one was passed over */
};

/* An author may still accept what it has declined, if it names that one. */
static void chosen_add(void *context, const struct objection *objection) {
    struct choosing *choosing = context;
    struct arena *arena = &choosing->out->arena;
    const bool again =
        objection->named && objection->state == OBJECTION_DECLINED && bytes_equal_text(choosing->ask->verb, "accept");
    if (objection->effect == EFFECT_OF_OTHERS) {
        choosing->foreign = true;
    } else if (objection->state != OBJECTION_OPEN && !again) {
        choosing->answered = true;
    } else if (!objection->named && (objection->kind == OBJECTION_PROPOSAL) != choosing->ask->proposals) {
        choosing->other_kind = true;
    } else {
        struct chosen chosen = {.effect = objection->effect,
                                .concealed = objection->concealed,
                                .tlp = objection->secrecy.tlp,
                                .about = arena_copy(arena, objection->subject->item.id),
                                .comment = arena_copy(arena, objection->comment),
                                .value = arena_copy(arena, objection->value)};
        memcpy(chosen.id, objection->id, sizeof chosen.id);
        memcpy(chosen.agency_id, objection->agency_id, AGENCY_ID_BYTES);
        buf_put_raw(&choosing->out->list, &chosen, sizeof chosen);
        choosing->out->list.failed |= chosen.about.size == 0 || chosen.value.size != objection->value.size;
    }
}

enum err choice_make(struct choice *out, struct engine *engine, struct client *client, const struct ask_objection_answer *ask) {
    struct choosing choosing = {.ask = ask, .out = out};
    struct objection_search search = {client, ask->id, ask->further, .visit = chosen_add, .context = &choosing};
    if (ask->id.size == 0) return server_refuse_as(client, ERR_NOT_FOUND, "objection.unknown");
    if (ask->further.count > OBJECTION_NAMES_MAX)
        return server_refuse_as(client, ERR_LIMIT, "objection.too-many", WITH(most, OBJECTION_NAMES_MAX));
    if (ask->reason.size > OBJECTION_REASON_BYTES_MAX)
        return server_refuse_as(client, ERR_RANGE, "objection.reason", WITH(most, OBJECTION_REASON_BYTES_MAX));
    engine_settle(engine);
    const struct read_mark reads = store_read_mark(engine->store);
    enum err err = objections_find(engine, &search);
    if (err == OK) err = store_read_since(engine->store, reads);
    if (err == OK) err = buf_result(&out->list);
    if (err != OK) return err;
    if (choice_count(out) > CHOSEN_MAX) out->list.size = CHOSEN_MAX * sizeof(struct chosen);
    out->more = search.more || choice_count(out) == CHOSEN_MAX;
    if (choice_count(out) > 0) return OK;
    if (choosing.other_kind && !ask->proposals) return server_refuse_as(client, ERR_NOT_FOUND, "objection.only-proposals");
    if (choosing.answered) return server_refuse_as(client, ERR_DENIED, "objection.answered");
    if (choosing.foreign) return server_refuse_as(client, ERR_DENIED, "objection.foreign");
    return server_refuse_as(client, ERR_NOT_FOUND, "objection.unknown");
}

size_t choice_object_end(const struct choice *choice, size_t first) {
    size_t end = first;
    while (end < choice_count(choice) && bytes_equal(choice_list(choice)[end].about, choice_list(choice)[first].about)) end++;
    return end;
}

void choice_free(struct choice *choice) {
    buf_free(&choice->list);
    arena_free(&choice->arena);
}
