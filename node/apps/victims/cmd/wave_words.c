#include "node/apps/victims/cmd/wave_words.h"

#include "node/base/fields.h"
#include "node/base/moment.h"
#include "node/formats/json/document_map.h"
#include "node/base/texts.h"
#include "node/cmd/cli/print.h"
#include "node/formats/text/csvcell.h"

#include <inttypes.h>
#include <stdio.h>

#define STATES     "hosts, last scan: last_scan, earlier, fixed, no longer seen: no_longer_seen, not ours: not_ours"
#define STATES_CSV "hosts,open,back_again,fixed,no_longer_seen,not_ours,last_scan,earlier"

static void date_put(struct buf *out, uint64_t ms) {
    char text[MOMENT_TEXT_BYTES];
    moment_text(text, ms);
    buf_put_raw(out, text, strlen("2027-01-31"));
}

static void day_cell(struct buf *out, struct bytes row, struct bytes) { date_put(out, document_number(row, "day_ms")); }

static void seen_cell(struct buf *out, struct bytes row, struct bytes document) {
    (void)document;
    if (document_number(row, "hosts") == 0) buf_put_text(out, "no rows");
    if (document_number(row, "hosts") > 0) buf_put_format(out, "%" PRIu64, document_number(row, "hosts"));
}

static void sector_cell(struct buf *out, struct bytes row, struct bytes document) {
    const struct bytes sector = document_string(row, "sector");
    (void)document;
    buf_put(out, sector.size > 0 ? sector : bytes_of_text(document_flag(row, "constituents") ? "(no sector)" : "(no constituent)"));
}

static const struct print_own CELLS[] = {{"day (UTC)", day_cell}, {"hosts seen", seen_cell}, {"sector", sector_cell}, {0}};

static const struct view {
    const char *by, *array, *columns;
    const char *header; /* of its CSV, which has these keys */
} VIEWS[] = {
    {"day", "days", "day (UTC), hosts seen", "day,hosts"},
    {"sector", "sectors", "sector, organisations, in the last scan: organisations_last_scan, " STATES,
     "sector," STATES_CSV ",organisations,organisations_last_scan,organisations_earlier,organisations_fixed"},
    {"problem", "problems", "problem, type, port, " STATES, "problem,type,port," STATES_CSV},
    {0},
};

struct tabling {
    struct buf *out;
    const char *header;
};

/* A count that the row does not have is an empty cell. */
static void csv_row(void *context, struct bytes row) {
    const struct tabling *tabling = context;
    SCOPED struct buf cell = {0};
    for (const char *at = tabling->header; *at; at += strcspn(at, ","), at += *at == ',') {
        char key[32] = "";
        memcpy(key, at, strcspn(at, ","));
        const uint64_t number = document_number(row, key);
        buf_clear(&cell);
        if (strcmp(key, "day") == 0)
            day_cell(&cell, row, row);
        else if (strcmp(key, "sector") == 0)
            sector_cell(&cell, row, row);
        else if (strcmp(key, "problem") == 0 || strcmp(key, "type") == 0)
            buf_put(&cell, document_string(row, key));
        else if (number > 0 || (strcmp(key, "port") != 0 && strcmp(key, "hosts") != 0))
            buf_put_format(&cell, "%" PRIu64, number);
        if (at != tabling->header) buf_put_u8(tabling->out, ',');
        csvcell_put(tabling->out, bytes_of_buf(&cell));
        tabling->out->failed |= cell.failed;
    }
    buf_put_text(tabling->out, "\r\n");
}

static void view_put(struct buf *out, struct bytes document, const struct view *view) {
    buf_put_u8(out, '\n');
    print_table(out, document, view->array, view->columns, CELLS);
    if (strcmp(view->by, "problem") == 0 && document_flag(document, "more_problems"))
        buf_put_text(out, "These are the largest. Name a type or a problem to see others.\n");
}

static const struct view *view_of(const char *by) {
    const struct view *view = VIEWS;
    while (view->by && strcmp(view->by, by) != 0) view++;
    return view;
}

bool wave_has_view(const char *by) { return view_of(by)->by != NULL; }

static void summary_put(struct buf *out, struct bytes document) {
    static const char *const lines[][3] = {{"open in the last scan, ", "last_scan", "organisations_last_scan"},
                                           {"open, seen earlier", "earlier", "organisations_earlier"},
                                           {"fixed", "fixed", "organisations_fixed"},
                                           {"no longer seen", "no_longer_seen", "organisations_no_longer_seen"},
                                           {"not ours", "not_ours", ""},
                                           {"all", "hosts", "organisations"}};
    struct document_rows rows = {};
    SCOPED struct buf name = {}, table = {};
    for (size_t i = 0; i < countof(lines); i++) {
        uint64_t organisations = 0;
        const bool counted = document_uint(&organisations, document, lines[i][2]);
        buf_clear(&name);
        buf_put_text(&name, lines[i][0]);
        if (i == 0) date_put(&name, document_number(document, "scan_ms"));
        document_row(&rows, KEY("state", bytes_of_buf(&name)), KEY_IF(counted, KEY("organisations", organisations)),
                     KEY("hosts", document_number(document, lines[i][1])));
    }
    document_map(&table, KEY("rows", &rows));
    (void)print_table(out, bytes_of_buf(&table), "rows", "state, organisations, hosts", nullptr);
    if (document_number(document, "back_again") > 0)
        buf_put_format(out, "Open hosts that are back again after a fix: %" PRIu64 "\n", document_number(document, "back_again"));
    out->failed |= name.failed || table.failed;
    buf_free(&rows.values);
}

