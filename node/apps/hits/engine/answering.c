#include "node/apps/hits/engine/answering.h"

#include "crypto/secret.h"
#include "gossip/statements/offer.h"
#include "node/apps/hits/engine/answerer.h"
#include "node/apps/hits/engine/hit_lists.h"
#include "node/apps/hits/engine/offers.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/completeness.h"

#include <stdio.h>
#include <sys/param.h>

/* The longest that a question waits for a list. A member's question goes to many, so it does not wait for a first building. */
#define WAIT_MS          (HIT_PATIENCE_MS * 3 / 4)
#define MEMBER_WAIT_MS   15000
#define BUILDING_WAIT_MS 1000
#define TRY_AGAIN_MS     1000
#define TRIES_A_ROUND    16
/* most parts of hit/no-hit filters that are sent to one agency in a day: 128 MB */
#define PARTS_A_DAY    16384
#define REFUSALS_NOTED 64 /* most refused questions that the ledger records for one agency and day */
#define NEWS_PAUSE_MS  2000

/* --- questions --- */

/* A question that is being decided. */
struct hearing {
    struct engine *engine;
    const struct hit_letter *letter;
    struct offer_question asked; /* without a group unless the account is a member's */
    struct hit_account *account;
    size_t count; /* the number of blinded points in the question */
    struct tag_list *lists[HIT_LISTS_MAX];
    size_t list_count;
    enum tlp tlp;     /* of the offer */
    uint64_t wait_ms; /* so long after the question's arrival, the refusal may still pass */
};

static struct row_key heard_key(const struct hearing *hearing) {
    return ROW_KEY(ROW_HIT_HEARD, get_be64(hearing->letter->from.agency_id), hearing->asked.question.id);
}

/* A question whose row cannot be read counts as answered. */
static bool answered_before(const struct hearing *hearing) {
    const struct answering *answering = answering_of(hearing->engine);
    const struct row_key key = heard_key(hearing);
    bool found;
    for (size_t i = 0; i < ANSWERED_RECENT; i++)
        if (strcmp(answering->recent[i].text, key.text) == 0) return true;
    return rows_get(hearing->engine->store, key, NULL, &found) != OK || found;
}

static enum hit_refusal partner_lists_find(struct hearing *hearing) {
    const struct hit_lists *lists = hit_lists_of(hearing->engine);
    hearing->wait_ms = lists->overflow ? 0 : WAIT_MS;
    if (!lists->answering || lists->overflow) return HIT_NOT_READY;
    for (size_t i = 0; i < lists->count; i++) {
        if (!hit_list_offered_to(lists->lists[i], hearing->letter->from.agency_id)) continue;
        if (hearing->list_count == HIT_LISTS_MAX) return HIT_NOT_READY;
        hearing->lists[hearing->list_count++] = lists->lists[i]->tags;
    }
    return hearing->list_count == 0 ? HIT_NO_LIST : HIT_NOT_REFUSED;
}

static enum hit_refusal offer_find(struct hearing *hearing) {
    const struct offer *offer = offer_to(hearing->engine, hearing->asked.group_id);
    if (!offer) return HIT_NO_LIST;
    if (!offer_allows(hearing->engine, offer, hearing->letter->from.agency_id)) return HIT_NOT_ALLOWED;
    hearing->lists[hearing->list_count++] = offer->list;
    hearing->tlp = offer->offered.tlp;
    hearing->wait_ms = offer->list->now->whole ? MEMBER_WAIT_MS : BUILDING_WAIT_MS;
    return HIT_NOT_REFUSED;
}

/* Decides the question, and finds its lists. */
static enum hit_refusal refusal_of(struct hearing *hearing) {
    struct engine *engine = hearing->engine;
    const struct hit_question *question = &hearing->asked.question;
    const bool member = hearing->account->member;
    bool served = true;
    if (question->kind >= COMPARISON_KIND_COUNT || hit_account_budget(engine, hearing->account, question->kind) == 0)
        return HIT_NOT_ALLOWED;
    if (member && !community_shares(engine, hearing->asked.group_id, hearing->letter->from.agency_id)) return HIT_NOT_ALLOWED;
    if (question->keys_version != COMPARISON_VERSION) return HIT_OTHER_KEYS;
    const enum hit_refusal refusal = member ? offer_find(hearing) : partner_lists_find(hearing);
    if (member && refusal != HIT_NOT_REFUSED) return refusal;
    if (hit_account_left(engine, hearing->account, question->kind) < hearing->count) return HIT_BUDGET_SPENT;
    const bool unready = engine->unbriefed || !node_is_complete(engine);
    if (unready) hearing->wait_ms = 0;
    if (unready || refusal != HIT_NOT_REFUSED) return unready ? HIT_NOT_READY : refusal;
    for (size_t i = 0; i < hearing->list_count; i++)
        served &= tag_list_ready(hearing->lists[i], hearing->letter->arrived_ms) &&
                  tag_list_seal(engine, hearing->lists[i], question->kind) == OK;
    return served ? HIT_NOT_REFUSED : HIT_NOT_READY;
}

