/* comity today: recent objects by source, compared with the previous period, as on the console's first page. */
#include "gossip/codec/pack.h"
#include "node/base/fields.h"
#include "node/base/log.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/terminal.h"
#include "node/formats/json/document.h"
#include "node/formats/text/when.h"

#include <inttypes.h>

#define COUNTING "Objects that arrived before the node started are still being counted.\n"

static void source_words(void *context, struct bytes row) {
    struct buf *out = context;
    uint64_t now = document_number(row, "now"), before = document_number(row, "before");
    if (now == 0) return;
    struct bytes agency = document_string(row, "agency");
    buf_put(out, agency.size > 0 ? agency : bytes_of_text("(others)"));
    buf_put_text(out, "\t");
    buf_put(out, document_string(row, "kind"));
    buf_put_format(out, "\t%" PRIu64 "\t%" PRIu64 " before\n", now, before);
}

/* Formats a reported value that concerns this agency: "portal.example police.example on the list our-services, seen here on 3
   December, once". */
static void concern_words(void *context, struct bytes row) {
    struct buf *out = context;
    char value[600], agency[160], list[160];
    struct bytes seen = document_string(row, "seen");
    log_escape(value, sizeof value, document_string(row, "value"));
    log_escape(agency, sizeof agency, document_string(row, "agency"));
    log_escape(list, sizeof list, document_string(row, "list"));
    if (out->size == 0) buf_put_text(out, "Concerns this agency:\n");
    buf_put_format(out, "%s\t%s\t%s%s%s%.*s\n", value, agency, list[0] ? "on the list " : "", list,
                   seen.size == 0 ? ""
                   : list[0]      ? ", seen here "
                                  : "seen here ",
                   (int)seen.size, (const char *)seen.data);
}

static enum err words(struct buf *out, struct bytes document) {
    SCOPED struct buf concerns = {0};
    buf_put_format(out,
                   "%" PRIu64 " objects arrived in the last %" PRIu64 " hours, %" PRIu64 " in the period before; %" PRIu64
                   " were published, %" PRIu64 " before\n",
                   document_number(document, "now"), document_number(document, "hours"), document_number(document, "before"),
                   document_number(document, "own_now"), document_number(document, "own_before"));
    if (document_flag(document, "counting")) buf_put_text(out, COUNTING);
    document_each(document, "sources", source_words, out);
    document_each(document, "concerns", concern_words, &concerns);
    buf_put(out, bytes_of_buf(&concerns));
    if (document_number(document, "concerns_more") > 0)
        buf_put_format(out, "and %" PRIu64 " more\n", document_number(document, "concerns_more"));
    return buf_result(out);
}

static void source_take(void *rows, struct bytes row) {
    const struct bytes agency = document_string(row, "agency");
    if (document_number(row, "now") == 0) return;
    document_row((struct document_rows *)rows, KEY("from", agency.size > 0 ? agency : bytes_of_text("(others)")),
                 KEY("kind", document_string(row, "kind")), KEY("objects", document_number(row, "now")),
                 KEY("before", document_number(row, "before")));
}

static enum err screen_words(struct buf *out, struct bytes document) {
    struct document_rows rows = {0};
    SCOPED struct buf table = {0};
    const uint64_t arrived = document_number(document, "now");
    buf_put_format(out,
                   "In the last %" PRIu64 " hours, %" PRIu64 " object%s arrived (before: %" PRIu64
                   "), and this agency published %" PRIu64 " (before: %" PRIu64 ").\n",
                   document_number(document, "hours"), arrived, arrived == 1 ? "" : "s", document_number(document, "before"),
                   document_number(document, "own_now"), document_number(document, "own_before"));
    if (document_flag(document, "counting")) buf_put_text(out, COUNTING);
    if (document_count(document, "concerns") > 0) buf_put_u8(out, '\n');
    print_table(out, document, "concerns", "concerns this agency: value, from: agency, on the list: list, seen here: seen", NULL);
    if (document_number(document, "concerns_more") > 0)
        buf_put_format(out, "and %" PRIu64 " more\n", document_number(document, "concerns_more"));
    document_each(document, "sources", source_take, &rows);
    document_map(&table, KEY("rows", &rows));
    if (rows.count > 0) buf_put_u8(out, '\n');
    print_table(out, bytes_of_buf(&table), "rows", "from, kind, objects, before", NULL);
    buf_free(&rows.values);
    return table.failed ? ERR_MEMORY : buf_result(out);
}

static enum outcome run(const struct invocation *invocation) {
    const char *text = command_value(invocation, "hours");
    uint64_t hours = 24;
    if (text && (!when_units_parse(&hours, bytes_of_text(text), 3600 * 1000, 168) || hours < 24))
        return command_usage(invocation, "--hours %s: give 24 to 168", text);
    return client_print(invocation, QUESTION(TODAY, ask_number, hours), terminal_present() ? screen_words : words);
}

static const struct command_option options[] = {
    {"hours", "HOURS", "the length of a period, 24 to 168 hours, or a span such as 7d; 24 by default"},
    REASON_OPTION,
    {0},
};

static const struct example examples[] = {
    {"Summarise the last day", "today"},
    {},
};

const struct command cmd_today = {
    .name = "today",
    .examples = examples,
    .forms = ONE_FORM("", "[--hours HOURS]", .marks = FORM_LOOKS),
    .summary = "show recent objects by source and kind, compared with the previous period, and those that concern this agency",
    .details =
        "An object concerns this agency if it names this node, an entry of DIR/never-block.txt or of this agency's profile\n"
        "in a group, or a host or mail address below one of these. It also does if its value appeared earlier in this agency's\n"
        "own logs (`comity observed`).\n"
        "The node updates these figures as objects arrive and are withdrawn, so the answer is immediate. Counting starts with\n"
        "the first query, from this command or from the console. `comity inbox` shows what waits.",
    .prints_json = true,
    .options = options,
    .run = run,
};
