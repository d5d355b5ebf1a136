#include "node/cmd/query/search_texts.h"

#include "node/cmd/cli/print.h"
#include "node/control/requests_sharing.h"
#include "node/engine/ledger/ledger_scan.h"
#include "node/formats/values/observable.h"
#include "node/formats/text/person.h"
#include "node/formats/stix/references.h"
#include "node/formats/json/document_put.h"
#include "node/formats/json/jsontree.h"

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

/* True if the object describes a person or an account, and has the name that is searched for. */
static bool called_so(const struct person_wanted *wanted, const struct item *item) {
    static const char *const keys[] = {"name", "display_name"};
    struct jsontree tree;
    struct jsonwalk_fault fault;
    uint32_t root;
    bool called = false;
    bool person = bytes_equal_text(item->type, "identity") || bytes_equal_text(item->type, "threat-actor") ||
                  bytes_equal_text(item->type, "user-account");
    if (!person || jsontree_init(&tree) != OK) return false;
    if (jsontree_add(&tree, item->text, &root, &fault) == OK)
        for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
            called |= person_mentioned(wanted, jsontree_string(&tree, root, keys[i]));
    jsontree_free(&tree);
    return called;
}

static enum err object_take(void *context, const struct answer *answer) {
    struct search_texts *search = context;
    if (search_texts_shown(search, answer->cursor, search->shown.size / 8)) return OK;
    search->more |= search->found >= SHOWN_MAX;
    if (search->found >= SHOWN_MAX) return OK;
    struct person_wanted wanted;
    person_wanted_of(&wanted, bytes_of_text(search->value));
    search->found++;
    search->persons += full_name(&wanted) || called_so(&wanted, &answer->item);
    buf_put_u64(&search->shown, answer->cursor);
    if (search->client->invocation->json) {
        answer_json(&search->out, answer);
    } else {
        print_text(&search->out, "it says", person_excerpt(&wanted, answer->item.text));
        answer_block(&search->out, answer);
    }
    command_print_buf(&search->out);
    return buf_result(&search->shown);
}

static enum outcome objects_ask(struct search_texts *search) {
    uint64_t counts[4] = {0};
    struct client_answers answers = {search->client, object_take, search};
    do {
        struct buf list = {0};
        const struct ask_values ask = {ledger_scan_question(&list, counts[2], bytes_of_text(search->value))};
        enum outcome outcome =
            client_counts(search->client, QUESTION_OF(SEARCH, ask_values, &ask), client_answer, &answers, counts, 4);
        buf_free(&list);
        if (outcome != OUTCOME_SUCCESS) return outcome;
    } while (counts[2] != 0 && !search->more);
    return OUTCOME_SUCCESS;
}

/* --- requests --- */

struct asking {
    struct person_wanted wanted;
    struct buf rows;
    uint32_t count;
};

static void request_take(void *context, struct bytes row) {
    static const char *const keys[] = {"about", "text", "reason", "delay", "case"};
    struct asking *asking = context;
    bool told = false;
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
        told |= person_mentioned(&asking->wanted, document_string(row, keys[i]));
    if (!told) return;
    buf_put(&asking->rows, row);
    asking->count++;
}

static enum outcome requests_ask(struct search_texts *search) {
    struct asking asking = {0};
    struct buf document = {0}, found = {0};
    person_wanted_of(&asking.wanted, bytes_of_text(search->value));
    enum outcome outcome = client_document(search->client, QUESTION(REQUEST, ask_number, VERB_REQUEST_LIST), &document);
    if (outcome == OUTCOME_SUCCESS) (void)document_each(bytes_of_buf(&document), "requests", request_take, &asking);
    search->requests = asking.count;
    if (full_name(&asking.wanted)) search->persons += asking.count;
    if (asking.count > 0 && !search->client->invocation->json) {
        pack_write_map(&found, 1);
        document_put_list(&found, "requests", asking.count, bytes_of_buf(&asking.rows));
        print_table(&search->out, bytes_of_buf(&found), "requests",
                    "request: id 16, agency, asked: direction, kind, conditions, state, about, question: text", NULL);
        buf_put_text(&search->out, "details: comity request show ID\n");
        command_print_buf(&search->out);
    }
    buf_free(&asking.rows);
    buf_free(&document);
    buf_free(&found);
    return outcome;
}

/* --- searching both objects and requests --- */

static void words_put(struct search_texts *search) {
    const bool below = kind_of(search->value) == OBSERVABLE_DOMAIN && !command_has(search->client->invocation, "below");
    buf_put_format(&search->words, "not searched: %s%s%sunsent objects, titles of groups and agreements, other nodes\n",
                   search->others ? "the other words, " : "", below ? "what is below it (--below), " : "",
                   search->read_objects ? "" : "texts (--texts), ");
}

enum outcome search_texts_run(struct search_texts *search) {
    enum outcome outcome = search->read_objects ? objects_ask(search) : OUTCOME_SUCCESS;
    if (outcome == OUTCOME_SUCCESS) outcome = requests_ask(search);
    if (outcome == OUTCOME_SUCCESS && search->more)
        command_fail(search->client->invocation, outcome, "note: more than %d objects have these words; add others", SHOWN_MAX);
    if (outcome == OUTCOME_SUCCESS && search->requests > 0 && search->client->invocation->json)
        command_fail(search->client->invocation, outcome, "note: requests mention it, too: `comity request list --json`");
    words_put(search);
    return outcome;
}

void search_texts_free(struct search_texts *search) {
    buf_free(&search->shown);
    buf_free(&search->out);
    buf_free(&search->words);
}