static enum err answer_send(const struct hearing *hearing, struct store_batch *batch, const struct hit_answer *answer) {
    struct offer_answer wrapped = {.tlp = answer->refusal == HIT_NOT_REFUSED ? hearing->tlp : TLP_NONE, .answer = *answer};
    const struct hit_address *to = &hearing->letter->from;
    memcpy(wrapped.group_id, hearing->asked.group_id, HASH_BYTES);
    if (hearing->account->member) return hit_send(hearing->engine, batch, to, OFFER_ANSWER_TYPE, offer_answer_schema(), &wrapped);
    return hit_send(hearing->engine, batch, to, HIT_ANSWER_TYPE, hit_answer_schema(), answer);
}

static enum err list_answer(const struct hearing *hearing, struct store_batch *batch, struct hit_answer answer, size_t index) {
    const struct tag_edition *edition = hearing->lists[index]->now;
    const struct hit_question *question = &hearing->asked.question;
    uint8_t points[HIT_POINTS_MAX * VOPRF_POINT_BYTES] = {0}, nonce[VOPRF_SCALAR_BYTES];
    answer.list = (uint8_t)index;
    answer.list_count = (uint8_t)hearing->list_count;
    answer.filter = edition->filters[question->kind].head;
    answer.points = bytes_of(points, question->points.size);
    voprf_scalar_random(nonce, &hearing->engine->random);
    enum err err = voprf_answer(points, answer.proof, &edition->keys[question->kind], question->points, nonce);
    secret_wipe(nonce, sizeof nonce);
    return err == OK ? answer_send(hearing, batch, &answer) : err;
}

static enum err heard_keep(const struct hearing *hearing, struct store_batch *batch) {
    struct answering *answering = answering_of(hearing->engine);
    const struct hit_question *question = &hearing->asked.question;
    struct hit_heard heard = {hearing->letter->from,   {0}, question->kind, engine_wall_ms(hearing->engine), question->points,
                              hearing->account->member};
    memcpy(heard.id, question->id, HIT_ID_BYTES);
    answering->recent[answering->answered++ % ANSWERED_RECENT] = heard_key(hearing);
    return rows_put_record(batch, heard_key(hearing), hit_heard_schema(), &heard);
}

static void ledger_note(const struct hearing *hearing, struct store_batch *batch, enum hit_refusal refusal) {
    static const char *const reasons[] = {"", ": not allowed", ": no list", ": over budget", ": not ready", ": other keys"};
    const char *kind = comparison_kind_name(hearing->asked.question.kind);
    char id[2 * HIT_ID_BYTES + 1], group[2 * 8 + 1] = "", about[320];
    const bool member = hearing->account->member;
    hex_encode(id, bytes_of(hearing->asked.question.id, HIT_ID_BYTES));
    if (member) hex_encode(group, bytes_of(hearing->asked.group_id, 8));
    snprintf(about, sizeof about, "question %s of %s%s%s, %zu %s of the kind %s%s", id,
             engine_agency_name(hearing->engine, hearing->letter->from.agency_id), member ? " in group " : "", group,
             hearing->count, member ? "values" : "points", kind ? kind : "unknown", reasons[refusal]);
    ledger_act(hearing->engine, batch, NULL, refusal == HIT_NOT_REFUSED ? "hit answered" : "hit refused", about);
}

