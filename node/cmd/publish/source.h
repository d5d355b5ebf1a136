/* source: an input that can be read twice: a file, bytes in memory, or the text of a pipe or of a compressed file (textfile.h),
   which is kept beside it in a tempfile. */
#ifndef NODE_SOURCE_H
#define NODE_SOURCE_H

#include "node/base/tempfile.h"
#include "node/cmd/cli/command.h"
#include "node/cmd/cli/document_file.h"
#include "node/formats/intake.h"

struct source {
    int fd;            /* the caller's descriptor, or our temporary file; -1: the input is `data` */
    struct bytes data; /* the input, if it is in memory; the caller owns it */
    bool sealed;       /* `fd` is our encrypted temporary copy of the input */
    off_t first;       /* the file's offset when it was opened as a source */
    uint64_t at;       /* bytes read so far */
    struct tempfile copy;
    char reason[DOCUMENT_FILE_REASON_BYTES]; /* why the input could not be opened */
    struct archive_wish archive;             /* what was taken out of an archive */
};

#define SOURCE_OPTIONS                                                                                                             \
    {"member", "PATTERN",                                                                                                          \
     "the files to take out of a tar or ZIP archive, such as '*.csv'; by default its only list, or its rules"},                    \
    {                                                                                                                              \
        "max-size", "SIZE", "the most that a packed file may unpack to, such as 20M"                                               \
    }

#define SOURCE_SIZE_MAX     (UINT64_C(2) << 30) /* that --max-size may give */
#define SOURCE_UNPACKED_MAX (4ull << 30)        /* the most bytes that gzip input may expand to */

/* Opens an input so that it can be read more than once. A pipe, a compressed file or one in a named encoding is first read to
   its end, into a temporary file in the node's directory. The options --member, --max-size and --encoding apply.
   After any error, source->reason has the message. */
enum err source_open(struct source *source, int fd, struct bytes data, const struct invocation *invocation);
/* Call before the input at `path` is read. Counts an archive's other files as left out, and applies the label that stands outside
   the text, with the results of outer_label_apply; source->reason has the refusal. Tells `choices` the input's name. */
bool source_apply(struct source *source, const char *path, struct intake_options *options, struct marks *room,
                  struct column_choices *choices) MUST_USE;
/* From now on the standard input is a download from this path of a URL. `kept` as in struct column_choices. */
void source_downloaded(struct bytes path, struct buf *kept);
/* Reads --max-size into *out, if it is given. */
enum outcome source_size_option(const struct invocation *invocation, uint64_t *out) MUST_USE;
void source_close(struct source *source);

/* As read(2), but it fills the buffer unless the input ends. */
ssize_t source_read(struct source *source, uint8_t *out, size_t size);
enum err source_again(struct source *source); /* rewinds to the start */
/* Like source_read, at any offset and independent of the read position. Several threads may call it. */
ssize_t source_read_at(const struct source *source, uint64_t at, uint8_t *out, size_t size);
struct intake_input source_input(const struct source *source);
uint64_t source_size(const struct source *source);

#endif
