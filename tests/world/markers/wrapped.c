/* Wrapped words: one of d's TLP:RED values stands in a file in each *spelling*, and the file in each *packing*. The node has to
   refuse that file by the value. The same file with a harmless word has to go, or a reader that refuses all would pass. */
#include "node/base/dir.h"
#include "node/formats/office/zip_out.h"
#include "tests/world/markers/markers.h"

#include <setjmp.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <zlib.h>

#include <cmocka.h>

#define MAIL_HEAD   "From: desk@sender.example\r\nTo: duty@reader.example\r\nSubject: Minutes\r\nMIME-Version: 1.0\r\n"
#define BASE64_LINE 57 /* bytes */

struct wrapped {
    char name[64];
    struct buf content;
};

static void base64_put(struct buf *out, struct bytes content) {
    char line[sodium_base64_ENCODED_LEN(BASE64_LINE, sodium_base64_VARIANT_ORIGINAL)];
    for (size_t at = 0; at < content.size; at += BASE64_LINE) {
        const size_t size = content.size - at < BASE64_LINE ? content.size - at : BASE64_LINE;
        buf_put_format(out, "%s\r\n",
                       sodium_bin2base64(line, sizeof line, content.data + at, size, sodium_base64_VARIANT_ORIGINAL));
    }
}

/* --- spellings: a word is "zq0001.example", and these write it without its first dot, or with a break in it --- */

static const struct spelling {
    const char *name, *before, *dot, *within, *after;
} spellings[] = {
    {"plain.txt", "We saw ", ".", "", " today.\n"},
    {"defanged.txt", "We saw ", "[.]", "", " today.\n"},
    {"hyphenated.txt", "We saw ", ".", "-\n", " today.\n"},
    {"broken.txt", "We saw ", ".\n", "", " today.\n"},
    {"entities.html", "<!DOCTYPE html><html><body><p>We saw ", "&#46;", "<b></b>", " today.</p></body></html>\n"},
    {"escapes.rtf", "{\\rtf1\\ansi We saw ", "\\'2e", "{\\b }", " today.\\par}\n"},
    {"quoted.eml", MAIL_HEAD "Content-Type: text/plain\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\nWe saw ", "=2E",
     "=\r\n", " today.\r\n"},
    {"spans.svg", "<svg><text y='9'><tspan y='9'>Map</tspan><tspan y='20'>", "</tspan><tspan y='20'>.", "<tspan fill='red'>",
     "</tspan></tspan><tspan dy='1em'>North</tspan></text></svg>\n"},
    {"spans.fodt", "<office:body><text:p>We saw<text:s/><text:span>", "</text:span><text:span>.", "<text:bookmark/></text:span>",
     "</text:p><text:p>Today</text:p></office:body>\n"},
    {"runs.xml", "<w:body><w:p>\n <w:r>\n  <w:t>We saw ", "</w:t>\n </w:r>\n <w:r>\n  <w:t>.", "<![CDATA[]]>",
     "</w:t></w:r></w:p></w:body>"},
    {"folded.ics", "BEGIN:VCALENDAR\r\nDESCRIPTION:We saw\\n", "\r\n .", "\r\n\t", "\\, today\r\nEND:VCALENDAR\r\n"},
    {"escapes.json", "{\"note\": \"{\\\"text\\\": \\\"We saw\\\\n", "\\\\u002e", "\\\\u00ad", "\\\"}\"}\n"},
};

static void spell(struct wrapped *out, const struct spelling *spelling, const char *word) {
    snprintf(out->name, sizeof out->name, "%s", spelling->name);
    buf_put_format(&out->content, "%s%.*s%sexam%sple%s", spelling->before, (int)strcspn(word, "."), word, spelling->dot,
                   spelling->within, spelling->after);
}

/* --- packings --- */

static void replace(struct wrapped *file, struct buf *content, const char *ending) {
    buf_free(&file->content);
    file->content = *content;
    snprintf(file->name + strlen(file->name), sizeof file->name - strlen(file->name), "%s", ending);
}

static void bare(struct wrapped *file) { (void)file; }

static void zipped(struct wrapped *file) {
    struct zip_out zip = {};
    struct buf out = {};
    assert_int_equal(zip_out_open(&zip, &out, world_now_ms(scene.world)), OK);
    assert_int_equal(zip_out_add(&zip, "agenda.txt", bytes_of_text("We meet at nine.\n")), OK);
    assert_int_equal(zip_out_add(&zip, file->name, bytes_of_buf(&file->content)), OK);
    assert_int_equal(zip_out_close(&zip), OK);
    replace(file, &out, ".zip");
}

static void gzipped(struct wrapped *file) {
    uint8_t packed[8192];
    struct buf out = {};
    z_stream stream = {
        .next_in = file->content.data, .avail_in = (uInt)file->content.size, .next_out = packed, .avail_out = sizeof packed};
    assert_int_equal(deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, MAX_WBITS + 16, 8, Z_DEFAULT_STRATEGY), Z_OK);
    assert_int_equal(deflate(&stream, Z_FINISH), Z_STREAM_END);
    buf_put(&out, bytes_of(packed, stream.total_out));
    assert_int_equal(deflateEnd(&stream), Z_OK);
    replace(file, &out, ".gz");
}

static void attached(struct wrapped *file) {
    struct buf out = {};
    buf_put_format(&out,
                   MAIL_HEAD
                   "Content-Type: multipart/mixed; boundary=cut\r\n\r\n--cut\r\nContent-Type: text/plain\r\n\r\nAttached.\r\n"
                   "--cut\r\nContent-Type: application/octet-stream\r\nContent-Transfer-Encoding: base64\r\n"
                   "Content-Disposition: attachment; filename=\"%s\"\r\n\r\n",
                   file->name);
    base64_put(&out, bytes_of_buf(&file->content));
    buf_put_text(&out, "--cut--\r\n");
    replace(file, &out, ".eml");
}

static void deeply_packed(struct wrapped *file) {
    gzipped(file);
    zipped(file);
    attached(file);
    zipped(file);
}

static void (*const packings[])(struct wrapped *file) = {bare, zipped, gzipped, attached, deeply_packed};

/* --- sending --- */

static void wrapped_send(const struct spelling *spelling, void (*pack)(struct wrapped *file), const char *word, bool restricted) {
    struct world *world = scene.world;
    struct wrapped file = {};
    spell(&file, spelling, word);
    pack(&file);
    assert_int_equal(dir_write(world->dir, file.name, bytes_of_buf(&file.content), 0600), OK);
    const int code = world_ask(world, A, "publish %s/%s --file --tlp green --to b", world->dir, file.name);
    if (restricted ? code != 3 || !strstr(world_said(world), word) : code != 0)
        fault(file.name, "with %s word, exit %d: %.300s", restricted ? "a restricted" : "a harmless", code, world_said(world));
    buf_free(&file.content);
    world_run(world, SECOND);
}

void acting_each_wrapping(void) {
    for (size_t i = 0; i < COUNT(spellings); i++)
        for (size_t k = 0; k < COUNT(packings); k++) {
            wrapped_send(&spellings[i], packings[k], word_restricted("a file", spellings[i].name)->text, true);
            wrapped_send(&spellings[i], packings[k], "harmless.example", false);
        }
}
