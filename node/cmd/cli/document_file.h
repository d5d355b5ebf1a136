/* document_file: reads formats that cannot be streamed: the only file of a ZIP archive, and the text that Debian's converters make
   of PDF, Word and Excel files. */
#ifndef NODE_DOCUMENT_FILE_H
#define NODE_DOCUMENT_FILE_H

#include "crypto/bytes.h"

#define DOCUMENT_FILE_BYTES_MAX    (1024u << 20) /* size limit of the file, and of its unpacked content */
#define DOCUMENT_FILE_REASON_BYTES 256

/* True if the data begins like a ZIP archive or a PDF document. */
bool document_file_begins(struct bytes head);

/* Appends the text of `file`, the descriptor of an unnamed temporary file. Set `table` if the result is to be published as a table:
   prose documents are then refused, and so are workbooks with several sheets. Any error fills in `reason`. */
enum err document_file_read(struct buf *out, int file, bool table, char reason[static DOCUMENT_FILE_REASON_BYTES]) MUST_USE;

#endif
