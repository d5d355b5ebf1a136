#include "node/cmd/query/search_texts.h"

#include "node/base/apps.h"
#include "node/cmd/cli/object_row.h"
#include "node/cmd/cli/own_records.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/query/search_part.h"
#include "node/control/requests_wholes.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/formats/values/observable.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/particular_terms.h"
#include "node/formats/stix/references.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/json/jsonwalk.h"
#include "node/cmd/cli/terminal.h"

#include <strings.h>

#define SHOWN_MAX 1000 /* the most results shown; with more, the search words are too common */

/* Guesses the kind of observable (address, domain, hash ...) from the search text; OBSERVABLE_KIND_COUNT if no kind fits. */
static enum observable_kind kind_of(const char *value) {
    struct observable candidates[OBSERVABLE_CANDIDATES_MAX];
    struct arena arena = {0};
    const size_t count = observable_guess(candidates, bytes_of_text(value), &arena);
    const enum observable_kind kind = count > 0 ? candidates[0].kind : OBSERVABLE_KIND_COUNT;
    arena_free(&arena);
    return kind;
}

bool search_texts_wanted(const char *value) { return kind_of(value) == OBSERVABLE_TEXT && !references_is_id(bytes_of_text(value)); }

/* --- objects --- */

bool search_texts_shown(const struct search_texts *search, uint64_t cursor, size_t count) {
    for (size_t at = 0; at < 8 * count; at += 8)
        if (get_be64(search->shown.data + at) == cursor) return true;
    return false;
}

/* True if the search text has several words that may be a first and a last name. A single word is not taken for a person. */
static bool full_name(const struct person_wanted *wanted) { return wanted->named && wanted->name_words > 1; }

/* True if the object is an account, or another record without persons, that has the name that is searched for. */
static bool called_so(const struct person_wanted *wanted, const struct item *item) {
    static const char *const keys[] = {"name", "display_name"};
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    for (size_t i = 0; person_record_type(item->type) && i < countof(keys); i++)
        if (person_mentioned(wanted, jsonpick_string(item->text, keys[i], room, sizeof room))) return true;
    return false;
}

/* True if the search text is the object's whole name, such as a malware's. */
static bool named_exactly(const char *value, const struct item *item) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    const struct bytes name = jsonpick_string(item->text, "name", room, sizeof room);
    return name.size > 0 && name.size == strlen(value) && strncasecmp((const char *)name.data, value, name.size) == 0;
}

/* Does the match count as found? A mere word in a text does not, nor a namesake with another date of birth. */
static bool counts(const struct person_wanted *wanted, struct particular_match match, const struct item *item) {
    if (!wanted->named && (wanted->evident || person_record_type(item->type)) && wanted->identifier_count > 0) return true;
    return match.birth != BIRTH_DIFFERS &&
           (full_name(wanted) || match.own_name || called_so(wanted, item) || about_alert_of_person(item));
}

/* Adds the closeness to the line that answer_json has just written. */
static void match_json(struct buf *out, struct particular_match match) {
    if (out->failed || match.closeness == PERSON_ABSENT) return;
    out->size -= strlen("}\n");
    buf_put_format(out, ",\"closeness\":\"%s\"", person_closeness_name(match.closeness));
    if (match.birth != BIRTH_NOT_ASKED) buf_put_format(out, ",\"born\":\"%s\"", particular_birth_name(match.birth));
    buf_put_text(out, "}\n");
}

struct excerpt {
    const struct person_wanted *wanted;
    struct buf words;
};

static void excerpt_string(void *context, struct bytes value) {
    struct excerpt *excerpt = context;
    if (excerpt->words.size == 0 && person_mentioned(excerpt->wanted, value))
        buf_put(&excerpt->words, person_excerpt(excerpt->wanted, value));
}

static void excerpt_nest(void *context, bool object) {
    (void)context;
    (void)object;
}

static void excerpt_key(void *context, struct bytes key) {
    (void)context;
    (void)key;
}

static void excerpt_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    (void)scalar;
    excerpt_string(context, number);
}

/* Gets the words around the match, from the first text of the object that has it. If the match spans properties, as a name with
   a date of birth does, the lines about the object show it. */
