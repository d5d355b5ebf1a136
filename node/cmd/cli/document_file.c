#define _GNU_SOURCE /* needed for pipe2 */
#include "node/cmd/cli/document_file.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/process/confined.h"
#include "node/formats/mail/mail.h"
#include "node/formats/office/paragraphs.h"
#include "node/formats/office/pdf_words.h"
#include "node/formats/office/workbook.h"
#include "node/formats/text/encoding.h"
#include "node/formats/text/foreign.h"
#include "node/formats/text/html.h"
#include "node/formats/text/link.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

/* How a converter ends. Our own write the lines about what they left out, a zero byte and the text; or the reason of a refusal. */
enum { REFUSED = 120, REFUSED_BIG = 121 };

struct job {
    struct buf *text, *left_out;
    int file;
    enum conversion_purpose purpose;
    struct bytes data; /* the file, mapped */
    struct package package;
    struct archive_wish *archive;
    const char *encoding;
    bool converted;
    char *reason;
};

struct converter {
    const char *what, *reader;
    const char *package; /* that it needs at run time, or null */
    bool prose;          /* it cannot be published as it is */
    /* Runs in the sandbox, with the file on standard input. An error leaves its reason in job->package. */
    enum err (*run)(struct conversion *out, struct job *job);
};

static enum err fail(const struct job *job, enum err err, const char *reason) {
    snprintf(job->reason, DOCUMENT_FILE_REASON_BYTES, "%s", reason);
    return err;
}

bool document_file_begins(struct bytes head) {
    return head.size >= 5 && (memcmp(head.data, "%PDF-", 5) == 0 || memcmp(head.data, "PK\x03\x04", 4) == 0 ||
                              memcmp(head.data, "PK\x05\x06", 4) == 0);
}

/* --- in the sandbox --- */

static enum err pdf_run(struct conversion *out, struct job *job) {
    (void)out;
    (void)job;
    confined_run((const char *const[]){"pdftotext", "-q", "-tsv", "-enc", "UTF-8", "-", "-", NULL});
}

static enum err pdf_links_run(struct conversion *out, struct job *job) {
    (void)out;
    (void)job;
    confined_run((const char *const[]){"pdfinfo", "-url", "-", NULL});
}

static enum err word_run(struct conversion *out, struct job *job) { return paragraphs_word(out, &job->package); }
static enum err excel_run(struct conversion *out, struct job *job) { return workbook_read(out, &job->package); }

static enum err mail_run(struct conversion *out, struct job *job) {
    const enum err err = mail_read(out, job->data);
    if (err == ERR_NOT_FOUND) _exit(CONFINED_NOT_INSTALLED);
    if (err == ERR_UTF8) return package_fail(&job->package, err, ENCODING_REFUSAL);
    if (err != ERR_CORRUPT && err != ERR_LIMIT) return err;
    return package_fail(&job->package, ERR_CORRUPT, "this mail is damaged, or its parts are nested too deeply");
}

/* Writes the mail's label and a zero byte in front. */
static enum err attachment_run(struct conversion *out, struct job *job) {
    const enum err err = mail_run(out, job);
    struct buf all = {0};
    if (err == ERR_FORMAT)
        return package_fail(&job->package, err, "this mail has no table attached, or several: save the one that you mean");
    textlabel_put(&all, &out->label);
    buf_put_u8(&all, 0);
    buf_put(&all, bytes_of_buf(&out->text));
    buf_free(&out->text);
    out->text = all;
    out->left = (struct left_out){0};
    return err != OK ? err : buf_result(&all);
}

static enum err page_run(struct conversion *out, struct job *job) {
    char reason[PACKAGE_REASON_BYTES];
    SCOPED struct buf title = {0};
    const enum err err = html_text(&out->text, job->data, (struct html_reading){.left = &out->left, .title = &title});
    if (err == ERR_NOT_FOUND) _exit(CONFINED_NOT_INSTALLED);
    (void)textlabel_read(&out->label, bytes_of_buf(&title));
    conversion_label_put(out);
    if (err != ERR_UTF8) return err;
    snprintf(reason, sizeof reason, "line %" PRIu64 ": %s", encoding_fault_line(job->data), ENCODING_REFUSAL);
    return package_fail(&job->package, err, reason);
}

static const struct converter mail = {"a mail", "GMime", MAIL_PACKAGE ", and " HTML_PACKAGE " for its HTML", true, mail_run};
static const struct converter attachment = {"a mail", "GMime", MAIL_PACKAGE, false, attachment_run};
static const struct converter page = {"a web page", "libxml2", HTML_PACKAGE, true, page_run};
static const struct converter pdf = {"a PDF", "pdftotext", "poppler-utils", true, pdf_run};
static const struct converter pdf_links = {"a PDF", "pdfinfo", "poppler-utils", true, pdf_links_run};
static const struct converter word = {"a Word document", "Comity", NULL, true, word_run};
static const struct converter excel = {"an Excel workbook", "Comity", NULL, false, excel_run};

