/* intake: the front door for what people publish: bytes of STIX or MISP JSON, a list or CSV in, items out. Pure: no file, no clock. */
#ifndef NODE_INTAKE_H
#define NODE_INTAKE_H

#include "node/formats/text/input.h"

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

/* The format that AUTO detected; INTAKE_AUTO while only whitespace has been seen. */
enum intake_format intake_format(const struct intake *intake);
const char *intake_format_name(enum intake_format format);

#endif
