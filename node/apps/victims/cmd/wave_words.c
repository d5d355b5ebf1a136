#include "node/apps/victims/cmd/wave_words.h"

#include "node/base/moment.h"
#include "node/base/texts.h"
#include "node/cmd/cli/print.h"
#include "node/formats/text/csvcell.h"

#include <inttypes.h>

#define STATES "hosts, open, back again: back_again, fixed, no longer seen: no_longer_seen, not ours: not_ours"

static void day_cell(struct buf *out, struct bytes row, struct bytes document) {
    char text[MOMENT_TEXT_BYTES];
    (void)document;
    moment_text(text, document_number(row, "day_ms"));
    buf_put_raw(out, text, strlen("2027-01-31"));
}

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
    {"sector", "sectors", "sector, " STATES, "sector,hosts,open,back_again,fixed,no_longer_seen,not_ours"},
    {"problem", "problems", "problem, type, port, " STATES,
     "problem,type,port,hosts,open,back_again,fixed,no_longer_seen,not_ours"},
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
        char key[20] = "";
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

void wave_words(struct buf *out, struct bytes document, const char *by) {
    print_facts(out, document, "problem, " STATES);
    for (const struct view *view = VIEWS; view->by && document_number(document, "hosts") > 0; view++)
        if (!by || view == view_of(by)) view_put(out, document, view);
    if (!document_flag(document, "complete")) buf_put_text(out, "Not all: " WAVE_INCOMPLETE ".\n");
}

void wave_csv(struct buf *out, struct bytes document, const char *by) {
    const struct view *view = view_of(by);
    buf_put_format(out, "%s\r\n", view->header);
    document_each(document, view->array, csv_row, &(struct tabling){out, view->header});
}
