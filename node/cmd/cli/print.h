/* print: formats a document from the node for people, as tables of selected keys and lines of facts. `--json` prints all keys.
   A terminal (terminal.h) gets times and persons as people say them. */
#ifndef NODE_PRINT_H
#define NODE_PRINT_H

#include "node/formats/json/document.h"

/* Writes a cell's content. Any text is allowed: it is escaped for the terminal afterwards. */
typedef void print_cell(struct buf *out, struct bytes row, struct bytes document);
/* Columns whose cells are computed from the whole row. The list ends with an entry without a heading. */
struct print_own {
    const char *heading;
    print_cell *cell;
};

/* The parameters `columns` and `facts` of the print_ functions list the document's keys to show. For example, "id 16, state,
   answer: reason" shows 16 characters of the key "id", then the key "state", then the key "reason" under the heading "answer". */

/* Prints the document's array with the key `array` as a table with a heading, or nothing if it is empty. A column that is empty in
   every row is left out. A piped list (terminal.h) has all columns, with "-" for an empty cell. `own` (computed columns) may be
   null. Returns the number of rows. */
size_t print_table(struct buf *out, struct bytes document, const char *array, const char *columns, const struct print_own *own);

/* Prints a line with `heading` and the value of the document's `key`, unless that value is empty. */
void print_fact(struct buf *out, const char *heading, struct bytes document, const char *key);
/* Prints selected keys of the document, each as a line with a heading and the key's value. `facts` lists the keys with their
   headings. Empty values are skipped. */
void print_facts(struct buf *out, struct bytes document, const char *facts);
/* Prints each text of an array as "  * TEXT". */
void print_items(struct buf *out, struct bytes document, const char *array);
/* Print a line with a heading: of somebody else's text, or of the program's own sentence, which may have hints. */
void print_text(struct buf *out, const char *heading, struct bytes text);
void print_sentence(struct buf *out, const char *heading, struct bytes text);
#define print_line(out, heading, ...)                                                                                              \
    do {                                                                                                                           \
        struct buf print_line_text = {0};                                                                                          \
        buf_put_format(&print_line_text, __VA_ARGS__);                                                                             \
        print_sentence(out, heading, bytes_of_buf(&print_line_text));                                                              \
        buf_free(&print_line_text);                                                                                                \
    } while (0)

/* Appends somebody else's text, safe for a terminal and on one line. */
void print_safe(struct buf *out, struct bytes text);
/* Appends a time as human_when says it. */
void print_when(struct buf *out, uint64_t ms);
/* Appends who acted, such as "login 1000". A terminal gets the login's name. */
void print_person(struct buf *out, struct bytes by);

/* Prints an array of the document as a table, or the text `none` if it has no rows. */
enum err print_list(struct buf *out, struct bytes document, const char *array, const char *columns, const struct print_own *own,
                    const char *none);

#endif
