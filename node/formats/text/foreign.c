#define _GNU_SOURCE /* makes the C library declare memmem */
#include "node/formats/text/foreign.h"

#include "node/base/texts.h"
#include "node/formats/text/decompress.h"
#include "node/formats/text/advice.h"
#include "node/formats/text/encoding.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#define TAR_MAGIC_AT       257
#define NOISE_SAMPLE_BYTES 8192

static const char stix1[] =
    "this is STIX 1, which is not read here: convert it to STIX 2.1 with OASIS' stix2-elevator (stix2_elevator FILE)";

static const struct {
    const char *start;
    size_t size;
    const char *reason;
} binaries[] = {
#define START(text) (text), sizeof(text) - 1
    {START("PK\x03\x04"),
     "this is a ZIP archive or an office document inside another archive: unpack it, or save the sheet as CSV"},
    {START("\xd0\xcf\x11\xe0"), "this is an old or encrypted Office document (.xls, .doc, .msg): save it as .xlsx, .docx or .eml"},
    {START("%PDF"), "this is a PDF document: `comity extract` takes the indicators out of it"},
    {START("\177ELF"), "this is a program: publish its hash (sha256sum FILE), or the file itself with --file"},
    {START("MZ\x90\0"), "this is a program: publish its hash (sha256sum FILE), or the file itself with --file"},
    {START("7z\xbc\xaf"), "this is a 7z archive: unpack it first (7z x FILE)"},
    {START("Rar!\x1a"), "this is a RAR archive: unpack it first"},
    {START("\x04\x22\x4d\x18"), "this is packed by lz4: unpack it first (lz4cat FILE)"},
    {START("\x1f\x9d"), "this is packed by compress: unpack it first (zcat FILE)"},
    {START("SQLite format 3"), "this is an SQLite database: export the table as CSV"},
    {START("ElfFile\0"), "this is a Windows event log (.evtx): export it as XML or CSV"},
    {START("LPKSHHRH"), "this is a systemd journal: print it with journalctl --file FILE"},
    {START("\xd4\xc3\xb2\xa1"), "this is a packet capture: make logs of it with Zeek or Suricata"},
    {START("\x0a\x0d\x0d\x0a"), "this is a packet capture: make logs of it with Zeek or Suricata"},
#undef START
};

const char *foreign_binary(struct bytes head) {
    for (size_t i = 0; i < countof(binaries); i++)
        if (head.size >= binaries[i].size && memcmp(head.data, binaries[i].start, binaries[i].size) == 0) return binaries[i].reason;
    if (decompress_format(head)) return "this is packed twice: unpack it first";
    bool tar =
        head.size > TAR_MAGIC_AT + 5 && memcmp(head.data + TAR_MAGIC_AT, "ustar", 5) == 0 && head.data[TAR_MAGIC_AT - 1] == 0;
    return tar ? "this is a tar archive: unpack it (tar -xf FILE) and name its files" : NULL;
}

bool foreign_noise(struct bytes head) {
    size_t controls = 0, zeros = 0, high = 0;
    if (head.size > NOISE_SAMPLE_BYTES) head.size = NOISE_SAMPLE_BYTES;
    for (size_t i = 0; i < head.size; i++) {
        uint8_t byte = head.data[i];
        zeros += byte == 0;
        high += byte >= 0x80;
        controls += byte > 0 && byte < ' ' && !strchr("\t\n\v\f\r\x1b", byte);
    }
    /* Control characters alone do not prove binary data: some logs separate their fields with one, and a crash leaves runs of zeros
       in others. */
    return controls > 3 && controls * 25 > head.size - zeros && (zeros > 0 || high * 4 > head.size);
}

static bool holds(struct bytes head, const char *text) { return memmem(head.data, head.size, text, strlen(text)) != NULL; }

