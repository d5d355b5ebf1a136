/* intake: the front door for what people publish: bytes of STIX or MISP JSON, a list, CSV or rules in, items out. Pure.

   Every door calls intake_survey first (table/survey.h), and derived.h says when an input is read once more. Prose goes through
   table/report.h, and documents become text in node/cmd/cli/document_file.c. */
#ifndef NODE_INTAKE_H
#define NODE_INTAKE_H

#include "node/formats/text/input.h"

#include <sys/types.h>

struct intake;
struct list_section;

/* Copies the options; null without memory. */
struct intake *intake_new(const struct intake_options *options);
void intake_free(struct intake *intake);

/* Before the first intake_feed: if the input is a list, it continues an earlier one (list_continue). Null: it does not. */
void intake_continue(struct intake *intake, struct list_section *section);

/* Feeds the next piece of the input, of any size. Returns OK even if objects in it were refused. Returns ERR_SYNTAX if the input
   cannot be read further (reported once through `refuse`; the objects before the error were delivered), or the error that `accept`
   returned; every later call returns the same error. ERR_MEMORY. */
enum err intake_feed(struct intake *intake, struct bytes chunk) MUST_USE;

/* The end of the input: delivers what was pending. ERR_TRUNCATED when it ends inside an object. */
enum err intake_finish(struct intake *intake) MUST_USE;

/* An input that can be read more than once. `read_at` works as pread(2) does. */
struct intake_input {
    const void *context;
    ssize_t (*read_at)(const void *context, uint64_t at, uint8_t *out, size_t size);
};
struct intake_input intake_input_of(const struct bytes *text); /* `text` is borrowed */

/* Decide first, publish then: reads a whole list, table or workbook without delivering anything, and sets options->survey to
   `survey`, by which every later reading with these options goes. Every door does this; only a stream cannot. Of STIX and MISP it
   reads no more than the start. `survey` is zeroed or an earlier one. Fails with ERR_IO or ERR_MEMORY. */
enum err intake_survey(struct survey *survey, struct intake_options *options, struct intake_input input) MUST_USE;

/* The part of a survey after which an input is refused if it is shorter than it says (table/announced.h). ERR_IO. */
enum err intake_announced(struct survey *survey, struct intake_input input) MUST_USE;

/* Reads a whole input: intake_new, intake_feed and intake_finish, with their results, or ERR_IO. `format` may be null. */
enum err intake_read(const struct intake_options *options, struct intake_input input, enum intake_format *format) MUST_USE;

/* "line 7" or "line 7 of sheet 2"; returns `out`. */
#define INTAKE_LINE_BYTES 64
const char *intake_line_text(char out[static INTAKE_LINE_BYTES], const struct intake_place *place);

/* The format that AUTO detected; INTAKE_AUTO while only whitespace has been seen. */
enum intake_format intake_format(const struct intake *intake);
const char *intake_format_name(enum intake_format format);

#endif
