#include "node/formats/stix/comment.h"

#include "gossip/codec/pack.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/references.h"
#include "node/formats/values/stixid.h"
#include "node/formats/text/uuid.h"

#include <stdio.h>
#include <string.h>

#define READER_BYTES 8 /* of an agency's id */

const char *comment_type(const struct comment *comment) { return comment->disputes ? "opinion" : "note"; }

bool comment_has_type(struct bytes type) { return bytes_equal_text(type, "note") || bytes_equal_text(type, "opinion"); }

bool comment_is(const struct item *item) { return comment_has_type(item->type) && jsonpick_exists(item->text, COMMENT_KEY); }

bool comment_stays(const struct item *item) { return comment_is(item) && !jsonpick_exists(item->text, COMMENT_KEY ".to"); }

bool comment_opens_topic(const struct item *item) {
    uint8_t room[ITEM_ID_BYTES_MAX];
    return bytes_equal_text(item->type, "note") && jsonpick_exists(item->text, COMMENT_KEY ".topic") &&
           bytes_equal(jsonpick_string(item->text, COMMENT_KEY ".about", room, sizeof room), item->id);
}

bool comment_is_blank(struct bytes text) {
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] > ' ') return false;
    return true;
}

bool comment_is_file_id(struct bytes id) { return references_is_id(id) && bytes_equal_text(stixid_type(id), "file"); }

static void list_put(struct json_out *json, const char *key, struct bytes only) {
    json_out_key(json, key);
    json_out_array(json);
    json_out_string(json, only);
    json_out_array_end(json);
}

void comment_write(struct buf *out, const struct comment *comment, const char *id, uint64_t now_ms) {
    struct json_out json = json_out_of(out);
    json_out_object(&json);
    json_out_keys(&json, KEY("type", comment_type(comment)), KEY("spec_version", "2.1"), KEY("id", id),
                  KEY_MOMENT("created", now_ms), KEY_MOMENT("modified", now_ms));
    /* "strongly-disagree" would count against the author's reliability (sources/reactions.h), and a typing error should not. */
    if (comment->disputes) json_out_keys(&json, KEY("opinion", "disagree"));
    json_out_keys(&json, KEY(comment->disputes ? "explanation" : "content", comment->text));
    if (comment->by.size > 0) list_put(&json, "authors", comment->by);
    if (comment->title.size > 0) json_out_keys(&json, KEY("abstract", comment->title));
    json_out_key(&json, "object_refs");
    json_out_array(&json);
    json_out_string(&json, comment->about);
    for (size_t i = 0; i < comment->file_count; i++) json_out_string(&json, comment->files[i]);
    json_out_array_end(&json);
    json_out_key(&json, COMMENT_KEY);
    json_out_map(&json, KEY("about", comment->about), KEY_HEX("author", comment->author, AGENCY_ID_BYTES),
                 /* With the whole id, the index would list the comment among the event's attributes. */
                 KEY_IF(comment->event[0], KEY("event", comment->event + strlen(REFERENCES_EVENT))),
                 KEY_IF(comment->addressed, KEY_HEX("to", comment->to, AGENCY_ID_BYTES)),
                 KEY_IF(comment->replies_to.size > 0, KEY("replies_to", comment->replies_to)),
                 KEY_IF(comment->value.size > 0, KEY("value", comment->value)),
                 KEY_IF(comment->harmless.size > 0, KEY("harmless", comment->harmless)),
                 KEY_IF(comment->in_topic, KEY("topic", comment->in_topic)),
                 KEY_IF(comment->declines.size > 0, KEY("declines", comment->declines)),
                 KEY_IF(comment->readers.size > 0, KEY("readers", comment->readers)),
                 KEY_IF(comment->quotes.size > 0, KEY("quotes", comment->quotes)),
                 KEY_IF(comment->quotes.size > 0, KEY_HEX("quoted", comment->quoted, AGENCY_ID_BYTES)));
    json_out_object_end(&json);
}

static bool agency_read(uint8_t out[static AGENCY_ID_BYTES], struct bytes digits) {
    return digits.size == 2 * AGENCY_ID_BYTES && hex_decode(out, AGENCY_ID_BYTES, digits);
}

