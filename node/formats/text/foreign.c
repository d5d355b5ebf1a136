#define _GNU_SOURCE /* makes the C library declare memmem */
#include "node/formats/text/foreign.h"

#include "node/formats/text/decompress.h"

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
    {START("\xd0\xcf\x11\xe0"), "this is an old or encrypted Office document (.xls, .doc, .msg): save it as CSV or text"},
    {START("%PDF"), "this is a PDF document: `comity extract` takes the indicators out of it"},
    {START("7z\xbc\xaf"), "this is a 7z archive: unpack it first (7z x FILE)"},
    {START("Rar!\x1a"), "this is a RAR archive: unpack it first"},
    {START("\x04\x22\x4d\x18"), "this is packed by lz4: unpack it first (lz4cat FILE)"},
    {START("\x1f\x9d"), "this is packed by compress: unpack it first (zcat FILE)"},
    {START("SQLite format 3"), "this is an SQLite database: export the table as CSV"},
    {START("ElfFile\0"), "this is a Windows event log (.evtx): export it as XML or CSV"},
    {START("LPKSHHRH"), "this is a systemd journal: print it with journalctl --file FILE"},
    {START("\xd4\xc3\xb2\xa1"), "this is a packet capture: make logs of it with Zeek or Suricata"},
    {START("\x0a\x0d\x0d\x0a"), "this is a packet capture: make logs of it with Zeek or Suricata"},
    {START("\xff\xfe\0\0"), "this is UTF-32: convert it first (iconv -f UTF-32 -t UTF-8 FILE)"},
    {START("\0\0\xfe\xff"), "this is UTF-32: convert it first (iconv -f UTF-32 -t UTF-8 FILE)"},
#undef START
};

const char *foreign_binary(struct bytes head) {
    for (size_t i = 0; i < sizeof binaries / sizeof *binaries; i++)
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

static bool opens(struct bytes head, const char *tag) {
    return head.size >= strlen(tag) && strncasecmp((const char *)head.data, tag, strlen(tag)) == 0;
}

const char *foreign_file(struct bytes head) {
    if (foreign_binary(head)) return foreign_binary(head);
    while (head.size > 0 && head.data[0] <= ' ') head = bytes_of(head.data + 1, head.size - 1);
    if (opens(head, "{\\rtf")) return "this is a rich text document: save it as plain text";
    if (opens(head, "{"))
        return holds(head, "\"stix_header\"") || holds(head, "\"STIXPackage") || holds(head, ":STIXPackage-") ? stix1 : NULL;
    if (!opens(head, "<")) return NULL;
    if (holds(head, "STIX_Package") || holds(head, "http://stix.mitre.org/")) return stix1;
    if (holds(head, "openioc") || holds(head, "<ioc "))
        return "this is OpenIOC, which is not read here: import it into MISP, and publish the event";
    if (opens(head, "<!doctype html") || opens(head, "<html") || holds(head, "<body") || holds(head, "<head>"))
        return "this is a web page: download the list itself; if it is a report, `comity extract` takes the indicators out of it";
    if (opens(head, "<?xml") || opens(head, "<!--") || holds(head, "xmlns"))
        return "this is XML, which is not read here: publish CSV, a list, STIX 2 or a MISP event";
    return NULL;
}
