/* markdown: the tables of a Markdown text (GitHub Flavored Markdown, 4.10) in; generated indicators out. Each table is read by its
   own header, as csv.h reads one. Other lines may classify what follows them; one that holds a value is refused. Pure. */
#ifndef NODE_MARKDOWN_H
#define NODE_MARKDOWN_H

#include "node/formats/text/input.h"

struct markdown;

/* Does the text have such a table, and most of its values in tables? */
bool markdown_likely(struct bytes head);

/* `options` is borrowed for the reader's life; `offset_first` as in json_new. Null without memory. */
struct markdown *markdown_new(const struct intake_options *options, uint64_t offset_first);
void markdown_free(struct markdown *markdown);

/* As intake_feed and intake_finish. A table without a column for values is refused by itself. */
enum err markdown_feed(struct markdown *markdown, struct bytes chunk) MUST_USE;
enum err markdown_finish(struct markdown *markdown) MUST_USE;

#endif
