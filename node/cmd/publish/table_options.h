/* table_options: the command line options that describe a table's columns, and the report on how the columns are read. */
#ifndef NODE_CMD_TABLE_OPTIONS_H
#define NODE_CMD_TABLE_OPTIONS_H

#include "node/cmd/cli/command.h"
#include "node/formats/json/json_out.h"
#include "node/formats/table/layouts.h"
#include "node/formats/text/input.h"

/* The options that describe a CSV table's columns, as rows for a command's table of options. */
#define ROWS_ABOUT "the key under which JSON has its list, such as data.items; by default the keys' names decide"
#define TABLE_OPTIONS                                                                                                              \
    {"column", "NAME=KIND",                                                                                                        \
     "how to read a column of a table, by its name or number: as url, sha256, type, description, none ..."},                       \
        {"rows", "KEY", ROWS_ABOUT},                                                                                               \
        {"layout", "NAME",                                                                                                         \
         "read a table by this layout of DIR/layouts, or by this file; by default by the one that fits its header"},               \
    {                                                                                                                              \
        "dates", "ORDER", "day-first or month-first: what 01/02/2031 means in a table"                                             \
    }

#define SELECTION_OPTIONS                                                                                                          \
    { "max-age", "SPAN", "leave out objects, MISP events and dated rows that are older than this, such as 30d" }

/* Sets options->since_ms from --max-age and options->now_ms. */
enum outcome table_options_age(const struct invocation *invocation, struct intake_options *options) MUST_USE;

/* Parses the options that describe columns. `out` points into the invocation's arguments and into `layouts`, which begins as zeros
   and is to be freed in any case. */
enum outcome table_options(const struct invocation *invocation, struct column_choices *out, struct layouts *layouts) MUST_USE;

/* Reports how each column is read, and why: as lines for people, or as JSON: "layout", "columns": [{"column", "name", "kind",
   "read_as", "by", "cells", "fitting"}...]. */
void table_options_text(struct buf *out, const struct table *table);
void table_options_json(struct json_out *json, const struct table *table);

#endif