static void excerpt_get(const struct search_texts *search, struct bytes object, struct buf *out) {
    static const struct jsonwalk_events events = {excerpt_nest, excerpt_nest, excerpt_key, excerpt_string, excerpt_scalar};
    struct excerpt excerpt = {.wanted = &search->wanted};
    struct jsonwalk_fault fault;
    struct jsonwalk *walk = jsonwalk_new(&events);
    if (walk && jsonwalk_run(walk, object, &excerpt, &fault) == OK) buf_put(out, bytes_of_buf(&excerpt.words));
    jsonwalk_free(walk);
    buf_free(&excerpt.words);
}

static void match_text(struct search_texts *search, const struct answer *answer, struct particular_match match) {
    const bool screen = search_screen_wanted(search->client->invocation);
    struct buf *out = screen ? &search->screen.blocks : &search->out;
    SCOPED struct buf words = {0};
    excerpt_get(search, answer->item.text, &words);
    if (screen && !search_screen_in_full(answer) && !counts(&search->wanted, match, &answer->item) && !match.birth) {
        search_screen_add(&search->screen, answer, search->value, bytes_of_buf(&words));
        return;
    }
    print_text(out, "it says", bytes_of_buf(&words));
    const char *how = match.closeness == PERSON_ABSENT ? "in a part of this event" : person_closeness_text(match.closeness);
    buf_put_format(out, "%-10s%s%s%s\n", "match", how, match.birth ? "; " : "", particular_birth_text(match.birth));
    (screen ? object_block_put : answer_block)(out, answer);
}

static enum err object_take(void *context, const struct answer *answer) {
    struct search_texts *search = context;
    struct buf scratch = {0};
    if (search_texts_shown(search, answer->cursor, search->shown.size / 8)) return OK;
    search->more |= search->found >= SHOWN_MAX;
    if (search->found >= SHOWN_MAX) return OK;
    const struct particular_match match = ledger_match(&search->wanted, &answer->item, &scratch);
    buf_free(&scratch);
    search->found++;
    search->persons += counts(&search->wanted, match, &answer->item) || named_exactly(search->value, &answer->item);
    search->namesakes += match.birth == BIRTH_DIFFERS;
    buf_put_u64(&search->shown, answer->cursor);
    if (search->client->invocation->json) {
        answer_json(&search->out, answer);
        match_json(&search->out, match);
    } else {
        match_text(search, answer, match);
    }
    command_print_buf(&search->out);
    return buf_result(&search->shown);
}

static enum outcome objects_ask(struct search_texts *search) {
    uint64_t counts[4] = {0};
    struct client_answers answers = {search->client, object_take, search};
    do {
        struct buf list = {0};
        const struct ask_look ask = {asked_text("search"), ledger_scan_question(&list, counts[2], bytes_of_text(search->value))};
        enum outcome outcome = client_counts(search->client, QUESTION_OF(LOOK, ask_look, &ask), client_answer, &answers, counts, 4);
        buf_free(&list);
        if (outcome != OUTCOME_SUCCESS) return outcome;
    } while (counts[2] != 0 && !search->more);
    return OUTCOME_SUCCESS;
}

/* --- requests --- */

static void request_take(void *context, struct bytes row) {
    struct document_rows *rows = context;
    buf_put(&rows->values, row);
    rows->count++;
}

static enum outcome requests_ask(struct search_texts *search) {
    struct document_rows rows = {0};
    SCOPED struct buf document = {0}, texts = {0};
    enum outcome outcome;
    pack_write_str(&texts, asked_text(search->value));
    struct ask_known ask = {asked_text("requests"), {1, bytes_of_buf(&texts)}, 0};
    do {
        outcome = client_document(search->client, QUESTION_OF(KNOWN, ask_known, &ask), &document);
        if (outcome == OUTCOME_SUCCESS) (void)document_each(bytes_of_buf(&document), "rows", request_take, &rows);
        ask.after = document_number(bytes_of_buf(&document), "after");
        buf_clear(&document);
    } while (outcome == OUTCOME_SUCCESS && ask.after != 0);
    search->requests = rows.count;
    if (full_name(&search->wanted)) search->persons += rows.count;
    if (rows.count > 0 && !search->client->invocation->json) {
        document_map(&document, KEY("requests", &rows));
        print_table(&search->out, bytes_of_buf(&document), "requests",
                    "request: id 16, agency, asked: direction, kind, conditions, state, about, question: text", NULL);
        buf_put_text(&search->out, "details: comity request show ID\n");
        command_print_buf(&search->out);
    }
    buf_free(&rows.values);
    return outcome;
}

