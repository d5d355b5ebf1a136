/* Passing a report on with its parts, and asking for the permissions that this takes. One function judges a part for the preview
   and for both acts, so the preview promises nothing that the act then refuses. Each part travels by itself. */
#include "node/control/requests_wholes.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/sharing/exchange/whole.h"
#include "node/engine/holdings/objects/prove.h"
#include "node/engine/sharing/passing/passing.h"
#include "node/engine/sharing/passing/reshare.h"
#include "node/engine/base/policy/permission_row.h"
#include "node/engine/holdings/recall/holds/holds.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/title.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <string.h>

#define READERS_MAX (64 + GUESTS_MAX)

enum fate { FATE_GOES, FATE_KNOWN, FATE_NEEDS, FATE_ASKED, FATE_REFUSED };
static const char *const FATES[] = {"goes", "known", "needs", "asked", "refused"};

struct passing {
    struct engine *engine;
    struct client *client;
    const struct ask_whole *ask;
    struct whole whole;
    uint8_t readers[READERS_MAX][AGENCY_ID_BYTES];
    size_t reader_count;
    struct store_batch *batch;
    struct whole_account account;
    uint64_t said; /* statements */
    enum tlp tlp;  /* the strictest of what was passed on */
    /* The part that was judged last. */
    struct sharing sharing;
    enum fate fate;
};

static enum err begin(struct passing *passing, struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_whole *ask = frame->record;
    *passing = (struct passing){.engine = engine, .client = client, .ask = ask};
    engine_settle(engine); /* every listed permission is on disk, and can be proved */
    prove_many_begin(engine);
    enum err err = exchange_addressees(engine, client, &ask->readers, passing->readers, READERS_MAX, &passing->reader_count);
    if (err == OK) err = whole_asked(&passing->whole, engine, client, ask, ask->other);
    if (err == OK && passing->whole.authors) return server_refuse_as(client, ERR_DENIED, "whole.ambiguous");
    if (err == OK && passing->reader_count * passing->whole.count > WHOLE_OBJECTS_MAX)
        return server_refuse_as(client, ERR_DENIED, "pass.too-many");
    return err;
}

static void end(struct passing *passing) {
    prove_many_end(passing->engine);
    sharing_free(&passing->sharing);
    whole_free(&passing->whole);
    buf_free(&passing->account.left.values);
}

/* The state of this agency's request for the part that was judged last; 0: there is none. */
static unsigned request_state(const struct passing *passing, const uint8_t *reader) {
    struct permission_row wanted = {0}, row;
    memcpy(wanted.permit.leaf, passing->sharing.facts.leaf, HASH_BYTES);
    memcpy(wanted.head.other, passing->sharing.author, AGENCY_ID_BYTES);
    memcpy(wanted.permit.reader, reader, AGENCY_ID_BYTES);
    return dialogue_find(passing->engine, &dialogue_permissions, &wanted, &row) == SIZE_MAX ? 0 : row.head.state;
}

/* Sets `fate`. With a batch, a part that may go is sent. An error is one that no other part would escape. */
static enum err judge(struct passing *passing, const struct whole_part *part, const uint8_t *reader, struct store_batch *batch) {
    struct sharing *sharing = &passing->sharing;
    struct object_view view;
    sharing_free(sharing);
    *sharing = (struct sharing){0};
    enum err err = object_view_at(passing->engine, &view, part->cursor);
    if (err != OK) return err;
    err = sharing_open(sharing, passing->engine, &view);
    const bool opened = err == OK;
    /* An author needs no copy of its own object. */
    if (opened)
        err = memcmp(reader, part->author, AGENCY_ID_BYTES) == 0 ? ERR_EXISTS : sharing_to(sharing, passing->engine, batch, reader);
    if (err == ERR_BUSY) return server_refuse_as(passing->client, err, "pass.whole-unsharable", WITH(why, sharing->verdict.reason));
    if (err == ERR_MEMORY || err == ERR_FULL || err == ERR_IO) return err;
    if (err == OK || err == ERR_EXISTS)
        passing->fate = err == OK ? FATE_GOES : FATE_KNOWN;
    else if (!opened || !sharing->askable)
        passing->fate = FATE_REFUSED;
    else
        passing->fate = request_state(passing, reader) == PERMISSION_ASKED ? FATE_ASKED : FATE_NEEDS;
    return OK;
}

