#include "node/formats/stix/message.h"

#include "gossip/statements/inquiry.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/comment.h"
#include "node/formats/stix/named.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/request_object.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/stixid.h"

#include <string.h>

struct listening {
    message_visit *visit;
    void *context;
    enum err err;
};

static bool news_read(struct inquiry_news *out, const struct item *item) {
    if (bytes_equal_text(item->type, INQUIRY_STATE_TYPE)) return inquiry_news_read(out, item->text);
    if (bytes_equal_text(item->type, INQUIRY_CANCEL_TYPE)) return inquiry_cancel_read(out, item->text);
    const bool term = bytes_equal_text(item->type, INQUIRY_TERM_TYPE) || bytes_equal_text(item->type, INQUIRY_LONGER_TYPE);
    return term && inquiry_term_read(out, item->text);
}

static bool is_of_request(struct bytes type) {
    return type.size >= strlen(INQUIRY_TYPE) && memcmp(type.data, INQUIRY_TYPE, strlen(INQUIRY_TYPE)) == 0;
}

bool message_is(const struct item *item) {
    return is_of_request(item->type) || about_is_notice(item->type) || bytes_equal_text(item->type, REQUEST_OBJECT_TYPE) ||
           bytes_equal_text(item->type, OWN_NOTE_TYPE) || comment_is(item);
}

/* --- names --- */

static void value_read(struct listening *listening, struct bytes text, enum message_part part) {
    struct arena arena = {0};
    struct observable value;
    const char *why;
    const enum err err = observable_of_list(&value, text, &arena, &why);
    if (err == OK) listening->visit(listening->context, value, part);
    if (err == ERR_MEMORY) listening->err = err;
    arena_free(&arena);
}

static void on_named(void *context, struct observable name) {
    const struct listening *listening = context;
    listening->visit(listening->context, name, MESSAGE_WORDS);
}

static void words_read(struct listening *listening, struct bytes words) {
    struct naming naming = {.visit = on_named, .context = listening};
    named_in_prose(&naming, words);
    if (naming_end(&naming) != OK) listening->err = ERR_MEMORY;
}

/* A field for one value may also hold one that no text shows as such: a file's name, or a domain with an unknown ending. */
static void field_read(struct listening *listening, struct bytes text, enum message_part part) {
    if (part == MESSAGE_WORDS) words_read(listening, text);
    if (text.size == 0 || text.size > ITEM_VALUE_BYTES_MAX || references_is_id(text)) return;
    value_read(listening, text, part);
    listening->visit(listening->context, (struct observable){OBSERVABLE_TEXT, text}, part);
}

static void statement_read(struct listening *listening, const struct item *item) {
    struct inquiry request;
    struct inquiry_news news = {0};
    if (bytes_equal_text(item->type, INQUIRY_TYPE) && inquiry_read(&request, item->text)) {
        field_read(listening, request.about_text, MESSAGE_WORDS);
        words_read(listening, request.text);
        words_read(listening, request.purpose);
        words_read(listening, request.legal_basis);
    } else if (news_read(&news, item)) {
        struct pack_reader ids = pack_reader_of(news.objects.values);
        words_read(listening, news.reason);
        for (uint32_t i = 0; i < news.objects.count; i++)
            listening->visit(listening->context, (struct observable){.value = pack_read_str(&ids)}, MESSAGE_ENCLOSED);
    } else {
        listening->err = ERR_RANGE;
    }
}

static void object_read(struct listening *listening, const struct item *item) {
    struct jsontree tree;
    struct jsonwalk_fault fault;
    struct comment comment;
    uint32_t root;
    listening->err = jsontree_init(&tree);
    if (listening->err != OK) return;
    if (comment_read(&comment, &tree, item)) {
        field_read(listening, comment.value, MESSAGE_PROPOSAL);
        words_read(listening, comment.title);
        words_read(listening, comment.text);
    } else if ((listening->err = jsontree_add(&tree, item->text, &root, &fault)) == OK) {
        field_read(listening, jsontree_string(&tree, root, "about"), MESSAGE_WORDS);
        words_read(listening, jsontree_string(&tree, root, "description"));
    }
    jsontree_free(&tree);
}

enum err message_names(const struct item *item, message_visit *visit, void *context) {
    struct listening listening = {visit, context, OK};
    (is_of_request(item->type) ? statement_read : object_read)(&listening, item);
    return listening.err;
}

/* --- replies --- */

static void request_visit(const struct listening *listening, const uint8_t request[static INQUIRY_ID_BYTES]) {
    char id[sizeof INQUIRY_TYPE "--" + UUID_CHARS] = INQUIRY_TYPE "--";
    uuid_text(id + strlen(id), request);
    listening->visit(listening->context, (struct observable){.value = bytes_of_text(id)}, MESSAGE_WORDS);
}

/* Objects name a request by the id of its copy, which has lost six bits (request_object_uuid). */
static void member_visit(const struct listening *listening, const struct item *item, const char *path) {
    uint8_t room[ITEM_ID_BYTES_MAX], uuid[UUID_BYTES];
    const struct bytes id = jsonpick_string(item->text, path, room, sizeof room);
    if (!references_is_id(id)) return;
    listening->visit(listening->context, (struct observable){.value = id}, MESSAGE_WORDS);
    if (!bytes_equal_text(stixid_type(id), REQUEST_OBJECT_TYPE)) return;
    if (!uuid_parse(uuid, bytes_of(id.data + id.size - UUID_CHARS, UUID_CHARS))) return;
    for (unsigned bits = 0; bits < 64; bits++) {
        uuid[6] = (uint8_t)((bits & 0x0f) << 4 | (uuid[6] & 0x0f));
        uuid[8] = (uint8_t)((bits >> 4) << 6 | (uuid[8] & 0x3f));
        request_visit(listening, uuid);
    }
}

void message_replied(const struct item *item, message_visit *visit, void *context) {
    static const char *const paths[] = {REQUEST_ANSWERED_KEY, COMMENT_KEY ".about", COMMENT_KEY ".replies_to", "task"};
    const struct listening listening = {visit, context, OK};
    struct inquiry request;
    struct inquiry_news news;
    if (bytes_equal_text(item->type, INQUIRY_TYPE)) {
        if (inquiry_read(&request, item->text) && request.follows.size == INQUIRY_ID_BYTES)
            request_visit(&listening, request.follows.data);
    } else if (news_read(&news, item)) {
        request_visit(&listening, news.id);
    } else {
        for (size_t i = 0; i < countof(paths); i++) member_visit(&listening, item, paths[i]);
    }
}