const char *foreign_file(struct bytes head) {
    if (foreign_binary(head)) return foreign_binary(head);
    if (encoding_unmarked_wide(head))
        return FOR_SHELL("this seems to be UTF-16 without a byte order mark: say --encoding utf-16le or --encoding utf-16be",
                         "this seems to be UTF-16 without a byte order mark: name the encoding, utf-16le or utf-16be");
    while (head.size > 0 && head.data[0] <= ' ') head = bytes_of(head.data + 1, head.size - 1);
    if (bytes_begins_any_case(head, "{\\rtf")) return "this is a rich text document: save it as plain text";
    if (bytes_begins_any_case(head, "{") && holds(head, "\"csaf_version\"") && holds(head, "\"document\""))
        return "this is a CSAF advisory, which describes vulnerabilities and has no indicators: its links are the vendor's own, "
               "and "
               "must not be blocked";
    if (bytes_begins_any_case(head, "{"))
        return holds(head, "\"stix_header\"") || holds(head, "\"STIXPackage") || holds(head, ":STIXPackage-") ? stix1 : NULL;
    if (!bytes_begins_any_case(head, "<")) return NULL;
    if (holds(head, "STIX_Package") || holds(head, "http://stix.mitre.org/")) return stix1;
    if (holds(head, "openioc") || holds(head, "<ioc "))
        return "this is OpenIOC, which is not read here: import it into MISP, and publish the event";
    if (bytes_begins_any_case(head, "<!doctype html") || bytes_begins_any_case(head, "<html") || holds(head, "<body") ||
        holds(head, "<head>"))
        return ADVISED("this is a web page: download the list itself",
                       "; if it is a report, `comity extract` takes the indicators out of it");
    if (bytes_begins_any_case(head, "<?xml") || bytes_begins_any_case(head, "<!--") || holds(head, "xmlns"))
        return "this is XML, which is not read here: publish CSV, a list, STIX 2 or a MISP event";
    return NULL;
}

static bool opens_any(struct bytes head, const char *const *starts) {
    while (*starts && !bytes_begins_any_case(head, *starts)) starts++;
    return *starts != NULL;
}

struct bytes foreign_start(struct bytes head) {
    if (bytes_begins_any_case(head, "\xef\xbb\xbf")) head = bytes_of(head.data + 3, head.size - 3);
    while (head.size > 0 && head.data[0] <= ' ') head = bytes_of(head.data + 1, head.size - 1);
    return head;
}

bool foreign_mail(struct bytes head, bool *more) {
    /* Programs write the first of these; a mail's text that somebody copied has only the second. */
    static const char *const technical[] = {
        "received:", "mime-version:", "message-id:", "return-path:", "delivered-to:", "content-type:", "content-transfer-encoding:",
        NULL};
    static const char *const common[] = {"from:", "to:", "subject:", "date:", NULL};
    size_t technicals = 0, commons = 0;
    head = foreign_start(head);
    *more = false;
    for (size_t at = 0, size; at < head.size; at += size + 1) {
        const uint8_t *newline = memchr(head.data + at, '\n', head.size - at);
        size = newline ? (size_t)(newline - head.data) - at : head.size - at;
        const struct bytes line = bytes_of(head.data + at, size);
        size_t name = 0;
        while (name < size && (isalnum(line.data[name]) || line.data[name] == '-' || line.data[name] == '_')) name++;
        const bool field = name > 0 && name < size && line.data[name] == ':';
        const bool envelope = at == 0 && size > 5 && memcmp(line.data, "From ", 5) == 0;
        if (!field && !envelope && !(at > 0 && size > 0 && (line.data[0] == ' ' || line.data[0] == '\t')) && newline) return false;
        technicals += envelope || opens_any(line, technical);
        commons += opens_any(line, common) || (technicals > 1 && bytes_begins_any_case(line, "received:"));
        if (technicals > 0 && commons > 0) return true;
    }
    *more = technicals + commons > 0;
    return false;
}

const char *foreign_json(struct bytes head) {
    static const char *const keys[] = {"\"error\"", "\"error_code\"", "\"error_description\"", "\"documentation_url\""};
    static const char *const none[] = {"null", "false", "0", "\"\"", NULL};
    head = foreign_start(head);
    if (!bytes_begins_any_case(head, "{") || memchr(head.data + 1, '{', head.size - 1)) return NULL;
    for (size_t i = 0; i < countof(keys); i++) {
        const uint8_t *key = memmem(head.data, head.size, keys[i], strlen(keys[i]));
        if (!key) continue;
        const size_t end = (size_t)(key - head.data) + strlen(keys[i]);
        const struct bytes rest = foreign_start(bytes_of(head.data + end, head.size - end));
        if (bytes_begins_any_case(rest, ":") && !opens_any(foreign_start(bytes_of(rest.data + 1, rest.size - 1)), none))
            return ADVISED("this seems to be a server's error page, so nothing of it is published",
                           "; if it is a row, say so with --format csv");
    }
    return NULL;
}

