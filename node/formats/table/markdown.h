/* markdown: generates indicators from the tables of a Markdown text (GitHub Flavored Markdown, 4.10). Each table is read by its own
   header, as csv.h reads a CSV table. A line outside the tables may give a classification for what follows; such a line is refused
   if it holds a value. Pure. */
#ifndef NODE_MARKDOWN_H
#define NODE_MARKDOWN_H

#include "node/formats/text/input.h"

struct markdown;

/* True if the text has a Markdown table, and most of its values are in tables. */
bool markdown_likely(struct bytes head);

/* Creates a reader of Markdown tables; null if out of memory. `options` must outlive the reader. `offset_first` is the offset in
   the input of the first byte that is fed. */
struct markdown *markdown_new(const struct intake_options *options, uint64_t offset_first);
void markdown_free(struct markdown *markdown);

/* Feed the reader a chunk, and end the input, like intake_feed and intake_finish. A table without a column of values is refused,
   and the other tables are still read. */
enum err markdown_feed(struct markdown *markdown, struct bytes chunk);
enum err markdown_finish(struct markdown *markdown);

#endif
