/* row_reader: reads CSV, a workbook's text or JSON as rows of named cells, for those who make no indicators of them. It is the
   reader that `publish` uses (intake.h), so titles, comments, empty rows, encodings, --rows and layouts work alike at every door.
   table/row_sink.h has the structures. Pure. */
#ifndef NODE_ROW_READER_H
#define NODE_ROW_READER_H

#include "node/formats/intake.h"
#include "node/formats/table/row_sink.h"

/* ERR_SYNTAX: the input cannot be read to its end; reader->reason and reader->place say why. A callback says so with
   row_sink_fail. Also ERR_IO, ERR_MEMORY and what `row` returns. */
enum err row_reader_read(struct row_reader *reader, struct intake_input input);

#endif