void wave_words(struct buf *out, struct bytes document, const char *by) {
    print_facts(out, document, document_number(document, "hosts") > 0 ? "problem" : "problem, hosts");
    if (document_number(document, "hosts") > 0) summary_put(out, document);
    for (const struct view *view = VIEWS; view->by && document_number(document, "hosts") > 0; view++)
        if (!by || view == view_of(by)) view_put(out, document, view);
    if (!document_flag(document, "complete")) buf_put_text(out, "Not all: " WAVE_INCOMPLETE ".\n");
}

void wave_csv(struct buf *out, struct bytes document, const char *by) {
    const struct view *view = view_of(by);
    buf_put_format(out, "%s\r\n", view->header);
    document_each(document, view->array, csv_row, &(struct tabling){out, view->header});
}

/* --- what the sources say of a flaw --- */

static void source_put(void *context, struct bytes source) {
    struct buf *out = context;
    const struct bytes agency = document_string(source, "agency");
    const uint64_t exploited_ms = document_number(source, "exploited_ms"), patched_ms = document_number(source, "patched_ms");
    const char *cure = document_flag(source, "patch") ? "patch" : "advice";
    SCOPED struct buf text = {};
    buf_put_u8(out, '\n');
    buf_put_format(&text, "%.*s, ", (int)agency.size, (const char *)agency.data);
    buf_put(&text, document_string(source, "tlp"));
    print_text(out, "source", bytes_of_buf(&text));
    print_fact(out, "about", source, "title");
    for (int patched = 0; patched < 2; patched++) {
        buf_clear(&text);
        buf_put_text(&text, "since ");
        date_put(&text, patched ? patched_ms : exploited_ms);
        if ((patched ? patched_ms : exploited_ms) != 0) print_text(out, patched ? "patch" : "exploited", bytes_of_buf(&text));
    }
    for (struct bytes rest = document_string(source, "fix"); rest.size > 0;) {
        const struct bytes line = bytes_trimmed(fields_split(&rest, '\n'));
        if (line.size > 0) print_text(out, cure, line);
    }
    print_fact(out, "link", source, "url");
}

void flaw_words(struct buf *out, struct bytes document) {
    (void)document_each(document, "sources", source_put, out);
    if (document_flag(document, "more")) buf_put_text(out, "There are further sources: `comity search` finds all.\n");
}

/* --- a community's totals --- */

static void figure_put(struct document_rows *rows, struct bytes row, struct bytes name, bool together) {
    static const char *const keys[][2] = {{"organisations_least", "organisations_most"},
                                          {"earlier_least", "earlier_most"},
                                          {"fixed_least", "fixed_most"},
                                          {"hosts_least", "hosts_most"}};
    char cells[countof(keys)][48] = {}, day[MOMENT_TEXT_BYTES] = "";
    uint64_t least;
    for (size_t i = 0; i < countof(keys) && document_uint(&least, row, keys[i][0]); i++) {
        const uint64_t most = document_number(row, keys[i][1]);
        if (least == most)
            snprintf(cells[i], sizeof *cells, "%" PRIu64, most);
        else if (together)
            snprintf(cells[i], sizeof *cells, "%" PRIu64 "-%" PRIu64, least, most);
        else
            snprintf(cells[i], sizeof *cells, "under %" PRIu64, most + 1);
    }
    if (document_number(row, "scan_ms") != 0) moment_text(day, document_number(row, "scan_ms"));
    day[strlen("2027-01-31")] = 0;
    document_row(rows, KEY("member", name), KEY("scan", cells[0][0] ? (const char *)day : "no figures"),
                 KEY("organisations", cells[0]), KEY("earlier", cells[1]), KEY("fixed", cells[2]), KEY("hosts", cells[3]));
}

static void figures_print(struct buf *out, struct document_rows *rows) {
    SCOPED struct buf table = {};
    document_map(&table, KEY("rows", rows));
    (void)print_table(out, bytes_of_buf(&table), "rows",
                      "member, last scan: scan, organisations, earlier, fixed, hosts in the last scan: hosts", nullptr);
    out->failed |= table.failed;
    buf_free(&rows->values);
}

static void member_put(void *rows, struct bytes member) { figure_put(rows, member, document_string(member, "agency"), false); }

static void own_put(void *out, struct bytes member) {
    if (document_flag(member, "own")) print_fact(out, "ours", member, "id");
}

static void group_put(void *context, struct bytes group) {
    struct buf *out = context;
    struct document_rows rows = {};
    const size_t members = document_each(group, "members", member_put, &rows);
    figure_put(&rows, group, bytes_of_text("together"), true);
    if (out->size > 0) buf_put_u8(out, '\n');
    print_facts(out, group, "group, label: tlp");
    (void)document_each(group, "members", own_put, out);
    figures_print(out, &rows);
    buf_put_format(out, "Members with figures: %" PRIu64 " of %zu. An organisation that two members serve counts twice.\n",
                   members - document_number(group, "silent"), members);
}

void totals_words(struct buf *out, struct bytes document) { (void)document_each(document, "groups", group_put, out); }

void totals_own_words(struct buf *out, struct bytes document) {
    struct document_rows rows = {};
    print_facts(out, document, "problem, to the group: group, label: tlp");
    figure_put(&rows, document, bytes_of_text("this agency"), false);
    figures_print(out, &rows);
    buf_put_text(
        out, "Only these figures leave. The node renews them daily, until they are recalled or no scan has come for 30 days.\n");
}
