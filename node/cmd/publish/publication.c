#include "node/cmd/publish/publication.h"

#include "node/cmd/publish/preview.h"
#include "node/control/requests_publish.h"
#include "node/control/items_body.h"
#include "node/formats/stix/references.h"

#include <stdlib.h>
#include <string.h>

/* Sent items are kept until their answer, so that a refusal finds its object. */
struct batch {
    struct buf items;
    uint32_t offsets[PUBLICATION_BATCH_ITEMS_MAX];
    struct intake_place places[PUBLICATION_BATCH_ITEMS_MAX];
    size_t count;
};

struct publication {
    struct client *client;
    publication_refused *refused;
    publication_refused *allowed, *recalled; /* null: nobody asks */
    publication_again *again;                /* null: none */
    void *context;
    struct batch *batches; /* a ring: `first` is the oldest on the way, `first + sent` is being filled */
    size_t first, sent;
    struct publication_counts counts;
    struct derived *derived; /* null: the input was not looked at */
    const struct source *source;
    struct buf early;      /* items that the engine wants again (CONTROL_RULE_EARLY): for each its place, then its row */
    struct buf references; /* of the item that is being added */
    struct buf answers;    /* by which it may go */
    uint64_t refused_here;
    bool whole, torn;     /* publication_whole */
    bool begun, further;  /* an input was begun; the next item is the first of a further one */
    enum outcome outcome; /* of a failure that was said already */
    struct item *item;    /* scratch for refusals */
};

struct publication *publication_new(struct client *client, publication_refused *refused, void *context) {
    struct publication *publication = calloc(1, sizeof *publication);
    if (!publication) return NULL;
    *publication = (struct publication){.client = client, .refused = refused, .context = context};
    publication->batches = calloc(PUBLICATION_BATCHES + 1, sizeof *publication->batches);
    publication->item = calloc(1, sizeof *publication->item);
    if (publication->batches && publication->item) return publication;
    publication_free(publication);
    return NULL;
}

void publication_free(struct publication *publication) {
    if (!publication) return;
    for (size_t i = 0; publication->batches && i <= PUBLICATION_BATCHES; i++) buf_free(&publication->batches[i].items);
    free(publication->batches);
    free(publication->item);
    buf_free(&publication->references);
    buf_free(&publication->early);
    buf_free(&publication->answers);
    free(publication);
}

void publication_tell_allowed(struct publication *publication, publication_refused *allowed) { publication->allowed = allowed; }

void publication_input_begin(struct publication *publication, struct derived *derived, const struct source *source) {
    publication->derived = derived;
    publication->source = source;
    publication->further = publication->begun;
    publication->begun = true;
}

void publication_tell_recalled(struct publication *publication, publication_refused *recalled) { publication->recalled = recalled; }

void publication_ask_again(struct publication *publication, publication_again *again) { publication->again = again; }

void publication_answers(struct publication *publication, struct bytes answers) {
    buf_clear(&publication->answers);
    buf_put(&publication->answers, answers);
}

uint64_t publication_answered(const struct publication *publication) {
    return publication->counts.accepted + publication->counts.known + publication->counts.refused + publication->refused_here;
}

static struct batch *batch_at(struct publication *publication, size_t index) {
    return &publication->batches[(publication->first + index) % (PUBLICATION_BATCHES + 1)];
}

/* --- answers --- */

static struct bytes batch_item(const struct batch *batch, size_t index) {
    struct cursor cursor =
        cursor_of(bytes_of(batch->items.data + batch->offsets[index], batch->items.size - batch->offsets[index]));
    cursor_u8(&cursor);
    return cursor_take(&cursor, cursor_u32(&cursor));
}

static void early_keep(struct publication *publication, const struct batch *batch, size_t index) {
    const size_t end = index + 1 < batch->count ? batch->offsets[index + 1] : batch->items.size;
    buf_put_raw(&publication->early, &batch->places[index], sizeof *batch->places);
    buf_put_raw(&publication->early, batch->items.data + batch->offsets[index], end - batch->offsets[index]);
}