/* --- own records --- */

/* Prints the own records that mention the searched value. They are no stored objects, so they change neither the count of results
   nor the exit code. */
static enum outcome records_ask(struct search_texts *search) {
    const struct bytes value = asked_text(search->value);
    struct document_rows rows = {0};
    SCOPED struct buf found = {0};
    enum outcome outcome = value.size > 0 ? own_records_rows(search->client, bytes_of(NULL, 0), value, &rows) : OUTCOME_SUCCESS;
    if (rows.count > 0 && search->client->invocation->json) {
        command_fail(search->client->invocation, outcome, "note: own records mention it, too: `comity case find VALUE --json`");
    } else if (rows.count > 0) {
        document_map(&found, KEY("records", &rows));
        print_table(&search->out, bytes_of_buf(&found), "records", "own record: id, case, match, about: title, role, ALERT: status",
                    NULL);
        command_print_buf(&search->out);
    }
    buf_free(&rows.values);
    return outcome;
}

/* --- what applications know of the value --- */

static enum outcome facts_ask(struct search_texts *search) {
    enum outcome outcome = OUTCOME_SUCCESS;
    EACH_APP (app)
        if (outcome == OUTCOME_SUCCESS && app->search && app->search->facts)
            outcome = app->search->facts(search->client, asked_text(search->value));
    return outcome;
}

/* --- searching both objects and requests --- */

static void words_put(struct search_texts *search) {
    const enum observable_kind kind = kind_of(search->value);
    const bool below = kind == OBSERVABLE_DOMAIN && !search->below;
    const bool host = terminal_present() && (kind == OBSERVABLE_IPV4 || kind == OBSERVABLE_IPV6);
    buf_put_format(&search->words, "not searched: %s%s%sunsent objects, titles of groups and agreements, other nodes\n",
                   search->others ? "the other words, " : "", below ? "what is below it (--below), " : "",
                   search->read_objects ? ""
                   : host               ? "URLs at this address and texts (--texts), "
                                        : "texts (--texts), ");
}

enum outcome search_texts_run(struct search_texts *search) {
    person_wanted_of(&search->wanted, bytes_of_text(search->value));
    const char *caveat = person_caveat(&search->wanted);
    if (caveat) command_fail(search->client->invocation, OUTCOME_SUCCESS, "note: %s", caveat);
    enum outcome outcome = search->read_objects ? objects_ask(search) : OUTCOME_SUCCESS;
    if (search_screen_wanted(search->client->invocation)) {
        /* What could not be read is not "none". */
        search->screen.headed |= outcome != OUTCOME_SUCCESS || search->client->incomplete;
        search_screen_put(&search->out, &search->screen, search->value, search->shown.size / 8);
        command_print_buf(&search->out);
    }
    command_print_buf(&search->nearby);
    if (outcome == OUTCOME_SUCCESS) outcome = requests_ask(search);
    if (outcome == OUTCOME_SUCCESS) outcome = records_ask(search);
    if (outcome == OUTCOME_SUCCESS && !search->client->incomplete) outcome = facts_ask(search);
    if (outcome == OUTCOME_SUCCESS && search->more)
        command_fail(search->client->invocation, outcome, "note: more than %d objects have these words; add others", SHOWN_MAX);
    if (outcome == OUTCOME_SUCCESS && search->requests > 0 && search->client->invocation->json)
        command_fail(search->client->invocation, outcome, "note: requests mention it, too: `comity request list --json`");
    words_put(search);
    return outcome;
}

void search_texts_free(struct search_texts *search) {
    search_screen_free(&search->screen);
    buf_free(&search->shown);
    buf_free(&search->out);
    buf_free(&search->words);
    buf_free(&search->nearby);
}
