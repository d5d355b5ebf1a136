/* open_pdf: the words on a PDF's pages, by poppler's programs. open_pdf_objects.c has all else. */
#define _GNU_SOURCE /* memfd_create, memmem, pipe2 */
#include "node/reader/opening.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/office/pdf_words.h"
#include "node/process/confined.h"

#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define INPUT               "fd://0"
#define COVERED_PAGES_LEAST 4 /* from so many on, the first and the last may be a cover without text */

/* Replaces `out` by what the program prints. ERR_NOT_FOUND: it is not installed. ERR_CORRUPT, ERR_TOO_BIG, ERR_MEMORY. */
static enum err program_run(struct buf *out, int file, size_t bytes_max, const char *const *arguments) {
    int ends[2], status = 0;
    buf_clear(out);
    if (lseek(file, 0, SEEK_SET) != 0 || pipe2(ends, O_CLOEXEC) != 0) return ERR_MEMORY;
    const pid_t pid = fork();
    if (pid == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        confined_enter(file, ends[1]);
        confined_run(arguments);
    }
    close(ends[1]);
    const enum err err = pid > 0 ? confined_read(out, ends[0], bytes_max) : ERR_MEMORY;
    close(ends[0]);
    if (pid > 0 && err != OK) kill(pid, SIGKILL);
    if (pid > 0) waitpid(pid, &status, 0);
    if (err != OK || status == 0) return err;
    return WIFEXITED(status) && WEXITSTATUS(status) == CONFINED_NOT_INSTALLED ? ERR_NOT_FOUND : ERR_CORRUPT;
}
#define RUN(out, file, bytes_max, ...) program_run(out, file, bytes_max, (const char *const[]){__VA_ARGS__, NULL})

static uint64_t number_first(struct bytes line) {
    uint64_t number = 0;
    line = bytes_trimmed(line);
    return fields_number(&number, fields_split(&line, ' '), UINT32_MAX) ? number : 0;
}

/* A page with a picture and no word was scanned, unless it is a cover. A blank page is no fault while most others have words.
   In pdftotext's table a row of level 1 begins a page, and one of level 5 is a word. */
static void pages_judge(struct opening *opening, struct bytes name, int file, struct bytes table) {
    SCOPED struct buf worded = {}, pictures = {};
    size_t count = 0;
    while (table.size > 0) {
        const struct bytes row = fields_split(&table, '\n');
        if (bytes_begins(row, "1\t")) buf_put_u8(&worded, false);
        if (!bytes_begins(row, "5\t") || worded.size == 0) continue;
        count += !worded.data[worded.size - 1];
        worded.data[worded.size - 1] = true;
    }
    bool scan = count == 0 || 2 * count < worded.size;
    if (!scan && count < worded.size) scan = RUN(&pictures, file, OPENING_BYTES_LEAST, "pdfimages", "-list", INPUT) != OK;
    for (struct bytes rest = bytes_of_buf(&pictures); rest.size > 0;) {
        const uint64_t page = number_first(fields_split(&rest, '\n'));
        if (page == 0 || page > worded.size || worded.data[page - 1]) continue;
        opening->opaque = true;
        scan |= worded.size < COVERED_PAGES_LEAST || (page > 1 && page < worded.size);
    }
    if (scan) opening_fault(opening, name, FILE_SCAN);
}

/* Appends the words. With `judges`, pages without any may be a fault. */
static enum err pages_read(struct opening *opening, struct bytes name, struct bytes content, bool judges, struct buf *out) {
    SCOPED struct buf table = {};
    const int file = memfd_create("pdf", MFD_CLOEXEC);
    enum err err = file >= 0 && write(file, content.data, content.size) == (ssize_t)content.size ? OK : ERR_MEMORY;
    if (err == OK) err = RUN(&table, file, OPENING_BYTES_MAX, "pdftotext", "-q", "-tsv", "-enc", "UTF-8", INPUT, "-");
    if (err == OK) pdf_words_text(out, bytes_of_buf(&table));
    if (err == OK && judges) pages_judge(opening, name, file, bytes_of_buf(&table));
    if (file >= 0) close(file);
    return err == OK ? buf_result(out) : err;
}

void open_pdf(struct opening *opening, struct bytes name, struct bytes content) {
    struct conversion shown = {}, all = {};
    SCOPED struct buf revealed = {};
    enum err err = pages_read(opening, name, content, true, &shown.text);
    if (err == ERR_CORRUPT && memmem(content.data, content.size, "/Encrypt", 8)) opening_fault(opening, name, FILE_LOCKED);
    /* Bookmarks follow the pages, whose banner tells whether they are the headings of a legend. */
    buf_put_text(&shown.text, "\n\n");
    if (err == OK) err = open_pdf_objects(opening, name, content, &shown.text, &revealed);
    if (err != OK) opening_strings(opening, content);
    opening_conversion(opening, name, &shown, err == OK ? buf_result(&shown.text) : err);
    if (revealed.size > 0)
        opening_conversion(opening, name, &all, pages_read(opening, name, bytes_of_buf(&revealed), false, &all.text));
}
