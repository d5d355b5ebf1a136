/* persontable: the columns of a table that are about people. A row with a name becomes one person's record; identifiers without a
   name become indicators. Only wallets are published without the mark "personal". Pure. */
#ifndef NODE_PERSONTABLE_H
#define NODE_PERSONTABLE_H

#include "node/formats/table/csvsource.h"

/* Decides which of these columns are published, and tells the operator about those that are not. False: nothing of the table can be
   published, and table->reason says why. */
bool persontable_settle(struct table *table, const struct intake_options *options, const struct intake_place *place) MUST_USE;

/* Publishes what the row's columns about people hold, or refuses it. *any is set if they hold anything. */
enum err persontable_row(struct generate *generate, struct csvsource *reader, const struct csvrow *row,
                         const struct generate_source *source, struct intake_place place, bool *any);

/* For a cell of a column of values of any kind: its field, if the row's type or the cell's form shows it to be an identifier. */
enum person_field persontable_field(const struct csvsource *reader, const struct csvrow *row, struct bytes cell);

#endif
