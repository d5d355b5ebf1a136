#include "node/apps/hits/cmd/search_ask.h"

#include "node/base/fields.h"
#include "node/cmd/cli/print.h"
#include "node/apps/hits/requests.h"
#include "node/cmd/query/search_part.h"

#include <stdio.h>

#define WAIT_MS   20000
#define NAMED_MAX 5 /* more members with the same reason are only counted */
#define NO_OFFER  "no-offer"

struct telling {
    struct buf *out, line;
    struct bytes document, key, found; /* `key`: what the rows are being searched for */
    struct buf reasons;                /* those that are told, each followed by a blank */
    uint64_t count, others;
};

static void line_put(struct telling *telling, const char *heading) {
    print_text(telling->out, heading, bytes_of_buf(&telling->line));
    telling->out->failed |= telling->line.failed;
    buf_clear(&telling->line);
}

/* --- yes and no --- */

static void label_find(void *context, struct bytes partner) {
    struct telling *telling = context;
    if (bytes_equal(document_string(partner, "agency"), telling->found)) buf_put(&telling->line, document_string(partner, "tlp"));
}

static void yes_put(void *context, struct bytes name) {
    struct telling *telling = context;
    struct pack_reader reader = pack_reader_of(name);
    telling->found = pack_read_str(&reader);
    buf_put(&telling->line, telling->found);
    buf_put_text(&telling->line, " (exact value; ");
    document_each(telling->document, "partners", label_find, telling);
    buf_put_u8(&telling->line, ')');
    line_put(telling, "yes");
}

static void value_put(void *context, struct bytes value) {
    struct telling *telling = context;
    const uint64_t no = document_number(value, "no");
    const bool many = document_count(telling->document, "values") > 1;
    telling->others += many && document_count(value, "yes") == 0;
    if (many && document_count(value, "yes") == 0) return;
    print_text(telling->out, "value", document_string(value, "value"));
    document_each(value, "yes", yes_put, telling);
    if (no > 0) print_line(telling->out, "no", "%llu member%s", (unsigned long long)no, no == 1 ? "" : "s");
}

/* --- not answered --- */

static void gap_sum(void *context, struct bytes gap) {
    struct telling *telling = context;
    if (bytes_equal(document_string(gap, "reason"), telling->key) && bytes_equal(document_string(gap, "agency"), telling->found))
        telling->others += document_number(gap, "values");
}

static void member_name(void *context, struct bytes partner) {
    struct telling *telling = context;
    telling->found = document_string(partner, "agency");
    telling->others = 0;
    document_each(telling->document, "unanswered", gap_sum, telling);
    if (telling->others == 0 || ++telling->count > NAMED_MAX) return;
    buf_put_text(&telling->line, telling->count > 1 ? ", " : "");
    buf_put(&telling->line, telling->found);
    if (telling->others < document_count(telling->document, "values"))
        buf_put_format(&telling->line, " (for %llu of the values)", (unsigned long long)telling->others);
}

static void reason_put(void *context, struct bytes gap) {
    struct telling *telling = context;
    telling->key = document_string(gap, "reason");
    for (struct bytes told = bytes_of_buf(&telling->reasons); told.size > 0;)
        if (bytes_equal(fields_split(&told, ' '), telling->key)) return;
    buf_put(&telling->reasons, telling->key);
    buf_put_u8(&telling->reasons, ' ');
    telling->count = 0;
    document_each(telling->document, "partners", member_name, telling);
    if (telling->count > NAMED_MAX)
        buf_put_format(&telling->line, " and %llu more", (unsigned long long)telling->count - NAMED_MAX);
    buf_put_text(&telling->line, ": ");
    buf_put(&telling->line, document_string(gap, "why"));
    line_put(telling, "not answered");
}

static void draft_put(void *out, struct bytes hit) { print_text(out, "draft", document_string(hit, "command")); }

enum err search_ask_words(struct buf *out, struct bytes document) {
    struct telling telling = {.out = out, .document = document};
    const struct bytes id = document_string(document, "id");
    print_facts(out, document, "asked: group, question: id");
    document_each(document, "values", value_put, &telling);
    if (telling.others > 0) print_line(out, "no yes", "for %llu of the values", (unsigned long long)telling.others);
    document_each(document, "unanswered", reason_put, &telling);
    if (document_flag(document, "waiting"))
        buf_put_format(out, "`comity hit show %.*s` has the answers that arrive within a minute.\n", (int)id.size,
                       (const char *)id.data);
    if (document_count(document, "hits") > 0)
        buf_put_text(out, "No member knows what was asked. A request tells it the value, and a yes may be bait. None was sent:\n");
    document_each(document, "hits", draft_put, out);
    if (document_number(document, "more") > 0)
        buf_put_format(out, "%llu more drafts are not shown.\n", (unsigned long long)document_number(document, "more"));
    buf_free(&telling.line);
    buf_free(&telling.reasons);
    return buf_result(out);
}

/* --- asking --- */

struct verdicts {
    bool yes, no, open;
};

static void value_count(void *context, struct bytes value) {
    struct verdicts *verdicts = context;
    verdicts->yes |= document_count(value, "yes") > 0;
    verdicts->no |= document_number(value, "no") > 0;
}

static void gap_count(void *context, struct bytes gap) {
    ((struct verdicts *)context)->open |= !bytes_equal_text(document_string(gap, "reason"), NO_OFFER);
}

enum outcome search_ask(struct client *client, const struct document_rows *values, enum outcome own) {
    const struct invocation *invocation = client->invocation;
    const struct schema_list texts = {(uint32_t)values->count, bytes_of_buf(&values->values)};
    SCOPED struct buf asked = {0}, answers = {0};
    struct verdicts verdicts = {0};
    if (values->values.failed) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    enum outcome outcome =
        client_document(client, QUESTION(HIT, ask_community, asked_text(command_value(invocation, "ask")), texts), &asked);
    if (outcome == OUTCOME_SUCCESS)
        outcome =
            client_document(client, QUESTION(HIT, ask_answers, document_string(bytes_of_buf(&asked), "id"), WAIT_MS), &answers);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&answers), search_ask_words);
    if (outcome == OUTCOME_SUCCESS) {
        const size_t skipped = document_count(bytes_of_buf(&asked), "skipped");
        if (skipped > 0)
            fprintf(
                stderr,
                "comity search: %zu of the values were not asked: members offer only domains, URLs, single addresses and hashes\n",
                skipped);
        document_each(bytes_of_buf(&answers), "values", value_count, &verdicts);
        document_each(bytes_of_buf(&answers), "unanswered", gap_count, &verdicts);
        if (own != OUTCOME_SUCCESS && !verdicts.yes)
            outcome = verdicts.no && !verdicts.open && skipped == 0 ? OUTCOME_NOT_FOUND : OUTCOME_REFUSED;
    }
    return outcome;
}

const struct search_part search_in_community = {.ask = search_ask};