/* The engine's verdicts on items of the oldest batch. */
static enum err verdicts_take(void *context, const struct frame *frame) {
    struct publication *publication = context;
    const struct batch *batch = batch_at(publication, 0);
    struct pack_reader reader = pack_reader_of(frame->body);
    struct told_item told;
    if (frame->type != FRAME_ANSWER_ITEMS) return ERR_FORMAT;
    for (uint32_t left = pack_read_array(&reader); left > 0; left--) {
        if (!schema_next(&told, told_item_schema(), &reader) || told.index >= batch->count) return ERR_FORMAT;
        if (bytes_equal_text(told.rule, CONTROL_RULE_EARLY)) {
            early_keep(publication, batch, told.index);
            continue;
        }
        publication_refused *tell = told.err == OK ? publication->allowed : publication->refused;
        const bool skipped =
            bytes_equal_text(told.rule, CONTROL_RULE_RECALLED) || bytes_equal_text(told.rule, CONTROL_RULE_REPLACED);
        if (told.err == ERR_EXISTS) tell = skipped ? publication->recalled : NULL;
        if (!tell) continue;
        enum err err = item_decode(publication->item, batch_item(batch, told.index));
        tell(publication->context, &batch->places[told.index], err == OK ? publication->item->id : bytes_of(NULL, 0), told.rule,
             told.reason);
    }
    return publication->early.failed ? ERR_MEMORY : pack_done(&reader);
}

static enum err failed(struct publication *publication, enum outcome outcome) {
    if (publication->outcome == OUTCOME_SUCCESS) publication->outcome = outcome;
    return ERR_CLOSED;
}

/* Reads the rest of the oldest batch's answer; without `wait`, ERR_NOT_FOUND when it is not complete. */
static enum err answer_take(struct publication *publication, bool wait) {
    const struct link_question heard = {.part = verdicts_take, .context = publication};
    struct link_end end = {0};
    uint64_t told[3];
    enum err err = link_answer(&publication->client->link, &heard, &end, wait ? -1 : 0);
    if (err == ERR_TIMEOUT) return ERR_NOT_FOUND;
    if (err == OK && end.err == OK && !told_counts_read(told, 3, end.done)) err = ERR_FORMAT;
    if (err != OK || end.err != OK) return failed(publication, client_ended(publication->client, err, &end));
    publication->counts.accepted += told[0];
    publication->counts.known += told[1];
    publication->counts.refused += told[2];
    publication->first = (publication->first + 1) % (PUBLICATION_BATCHES + 1);
    publication->sent--;
    return OK;
}

/* --- sending --- */

static enum err batch_send(struct publication *publication) {
    struct batch *batch = batch_at(publication, publication->sent);
    if (batch->count == 0) return OK;
    const struct link_question question = {.type = FRAME_ASK_ITEMS, .body = &batch->items};
    enum err err = link_send(&publication->client->link, &question);
    if (err != OK && err != ERR_CLOSED) return failed(publication, client_lost(publication->client, err));
    publication->sent++;
    /* An engine that closed the connection may have said why: its last answers are still there. */
    while (err == ERR_CLOSED && (err = answer_take(publication, true)) == OK) err = ERR_CLOSED;
    if (err != OK) return err;
    while (publication->sent > 0 && (err = answer_take(publication, publication->sent == PUBLICATION_BATCHES)) == OK) continue;
    if (err != OK && err != ERR_NOT_FOUND) return err;
    batch = batch_at(publication, publication->sent);
    buf_clear(&batch->items);
    batch->count = 0;
    return OK;
}

static unsigned flags_of(const struct publication *publication, const struct item *item, const struct intake_place *place) {
    const bool early = publication->derived && publication->derived->put_off;
    return (early ? CONTROL_ITEM_EARLY : 0) | (publication->further ? CONTROL_ITEM_FIRST : 0) |
           (place->generated ? CONTROL_ITEM_GENERATED : 0) | (place->converted ? CONTROL_ITEM_CONVERTED : 0) |
           (publication->again && publication->again(publication->context, item->id) ? CONTROL_ITEM_AGAIN : 0);
}

static enum err batch_append(struct batch *batch, unsigned flags, const struct item *item, const struct intake_place *place,
                             struct bytes references, struct bytes answers) {
    size_t start = batch->items.size;
    enum err err = items_body_put(&batch->items, flags, item, references, answers);
    if (err != OK) return err;
    batch->offsets[batch->count] = (uint32_t)start;
    batch->places[batch->count] = *place;
    /* These views end with the call. */
    batch->places[batch->count].from = batch->places[batch->count].references = bytes_of(NULL, 0);
    batch->places[batch->count].listed = false;
    batch->count++;
    return OK;
}

