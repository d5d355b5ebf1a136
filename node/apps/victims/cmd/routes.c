#include "node/apps/victims/cmd/routes.h"

#include "node/cmd/cli/client.h"
#include "node/cmd/cli/print.h"
#include "node/apps/victims/requests.h"

/* The group may be written as it is behind --to. */
struct bytes routes_group(const struct invocation *invocation) {
    const char *group = invocation->arguments[1];
    return asked_text(strncmp(group, "group:", 6) == 0 ? group + 6 : group);
}

static struct bytes member_of(const struct invocation *invocation) {
    return asked_text(invocation->argument_count > 2 ? invocation->arguments[2] : "");
}

static void note_cell(struct buf *out, struct bytes row, struct bytes document) {
    (void)document;
    if (!document_flag(row, "member")) buf_put_text(out, "is no member, and gets nothing");
}

static enum err members_words(struct buf *out, struct bytes document) {
    static const struct print_own cells[] = {{"note", note_cell}, {0}};
    return print_list(out, document, "members",
                      "member: agency, from claims: claim, from files: file, from registries: registry, to review: waiting, note",
                      cells, "This node knows no member of that group.\n");
}

static enum err entries_words(struct buf *out, struct bytes document) {
    return print_list(out, document, "entries", "entry, from: source", NULL, "That member has no entry in force.\n");
}

static void entry_keep(void *context, struct bytes row) {
    struct document_rows *rows = context;
    buf_put(&rows->values, document_value(row));
    rows->count++;
}

enum outcome routes_list(const struct invocation *invocation) {
    struct ask_routes_list ask = {routes_group(invocation), member_of(invocation), asked_text("")};
    struct document_rows rows = {0};
    SCOPED struct buf page = {0};
    enum outcome outcome;
    if (invocation->argument_count == 2) return client_print(invocation, QUESTION_OF(ROUTES, ask_routes_list, &ask), members_words);
    ask.limit = ROUTES_PAGE_MAX;
    do {
        buf_clear(&page);
        outcome = client_fetch(invocation, QUESTION_OF(ROUTES, ask_routes_list, &ask), &page);
        (void)document_each(bytes_of_buf(&page), "entries", entry_keep, &rows);
        ask.from = document_number(bytes_of_buf(&page), "next");
    } while (outcome == OUTCOME_SUCCESS && ask.from > 0);
    return client_rows_print(invocation, outcome, "entries", &rows, entries_words);
}

static void overlap_cell(struct buf *out, struct bytes row, struct bytes document) {
    const struct bytes how = document_string(row, "overlap");
    const uint64_t count = document_number(row, "overlaps");
    (void)document;
    if (count == 0) return;
    buf_put_text(out, bytes_equal_text(how, "same") ? "TIE with " : bytes_equal_text(how, "inside") ? "takes from " : "leaves ");
    buf_put(out, document_string(row, bytes_equal_text(how, "around") ? "other_entry" : "other"));
    buf_put_text(out, bytes_equal_text(how, "around") ? " to " : "'s ");
    buf_put(out, document_string(row, bytes_equal_text(how, "around") ? "other" : "other_entry"));
    if (count > 1) buf_put_format(out, "; %llu more", (unsigned long long)count - 1);
}

static enum err review_words(struct buf *out, struct bytes document) {
    static const struct print_own cells[] = {{"overlap", overlap_cell}, {0}};
    const size_t count = document_count(document, "claims");
    if (document_flag(document, "accepted")) {
        buf_put_format(out, "Accepted %zu claim%s.\n", count, count == 1 ? "" : "s");
    } else {
        if (print_table(out, document, "claims", "member: agency, claims: claim, overlap", cells) == 0)
            buf_put_text(out, "No claim waits for a review.\n");
        if (document_count(document, "too_wide") > 0)
            buf_put_text(out, "\nToo wide to be believed, and never taken from a profile:\n");
        (void)print_table(out, document, "too_wide", "member: agency, claims: claim", NULL);
    }
    if (document_number(document, "more") > 0)
        buf_put_format(out, "%llu more wait for the next review.\n", (unsigned long long)document_number(document, "more"));
    if (count > 0 && !document_flag(document, "accepted")) {
        buf_put_text(out, "\nA signature shows who claims a network, not who owns it. To route by these claims, repeat the command "
                          "with --accept ");
        buf_put(out, document_string(document, "code"));
        buf_put_text(out, "\n");
    }
    return buf_result(out);
}

static enum outcome entries_ask(const struct invocation *invocation, const char *verb, const char *code, client_words *words) {
    SCOPED struct buf entries = {0};
    for (size_t i = 3; i < invocation->argument_count; i++) buf_put_format(&entries, "%s\n", invocation->arguments[i]);
    const struct ask_routes ask = {asked_text(verb), routes_group(invocation), member_of(invocation), bytes_of_buf(&entries),
                                   asked_text(code)};
    return entries.failed ? command_fail(invocation, OUTCOME_INTERNAL, "out of memory")
                          : client_print(invocation, QUESTION_OF(ROUTES, ask_routes, &ask), words);
}

enum outcome routes_review(const struct invocation *invocation) {
    const char *code = command_value(invocation, "accept");
    return entries_ask(invocation, code ? "accept" : "review", code ? code : "", review_words);
}

static enum err removed_words(struct buf *out, struct bytes document) {
    const uint64_t count = document_number(document, "removed");
    buf_put_format(out, "Removed %llu entr%s.\n", (unsigned long long)count, count == 1 ? "y" : "ies");
    return buf_result(out);
}

enum outcome routes_unroute(const struct invocation *invocation) { return entries_ask(invocation, "unroute", "", removed_words); }
