#define _GNU_SOURCE /* needed for pipe2 and execvpe */
#include "node/cmd/cli/document_file.h"

#include "node/process/sandbox_program.h"

#include <errno.h>
#include <fcntl.h>
#include <minizip/unzip.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#define PIECE_BYTES            65536
#define NOT_INSTALLED          127
#define NO_SANDBOX             126
#define CONVERTER_SECONDS      600 /* limit on the processor time of a program that converts a document to text */
#define CONVERTER_MEMORY_BYTES (UINT64_C(4) << 30)
#define SHEET_MARK             '\f' /* xlsx2csv writes this before each sheet's name; it cannot occur in XML */

struct job {
    struct buf *out;
    int file;
    char *reason;
};

static enum err fail(const struct job *job, enum err err, const char *reason) {
    snprintf(job->reason, DOCUMENT_FILE_REASON_BYTES, "%s", reason);
    return err;
}

static enum err too_big(const struct job *job) {
    return fail(job, ERR_TOO_BIG, "it unpacks to more than 1 GB: unpack it yourself");
}

bool document_file_begins(struct bytes head) {
    return head.size >= 5 && (memcmp(head.data, "%PDF-", 5) == 0 || memcmp(head.data, "PK\x03\x04", 4) == 0 ||
                              memcmp(head.data, "PK\x05\x06", 4) == 0);
}

/* --- converters --- */

struct converter {
    const char *what, *package;
    const char *arguments[10];
};

static const struct converter pdf = {"a PDF", "poppler-utils", {"pdftotext", "-q", "-enc", "UTF-8", "-", "-"}};
static const struct converter word = {"a Word document", "docx2txt", {"docx2txt", "/dev/stdin", "-"}};
static const struct converter excel = {
    "an Excel workbook", "xlsx2csv", {"xlsx2csv", "--all", "-p", "\\f", "-f", "%Y-%m-%d %H:%M:%S", "/dev/stdin"}};

static enum err output_read(struct buf *out, int fd) {
    while (out->size <= DOCUMENT_FILE_BYTES_MAX) {
        if (!buf_reserve(out, PIECE_BYTES)) return ERR_MEMORY;
        ssize_t got = read(fd, out->data + out->size, PIECE_BYTES);
        if (got < 0 && errno == EINTR) continue;
        if (got <= 0) return got < 0 ? ERR_IO : OK;
        out->size += (size_t)got;
    }
    return ERR_TOO_BIG;
}

static bool blank(struct bytes text) {
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] > ' ' && text.data[i] != ',' && text.data[i] != '"') return false;
    return true;
}

/* Runs a document converter in the forked child, in a sandbox: it can read only installed software, write no file, and open no
   socket. It starts in the root folder, because docx2txt would run a file docx2txt.config in the current folder as a program. */
static _Noreturn void converter_run(const struct converter *converter, int input, int output) {
    static const struct landlock_path paths[] = {
        {"/usr", LANDLOCK_READ | LANDLOCK_RUN, true},  {"/bin", LANDLOCK_READ | LANDLOCK_RUN, true},
        {"/lib", LANDLOCK_READ | LANDLOCK_RUN, true},  {"/lib64", LANDLOCK_READ | LANDLOCK_RUN, true},
        {"/etc/ld.so.cache", LANDLOCK_READ, true},     {"/etc/fonts", LANDLOCK_READ, true},
        {"/etc/docx2txt.config", LANDLOCK_READ, true}, {"/dev/null", LANDLOCK_READ | LANDLOCK_WRITE, false},
    };
    const struct sandbox_program wish = {paths, sizeof paths / sizeof *paths, .network = false, .cpu_seconds = CONVERTER_SECONDS};
    char why[256], search[4096];
    snprintf(search, sizeof search, "PATH=%s", getenv("PATH") ? getenv("PATH") : "/usr/bin:/bin");
    char locale[] = "LC_ALL=C.UTF-8", *const environment[] = {search, locale, NULL};
    const int nowhere = open("/dev/null", O_WRONLY | O_CLOEXEC);
    if (dup2(input, 0) != 0 || dup2(output, 1) != 1 || dup2(nowhere, 2) != 2 || chdir("/") != 0) _exit(NO_SANDBOX);
    closefrom(3);
    if (sandbox_program_enter(&wish, why) != OK) _exit(NO_SANDBOX);
    /* a failure is harmless: it means that the memory limit is lower already */
    (void)setrlimit(RLIMIT_AS, &(struct rlimit){CONVERTER_MEMORY_BYTES, CONVERTER_MEMORY_BYTES});
    execvpe(converter->arguments[0], (char *const *)(uintptr_t)converter->arguments, environment);
    _exit(NOT_INSTALLED);
}