static void conclude(const struct hearing *hearing, enum hit_refusal refusal) {
    struct engine *engine = hearing->engine;
    const enum comparison_kind kind = hearing->asked.question.kind;
    struct hit_answer answer = {.refusal = refusal};
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = refusal == HIT_NOT_REFUSED ? heard_keep(hearing, batch) : OK;
    if (err == OK && (refusal == HIT_NOT_REFUSED || refusal == HIT_BUDGET_SPENT))
        err = hit_account_charge(engine, batch, hearing->account, kind, hearing->count);
    memcpy(answer.id, hearing->asked.question.id, HIT_ID_BYTES);
    if (refusal != HIT_NOT_ALLOWED) {
        answer.budget = hit_account_budget(engine, hearing->account, kind);
        answer.budget_left = hit_account_left(engine, hearing->account, kind);
    }
    if (refusal != HIT_NOT_REFUSED) err = answer_send(hearing, batch, &answer);
    for (size_t i = 0; refusal == HIT_NOT_REFUSED && err == OK && i < hearing->list_count; i++)
        err = list_answer(hearing, batch, answer, i);
    if (refusal == HIT_NOT_REFUSED || hearing->account->refusals++ < REFUSALS_NOTED) ledger_note(hearing, batch, refusal);
    store_commit(engine->store, batch, 0);
    if (err != OK)
        engine_notice(engine, "a hit/no-hit question of %s cannot be answered: %s",
                      engine_agency_name(engine, hearing->letter->from.agency_id), err_text(err));
}

/* Answers, refuses or ignores a question. False: it has to wait, and stays queued. */
static bool question_take(struct engine *engine, const struct hit_letter *letter, bool member) {
    struct hearing hearing = {.engine = engine, .letter = letter};
    const struct bytes text = bytes_of_buf(&letter->text);
    if (!answerer_is_here(engine)) return true;
    if (member ? !offer_question_read(&hearing.asked, text) : !hit_question_read(&hearing.asked.question, text)) return true;
    hearing.count = hearing.asked.question.points.size / VOPRF_POINT_BYTES;
    hearing.account = hit_account_of(engine, letter->from.agency_id, member);
    if (!hearing.account || answered_before(&hearing)) return true;
    const enum hit_refusal refusal = refusal_of(&hearing);
    if (refusal == HIT_NOT_READY && engine_monotonic_ms(engine) < letter->arrived_ms + hearing.wait_ms) return false;
    if (refusal != HIT_NOT_REFUSED || voprf_points_valid(hearing.asked.question.points)) conclude(&hearing, refusal);
    return true;
}

/* Takes the oldest question that need not wait. One that waits is tried again when some list has got on. */
static void questions_work(struct engine *engine, struct hit_inbox *inbox, bool member) {
    const uint64_t now_ms = engine_monotonic_ms(engine), progress = tag_lists_of(engine)->progress;
    for (size_t i = 0, tries = 0; i < inbox->count; i++) {
        struct hit_letter *letter = &inbox->letters[i];
        if (now_ms >= letter->again_ms || letter->progress != progress) {
            const bool enough = tries++ == TRIES_A_ROUND;
            if (enough || question_take(engine, letter, member)) {
                if (!enough) hit_inbox_drop(inbox, i);
                engine_wake_at(engine, 0);
                return;
            }
            letter->again_ms = now_ms + TRY_AGAIN_MS;
            letter->progress = progress;
        }
        engine_wake_at(engine, letter->again_ms);
    }
}

void answering_question(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    (void)batch;
    if (!hit_from_partner(engine, seen)) return;
    hit_inbox_add(&answering_of(engine)->questions, engine, seen);
    answerer_of(engine)->due_ms = 0;
}

void answering_member_question(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    (void)batch;
    if (!hit_from_partner(engine, seen)) return;
    hit_inbox_add(&answering_of(engine)->members_questions, engine, seen);
    answerer_of(engine)->due_ms = offers_of(engine)->due_ms = 0;
}

/* --- filters --- */

/* `tags` is empty if the asker may not have the filter, or it is gone. */
static void parts_send(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen, bool member,
                       const struct hit_fetch *fetch, struct bytes tags) {
    const struct hit_address to = hit_address_of(seen->agency_id, seen->node_id);
    const uint32_t end = fetch->from + fetch->count;
    struct hit_account *account = hit_account_of(engine, seen->agency_id, member);
    struct hit_tags part = {.from = fetch->from};
    memcpy(part.public_key, fetch->public_key, VOPRF_POINT_BYTES);
    for (; account && account->parts < PARTS_A_DAY && part.from < end; part.from += HIT_PART_TAGS) {
        if (end <= tags.size / HIT_TAG_BYTES)
            part.tags = bytes_of(tags.data + (size_t)part.from * HIT_TAG_BYTES,
                                 (size_t)MIN(end - part.from, HIT_PART_TAGS) * HIT_TAG_BYTES);
        account->parts++;
        if (hit_send(engine, batch, &to, HIT_TAGS_TYPE, hit_tags_schema(), &part) != OK || part.tags.size == 0) return;
    }
}

