/* findings_file: reads a report about affected hosts as a stream of findings. node/formats/row_reader.h gives its rows, and the
   operator, a layout or table/affected_layouts.h says which column is what. Memory grows with the file only if it is one JSON
   object. Pure.

   A time without a zone is never guessed: its row is skipped, unless the source writes UTC or the operator names the zone. Only
   known or chosen columns reach a finding (finding_cells.h). */
#ifndef NODE_FINDINGS_FILE_H
#define NODE_FINDINGS_FILE_H

#include "node/formats/affected/finding.h"
#include "node/formats/intake.h"
#include "node/formats/markings/textlabel.h"
#include "node/formats/table/layouts.h"
#include "node/formats/text/date.h"

#define FINDINGS_REASON_BYTES 320
#define FINDINGS_COLUMN_WORDS AFFECTED_WORDS

struct findings_options {
    const char *file;                /* its name, which tells Shadowserver's reports apart; null: it has none */
    const struct finding_type *type; /* --type: for rows whose report and cells do not say what is wrong; may be null */
    const char *zone;                /* --zone: "UTC", "+02:00" or "Europe/Vienna", for times that have none; may be null */
    uint64_t seen_ms;                /* --seen: for rows without a time; 0: they are skipped */
    enum date_order dates;           /* --dates */
    const char *const *columns;      /* each --column NAME=WORD, with one of FINDINGS_COLUMN_WORDS */
    size_t column_count;
    const struct column_choices *choices; /* --rows and the layouts; may be null */
    struct buf *layout;                   /* gets the file of a layout that reads the first table so; may be null */

    void *context;
    finding_visit *visit;
    /* A row that gives no finding; may be null. The reason says what to do. */
    void (*skip)(void *context, const struct intake_place *place, const char *reason);
};

struct findings_summary {
    const char *source;                      /* of the first row: a known format or "a table"; null: there was none */
    const struct table_layout *layout;       /* by which the first table was read; null: none */
    uint64_t findings, skipped;              /* a row gives a finding for each of its addresses, and one for its account */
    uint64_t undetermined;                   /* findings of which nothing says what is wrong; --type would */
    uint64_t harmless;                       /* rows that their sender calls harmless, patched, a test or the like (judgement.h) */
    char harmless_by[FINDINGS_REASON_BYTES]; /* the column that says so of the first */
    struct textlabel label;               /* the strictest that the file's rows, titles and comments give: it covers all findings */
    struct intake_place label_place;      /* of the row that has raised its TLP last; line 0: none has */
    enum tlp row_tlp;                     /* that row's */
    char withheld[FINDINGS_REASON_BYTES]; /* the columns that were left out: "password, city" */
    bool offers;                          /* one of them goes if the user chooses it */
    bool unclear;                         /* a date's day and month could be swapped */
    bool zone_overrules;                  /* the options' zone is not UTC, in which the known format has its times */
    unsigned orders;                      /* a bit for each enum date_order that a date has proved */
    char reason[FINDINGS_REASON_BYTES];   /* for ERR_SYNTAX, with what to do; otherwise that of the first skipped row */
    struct intake_place place;            /* of `reason` */
};

/* Reads the whole input, as often as it is called. ERR_SYNTAX: an option is wrong, or the input is no such report or cannot be read
   to its end. Also ERR_IO, ERR_MEMORY and what `visit` returns. */
enum err findings_file_read(const struct findings_options *options, struct intake_input input, struct findings_summary *summary);

#endif