/* The file is untrusted, so the converter gets it on standard input and never sees its name. */
static enum err convert(const struct job *job, const struct converter *converter) {
    const char *program = converter->arguments[0];
    int ends[2], status = 0;
    if (lseek(job->file, 0, SEEK_SET) < 0 || pipe2(ends, O_CLOEXEC) != 0) return fail(job, ERR_IO, strerror(errno));
    pid_t pid = fork();
    if (pid == 0) converter_run(converter, job->file, ends[1]);
    close(ends[1]);
    enum err err = pid > 0 ? output_read(job->out, ends[0]) : ERR_IO;
    close(ends[0]);
    if (pid > 0) waitpid(pid, &status, 0);
    if (err != OK) return err == ERR_TOO_BIG ? too_big(job) : fail(job, err, err_text(err));
    if (WIFEXITED(status) && WEXITSTATUS(status) == NOT_INSTALLED)
        snprintf(job->reason, DOCUMENT_FILE_REASON_BYTES, "this is %s, which %s reads: install the package %s", converter->what,
                 program, converter->package);
    else if (WIFEXITED(status) && WEXITSTATUS(status) == NO_SANDBOX)
        snprintf(job->reason, DOCUMENT_FILE_REASON_BYTES,
                 "this is %s, and this system allows no sandbox for %s: convert it yourself", converter->what, program);
    else if (status != 0)
        snprintf(job->reason, DOCUMENT_FILE_REASON_BYTES, "this is %s that %s cannot read: it is damaged, or locked by a password",
                 converter->what, program);
    else if (blank(bytes_of_buf(job->out)))
        snprintf(job->reason, DOCUMENT_FILE_REASON_BYTES, "this is %s without text: a scan needs text recognition first",
                 converter->what);
    else
        return OK;
    return ERR_FORMAT;
}

/* Removes empty sheets, and the lines with the sheets' names, from the CSV text of a converted workbook. Returns how many sheets
   are left. */
static size_t sheets_bare(struct buf *text) {
    size_t count = 0, kept = 0;
    for (size_t at = 0; at < text->size;) {
        const uint8_t *end = text->data + text->size, *name_end = memchr(text->data + at, '\n', text->size - at);
        if (!name_end) break;
        const uint8_t *rows = name_end + 1, *next = memchr(rows, SHEET_MARK, (size_t)(end - rows));
        const struct bytes sheet = bytes_of(rows, (size_t)((next ? next : end) - rows));
        at = (size_t)(rows - text->data) + sheet.size;
        if (blank(sheet)) continue;
        memmove(text->data + kept, sheet.data, sheet.size);
        kept += sheet.size;
        count++;
    }
    text->size = kept;
    return count;
}

static enum err workbook_read(const struct job *job, bool table) {
    enum err err = convert(job, &excel);
    if (err != OK || sheets_bare(job->out) <= 1 || !table) return err;
    return fail(job, ERR_FORMAT,
                "this workbook has several sheets: publish each by itself (xlsx2csv --sheet N FILE | comity publish -)");
}

static enum err report_read(const struct job *job, const struct converter *converter, bool table) {
    if (!table) return convert(job, converter);
    snprintf(job->reason, DOCUMENT_FILE_REASON_BYTES, "this is %s, and no list: `comity extract` takes the indicators out of it",
             converter->what);
    return ERR_FORMAT;
}