const char *foreign_text(struct bytes head) {
    static const char *const programs[] = {"#!/", "#! /", "<?php", "@echo off", "#include <", NULL};
    static const char *const errors[] = {"HTTP/1.",
                                         "HTTP/2 ",
                                         "400 ",
                                         "401 ",
                                         "403 ",
                                         "404 ",
                                         "404: ",
                                         "429 ",
                                         "500 ",
                                         "502 ",
                                         "503 ",
                                         "error:",
                                         "error 4",
                                         "error 5",
                                         "error code",
                                         "access denied",
                                         "forbidden\n",
                                         "unauthorized\n",
                                         "too many requests",
                                         "rate limit exceeded",
                                         NULL};
    bool more;
    if (foreign_mail(head, &more))
        return ADVISED("this is a mail, and no list", ": `comity extract` takes the indicators out of it");
    head = foreign_start(head);
    if (bytes_begins_any_case(head, "diff -") ||
        (bytes_begins_any_case(head, "--- ") && holds(head, "\n+++ ") && holds(head, "\n@@ ")))
        return "this is a patch, which also has the lines that it removes, so nothing of it is published: publish the new file";
    if (opens_any(head, programs))
        return ADVISED("this is a program, so nothing of it is published", "; if it is a list, say so with --format list");
    if (opens_any(head, errors))
        return ADVISED("this seems to be a server's error page, so nothing of it is published",
                       "; if it is a list, say so with --format list");
    return NULL;
}

/* A date or time such as 2031-01-31 or 10:15:00 stands in the line. */
static bool timed(struct bytes line) {
    for (size_t i = 0; i + 8 <= line.size; i++) {
        const uint8_t *c = line.data + i;
        if (c[2] == c[5] && (c[2] == ':' || c[2] == '-') && isdigit(c[0]) && isdigit(c[1]) && isdigit(c[3]) && isdigit(c[4]) &&
            isdigit(c[6]) && isdigit(c[7]))
            return memchr(line.data, ' ', line.size) != NULL;
    }
    return false;
}

static bool file_named(struct bytes line) {
    static const char *const endings[] = {".exe", ".dll", ".sys", ".bat", ".ps1", ".vbs", ".js",  ".lnk",  ".scr", ".bin",
                                          ".dat", ".tmp", ".apk", ".rar", ".pdf", ".doc", ".xls", ".docx", ".xlsx"};
    for (size_t i = 0; i < countof(endings) && !memchr(line.data, ' ', line.size); i++)
        if (line.size > strlen(endings[i]) &&
            bytes_begins_any_case(bytes_of(line.data + line.size - strlen(endings[i]), strlen(endings[i])), endings[i]))
            return true;
    return false;
}

enum foreign_shape foreign_shape(struct bytes line) {
    static const char *const kinds[] = {"CVE-", "HKLM\\",    "HKCU\\", "HKEY_",  "Global\\", "Local\\", "\\\\.\\pipe",
                                        "C:\\", "%APPDATA%", "%TEMP%", "mutex:", "imphash:", "ssdeep:", NULL};
    static const char *const statements[] = {"import ", "def ", "return ", "function ", "echo ", "export ", "const ", "var ", NULL};
    line = bytes_trimmed(line);
    if (line.size == 0) return FOREIGN_WORDS;
    const uint8_t first = line.data[0], last = line.data[line.size - 1];
    if (opens_any(line, kinds) || file_named(line)) return FOREIGN_INDICATOR;
    if (first == '<' && last == '>') return FOREIGN_MARKUP;
    if (last == '{' || last == '}' || last == ';' || (islower(first) && opens_any(line, statements))) return FOREIGN_CODE;
    if (timed(line)) return FOREIGN_LOG;
    size_t name = 0;
    while (name < line.size && (isalnum(line.data[name]) || line.data[name] == '_' || line.data[name] == '-')) name++;
    const struct bytes rest = bytes_of(line.data + name, line.size - name);
    const bool keyed = islower(first) && (bytes_begins_any_case(rest, ": ") || bytes_equal_text(rest, ":"));
    if ((name > 0 && (bytes_begins_any_case(rest, "=") || bytes_begins_any_case(rest, " ="))) || keyed ||
        (first == '[' && last == ']'))
        return FOREIGN_SETTING;
    return islower(first) && last == ')' && bytes_begins_any_case(rest, "(") ? FOREIGN_CODE : FOREIGN_WORDS;
}