static void post_read(struct comment *out, const struct jsontree *tree, uint32_t root) {
    const uint32_t list = jsontree_member(tree, root, bytes_of_text("object_refs"));
    out->in_topic = true;
    out->title = jsontree_string(tree, root, "abstract");
    out->value = out->readers = bytes_of(NULL, 0);
    for (uint32_t at = list ? jsontree_at(tree, list)->child : 0; at != 0; at = jsontree_at(tree, at)->next)
        if (out->file_count < COMMENT_FILES_MAX && jsontree_at(tree, at)->kind == JSONTREE_STRING &&
            comment_is_file_id(jsontree_at(tree, at)->text))
            out->files[out->file_count++] = jsontree_at(tree, at)->text;
}

bool comment_read(struct comment *out, struct jsontree *tree, const struct item *item) {
    struct jsonwalk_fault fault;
    uint32_t root;
    if (!comment_has_type(item->type)) return false;
    jsontree_clear(tree);
    if (jsontree_add(tree, item->text, &root, &fault) != OK) return false;
    const uint32_t own = jsontree_member(tree, root, bytes_of_text(COMMENT_KEY));
    const uint32_t authors = jsontree_member(tree, root, bytes_of_text("authors"));
    if (own == 0) return false;
    *out = (struct comment){.about = jsontree_string(tree, own, "about"),
                            .replies_to = jsontree_string(tree, own, "replies_to"),
                            .value = jsontree_string(tree, own, "value"),
                            .harmless = jsontree_string(tree, own, "harmless"),
                            .readers = jsontree_string(tree, own, "readers"),
                            .quotes = jsontree_string(tree, own, "quotes"),
                            .declines = jsontree_string(tree, own, "declines"),
                            .created = jsontree_string(tree, root, "created"),
                            .disputes = bytes_equal_text(item->type, "opinion")};
    out->text = jsontree_string(tree, root, out->disputes ? "explanation" : "content");
    out->addressed = agency_read(out->to, jsontree_string(tree, own, "to"));
    const uint32_t first = authors != 0 ? jsontree_at(tree, authors)->child : 0;
    if (first != 0 && jsontree_at(tree, first)->kind == JSONTREE_STRING) out->by = jsontree_at(tree, first)->text;
    if (!out->disputes && jsontree_member(tree, own, bytes_of_text("topic")) != 0) post_read(out, tree, root);
    const struct bytes event = jsontree_string(tree, own, "event");
    if (uuid_valid(event) && !out->disputes && !out->in_topic && out->value.size == 0)
        snprintf(out->event, sizeof out->event, REFERENCES_EVENT "%.*s", UUID_CHARS, (const char *)event.data);
    if (!references_is_id(out->replies_to)) out->replies_to = bytes_of(NULL, 0);
    if (!references_is_id(out->quotes) || !agency_read(out->quoted, jsontree_string(tree, own, "quoted")))
        out->quotes = bytes_of(NULL, 0);
    return references_is_id(out->about) && agency_read(out->author, jsontree_string(tree, own, "author"));
}

uint32_t comment_files(struct buf *ids, const struct item *item) {
    struct jsontree tree;
    struct comment comment;
    if (!comment_has_type(item->type)) return 0;
    if (jsontree_init(&tree) != OK) {
        ids->failed = true;
        return 0;
    }
    const size_t count = comment_read(&comment, &tree, item) ? comment.file_count : 0;
    for (size_t i = 0; i < count; i++) pack_write_str(ids, comment.files[i]);
    jsontree_free(&tree);
    return (uint32_t)count;
}

void comment_reader_add(struct buf *readers, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    char digits[2 * READER_BYTES + 1];
    hex_encode(digits, bytes_of(agency_id, READER_BYTES));
    buf_put_text(readers, digits);
}

bool comment_is_for(const struct comment *comment, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    char digits[2 * READER_BYTES + 1];
    const size_t size = sizeof digits - 1;
    hex_encode(digits, bytes_of(agency_id, READER_BYTES));
    for (size_t at = 0; at + size <= comment->readers.size; at += size)
        if (memcmp(comment->readers.data + at, digits, size) == 0) return true;
    return false;
}

bool comment_may_pass(const struct item *item, const uint8_t via[static AGENCY_ID_BYTES],
                      const uint8_t reader[static AGENCY_ID_BYTES]) {
    struct jsontree tree;
    struct comment comment;
    if (!comment_has_type(item->type) || jsontree_init(&tree) != OK) return false;
    const bool may = comment_read(&comment, &tree, item) && memcmp(comment.author, via, AGENCY_ID_BYTES) == 0 &&
                     comment_is_for(&comment, reader);
    jsontree_free(&tree);
    return may;
}