/* Runs in the forked child. */
[[noreturn]] static void converter_run(const struct converter *converter, struct job *job, int output) {
    struct conversion out = {.purpose = job->purpose, .encoding = job->encoding, .text.size_max = DOCUMENT_FILE_BYTES_MAX};
    struct buf head = {0};
    confined_enter(job->file, output);
    const enum err err = converter->run(&out, job);
    if (err != OK) {
        confined_write(bytes_of_text(job->package.reason[0] ? job->package.reason : err_text(err)));
        _exit(err == ERR_TOO_BIG ? REFUSED_BIG : REFUSED);
    }
    left_out_text(&head, &out.left);
    buf_put_u8(&head, 0);
    confined_write(bytes_of_buf(&head));
    confined_write(bytes_of_buf(&out.text));
    _exit(head.failed ? EXIT_FAILURE : EXIT_SUCCESS);
}

/* --- outside it --- */

/* Runs the converter, and appends what it writes. *code: how it ended. */
static enum err output_read(struct job *job, const struct converter *converter, struct buf *out, int *code) {
    int ends[2], status = 0;
    if (lseek(job->file, 0, SEEK_SET) < 0 || pipe2(ends, O_CLOEXEC) != 0) return ERR_IO;
    const pid_t pid = fork();
    if (pid == 0) converter_run(converter, job, ends[1]);
    close(ends[1]);
    const enum err err = pid > 0 ? confined_read(out, ends[0], DOCUMENT_FILE_BYTES_MAX) : ERR_IO;
    close(ends[0]);
    if (pid > 0) waitpid(pid, &status, 0);
    *code = WIFEXITED(status) ? WEXITSTATUS(status) : EXIT_FAILURE;
    return err;
}

/* pdfinfo writes "Page  Type  URL", and then a line such as "   1  Annotation    https://a.example" for each link. */
static void pdf_links_put(struct job *job) {
    static const char type[] = "Annotation";
    SCOPED struct buf table = {0};
    int code = EXIT_FAILURE;
    if (output_read(job, &pdf_links, &table, &code) != OK || code != EXIT_SUCCESS)
        buf_put_text(job->left_out, "left out 1: the links behind its text, which pdfinfo cannot list\n");
    for (struct bytes rest = bytes_of_buf(&table); rest.size > 0;) {
        const struct bytes line = fields_split(&rest, '\n');
        const uint8_t *at = line.size > 0 ? memmem(line.data, line.size, type, strlen(type)) : NULL;
        const size_t start = job->text->size, skip = at ? (size_t)(at - line.data) + strlen(type) : line.size;
        buf_put_text(job->text, "\n" LINK_BEHIND_TEXT);
        if (link_resolve(job->text, bytes_of(NULL, 0), bytes_of(line.data + skip, line.size - skip)) == LINK_WRITTEN)
            buf_put_text(job->text, "\f\n");
        else
            job->text->size = start;
    }
}

/* Turns what the converter wrote into the text. */
static enum err output_take(struct job *job, const struct converter *converter) {
    struct buf *text = job->text;
    if (converter == &pdf) {
        struct buf table = *text;
        *text = (struct buf){0};
        pdf_words_text(text, bytes_of_buf(&table));
        buf_free(&table);
        pdf_links_put(job);
    } else if (text->size > 0) {
        const size_t head = strnlen((const char *)text->data, text->size - 1);
        buf_put_raw(job->left_out, text->data, head);
        text->size -= head + 1;
        memmove(text->data, text->data + head + 1, text->size);
    }
    if (text->failed || job->left_out->failed) return fail(job, ERR_MEMORY, err_text(ERR_MEMORY));
    if (converter == &page) return OK;
    for (size_t i = 0; i < text->size; i++)
        if (text->data[i] > ' ') return OK;
    snprintf(job->reason, DOCUMENT_FILE_REASON_BYTES, "this is %s without text%s", converter->what,
             converter == &excel || converter == &mail ? "" : ": a scan needs text recognition first");
    return ERR_FORMAT;
}

static enum err convert(struct job *job, const struct converter *converter) {
    const char *what = converter->what;
    int code = EXIT_FAILURE;
    if (converter->prose && job->purpose == CONVERSION_TABLES) {
        if (job->archive) job->archive->prose = true;
        snprintf(job->reason, DOCUMENT_FILE_REASON_BYTES,
                 "this is %s, and no list: `comity extract` takes the indicators out of it", what);
        return ERR_FORMAT;
    }
    job->converted = true;
    const enum err err = output_read(job, converter, job->text, &code);
    if (err != OK) return fail(job, err, err == ERR_TOO_BIG ? "it unpacks to more than 1 GB: unpack it yourself" : err_text(err));
    if (code == EXIT_SUCCESS) return output_take(job, converter);
    if (code == REFUSED || code == REFUSED_BIG)
        snprintf(job->reason, DOCUMENT_FILE_REASON_BYTES, "%.*s", (int)job->text->size, (const char *)job->text->data);
    else if (code == CONFINED_NOT_INSTALLED && converter->package)
        snprintf(job->reason, DOCUMENT_FILE_REASON_BYTES, "this is %s, which %s reads: install the package %s", what,
                 converter->reader, converter->package);
    else if (code == CONFINED_NO_SANDBOX)
        snprintf(job->reason, DOCUMENT_FILE_REASON_BYTES,
                 "this is %s, and this system allows no sandbox to read it in: convert it yourself", what);
    else
        snprintf(job->reason, DOCUMENT_FILE_REASON_BYTES,
                 "this is %s that %s cannot read: it is damaged, too large, or locked by a password", what, converter->reader);
    return code == REFUSED_BIG ? ERR_TOO_BIG : ERR_FORMAT;
}

