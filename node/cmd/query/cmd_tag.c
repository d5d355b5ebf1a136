/* comity tag: private tags on values and objects. */
#include "node/base/log.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/query/tag_words.h"
#include "node/control/requests_tags.h"
#include "node/formats/json/document.h"

/* --- listing --- */

static void row_words(void *out, struct bytes row) {
    static const char *const keys[] = {"tag", "subject", "tlp", "by"};
    for (size_t i = 0; i < countof(keys); i++) {
        char safe[1600];
        log_escape(safe, sizeof safe, document_string(row, keys[i]));
        buf_put_format(out, "%s\t", safe);
    }
    document_cell(out, row, "time_ms");
    buf_put_u8(out, '\n');
}

enum err tag_words(struct buf *out, struct bytes document) {
    document_each(document, "tags", row_words, out);
    return OK;
}

static void row_keep(void *rows, struct bytes row) {
    ((struct document_rows *)rows)->count++;
    buf_put(&((struct document_rows *)rows)->values, document_value(row));
}

static enum outcome list(struct client *client) {
    const struct invocation *invocation = client->invocation;
    struct document_rows rows = {0};
    SCOPED struct buf document = {0};
    enum outcome outcome;
    uint64_t after = 0;
    do {
        buf_clear(&document);
        outcome = client_document(client,
                                  invocation->argument_count > 0 ? QUESTION(TAG, ask_tags, asked_text(invocation->arguments[0]),
                                                                            asked_text(command_value(invocation, "from")))
                                                                 : QUESTION(TAG, ask_verb_number, asked_text("list"), after),
                                  &document);
        document_each(bytes_of_buf(&document), "tags", row_keep, &rows);
        after = document_number(bytes_of_buf(&document), "cursor");
    } while (outcome == OUTCOME_SUCCESS && after != 0);
    return client_rows_print(invocation, outcome, "tags", &rows, tag_words);
}

/* --- changing --- */

struct changes {
    uint64_t subjects, values, changed;
};

static enum outcome steps_ask(struct client *client, struct ask_tag ask, struct changes *sum) {
    SCOPED struct buf document = {0};
    enum outcome outcome;
    do {
        buf_clear(&document);
        outcome = client_document(client, QUESTION_OF(TAG, ask_tag, &ask), &document);
        sum->subjects += document_number(bytes_of_buf(&document), "subjects");
        sum->values += document_number(bytes_of_buf(&document), "values");
        sum->changed += document_number(bytes_of_buf(&document), "changed");
        sum->changed += document_number(bytes_of_buf(&document), "changed_unknown");
        ask.after = document_number(bytes_of_buf(&document), "cursor");
    } while (outcome == OUTCOME_SUCCESS && ask.after != 0);
    return outcome;
}

static enum outcome change(struct client *client, const char *filter) {
    const struct invocation *invocation = client->invocation;
    const bool removes = command_has(invocation, "remove");
    SCOPED struct buf tags = {0}, subject = {0}, told = {0};
    struct changes sum = {0};
    for (size_t i = 0; i < invocation->argument_count; i++)
        pack_write_str(i == 0 && !filter ? &subject : &tags, asked_text(invocation->arguments[i]));
    struct ask_tag ask = {.verb = asked_text(removes ? "remove" : "add"),
                          .tags = {(uint32_t)invocation->argument_count - !filter, bytes_of_buf(&tags)},
                          .subjects = {!filter, bytes_of_buf(&subject)},
                          .author = asked_text(command_value(invocation, "from")),
                          .filter = asked_text(filter)};
    enum outcome outcome = dealing_label(invocation, "tlp", &ask.tlp);
    if (outcome == OUTCOME_SUCCESS) outcome = steps_ask(client, ask, &sum);
    if (outcome == OUTCOME_SUCCESS && sum.subjects == 0 && (sum.values == 0 || (removes && sum.changed == 0)))
        outcome = command_fail(invocation, OUTCOME_NOT_FOUND, "no object here %s; no tag was changed",
                               filter                           ? "matches the filter"
                               : removes || ask.author.size > 0 ? "has this value or id"
                                                                : "has this value or id, and it is no address, name, URL or hash");
    document_map(&told, KEY("changed", sum.changed), KEY("subjects", sum.subjects + sum.values));
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&told), NULL);
    return outcome;
}

static enum outcome run(const struct invocation *invocation) {
    const char *filter = command_value(invocation, "filter");
    const bool changes = invocation->argument_count > (filter ? 0u : 1u);
    struct client client;
    if (!changes && (filter || command_has(invocation, "remove"))) return command_usage(invocation, "name at least one tag");
    if (filter && command_has(invocation, "from")) return command_usage(invocation, "in a filter, write author = NAME");
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = changes ? change(&client, filter) : list(&client);
    client_close(&client);
    return outcome;
}

static const struct command_option options[] = {
    {"remove", NULL, "remove the tags; a name removes its tag whatever the value is"},
    {"filter", "EXPRESSION", "tag all objects that this filter selects"},
    {"from", "NAME", "count only the objects of this author"},
    {"tlp", "LABEL", "who may read a tag on a value that no object has; amber+strict by default"},
    REASON_OPTION,
    {0},
};

static const struct command_form forms[] = {
    {NULL, "[VALUE|OBJECT-ID]", "", .marks = FORM_LOOKS},
    {NULL, "VALUE|OBJECT-ID TAG...", "[--remove]", .marks = FORM_LOOKS},
    {NULL, "TAG...", "--filter EXPRESSION [--remove]", .marks = FORM_LOOKS},
    {0},
};

static const struct example examples[] = {
    {"Write private tags on a value", "tag evil.example lockbit owner=anna"},
    {"Mark all of a partner's objects as reviewed", "tag --filter 'author = police.example' reviewed"},
    {},
};

const struct command cmd_tag = {
    .name = "tag",
    .examples = examples,
    .forms = forms,
    .summary = "write, remove and list private tags on values and objects, such as reviewed or owner=anna",
    .details =
        "A tag is NAME or NAME=VALUE; a later value replaces the earlier one. Tags reach this agency's other nodes, and\n"
        "nobody else. They block nothing, restrict nothing, and end with the last object that has their subject. A tag on a\n"
        "value that no object has stays until it is removed. Without a tag, the command lists those of the subject, and\n"
        "without a subject all. The filter field `private` selects by them: `comity feed --filter 'private = reviewed'`.",
    .prints_json = true,
    .options = options,
    .run = run,
};