/* Does the input itself speak against it? */
static bool refused_here(struct publication *publication, const struct item *item, const struct intake_place *place) {
    char reason[DERIVED_REASON_BYTES];
    buf_clear(&publication->references);
    const char *rule =
        publication->derived ? derived_refuses(publication->derived, item, place, &publication->references, reason) : NULL;
    if (!rule && place->from.size > 0) {
        pack_write_array(&publication->references, 1);
        reference_write(&publication->references, &(struct reference){place->from, false});
    }
    if (!rule) return false;
    publication->refused_here++;
    publication->refused(publication->context, place, item->id, bytes_of_text(rule), bytes_of_text(reason));
    return true;
}

static enum err item_add(struct publication *publication, const struct item *item, const struct intake_place *place,
                         struct bytes answers) {
    struct batch *batch = batch_at(publication, publication->sent);
    if (publication->outcome != OUTCOME_SUCCESS) return ERR_CLOSED;
    if (refused_here(publication, item, place)) return OK;
    struct bytes references = bytes_of_buf(&publication->references);
    unsigned flags = flags_of(publication, item, place);
    enum err err = buf_result(&publication->references);
    if (err == OK) err = batch_append(batch, flags, item, place, references, answers);
    if (err == ERR_TOO_BIG && batch->count > 0) {
        /* The item did not fit behind the others; alone it may. */
        err = batch_send(publication);
        batch = batch_at(publication, publication->sent);
        if (err == OK) err = batch_append(batch, flags, item, place, references, answers);
    }
    if (err != OK) return err;
    publication->further = false;
    if (batch->items.size < PUBLICATION_BATCH_BYTES && batch->count < PUBLICATION_BATCH_ITEMS_MAX) return OK;
    return batch_send(publication);
}

/* Reads the whole input, if that was put off, and sends the items again that the engine could not judge without it. */
static enum err early_send(struct publication *publication) {
    struct buf early = publication->early;
    struct cursor rows = cursor_of(bytes_of_buf(&early));
    struct intake_place place;
    struct items_row row;
    struct item item;
    enum err err = OK;
    publication->early = (struct buf){0};
    if (publication->derived && publication->derived->put_off) (void)preview_whole(publication->derived, publication->source);
    while (err == OK && rows.left > 0) {
        memcpy(&place, cursor_take(&rows, sizeof place).data, sizeof place);
        err = items_body_next(&row, &rows) ? item_decode(&item, row.encoded) : ERR_FORMAT;
        if (err == OK) err = item_add(publication, &item, &place, row.answers);
    }
    buf_free(&early);
    return err == OK || err == ERR_CLOSED ? err : failed(publication, client_lost(publication->client, err));
}

enum err publication_add(struct publication *publication, const struct item *item, const struct intake_place *place) {
    enum err err = buf_result(&publication->answers);
    if (err == OK && publication->early.size > 0) err = early_send(publication);
    return err == OK ? item_add(publication, item, place, bytes_of_buf(&publication->answers)) : err;
}

/* Sends all that is queued, and waits for all answers. */
static enum err all_answered(struct publication *publication) {
    enum err err = publication->outcome == OUTCOME_SUCCESS ? OK : ERR_CLOSED;
    do {
        if (err == OK && publication->early.size > 0) err = early_send(publication);
        if (err == OK) err = batch_send(publication);
        while (err == OK && publication->sent > 0) err = answer_take(publication, true);
    } while (err == OK && publication->early.size > 0);
    return err;
}

void publication_input_end(struct publication *publication) {
    if (publication->derived->put_off) (void)all_answered(publication); /* publication_commit returns a failure */
    publication->source = NULL;
}

void publication_drain(struct publication *publication) { (void)all_answered(publication); }

void publication_whole(struct publication *publication, bool all_added) {
    publication->whole = true;
    publication->torn = !all_added;
}

enum outcome publication_commit(struct publication *publication, struct publication_counts *counts) {
    uint64_t told[4];
    const enum err err = all_answered(publication);
    if (publication->whole && (publication->torn || publication->refused_here > 0)) {
        publication->counts.refused += publication->counts.accepted;
        publication->counts.accepted = 0;
    } else if (err == OK) {
        publication->outcome = client_counts(publication->client, QUESTION(COMMIT, ask_nothing), NULL, NULL, told, 4);
        if (publication->outcome == OUTCOME_SUCCESS)
            publication->counts =
                (struct publication_counts){.accepted = told[0], .known = told[1], .refused = told[2], .cursor = told[3]};
    }
    *counts = publication->counts;
    counts->refused += publication->refused_here;
    return publication->outcome;
}
