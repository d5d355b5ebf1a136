#define _GNU_SOURCE /* memmem */
#include "node/formats/text/foreign.h"

#include <string.h>
#include <strings.h>

static const char stix1[] =
    "this is STIX 1, which is not read here: convert it to STIX 2.1 with OASIS' stix2-elevator (stix2_elevator FILE)";

static const struct {
    const char *start;
    size_t size;
    const char *reason;
} starts[] = {
#define START(text) (text), sizeof(text) - 1
    {START("PK\x03\x04"),
     "this is a ZIP archive, as Excel and LibreOffice save (.xlsx, .ods): save the sheet as CSV (UTF-8), or unpack the archive"},
    {START("\xd0\xcf\x11\xe0"), "this is an old Office document (.xls, .doc): save the sheet as CSV (UTF-8)"},
    {START("%PDF"), "this is a PDF document: copy its values into a text file, one a line"},
    {START("{\\rtf"), "this is a rich text document: save it as plain text"},
    {START("BZh"), "this is packed by bzip2: unpack it first (bunzip2 FILE)"},
    {START("\xfd"
           "7zXZ"),
     "this is packed by xz: unpack it first (unxz FILE)"},
    {START("\x28\xb5\x2f\xfd"), "this is packed by zstd: unpack it first (unzstd FILE)"},
    {START("7z\xbc\xaf"), "this is a 7z archive: unpack it first (7z x FILE)"},
    {START("SQLite format 3"), "this is an SQLite database: export the table as CSV"},
#undef START
};

static bool holds(struct bytes head, const char *text) { return memmem(head.data, head.size, text, strlen(text)) != NULL; }

static bool opens(struct bytes head, const char *tag) {
    return head.size >= strlen(tag) && strncasecmp((const char *)head.data, tag, strlen(tag)) == 0;
}

const char *foreign_file(struct bytes head) {
    while (head.size > 0 && head.data[0] <= ' ') head = bytes_of(head.data + 1, head.size - 1);
    for (size_t i = 0; i < sizeof starts / sizeof *starts; i++)
        if (head.size >= starts[i].size && memcmp(head.data, starts[i].start, starts[i].size) == 0) return starts[i].reason;
    if (opens(head, "{"))
        return holds(head, "\"stix_header\"") || holds(head, "\"STIXPackage") || holds(head, ":STIXPackage-") ? stix1 : NULL;
    if (!opens(head, "<")) return NULL;
    if (holds(head, "STIX_Package") || holds(head, "http://stix.mitre.org/")) return stix1;
    if (holds(head, "openioc") || holds(head, "<ioc "))
        return "this is OpenIOC, which is not read here: import it into MISP, and publish the event";
    if (opens(head, "<!doctype html") || opens(head, "<html") || holds(head, "<body") || holds(head, "<head>"))
        return "this is a web page: download the list itself, or copy its values into a text file, one a line";
    if (opens(head, "<?xml") || opens(head, "<!--") || holds(head, "xmlns"))
        return "this is XML, which is not read here: publish CSV, a list, STIX 2 or a MISP event";
    return NULL;
}