static const char *reason_of(const struct passing *passing) {
    if (passing->fate == FATE_ASKED) return "its author has not answered the request for permission";
    return passing->sharing.lacks ? passing->sharing.lacks : passing->sharing.verdict.reason;
}

/* --- the preview --- */

static enum err part_show(struct passing *passing, const struct whole_part *part, uint64_t tag) {
    struct engine *engine = passing->engine;
    struct object_view view;
    SCOPED struct buf document = {0};
    const bool judged = passing->reader_count > 0;
    enum err err = judged ? judge(passing, part, passing->readers[0], NULL) : OK;
    if (err == OK) err = object_view_at(engine, &view, part->cursor);
    if (err != OK) return err;
    const char *rule = passing->sharing.verdict.rule;
    document_map(&document, KEY("author", AGENCY(engine, part->author)), KEY("content", part->content),
                 KEY("held", hold_ordered(engine, view.item.id)), KEY("id", part->id), KEY("label", tlp_name(view.item.tlp)),
                 KEY_IF(judged, KEY("reason", reason_of(passing))), KEY_IF(judged && rule, KEY("rule", rule ? rule : "")),
                 KEY_IF(judged, KEY("state", FATES[passing->fate])), KEY("title", TITLE_OF(&view.item)),
                 KEY("type", view.item.type));
    err = buf_result(&document);
    if (err == OK) server_answer(passing->client, FRAME_ANSWER_DOCUMENT, tag, bytes_of_buf(&document));
    return err;
}

enum err whole_ask_show(struct engine *engine, struct client *client, const struct frame *frame) {
    struct passing passing;
    enum err err = begin(&passing, engine, client, frame);
    for (size_t i = 0; err == OK && i < passing.whole.count; i++) err = part_show(&passing, &passing.whole.parts[i], frame->tag);
    ledger_access(engine, client, "show");
    ledger_access_asked(engine, client, 0, passing.ask->id);
    ledger_client_of(client)->look.shown += passing.whole.count;
    if (err == OK) err = server_counts(client, frame->tag, &passing.whole.missing, 1);
    end(&passing);
    return err;
}

/* --- the acts --- */

typedef enum err reader_act(struct passing *passing, const uint8_t *reader);

static enum err act(struct passing *passing, const struct frame *frame, reader_act *each, const char *idle) {
    struct whole_account *account = &passing->account;
    if (passing->reader_count == 0) return server_refuse_as(passing->client, ERR_FORMAT, "pass.no-recipient");
    enum err err = (passing->batch = store_batch_new(passing->engine->store)) ? OK : ERR_MEMORY;
    for (size_t i = 0; err == OK && i < passing->reader_count; i++) err = each(passing, passing->readers[i]);
    if (err == OK && passing->said + account->known == 0)
        err = server_refuse_as(passing->client, ERR_DENIED, "pass.idle", WITH(why, idle));
    prove_many_end(passing->engine);
    err = dialogue_commit(passing->engine, passing->batch, err);
    return err == OK ? reply(passing->client, frame, WHOLE_ACCOUNT_KEYS(account, &passing->whole, passing->ask->id),
                             KEY_IF(passing->tlp != TLP_NONE, KEY("tlp", tlp_name(passing->tlp))))
                     : err;
}

static enum err head_refuse(const struct passing *passing, const uint8_t *reader, const char *more) {
    return server_refuse_as(passing->client, ERR_DENIED, "pass.whole-refused", WITH(agency, AGENCY(passing->engine, reader)),
                            WITH(why, reason_of(passing)), WITH(more, more));
}

