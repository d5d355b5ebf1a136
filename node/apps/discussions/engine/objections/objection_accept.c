/* "objection accept": recalls what was objected to, and publishes what was proposed. A value in place of a wrong one is a
   correction, which tells its author about each recipient, so a request makes only one. */
#include "node/apps/discussions/requests.h"
#include "node/control/requests_publish.h"
#include "node/apps/discussions/engine/comments/comment_accept.h"
#include "node/apps/discussions/engine/objections/objection.h"
#include "node/engine/sharing/publish/recall_ask.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"

struct accepting {
    struct engine *engine;
    struct client *client;
    const struct ask_objection_answer *ask;
    struct choice choice;
    struct said *said; /* for its subject */
    struct document_rows added, left, recalled;
    struct proposals_added last;
    enum err refused; /* why the first one was left */
};

/* What the objections to one object ask for together. */
struct wish {
    bool recall, by_hand, rivals;
    struct bytes right; /* the value to put in its place */
};

static struct wish wish_of(const struct chosen *list, size_t count) {
    struct wish wish = {0};
    for (const struct chosen *each = list; each < list + count; each++) {
        wish.recall |= each->effect == EFFECT_RECALLS;
        wish.by_hand |= each->effect == EFFECT_BY_HAND;
        if (each->effect != EFFECT_CORRECTS) continue;
        wish.rivals |= wish.right.size > 0 && !bytes_equal(wish.right, each->value);
        wish.right = each->value;
    }
    return wish;
}

/* Notes the client's last refusal for these, so that the others can go on. */
static void leave(struct accepting *accepting, const struct chosen *list, size_t count, enum err err) {
    const char *words = accepting->client->words;
    for (size_t i = 0; i < count; i++)
        document_row(&accepting->left, KEY("id", list[i].id), KEY("why", words[0] ? words : err_text(err)));
    accepting->refused = err;
}

static enum err subject_load(struct accepting *accepting, const struct chosen *chosen) {
    struct engine *engine = accepting->engine;
    return comment_subject_for(&accepting->said->subject, engine, chosen->about, engine->agency_id, chosen->agency_id);
}

static enum err values_add(struct accepting *accepting, const struct chosen *list, size_t count) {
    struct document_rows values = {0};
    for (size_t i = 0; i < count; i++) {
        bool known = list[i].effect != EFFECT_ADDS;
        for (size_t k = 0; k < i && !known; k++) known = bytes_equal(list[k].value, list[i].value);
        if (!known) pack_write_str(&values.values, list[i].value);
        values.count += !known;
    }
    enum err err = values.values.failed ? ERR_MEMORY : subject_load(accepting, list);
    if (err == OK && values.count > 0)
        err = proposals_add(accepting->engine, accepting->client, &accepting->said->subject,
                            (struct schema_list){values.count, bytes_of_buf(&values.values)}, accepting->ask->own_source,
                            &accepting->last);
    if (err == OK) buf_put(&accepting->added.values, bytes_of_buf(&values.values));
    if (err == OK) accepting->added.count += values.count;
    buf_free(&values.values);
    return err;
}

static enum err object_accept(struct accepting *accepting, const struct chosen *list, size_t count) {
    const struct wish wish = wish_of(list, count);
    if (wish.rivals) return server_refuse_as(accepting->client, ERR_DENIED, "objection.rivals");
    if (wish.right.size > 0) return server_refuse_as(accepting->client, ERR_DENIED, "objection.alone");
    if (wish.by_hand) return server_refuse_as(accepting->client, ERR_DENIED, "objection.by-hand");
    if (!wish.recall) return values_add(accepting, list, count);
    pack_write_str(&accepting->recalled.values, list->about);
    accepting->recalled.count++;
    return OK;
}

static enum err recalls_make(struct accepting *accepting) {
    const struct bytes reason = accepting->ask->reason;
    const struct ask_recall recall = {.cause = RECALL_BY_AUTHOR,
                                      .reason = reason.size > 0 ? reason : bytes_of_text(OBJECTION_USUAL_REASON),
                                      .ids = {accepting->recalled.count, bytes_of_buf(&accepting->recalled.values)}};
    if (accepting->recalled.values.failed) return ERR_MEMORY;
    return recall.ids.count > 0 ? recall_begin(accepting->engine, accepting->client, &recall) : OK;
}

static enum err all_accept(struct accepting *accepting, const struct frame *frame) {
    const struct chosen *list = choice_list(&accepting->choice);
    const size_t count = choice_count(&accepting->choice);
    struct buf document = {0};
    bool adds = false;
    for (size_t i = 0; i < count; i++) adds |= list[i].effect == EFFECT_ADDS;
    enum err err = adds ? proposals_ready(accepting->engine, accepting->client) : OK;
    for (size_t at = 0, end; err == OK && at < count; at = end) {
        end = choice_object_end(&accepting->choice, at);
        const enum err one = object_accept(accepting, list + at, end - at);
        if (one != OK) leave(accepting, list + at, end - at, one);
    }
    if (err == OK) err = recalls_make(accepting);
    if (err != OK || accepting->added.count + accepting->recalled.count == 0) return err != OK ? err : accepting->refused;
    accepting->client->words[0] = 0;
    document_map(&document, KEY("added", &accepting->added), KEY("left", &accepting->left), KEY("more", accepting->choice.more),
                 KEY("recalled", &accepting->recalled));
    return draft_answer(accepting->engine, accepting->client, frame->tag, &document);
}

static enum err choice_accept(struct accepting *accepting, const struct frame *frame) {
    const struct ask_objection_answer *ask = accepting->ask;
    const size_t count = choice_count(&accepting->choice);
    const struct wish wish = wish_of(choice_list(&accepting->choice), count);
    if (choice_object_end(&accepting->choice, 0) < count || wish.right.size == 0 || wish.rivals)
        return all_accept(accepting, frame);
    const enum err err = subject_load(accepting, choice_list(&accepting->choice));
    if (err != OK) return err;
    return proposal_replace(accepting->engine, accepting->client, frame, &accepting->said->subject, wish.right,
                            (struct proposal_words){ask->reason, ask->own_source});
}

enum err objections_ask_accept(struct engine *engine, struct client *client, const struct frame *frame) {
    struct accepting accepting = {.engine = engine, .client = client, .ask = frame->record, .said = said_new()};
    enum err err = accepting.said ? choice_make(&accepting.choice, engine, client, accepting.ask) : ERR_MEMORY;
    if (err == OK) err = choice_accept(&accepting, frame);
    choice_free(&accepting.choice);
    said_free(accepting.said);
    buf_free(&accepting.added.values);
    buf_free(&accepting.left.values);
    buf_free(&accepting.recalled.values);
    buf_free(&accepting.last.to.values);
    return err;
}
