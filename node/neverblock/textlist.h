/* textlist: converts text lists of names and addresses, one per line, to the compact form of lists.h. Three files have this form:
   well-known.txt, a list of popular names, and the operator's own (deploy/examples/never-block.txt.example). Pure.

   A line holds a name, an address or a network, also defanged; "*.name" covers all names below it too; commas separate
   several values, after a rank if there is one; "block anyway VALUE" frees a value. Everything after # is a comment;
   "# list: NAME" begins a new list and "# date: DATE" gives its date. */
#ifndef NODE_NEVERBLOCK_TEXTLIST_H
#define NODE_NEVERBLOCK_TEXTLIST_H

#include "node/formats/text/arena.h"
#include "node/neverblock/lists.h"

#define TEXTLIST_PROBLEM_BYTES 320

/* Parses a name (also one without a dot), an address or a network. Anything else gives ERR_SYNTAX with *reason. */
enum err textlist_value(struct observable *out, struct bytes text, struct arena *arena, const char **reason);

/* The parts of a line. Is it "# list: NAME"? Is it, without its comment, "block anyway VALUE"? */
bool textlist_heading(struct bytes line, struct bytes *name);
bool textlist_exception(struct bytes text, struct bytes *value);
/* The value in a field between commas; empty if there is none. A number is a rank if it `leads` further fields. */
struct bytes textlist_field(struct bytes field, bool leads);

struct textlist_options {
    const char *file; /* the file's name, for error messages */
    /* the list's name for the entries that come before the file's first line "# list:", which starts a list with another name */
    const char *list;
    const char *date;     /* the list's date if the file gives none; may be null */
    uint32_t entries_max; /* the most entries to read; further ones are ignored. 0: only LISTS_ENTRIES_MAX applies */
    bool exceptions;      /* the file may contain exceptions: lines "block anyway VALUE" */
    bool rows;            /* a line is a row of a table, of which only the first name counts */
    bool own;             /* the listed names and addresses are this agency's own */
};

struct textlist_result {
    uint32_t taken, refused;
    char problem[TEXTLIST_PROBLEM_BYTES]; /* describes the first refused line: "FILE:LINE: problem and fix" */
};

/* Parses a text list of names and addresses into `writer`. Lines that are not understood are left out and counted. */
void textlist_write(struct lists_writer *writer, struct bytes text, const struct textlist_options *options,
                    struct textlist_result *result);

#endif