void answering_fetch(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    const struct hit_lists *lists = hit_lists_of(engine);
    struct bytes tags = {0};
    struct hit_fetch fetch;
    if (!hit_from_partner(engine, seen) || !hit_fetch_read(&fetch, seen->item->text)) return;
    for (size_t i = 0; i < lists->count; i++) {
        const enum comparison_kind kind = tag_list_kind_of(lists->lists[i]->tags, fetch.public_key);
        if (kind != 0 && hit_list_offered_to(lists->lists[i], seen->agency_id) && hit_budget(engine, seen->agency_id, kind) > 0)
            tags = bytes_of_buf(&lists->lists[i]->tags->now->filters[kind].tags);
    }
    parts_send(engine, batch, seen, false, &fetch, tags);
}

void answering_member_fetch(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct offer_fetch asked;
    if (!hit_from_partner(engine, seen) || !offer_fetch_read(&asked, seen->item->text)) return;
    const struct offer *offer = offer_to(engine, asked.group_id);
    const enum comparison_kind kind = offer ? tag_list_kind_of(offer->list, asked.fetch.public_key) : 0;
    const bool allowed = kind != 0 && offer_allows(engine, offer, seen->agency_id);
    parts_send(engine, batch, seen, true, &asked.fetch,
               allowed ? bytes_of_buf(&offer->list->now->filters[kind].tags) : bytes_of(NULL, 0));
}

/* --- news --- */

static void news_tell(struct engine *engine, const uint8_t *agency_id) {
    const struct hit_lists *lists = hit_lists_of(engine);
    const struct hit_address to = hit_address_of(agency_id, NULL);
    struct hit_account *asker = hit_account_of(engine, agency_id, false);
    struct hit_news news = {0};
    bool listed = false;
    for (size_t i = 0; i < lists->count; i++) {
        if (!hit_list_offered_to(lists->lists[i], agency_id)) continue;
        listed = true;
        news.grown |= lists->lists[i]->tags->grown;
    }
    for (enum comparison_kind kind = 1; listed && kind < COMPARISON_KIND_COUNT; kind++)
        if (hit_budget(engine, agency_id, kind) > 0) news.offered |= 1u << kind;
    news.grown &= news.offered;
    if (!asker) return;
    const bool due = news.grown != 0 || (news.offered & ~asker->offered) != 0;
    if (!due || hit_send(engine, NULL, &to, HIT_NEWS_TYPE, hit_news_schema(), &news) == OK) asker->offered = news.offered;
}

static void news_work(struct engine *engine) {
    struct answering *answering = answering_of(engine);
    const struct hit_lists *lists = hit_lists_of(engine);
    uint8_t agency_id[AGENCY_ID_BYTES];
    if (!lists->started || hit_lists_building(engine) || engine->unbriefed ||
        (lists->count == 0 && hit_budgets_of(engine)->count == 0))
        return;
    if (engine_monotonic_ms(engine) < answering->news_ms) {
        for (size_t i = 0; i < lists->count; i++)
            if (lists->lists[i]->tags->grown) engine_wake_at(engine, answering->news_ms);
        return;
    }
    answering->news_ms = engine_monotonic_ms(engine) + NEWS_PAUSE_MS;
    for (size_t at = 0; hit_partner_next(engine, &at, agency_id);) news_tell(engine, agency_id);
    for (size_t i = 0; i < lists->count; i++) lists->lists[i]->tags->grown = 0;
}

/* --- the module --- */

void answering_work(struct engine *engine) {
    questions_work(engine, &answering_of(engine)->questions, false);
    questions_work(engine, &answering_of(engine)->members_questions, true);
    news_work(engine);
}

void answering_free(struct engine *engine) {
    hit_inbox_free(&answering_of(engine)->questions);
    hit_inbox_free(&answering_of(engine)->members_questions);
}
