/* finding_cells: makes findings of one row of a report, whatever the file's format. finding_cells.c decides once for a header
   what each column is, and finding_row.c reads the rows. Pure.

   A column goes to a member if a known format lists it, if the user or a layout chooses it, or if it has the host, the account, the
   port, the time, the type, a CVE number, or the name of the malware or the flaw. */
#ifndef NODE_FINDING_CELLS_H
#define NODE_FINDING_CELLS_H

#include "node/formats/reports/findings_file.h"
#include "node/formats/table/rowjudge.h"
#include "node/formats/text/arena.h"

/* What is decided once for a header. */
struct cells_plan {
    struct affected_fit fit;
    struct rowjudge judge;
    size_t count;
    struct cells_column {
        struct bytes name; /* not empty, and no other column's */
        enum cells_use {
            CELLS_KEPT,
            CELLS_DROPPED, /* by the operator, or as a part of the file's syntax */
            CELLS_OFFERED, /* left out, until the user chooses it */
            CELLS_SECRET,  /* left out, unless it is `listed` and says yes or no, as "has_password" does */
            CELLS_TAXONOMY /* kept unless it repeats the class of the row's type */
        } use;
        enum cells_side { CELLS_OF_HOST, CELLS_OF_ACCOUNT, CELLS_OF_BOTH } side; /* who gets it, if a row has both */
        bool listed;
        bool may_be_asked; /* "host": beside an infected system, it may be the one in its request */
        bool may_be_tried; /* an account: beside a host that attacks, it is the one that this host has tried */
        enum scheme_name scheme;
        struct zone zone; /* that its name states */
    } columns[CSV_COLUMNS_MAX];
    char fault[FINDINGS_REASON_BYTES]; /* why no row can be read; "": they can */
    struct arena names;
};

/* One reading of one file. Zero-initialise the members after the first two. */
struct cells_reader {
    const struct findings_options *options;
    struct findings_summary *summary;
    const char *file;
    struct zone zone; /* the user's */
    struct arena arena;
    size_t words[CSV_COLUMNS_MAX]; /* for cells_plan_make: what a layout says of each column (layout_words) */
    struct affected_header header;
    struct finding_column columns[FINDING_COLUMNS_MAX];
};

/* False: summary->reason says which option is wrong. */
bool cells_options_check(struct cells_reader *reader) MUST_USE;
/* Splits NAME=WORD, and returns what affected_word says of WORD. */
size_t cells_choice_read(const char *choice, struct bytes *name);
/* `plan` is zeroed or an earlier one. With `whole`, these are all columns of the file, so --column must name one of them. */
enum err cells_plan_make(struct cells_plan *plan, struct cells_reader *reader, const struct bytes *names, size_t count, bool whole);
/* `cells` has one for each column of the plan. Visits the row's findings, or skips it. */
enum err cells_row(struct cells_reader *reader, const struct cells_plan *plan, const struct bytes *cells,
                   const struct intake_place *place);
void cells_skip(struct cells_reader *reader, const struct intake_place *place, const char *reason);

#endif