/* --- archives --- */

static enum err piece_take(void *text, struct bytes piece) {
    buf_put(text, piece);
    return buf_result(text);
}

static enum err members_read(struct job *job) {
    job->archive->encoding = job->encoding;
    const enum err err = archive_read(job->text, job->data, &job->package, job->archive);
    job->converted = job->archive->joined;
    return err == OK ? OK : fail(job, err, job->package.reason);
}

static enum err zip_read(struct job *job) {
    struct package *package = &job->package;
    enum err err = package_open(package, job->data);
    if (err != OK) return fail(job, err, package->reason);
    if (package_find(package, WORKBOOK_PART)) return convert(job, &excel);
    for (size_t i = 0; i < package->count; i++)
        if (package_named(&package->members[i], "word/document", ".xml")) return convert(job, &word);
    if (package_find(package, "meta-inf/manifest.xml"))
        return fail(job, ERR_FORMAT, "this is an OpenDocument file: save it as CSV, text, .xlsx or .docx");
    if (package_find(package, "[content_types].xml"))
        return fail(job, ERR_FORMAT, "this is another kind of Office file (.xlsb, .pptx): save it as .xlsx, .docx or PDF");
    if (job->archive && (job->purpose == CONVERSION_TABLES || package->count == 1)) return members_read(job);
    if (package->count > 1) {
        snprintf(job->reason, DOCUMENT_FILE_REASON_BYTES, "this ZIP archive holds %zu files: unpack it, and name them",
                 package->count);
        return ERR_FORMAT;
    }
    err = package_read(package, package->members, piece_take, job->text);
    return err == OK ? OK : fail(job, err, package->reason[0] ? package->reason : err_text(err));
}

/* The mail's labels cover what is attached to it. */
static enum err attachment_read(struct job *job) {
    struct archive_wish *wish = job->archive;
    struct textlabel label = {0};
    enum err err = convert(job, &attachment);
    if (err != OK) return err;
    struct buf all = *job->text;
    struct bytes content = bytes_of_buf(&all);
    *job->text = (struct buf){.size_max = all.size_max};
    (void)textlabel_value(&label, SCHEME_NAME_LEVEL, bytes_of(NULL, 0), fields_split(&content, 0));
    outer_label_add(&wish->label, &label, "the mail", bytes_of(NULL, 0));
    const struct bytes name = fields_split(&content, 0);
    outer_label_path(&wish->label, name);
    text_cut_copy(wish->name, sizeof wish->name, name);
    job->converted = false;
    const int file = bytes_begins(content, "PK") && document_file_begins(content) ? memfd_create("attachment", MFD_CLOEXEC) : -2;
    if (file == -2) {
        buf_put(job->text, content);
        err = job->text->failed ? fail(job, ERR_MEMORY, err_text(ERR_MEMORY)) : OK;
    } else if (file < 0 || write(file, content.data, content.size) != (ssize_t)content.size) {
        err = fail(job, ERR_IO, "the attachment cannot be kept until it is read");
    } else {
        err = document_file_read(job->text, job->left_out, file, job->purpose, wish, job->encoding, &job->converted, job->reason);
    }
    if (file >= 0) close(file);
    buf_free(&all);
    return err;
}

enum err document_file_read(struct buf *text, struct buf *left_out, int file, enum conversion_purpose purpose,
                            struct archive_wish *archive, const char *encoding, bool *converted,
                            char reason[static DOCUMENT_FILE_REASON_BYTES]) {
    struct job job = {.text = text,
                      .left_out = left_out,
                      .file = file,
                      .purpose = purpose,
                      .archive = archive,
                      .encoding = encoding,
                      .reason = reason};
    const off_t size = lseek(file, 0, SEEK_END);
    void *data = size > 0 ? mmap(NULL, (size_t)size, PROT_READ, MAP_PRIVATE, file, 0) : MAP_FAILED;
    reason[0] = 0;
    if (data == MAP_FAILED) return fail(&job, ERR_IO, strerror(errno));
    job.data = bytes_of(data, (size_t)size);
    const bool attached = archive && archive->attached && foreign_mail(job.data, &(bool){false});
    const enum err err = attached                              ? attachment_read(&job)
                         : archive && archive_is_tar(job.data) ? members_read(&job)
                         : !document_file_begins(job.data) ? convert(&job, foreign_mail(job.data, &(bool){false}) ? &mail : &page)
                         : job.data.data[0] == '%'         ? convert(&job, &pdf)
                                                           : zip_read(&job);
    *converted = job.converted;
    package_close(&job.package);
    munmap(data, (size_t)size);
    if (err != OK) text->size = 0;
    return err;
}
