#define _GNU_SOURCE /* needed for memmem */
#include "node/apps/logs/cmd/match_held.h"

#include "gossip/codec/pack.h"
#include "gossip/statements/alert.h"
#include "node/base/clock.h"
#include "node/cmd/cli/human.h"
#include "node/control/requests_objects.h"
#include "node/control/status_told.h"
#include "node/engine/serving/query/values.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/control/verdict_told.h"
#include "node/formats/stix/particular_terms.h"

#include <assert.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#define AUTHORS_SHOWN 3

/* --- all values --- */

static bool values_add(struct valueset *set, struct bytes body) {
    struct cursor in = cursor_of(body);
    while (in.left > 0 && !in.failed) {
        enum observable_kind kind = (enum observable_kind)cursor_u8(&in);
        struct bytes value = cursor_take(&in, cursor_u16(&in));
        if (!in.failed && kind < OBSERVABLE_KIND_COUNT && !valueset_add_with_search_key(set, (struct observable){kind, value}))
            return false;
    }
    return !in.failed;
}

static enum err values_ask(struct match_held *held, uint64_t after) {
    return link_send(&held->client.link, QUESTION(VALUES, ask_held, after, held->all));
}

static enum err values_take(void *context, const struct frame *frame) {
    buf_put(context, frame->body);
    return frame->type == FRAME_ANSWER_VALUES ? buf_result(context) : ERR_FORMAT;
}

/* Fetches the stored values in batches. Requests are pipelined, so that the node reads the next batch while we add the last one.
   After a batch that the node could not read whole it goes on, and the next call begins at that batch. */
static enum outcome values_read(struct match_held *held) {
    uint64_t told[2] = {held->after, 1};
    SCOPED struct buf values = {0};
    const struct link_question heard = {.part = values_take, .context = &values};
    enum outcome outcome = OUTCOME_SUCCESS;
    bool whole = true;
    enum err err = values_ask(held, held->after);
    while (err == OK && told[1]) {
        struct link_end end = {0};
        outcome = client_ended_partly(&held->client, link_answer(&held->client.link, &heard, &end, -1), &end);
        if (outcome != OUTCOME_SUCCESS) break;
        whole = whole && end.err == OK;
        if (end.err != OK)
            told[0] += VALUES_CURSORS_MIN;
        else if (!told_counts_read(told, 2, end.done))
            err = ERR_FORMAT;
        if (err == OK && told[1]) err = values_ask(held, told[0]);
        if (err == OK && !values_add(&held->set, bytes_of_buf(&values))) err = ERR_MEMORY;
        if (err == OK && whole) held->after = told[0];
        buf_clear(&values);
    }
    return err == OK ? outcome : client_lost(&held->client, err);
}

enum outcome match_held_open(struct match_held *held, const struct invocation *invocation) {
    uint64_t seed;
    randombytes_buf(&seed, sizeof seed);
    *held = (struct match_held){.all = command_has(invocation, "all")};
    enum outcome outcome = client_open(&held->client, invocation);
    held->answers = calloc(MATCH_ANSWERS_MAX + 1, sizeof *held->answers);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (!held->answers || !valueset_init(&held->set, seed))
        return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    return values_read(held);
}

static void answers_forget(struct match_held *held) {
    for (size_t i = 0; i < held->answer_count; i++) {
        free(held->answers[i].value);
        buf_free(&held->answers[i].text);
        buf_free(&held->answers[i].particular);
        held->answers[i] = (struct match_answer){0};
    }
    held->answer_count = 0;
    hashtable_free(&held->by_key);
}

void match_held_free(struct match_held *held) {
    if (held->answers) answers_forget(held);
    free(held->answers);
    valueset_free(&held->set);
    client_close(&held->client);
}

enum outcome match_held_again(struct match_held *held) {
    /* forget the unanswered requests, because the connection to the node on which they were sent may have been lost */
    held->asked_count = 0;
    answers_forget(held);
    return values_read(held);
}

/* --- the objects of one value --- */

