#include "node/formats/cover.h"

#include "gossip/codec/pack.h"
#include "node/formats/json/document_map.h"
#include "node/formats/markings/marking.h"
#include "node/formats/table/made.h"

#include <string.h>

const char *cover_words_fault(const struct cover_words *words) {
    if (words->title.size == 0 && words->summary.size + words->source.size > 0) return "a summary or a source needs a title";
    if (!pack_utf8_valid(words->title) || !pack_utf8_valid(words->summary) || !pack_utf8_valid(words->source))
        return "title, summary and source must be UTF-8";
    if (words->title.size > COVER_TITLE_BYTES) return "the title may have 512 bytes";
    if (words->summary.size > COVER_SUMMARY_BYTES) return "the summary may have 16 KiB";
    return words->source.size > COVER_SOURCE_BYTES ? "the source may have 2 KiB" : NULL;
}

void cover_free(struct cover *cover) {
    buf_free(&cover->parts);
    buf_free(&cover->left_out_marks);
    *cover = (struct cover){0};
}

static struct bytes id_at(const struct cover *cover, size_t at) {
    return bytes_of(cover->parts.data + at + 2, cover->parts.data[at + 1]);
}

static struct bytes marks_at(const struct cover *cover, size_t at) {
    const uint8_t *size = cover->parts.data + at + 2 + id_at(cover, at).size;
    return bytes_of(size + 2, get_be16(size));
}

static size_t part_next(const struct cover *cover, size_t at) { return at + 4 + id_at(cover, at).size + marks_at(cover, at).size; }

/* Restrictions that no one object can have together get the report refused, and none of its parts. */
static void restrictions_take(struct marks *into, struct bytes encoded) {
    struct marks marks;
    if (encoded.size > 0 && (marks_decode(&marks, encoded) != OK || !marking_derive(into, &marks)))
        *into = (struct marks){.unknown = bytes_of_text(MARKING_CONTRADICTION)};
}

static void left_out_note(struct cover *cover, const struct item *item) {
    struct marks marks = {0};
    struct buf merged = {0};
    cover->left_out++;
    cover->left_out_tlp = tlp_stricter(cover->left_out_tlp, item->tlp);
    if (item->marks.size == 0) return;
    restrictions_take(&marks, bytes_of_buf(&cover->left_out_marks));
    restrictions_take(&marks, item->marks);
    cover->parts.failed |= !marks_empty(&marks) && marks_write(&merged, &marks) != OK;
    buf_free(&cover->left_out_marks);
    cover->left_out_marks = merged;
}

void cover_add(struct cover *cover, const struct item *item) {
    if (item->tlp == TLP_NONE || item->id.size > ITEM_ID_BYTES_MAX) return;
    if (bytes_equal_text(item->type, "marking-definition") || bytes_equal_text(item->type, "extension-definition")) return;
    if (cover->count == COVER_PARTS_MAX) {
        left_out_note(cover, item);
        return;
    }
    buf_put_u8(&cover->parts, (uint8_t)item->tlp);
    buf_put_u8(&cover->parts, (uint8_t)item->id.size);
    buf_put(&cover->parts, item->id);
    buf_put_u16(&cover->parts, (uint16_t)item->marks.size);
    buf_put(&cover->parts, item->marks);
    cover->count++;
}

void cover_drop(struct cover *cover, struct bytes id) {
    size_t at = cover->at;
    if (cover->parts.failed || cover->parts.size == 0) return;
    do {
        if (cover->parts.data[at] != TLP_NONE && bytes_equal(id_at(cover, at), id)) {
            cover->parts.data[at] = TLP_NONE;
            cover->count--;
            cover->at = at;
            return;
        }
        at = part_next(cover, at) % cover->parts.size;
    } while (at != cover->at);
}

static bool is_address(struct bytes text) {
    const bool web =
        (text.size > 7 && memcmp(text.data, "http://", 7) == 0) || (text.size > 8 && memcmp(text.data, "https://", 8) == 0);
    return web && !memchr(text.data, ' ', text.size);
}

static void source_put(struct json_out *json, struct bytes source) {
    json_out_key(json, "external_references");
    json_out_array(json);
    json_out_map(json, KEY("source_name", source), KEY(is_address(source) ? "url" : "description", source));
    json_out_array_end(json);
}

enum tlp cover_terms(const struct cover *cover, struct marks *marks) {
    enum tlp tlp = cover->left_out_tlp;
    for (size_t at = 0; at < cover->parts.size; at = part_next(cover, at)) {
        if (cover->parts.data[at] == TLP_NONE) continue;
        tlp = tlp_stricter(tlp, (enum tlp)cover->parts.data[at]);
        restrictions_take(marks, marks_at(cover, at));
    }
    restrictions_take(marks, bytes_of_buf(&cover->left_out_marks));
    return tlp;
}

/* The members that make the report what it is, and so its id. */
static void content_put(struct buf *out, const struct cover *cover, const struct cover_words *words) {
    struct json_out json = json_out_of(out);
    json_out_keys(&json, KEY("name", words->title), KEY_IF(words->summary.size > 0, KEY("description", words->summary)));
    if (words->source.size > 0) source_put(&json, words->source);
    json_out_key(&json, "object_refs");
    json_out_array(&json);
    for (size_t at = 0; at < cover->parts.size; at = part_next(cover, at))
        if (cover->parts.data[at] != TLP_NONE) json_out_string(&json, id_at(cover, at));
    json_out_array_end(&json);
}

enum err cover_deliver(const struct cover *cover, const struct intake_options *options, const struct cover_words *words) {
    SCOPED struct buf content = {0};
    struct marks marks = {.legal_basis = options->marks ? options->marks->legal_basis : bytes_of(NULL, 0)};
    if (words->title.size == 0 || cover->count == 0 || cover->parts.failed) return buf_result(&cover->parts);
    const enum tlp tlp = cover_terms(cover, &marks);
    content_put(&content, cover, words);
    const struct made made = {
        .type = "report", .name = bytes_of_buf(&content), .members = bytes_of_buf(&content), .tlp = tlp, .marks = &marks};
    return content.failed ? ERR_MEMORY : made_deliver(&made, options, (struct intake_place){.line = 1});
}
