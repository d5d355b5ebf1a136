/* document_file: the content of a file that has to be there as a whole: the one file of a ZIP archive, and the text that Debian's
   converters make of PDF, Word and Excel files. */
#ifndef NODE_DOCUMENT_FILE_H
#define NODE_DOCUMENT_FILE_H

#include "crypto/bytes.h"

#define DOCUMENT_FILE_BYTES_MAX    (1024u << 20) /* of the file, and of what it holds */
#define DOCUMENT_FILE_REASON_BYTES 256

/* Does a ZIP archive or a PDF document begin here? */
bool document_file_begins(struct bytes head);

/* Appends the content of `file`, a descriptor of a file without a name. With `table`, the result is to be published: a report is
   refused, and so is a workbook with several sheets. Any error comes with a reason. */
enum err document_file_read(struct buf *out, int file, bool table, char reason[static DOCUMENT_FILE_REASON_BYTES]) MUST_USE;

#endif
