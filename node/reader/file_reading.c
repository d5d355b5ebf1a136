#define _GNU_SOURCE /* pipe2 */
#include "node/reader/file_reading.h"

#include "node/base/texts.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/formats/markings/file_label.h"
#include "node/formats/text/excerpt.h"
#include "node/formats/text/word_filter.h"
#include "node/process/confined.h"
#include "node/reader/opening.h"

#include <errno.h>
#include <fcntl.h>
#include <locale.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>
#include <zstd.h>

#define MEMORY_BYTES (UINT64_C(1) << 30)

void file_reading_free(struct file_reading *reading) {
    buf_free(&reading->answer);
    *reading = (struct file_reading){};
}

const char *file_fault_words(char out[static FILE_FAULT_WORDS_BYTES], const struct file_reading *reading) {
    static const char *const words[FILE_FAULT_END] = {
        [FILE_READ] = "was read",
        [FILE_DAMAGED] = "is damaged",
        [FILE_LOCKED] = "is encrypted",
        [FILE_SCAN] = "has pages without text, as a scan has",
        [FILE_DEEP] = "is nested too deeply",
        [FILE_LARGE] = "unpacks to more than is read",
        [FILE_FORMAT] = "has a format that is not read, such as .doc, .xls or .msg",
        [FILE_NO_READER] = "needs a package that is missing: poppler-utils, qpdf, libarchive13, libgmime-3.0-0 or libxml2",
        [FILE_STOPPED] = "takes too much time or memory, or this system allows no sandbox to read it in",
        [FILE_PARTIAL] = "has parts that are missing from this input, or stand too far apart in it"};
    char shown[EXCERPT_BYTES(60)];
    if (reading->member[0])
        snprintf(out, FILE_FAULT_WORDS_BYTES, "\"%.100s\" in it %s", excerpt(shown, 60, bytes_of_text(reading->member)),
                 words[reading->fault]);
    else
        snprintf(out, FILE_FAULT_WORDS_BYTES, "it %s", words[reading->fault]);
    return out;
}

/* --- the child. It writes a document, the filter, and the words or the text --- */

static void text_pack(struct buf *out, struct bytes text) {
    const size_t room = ZSTD_compressBound(text.size);
    const size_t size = buf_reserve(out, room) ? ZSTD_compress(out->data, room, text.data, text.size, 1) : 0;
    if (out->failed || ZSTD_isError(size)) _exit(EXIT_FAILURE);
    out->size = size;
}

void file_reading_answer(const struct unpacker_wish *wish, struct bytes content) {
    static struct opening opening;
    struct buf label = {}, head = {}, filter = {}, packed = {};
    confined_memory_limit(MEMORY_BYTES);
    (void)setlocale(LC_CTYPE, "C.UTF-8"); /* in which libarchive gives names */
    opening_run(&opening, wish->purpose == UNPACKER_KEEP, bytes_of_text(wish->name), content);
    if (opening.keeps) word_filter_make(&filter, bytes_of_buf(&opening.found));
    if (opening.keeps) text_pack(&packed, bytes_of_buf(&opening.found));
    const struct bytes body = bytes_of_buf(opening.keeps ? &packed : &opening.found);
    textlabel_put(&label, &opening.label.label);
    document_map(&head, KEY("fault", (unsigned)opening.fault), KEY("filter", filter.size), KEY("label", bytes_of_buf(&label)),
                 KEY("member", (const char *)opening.member), KEY("opaque", opening.opaque), KEY("size", body.size),
                 KEY("unknown", (const char *)opening.label.label.unknown), KEY("where", (const char *)opening.label.where));
    if (label.failed || head.failed || filter.failed) _exit(EXIT_FAILURE);
    confined_write(bytes_of_buf(&head));
    confined_write(bytes_of_buf(&filter));
    confined_write(body);
    _exit(EXIT_SUCCESS);
}

/* --- the caller. The child has parsed a foreign file, so its answer is foreign data --- */

struct unpacker_wish file_reading_wish(enum unpacker_purpose purpose, struct bytes name) {
    struct unpacker_wish wish = {.purpose = purpose};
    text_cut_copy(wish.name, sizeof wish.name, name);
    return wish;
}

void file_reading_take(struct file_reading *reading, enum err err) {
    const struct bytes answer = bytes_of_buf(&reading->answer), head = document_value(answer);
    const uint64_t filter = document_number(head, "filter"), rest = answer.size - head.size;
    uint64_t fault;
    reading->fault = FILE_STOPPED;
    if (err != OK || !document_uint(&fault, head, "fault") || fault >= FILE_FAULT_END) return;
    if (filter > rest || rest - filter != document_number(head, "size")) return;
    reading->fault = (enum file_fault)fault;
    reading->opaque = document_flag(head, "opaque");
    text_cut_copy(reading->member, sizeof reading->member, document_string(head, "member"));
    struct outer_label *label = &reading->label;
    (void)textlabel_banner(&label->label, document_string(head, "label"));
    if (!label->label.unknown[0])
        text_cut_copy(label->label.unknown, sizeof label->label.unknown, document_string(head, "unknown"));
    text_cut_copy(label->where, sizeof label->where, document_string(head, "where"));
    reading->filter = bytes_of(answer.data + head.size, filter);
    reading->words = reading->text = bytes_of(reading->filter.data + filter, rest - filter);
}

static enum err child_ask(const struct unpacker_wish *wish, struct bytes content, struct buf *answer) {
    int ends[2];
    if (pipe2(ends, O_CLOEXEC) != 0) return ERR_IO;
    const pid_t pid = fork();
    if (pid == 0) {
        unpacker_child_limit();
        confined_enter(ends[0], ends[1]);
        file_reading_answer(wish, content);
    }
    close(ends[1]);
    const enum err err = pid > 0 ? confined_read(answer, ends[0], UNPACKER_ANSWER_BYTES_MAX) : ERR_IO;
    close(ends[0]);
    if (pid > 0 && err != OK) kill(pid, SIGKILL);
    while (pid > 0 && waitpid(pid, NULL, 0) < 0 && errno == EINTR) continue;
    return err;
}

void file_read(struct file_reading *out, enum unpacker_purpose purpose, struct bytes name, struct bytes content) {
    const struct unpacker_wish wish = file_reading_wish(purpose, name);
    file_reading_take(out, (unpacker_started() ? unpacker_ask : child_ask)(&wish, content, &out->answer));
}

void file_reading_judged(const struct file_reading *reading, struct bytes name, struct bytes content, struct outer_label *label,
                         struct buf *words) {
    file_label_read(label, name, reading->fault == FILE_STOPPED ? content : bytes_of(NULL, 0));
    outer_label_add(label, &reading->label.label, reading->label.where, bytes_of(NULL, 0));
    buf_put(words, reading->words);
}

enum err file_text_unpack(struct buf *out, struct bytes packed) {
    const unsigned long long size = packed.size > 0 ? ZSTD_getFrameContentSize(packed.data, packed.size) : 0;
    if (size == 0 || size > FILE_TEXT_BYTES_MAX) return size == 0 ? OK : ERR_CORRUPT;
    uint8_t *place = buf_grow(out, (size_t)size);
    return !place ? ERR_MEMORY : ZSTD_decompress(place, (size_t)size, packed.data, packed.size) == size ? OK : ERR_CORRUPT;
}
