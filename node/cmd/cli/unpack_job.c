#define _GNU_SOURCE /* memfd_create */
#include "node/cmd/cli/unpack_job.h"

#include "node/process/confined.h"
#include "node/cmd/cli/textfile.h"
#include "node/formats/json/document_map.h"
#include "node/reader/file_reading.h"

#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

struct reading {
    struct textfile file;
    struct archive_wish archive;
    struct buf text;
};

static enum err text_read(struct reading *out, int fd, const struct unpacker_wish *wish, enum conversion_purpose purpose) {
    *out = (struct reading){.file = {.fd = fd,
                                     .purpose = purpose,
                                     .bytes_max = UNPACKER_TEXT_BYTES_MAX,
                                     .archive = &out->archive,
                                     .encoding_name = wish->encoding[0] ? wish->encoding : NULL},
                            .text.size_max = UNPACKER_TEXT_BYTES_MAX};
    return lseek(fd, 0, SEEK_SET) == 0 ? textfile_read_all(&out->file, &out->text) : ERR_IO;
}

static void answer_write(const struct reading *reading, enum err err) {
    const struct archive_wish *archive = &reading->archive;
    struct buf label = {0}, head = {0};
    textlabel_put(&label, &archive->label.label);
    document_map(&head, KEY("document", (bool)(reading->file.purpose == CONVERSION_REPORT)), KEY("err", (unsigned)err),
                 KEY("label", bytes_of_buf(&label)), KEY("left_out", bytes_of_buf(&reading->file.left_out)),
                 KEY("name", (const char *)archive->name), KEY("others", archive->others), KEY("prose", archive->prose),
                 KEY("others_reason", (const char *)archive->reason), KEY("reason", (const char *)reading->file.reason),
                 KEY("unknown", (const char *)archive->label.label.unknown), KEY("unread", (const char *)archive->unread),
                 KEY("where", (const char *)archive->label.where));
    if (label.failed || head.failed) _exit(EXIT_FAILURE);
    confined_write(bytes_of_buf(&head));
    if (err == OK) confined_write(bytes_of_buf(&reading->text));
}

/* The process ends here, which frees all. */
void unpack_job(void) {
    static struct reading reading;
    struct unpacker_wish wish;
    struct buf input = {0};
    const int fd = memfd_create("upload", MFD_CLOEXEC);
    if (fd < 0 || confined_read(&input, STDIN_FILENO, sizeof wish + UNPACKER_TEXT_BYTES_MAX) != OK || input.size < sizeof wish)
        _exit(EXIT_FAILURE);
    memcpy(&wish, input.data, sizeof wish);
    wish.encoding[sizeof wish.encoding - 1] = wish.name[sizeof wish.name - 1] = 0;
    if (wish.purpose != UNPACKER_INPUT) file_reading_answer(&wish, bytes_of(input.data + sizeof wish, input.size - sizeof wish));
    if (write(fd, input.data + sizeof wish, input.size - sizeof wish) != (ssize_t)(input.size - sizeof wish)) _exit(EXIT_FAILURE);
    enum err err = text_read(&reading, fd, &wish, wish.prose ? CONVERSION_REPORT : CONVERSION_TABLES);
    if (err != OK && reading.archive.prose && wish.documents) err = text_read(&reading, fd, &wish, CONVERSION_REPORT);
    answer_write(&reading, err);
    _exit(EXIT_SUCCESS);
}