/* Parts do not go without their report. It goes last, so that its parts are there when it arrives. */
static enum err reader_share(struct passing *passing, const uint8_t *reader) {
    const struct whole *whole = &passing->whole;
    const struct records *shares = share_rows_of(passing->engine);
    const struct statements *queue = statements_of(passing->engine);
    enum err err = whole->heads > 0 ? judge(passing, whole->parts, reader, NULL) : OK;
    if (err == OK && whole->heads > 0 && passing->fate > FATE_KNOWN)
        return head_refuse(passing, reader, passing->fate == FATE_NEEDS ? ": ask its author first" : "");
    /* A share that has no row would not follow its author's recall. */
    if (!guest_is(reader) && shares->count + (queue->next - queue->first) + whole->count > RECORDS_MAX)
        return server_refuse_as(passing->client, ERR_DENIED, "pass.records-full", WITH(most, RECORDS_MAX));
    for (size_t i = 0; err == OK && i < whole->count; i++) {
        const struct whole_part *part = &whole->parts[(i + whole->heads) % whole->count];
        if ((err = judge(passing, part, reader, passing->batch)) != OK) break;
        if (passing->fate > FATE_KNOWN) whole_leave(&passing->account, passing->engine, part, reader, reason_of(passing));
        passing->said += passing->fate == FATE_GOES;
        if (passing->fate <= FATE_KNOWN) passing->tlp = tlp_stricter(passing->tlp, passing->sharing.item.tlp);
        passing->account.count += passing->fate == FATE_GOES && !part->content;
        passing->account.known += passing->fate == FATE_KNOWN && !part->content;
    }
    return err;
}

enum err whole_ask_share(struct engine *engine, struct client *client, const struct frame *frame) {
    struct passing passing;
    enum err err = begin(&passing, engine, client, frame);
    if (err == OK) err = act(&passing, frame, reader_share, "none of the objects may go there now; nothing was sent");
    end(&passing);
    return err;
}

static uint64_t open_requests(const struct engine *engine, const uint8_t *author) {
    struct permission_row row;
    uint64_t count = 0;
    for (size_t i = 0; (i = dialogue_next(engine, &dialogue_permissions, i, NULL, 0, &row)) != SIZE_MAX; i++)
        count += !row.head.of_us && row.head.state == PERMISSION_ASKED && memcmp(row.head.other, author, AGENCY_ID_BYTES) == 0;
    return count;
}

static enum err part_ask(struct passing *passing, const struct whole_part *part, const uint8_t *reader) {
    passing->said++;
    passing->account.count += !part->content;
    return permission_ask_say(passing->engine, passing->batch, &passing->sharing, reader, passing->ask->note);
}

/* A report that needs no permission is asked for with its parts all the same: by it the author knows that they belong together. */
static enum err reader_ask(struct passing *passing, const uint8_t *reader) {
    const struct whole *whole = &passing->whole;
    const uint64_t open = open_requests(passing->engine, whole->parts[0].author);
    bool author_asked = false;
    enum err err = OK;
    for (size_t i = 0; err == OK && i < whole->count; i++) {
        const size_t at = (i + whole->heads) % whole->count;
        const struct whole_part *part = &whole->parts[at];
        const bool head = at < whole->heads;
        if ((err = judge(passing, part, reader, NULL)) != OK) break;
        if (head && passing->fate == FATE_REFUSED) return head_refuse(passing, reader, ". No permission changes that");
        const unsigned state = request_state(passing, reader);
        const bool joins = head && author_asked && state != PERMISSION_ASKED && state != PERMISSION_GRANTED;
        if (passing->fate == FATE_NEEDS || joins) {
            author_asked |= memcmp(part->author, whole->parts[0].author, AGENCY_ID_BYTES) == 0;
            err = part_ask(passing, part, reader);
        } else if (passing->fate == FATE_REFUSED) {
            whole_leave(&passing->account, passing->engine, part, reader, reason_of(passing));
        } else {
            passing->account.known += !part->content;
        }
        if (open + passing->said > PERMISSIONS_AT_ONCE_MAX)
            return server_refuse_as(passing->client, ERR_DENIED, "permission.waiting-full", WITH(most, PERMISSIONS_AT_ONCE_MAX));
    }
    return err;
}

enum err whole_ask_permission(struct engine *engine, struct client *client, const struct frame *frame) {
    struct passing passing;
    enum err err = begin(&passing, engine, client, frame);
    if (err == OK && passing.ask->note.size > PERMIT_REASON_BYTES_MAX)
        err = server_refuse_as(client, ERR_RANGE, "permission.reason-long", WITH(most, PERMIT_REASON_BYTES_MAX));
    if (err == OK) err = act(&passing, frame, reader_ask, "no permission would let any of the objects go there; nothing was asked");
    end(&passing);
    return err;
}