/* --- ZIP --- */

struct listing {
    size_t files;
    unz64_file_pos last; /* position in the ZIP archive of its last file, ignoring folders and macOS metadata */
    uint64_t bytes;      /* the file's unpacked size, as the archive claims it */
    bool workbook, word, open_document, locked;
};

static bool zip_list(unzFile zip, struct listing *out) {
    int result = unzGoToFirstFile(zip);
    for (; result == UNZ_OK; result = unzGoToNextFile(zip)) {
        unz_file_info64 about;
        char name[512] = "";
        if (unzGetCurrentFileInfo64(zip, &about, name, sizeof name - 1, NULL, 0, NULL, 0) != UNZ_OK) return false;
        if (!*name || name[strlen(name) - 1] == '/' || strncmp(name, "__MACOSX/", 9) == 0) continue;
        if (unzGetFilePos64(zip, &out->last) != UNZ_OK) return false;
        out->files++;
        out->bytes += about.uncompressed_size < DOCUMENT_FILE_BYTES_MAX ? about.uncompressed_size : DOCUMENT_FILE_BYTES_MAX + 1ull;
        out->workbook |= strcmp(name, "xl/workbook.xml") == 0;
        out->word |= strcmp(name, "word/document.xml") == 0;
        out->open_document |= strcmp(name, "META-INF/manifest.xml") == 0;
        out->locked |= (about.flag & 1) != 0;
    }
    return result == UNZ_END_OF_LIST_OF_FILE;
}

/* Unpacks the only file of a ZIP archive into job->out. The ZIP library stops at the size that the archive claims, and checks the
   CRC at the end. */
static enum err member_read(const struct job *job, unzFile zip, const struct listing *listing) {
    int got = unzGoToFilePos64(zip, &listing->last) == UNZ_OK && unzOpenCurrentFile(zip) == UNZ_OK ? 1 : -1;
    while (got > 0) {
        if (!buf_reserve(job->out, PIECE_BYTES)) return fail(job, ERR_MEMORY, err_text(ERR_MEMORY));
        got = unzReadCurrentFile(zip, job->out->data + job->out->size, PIECE_BYTES);
        if (got > 0) job->out->size += (size_t)got;
    }
    if (got == 0 && unzCloseCurrentFile(zip) == UNZ_OK && job->out->size == listing->bytes) return OK;
    return fail(job, ERR_CORRUPT, "the file in this ZIP archive is damaged, or packed by another method than deflate");
}

static enum err zip_read(const struct job *job, unzFile zip, bool table) {
    struct listing listing = {0};
    if (!zip || !zip_list(zip, &listing)) return fail(job, ERR_CORRUPT, "this ZIP archive is damaged or empty, or ends early");
    if (listing.locked) return fail(job, ERR_FORMAT, "this ZIP archive is locked by a password: unpack it first");
    if (listing.bytes > DOCUMENT_FILE_BYTES_MAX) return too_big(job);
    if (listing.workbook) return workbook_read(job, table);
    if (listing.word) return report_read(job, &word, table);
    if (listing.open_document) return fail(job, ERR_FORMAT, "this is an OpenDocument file: save it as CSV, text, .xlsx or .docx");
    if (listing.files == 1) return member_read(job, zip, &listing);
    snprintf(job->reason, DOCUMENT_FILE_REASON_BYTES, "this ZIP archive holds %zu files: unpack it, and name them", listing.files);
    return ERR_FORMAT;
}

enum err document_file_read(struct buf *out, int file, bool table, char reason[static DOCUMENT_FILE_REASON_BYTES]) {
    const struct job job = {out, file, reason};
    char path[32], first = 0;
    reason[0] = 0;
    if (pread(file, &first, 1, 0) == 1 && first == '%') return report_read(&job, &pdf, table);
    snprintf(path, sizeof path, "/proc/self/fd/%d", file);
    unzFile zip = unzOpen64(path);
    enum err err = zip_read(&job, zip, table);
    if (zip) unzClose(zip);
    return err;
}
