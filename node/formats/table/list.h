/* list: plain text, one value a line, in; generated indicators out. A line may have blanks around it, a carriage return at its end, and a comment:
   # or ; at its start or after a blank, ! or // at its start. Behind the value may stand numbers ("address<TAB>score"), which are left out, or a note,
   which becomes the description. Several values in a line, ranges of addresses, lines of a hosts file and of an ad blocker's list are read as what
   they are. A line is taken as a whole or refused. */
#ifndef NODE_LIST_H
#define NODE_LIST_H

#include "node/formats/text/input.h"
#include "node/formats/values/prose.h"

#define LIST_LINE_BYTES_MAX 8192

struct list;

/* What the lines of a list so far mean for those that follow. Zeros: the list has not begun. */
struct list_section {
    enum prose_heading heading; /* what the last heading announced; none: this is a bare list */
    unsigned depth;             /* for prose_heading_within */
    bool commented;             /* that heading may be a mere comment, so it counts for bulleted lines only */
    bool begun;                 /* the first line, which may name the column, is past */
};

/* `options` is borrowed for the list's life; `offset_first` as in json_new. Null without memory. */
struct list *list_new(const struct intake_options *options, uint64_t offset_first);
void list_free(struct list *list);

/* Before the first list_feed: the input is an ad blocker's list (adblock.h). */
void list_of_rules(struct list *list);

/* Before the first list_feed: the input is a hosts file (hostsfile.h). */
void list_of_hosts(struct list *list);

/* Before the first list_feed: the input continues a list that has reached `*section`, and its headings count whatever the format
   option says. list_finish updates `*section`. */
void list_continue(struct list *list, struct list_section *section);

/* As intake_feed and intake_finish. A list has no fatal errors of its own: each bad line is refused by itself. */
enum err list_feed(struct list *list, struct bytes chunk) MUST_USE;
enum err list_finish(struct list *list) MUST_USE;

/* Is the list below a heading whose values are no indicators, such as "Legitimate domains"? */
bool list_section_aside(const struct list_section *section);

/* Would this line give the values after it a kind ("# JA3"), or a marking ("# TLP:RED", "TLP:RED") beyond the label `tlp`? Without
   memory, it may. */
bool list_heads(struct bytes line, enum tlp tlp);

#endif
