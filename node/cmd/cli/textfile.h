/* textfile: the text of a file or pipe as UTF-8 with line feeds, however it was saved: compressed (decompress.h), as a document
   (document_file.h), or in another encoding (encoding.h). Every command reads foreign input through it. Input that is no text is an
   error with a reason. */
#ifndef NODE_TEXTFILE_H
#define NODE_TEXTFILE_H

#include "node/cmd/cli/document_file.h"
#include "node/formats/text/encoding.h"

/* The row of a command's options. The command line's parser checks the name. */
#define ENCODING_OPTION(verbs)                                                                                                     \
    { "encoding", "NAME", "the encoding of a text that is not UTF-8 and does not say so itself, such as windows-1250", verbs }

/* A reader that turns a file or pipe into UTF-8 text. The caller sets the first six fields and zeroes the others, and releases
   the reader with textfile_close. */
struct textfile {
    int fd;                          /* the input; the caller closes it */
    enum conversion_purpose purpose; /* what a document is read for; for tables, prose documents are refused */
    /* the most bytes that compressed input may expand to; 0: no size limit, but the compression ratio must be plausible */
    uint64_t bytes_max;
    struct archive_wish *archive;            /* what to take out of an archive; null: only the one file of a ZIP archive */
    bool growing;                            /* the file is followed, so it is read as it is, even if it is a mailbox */
    const char *encoding_name;               /* of --encoding; may be null */
    char reason[DOCUMENT_FILE_REASON_BYTES]; /* the message of the last error */
    struct buf left_out;                     /* what a report's reader left out of a document, as left_out_text writes it */

    enum err error; /* the first error; every later read returns it again */
    /* begun: the compression or document format has been detected. decoding: so has the character encoding. */
    bool begun, decoding;
    bool unwrapped;            /* the input was a mail, a web page or a tar archive, and `raw` has its text */
    bool converted;            /* `raw` has what a converter wrote, which is UTF-8 */
    bool packed;               /* the input is compressed or a document, so it will not grow */
    struct buf raw;            /* the bytes as read from `fd`, or a document's extracted text */
    struct bytes raw_left;     /* the unconsumed part of `raw` */
    const char *format;        /* the name of the compression format */
    struct decompress *stream; /* the decompressor; null if the input is not compressed */
    uint64_t bytes_read, bytes_unpacked;
    struct encoding encoding;
    struct bytes text_left; /* text that is converted to UTF-8 but not yet returned to the caller */
};

void textfile_close(struct textfile *file);

/* Reads at most `room` bytes, and waits only if there are none. *got 0: the input has ended; a plain file that grows may be read
   on. The text before an error is handed out first. */
enum err textfile_read(struct textfile *file, uint8_t *out, size_t room, size_t *got);

/* Appends the whole text. */
enum err textfile_read_all(struct textfile *file, struct buf *out);

/* Adds the label that stands in the name of the file at `path`, or of a folder above it. A link has its target's too. */
void textfile_path_label(struct outer_label *label, const char *path);

/* True if a file that begins with these bytes is neither compressed nor a document. It may still need a change of character
   encoding. */
bool textfile_plain(struct bytes head);

#endif
