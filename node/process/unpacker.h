/* unpacker: the process that opens packed files, workbooks and documents for the web process, which may start none itself.

   It is forked before the web process has its settings, so it never holds the key of TLS, and it is confined at once. For each file
   it gets two pipes, and forks a child that reads the file from one and writes its text to the other. It serves one file at a time,
   and reads no foreign byte itself. */
#ifndef NODE_UNPACKER_H
#define NODE_UNPACKER_H

#include "crypto/bytes.h"

#define UNPACKER_SECONDS        60 /* for one file */
#define UNPACKER_TEXT_BYTES_MAX (32u << 20)

/* What the child reads in front of the file. It answers with a document {document, err, label, left_out, name, others,
   others_reason, prose, reason, unknown, unread, where}, as in struct archive_wish, and then with the text. */
struct unpacker_wish {
    bool prose;        /* the text that a person sees, and not rows */
    bool documents;    /* so it is for a PDF, a Word document or a mail, which are otherwise refused */
    char encoding[64]; /* of a text that is not UTF-8; "": none is named */
};

/* Call it with one thread. `confine` makes two descriptors the standard input and output, and enters the sandbox; `job` is the
   child. If this fails, so does each unpacker_ask. */
void unpacker_start(void (*confine)(int input, int output), void (*job)(void));

/* Appends the child's answer, which is foreign data. Any thread may call it. ERR_TIMEOUT, ERR_TOO_BIG, ERR_IO, ERR_MEMORY. */
enum err unpacker_ask(const struct unpacker_wish *wish, struct bytes file, struct buf *answer) MUST_USE;

#endif