struct summary {
    struct match_held *held;
    struct match_answer *answer;
    struct buf json, authors, status;
    struct json_out out;
    uint64_t count, author_count, newest_ms, now_ms;
    enum tlp tlp;
    bool expired;
};

/* True if `author` is in `authors`, a list of names each followed by ", ". */
static bool author_listed(struct bytes authors, struct bytes author) {
    while (authors.size > 0) {
        const uint8_t *end = memmem(authors.data, authors.size, ", ", 2);
        size_t size = end ? (size_t)(end - authors.data) : authors.size;
        if (bytes_equal(bytes_of(authors.data, size), author)) return true;
        size += end ? 2 : 0;
        authors = bytes_of(authors.data + size, authors.size - size);
    }
    return false;
}

static void author_put(struct summary *summary, struct bytes author) {
    if (summary->author_count > AUTHORS_SHOWN || author_listed(bytes_of_buf(&summary->authors), author)) return;
    if (summary->author_count++ == AUTHORS_SHOWN) author = bytes_of_text("...");
    buf_put(&summary->authors, author);
    buf_put_text(&summary->authors, ", ");
}

static enum err object_put(void *context, const struct answer *answer) {
    struct summary *summary = context;
    struct json_out *json = &summary->out;
    const struct item *item = &answer->item;
    const struct blockable *said = &answer->blockable;
    struct match_answer *kept = summary->answer;
    const bool term =
        kept->value[0] == OBSERVABLE_TEXT &&
        particular_terms_include(item, bytes_of(kept->value + 1, kept->size - 1), kept->particular.size ? NULL : &kept->particular);
    const bool alert = bytes_equal_text(item->type, ALERT_TYPE) && answer->status.count > 0;
    const bool record =
        term && !item->revoked && (person_record_type(item->type) || alert || verdict_of_text(said) == VERDICT_TO_IDS);
    kept->recorded |= record;
    /* Unless all matches are wanted, skip objects that do not themselves ask to block or detect the value now, so that their
       authors are not named. */
    if (!summary->held->all && !record &&
        !verdict_alarms(verdict_in_time(verdict_of_text(said), said->from_ms, said->until_ms, summary->now_ms)))
        return OK;
    uint64_t said_ms = item->modified_ms ? item->modified_ms : answer->arrived_ms;
    bool expired = item->valid_until_ms > 0 && item->valid_until_ms <= summary->now_ms;
    author_put(summary, answer->author);
    summary->expired = (summary->count == 0 || summary->expired) && expired;
    if (said_ms > summary->newest_ms) summary->newest_ms = said_ms;
    if (answer->tlp > summary->tlp) summary->tlp = answer->tlp;
    summary->count++;
    status_merge(&summary->status, answer->status);
    json_out_object(json);
    json_out_keys(json, KEY("id", item->id), KEY("author", answer->author), KEY("tlp", tlp_name(answer->tlp)),
                  KEY_MOMENT("modified", said_ms), KEY("expired", expired));
    status_json(json, answer->status);
    json_out_object_end(json);
    return OK;
}

static void summary_put(const struct summary *summary, enum verdict_reason verdict, bool json, struct buf *out) {
    char age[HUMAN_BYTES];
    if (summary->count == 0) return;
    if (json) {
        buf_put(out, bytes_of_buf(&summary->json));
        return;
    }
    uint64_t age_ms = summary->now_ms > summary->newest_ms ? summary->now_ms - summary->newest_ms : 0;
    human_span(age, age_ms < 1000 ? 1000 : age_ms);
    buf_put(out, bytes_of(summary->authors.data, summary->authors.size - 2));
    buf_put_format(out, "\t%s\t%s old%s", tlp_name(summary->tlp), age, summary->expired ? ", expired" : "");
    if (verdict > VERDICT_UNREPORTED && verdict < VERDICT_REPORTED)
        buf_put_format(out, ", %s (%s)", verdict_word_text(verdict_word_of(verdict)), verdict_reason_name(verdict));
    status_words(out, ", ", (struct schema_list){.values = bytes_of_buf(&summary->status)});
}

/* --- the cache of objects by value --- */

