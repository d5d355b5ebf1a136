/* document_file: reads formats that cannot be streamed: the feed in an archive, and the text of PDF, Word and Excel files,
   mails and web pages. Documents are parsed in a process of their own, in a sandbox. */
#ifndef NODE_DOCUMENT_FILE_H
#define NODE_DOCUMENT_FILE_H

#include "node/formats/office/archive.h"
#include "node/formats/office/conversion.h"

#define DOCUMENT_FILE_BYTES_MAX    (1024u << 20) /* size limit of the file, and of its unpacked content */
#define DOCUMENT_FILE_REASON_BYTES 256

/* True if the data begins like a ZIP archive or a PDF document. */
bool document_file_begins(struct bytes head);

/* Reads `file`, the descriptor of an unnamed temporary file with such a beginning, a mail or a web page, into the empty `text`.
   `left_out` gets lines about what is not in the text. For tables, prose documents are refused. Without `archive`, only a ZIP
   archive of one file is read. `encoding` is the one that the user has named, or null. *converted: the text is UTF-8 already, and
   no file's own bytes. Any error fills in `reason`. */
enum err document_file_read(struct buf *text, struct buf *left_out, int file, enum conversion_purpose purpose,
                            struct archive_wish *archive, const char *encoding, bool *converted,
                            char reason[static DOCUMENT_FILE_REASON_BYTES]);

#endif
