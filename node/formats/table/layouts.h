/* layouts: a layout is a small file that says how tables with a certain header are read, so that nothing has to be guessed about
   their columns. deploy/manual/publish/layouts.md describes it. Pure.

       version: 1
       files: "vendor-*.csv"
       columns:
         "Finding": value
         "Seen by": none

   node/config/layout_folder.h reads them from DIR/layouts, and node/apps/console/web/console_table.h serves the console. */
#ifndef NODE_LAYOUTS_H
#define NODE_LAYOUTS_H

#include "node/formats/table/table.h"

#define LAYOUTS_FOLDER    "layouts" /* of DIR; it has NAME.yaml for each */
#define LAYOUT_ENDING     ".yaml"
#define LAYOUTS_MAX       1000
#define LAYOUTS_BYTES_MAX (1024 * 1024) /* of all together, so that one frame takes them to the web process */
#define LAYOUT_BYTES_MAX  (64 * 1024)
#define LAYOUT_NAME_BYTES 65

struct layout_column {
    const char *key; /* its name as it is compared, or its number if it has no name of its own */
    struct column column;
    size_t word; /* as affected_word gives it, for `notify` */
    bool always; /* it counts as the operator's choice, so that no check of single rows overrules it */
};

struct table_layout {
    const char *name;
    const char *files; /* a pattern of fnmatch(3), which decides among layouts with one header; null: there is none */
    struct bytes rows; /* as in struct column_choices */
    enum date_order dates;
    bool victims; /* "about: victims": it is for `notify`, and `publish` blocks nothing of such a table */
    struct layout_column *columns;
    size_t count; /* at least 1 */
};

/* Zeros: there are none. */
struct layouts {
    struct table_layout *list;
    size_t count, capacity;
    struct arena arena;
    /* Why the first file could not be read; "": all could. It may be the one that fits, so no table is read by guesses then. */
    char fault[TABLE_REASON_BYTES];
};

void layouts_free(struct layouts *layouts);
/* Adds the layout in `yaml`, which messages call `path`. False: layouts->fault says what is wrong, or what was earlier. */
bool layouts_add(struct layouts *layouts, const char *name, const char *path, struct bytes yaml);
/* The files of DIR/layouts as bytes, so that a process without files can have them: one file, or why it could not be read; and
   layouts_add for all of them. */
void layouts_pack(struct buf *out, const char *file, struct bytes yaml, enum err err);
void layouts_unpack(struct layouts *layouts, struct bytes packed);
const struct table_layout *layouts_find(const struct layouts *layouts, struct bytes name); /* null: there is none */
/* Letters, digits, "-" and "_". */
bool layout_name_good(struct bytes name);
/* The name of the layout that keeps a fetched list's earlier reading. */
void layout_name_kept(char out[static LAYOUT_NAME_BYTES], const char *list);
/* The layout that the operator has named is used whatever the header, with its key of rows unless `choices` has one. */
void layout_choose(struct column_choices *choices, const struct table_layout *layout);

/* Sources add and drop columns, and must not fall back to guesses for that. So a layout fits a header that has its columns in any
   order, also with up to a third more, or a third fewer. Does this row fit the layout that `choices` names or, without one, any of
   its layouts? */
bool layout_fits_row(const struct column_choices *choices, const struct csvrow *row);

/* Gives the columns their meanings from the layout that is named, or that fits best; sets table->layout. False: several fit alike,
   or the table lacks a column of the named one; table->reason says so. */
bool layout_apply(struct table *table, const struct column_choices *choices) MUST_USE;

/* The same for `notify`: sets *layout, and gives each column its word, or AFFECTED_NO_WORD. Only a layout about victims is chosen
   by its header. `whole` as in struct table_row. */
bool layout_words(const struct column_choices *choices, const struct bytes *names, size_t count, bool whole,
                  const struct table_layout **layout, size_t *words, char reason[static TABLE_REASON_BYTES]) MUST_USE;
/* Writes the file of a layout about victims. */
void layout_words_print(struct buf *out, const struct column_choices *choices, const struct table_layout *earlier,
                        const struct bytes *names, const size_t *words, size_t count);

/* Writes the file of a layout by which this table would be read as it is now. */
void layout_print(struct buf *out, const struct table *table, const struct column_choices *choices);

#endif