static size_t key_of(uint8_t key[static 1 + ITEM_VALUE_BYTES_MAX], struct observable value) {
    key[0] = (uint8_t)value.kind;
    memcpy(key + 1, value.value.data, value.value.size);
    return 1 + value.value.size;
}

/* Returns the value's slot in the hash table of cached answers, or the free slot where it belongs. */
static struct match_answer *answer_at(struct match_held *held, const uint8_t *key, size_t size) {
    const uint64_t hash = hashtable_hash(bytes_of(key, size));
    size_t i;
    for (const void *at = NULL; hashtable_index_next(&held->by_key, hash, &at, &i);)
        if (held->answers[i].size == size && memcmp(held->answers[i].value, key, size) == 0) return &held->answers[i];
    return &held->answers[held->answer_count];
}

static enum outcome answer_read_next(struct match_held *held, struct match_answer *answer) {
    struct buf *out = &answer->text;
    struct told_verdict told = {0};
    struct summary summary = {.held = held, .answer = answer, .now_ms = clock_wall_ms()};
    struct link_end end = {0};
    struct client_answers answers = {&held->client, object_put, &summary};
    const struct link_question heard = {.part = client_answer, .context = &answers, TOLD(told_verdict, &told)};
    summary.out = json_out_of(&summary.json);
    json_out_array(&summary.out);
    enum outcome outcome = client_ended_partly(&held->client, link_answer(&held->client.link, &heard, &end, -1), &end);
    answer->incomplete = end.err != OK;
    json_out_array_end(&summary.out);
    answer->verdict = told.verdict;
    if (outcome == OUTCOME_SUCCESS) summary_put(&summary, told.verdict.reason, held->client.invocation->json, out);
    bool whole =
        !summary.json.failed && !summary.authors.failed && !summary.status.failed && !out->failed && !answer->particular.failed;
    buf_free(&summary.json);
    buf_free(&summary.authors);
    buf_free(&summary.status);
    if (outcome != OUTCOME_SUCCESS || whole) return outcome;
    return command_fail(held->client.invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
}

enum outcome match_held_settle(struct match_held *held) {
    enum outcome outcome = OUTCOME_SUCCESS;
    for (size_t i = 0; i < held->asked_count && outcome == OUTCOME_SUCCESS; i++) outcome = answer_read_next(held, held->asked[i]);
    held->asked_count = 0;
    return outcome;
}

enum outcome match_held_ask(struct match_held *held, struct observable value) {
    uint8_t key[1 + ITEM_VALUE_BYTES_MAX];
    size_t size = key_of(key, value);
    struct match_answer *answer = answer_at(held, key, size);
    if (answer->value) return OUTCOME_SUCCESS;
    if (held->answer_count == MATCH_ANSWERS_MAX) {
        enum outcome outcome = match_held_settle(held);
        if (outcome != OUTCOME_SUCCESS) return outcome;
        answers_forget(held);
        answer = answer_at(held, key, size);
    }
    assert(size > 0); /* a cache key is never empty: it begins with a byte for the value's kind */
    if (hashtable_index_add(&held->by_key, hashtable_hash(bytes_of(key, size)), held->answer_count)) answer->value = malloc(size);
    if (!answer->value) return command_fail(held->client.invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    memcpy(answer->value, key, size);
    answer->size = size;
    held->answer_count++;
    SCOPED struct buf list = {0};
    enum err err = link_send(&held->client.link, QUESTION(SEARCH, ask_values, observables_list(&list, &value, 1)));
    if (err != OK) return client_lost(&held->client, err);
    held->asked[held->asked_count++] = answer;
    return held->asked_count == MATCH_ASKED_MAX ? match_held_settle(held) : OUTCOME_SUCCESS;
}

enum outcome match_held_answer(struct match_held *held, struct observable value, const struct match_answer **answer) {
    uint8_t key[1 + ITEM_VALUE_BYTES_MAX];
    enum outcome outcome = match_held_ask(held, value);
    if (outcome == OUTCOME_SUCCESS) outcome = match_held_settle(held);
    *answer = answer_at(held, key, key_of(key, value));
    return outcome;
}
