#include "node/engine/base/ledger/ledger_values.h"

#include "gossip/statements/inquiry.h"
#include "gossip/statements/share.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/text/identifier_scan.h"
#include "node/formats/values/search_key.h"

#include <stdio.h>
#include <string.h>

#define BORN_BYTES 12

/* --- names --- */

struct naming {
    ledger_name_visit *visit;
    void *context;
};

static void on_sound(void *context, const char *key) {
    const struct naming *naming = context;
    char text[NAME_KEY_BYTES + 8];
    snprintf(text, sizeof text, "sound:%s", key);
    naming->visit(naming->context, LEDGER_NAME_SOUND, bytes_of_text(text));
}

/* `text` has room for the date behind it. */
static void words_tell(const struct naming *naming, char *text, uint32_t born) {
    naming->visit(naming->context, LEDGER_NAME_WORDS, bytes_of_text(text));
    if (born == 0) return;
    snprintf(text + strlen(text), BORN_BYTES, ":%u", born);
    naming->visit(naming->context, LEDGER_NAME_AND_BIRTH, bytes_of_text(text));
}

static void sorted_tell(const struct naming *naming, const struct name *name, uint32_t born) {
    char text[sizeof "name:" + NAME_SORTED_BYTES + BORN_BYTES] = "name:";
    name_sorted(text + strlen(text), name);
    words_tell(naming, text, born);
}

void ledger_name_texts(const struct name *name, uint32_t born, ledger_name_visit *visit, void *context) {
    char written[sizeof "written:" + NAME_WRITTEN_BYTES + BORN_BYTES] = "written:";
    struct naming naming = {visit, context};
    struct name former;
    name_keys(name, on_sound, &naming);
    sorted_tell(&naming, name, born);
    if (name_read_former(&former, name)) sorted_tell(&naming, &former, born);
    name_written(written + strlen(written), name);
    words_tell(&naming, written, born);
}

/* --- a block's items --- */

struct marking {
    const uint8_t *salt; /* null: the hashes are only counted */
    struct buf *out;
    uint32_t count;
    uint64_t left_out;
    bool failed;
};

static void mark_put(struct marking *marking, uint8_t kind, struct bytes value) {
    uint8_t asked[DISCLOSURE_ASKED_BYTES];
    if (marking->count == LEDGER_VALUES_MAX) {
        marking->left_out++;
        return;
    }
    marking->count++;
    if (!marking->salt) return;
    disclosure_asked(asked, marking->salt, kind, value);
    pack_write_bin(marking->out, bytes_of(asked, sizeof asked));
}

static void value_mark(struct marking *marking, struct observable value) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    const struct bytes key = search_key_for_identity(value, room).value;
    mark_put(marking, (uint8_t)value.kind, value.value);
    if (!bytes_equal(key, value.value)) mark_put(marking, (uint8_t)value.kind, key);
}

static void name_mark(void *context, enum ledger_name kind, struct bytes text) {
    (void)kind;
    mark_put(context, OBSERVABLE_TEXT, text);
}

static void particular_mark(void *context, const struct particular *particular) {
    char room[IDENTIFIER_TERM_BYTES];
    struct name name;
    if (particular->kind == PARTICULAR_IDENTIFIER)
        mark_put(context, OBSERVABLE_TEXT, identifier_term(&particular->identifier, room));
    if (particular->kind == PARTICULAR_PERSON && name_read(&name, particular->name))
        ledger_name_texts(&name, particular->born, name_mark, context);
}

/* Adds the hash of an identifier that was found in free text, if a checksum or a country code after "+" makes it certain. */
static void written_mark(void *context, const struct identifier_found *found) {
    char room[IDENTIFIER_TERM_BYTES];
    const bool sure = found->identifier.kind != IDENTIFIER_PHONE || (found->text.data[0] == '+' && !found->guessed && !found->cut);
    if (sure) mark_put(context, OBSERVABLE_TEXT, identifier_term(&found->identifier, room));
}

static void item_mark(struct marking *marking, const struct item *item) {
    struct item original;
    struct share_facts facts;
    struct marks marks;
    struct inquiry inquiry;
    SCOPED struct buf scratch = {0};
    if (item->marks.size == 0 || marks_decode(&marks, item->marks) != OK || (!marks.personal && !marks.police)) return;
    mark_put(marking, 0, item->id);
    if (bytes_equal_text(item->type, SHARE_TYPE) && share_read(&facts, &original, item->text) == OK) item = &original;
    for (size_t i = 0; i < item->observable_count; i++) value_mark(marking, item->observables[i]);
    marking->failed |= !particulars_of_item(item, particular_mark, marking);
    identifier_scan(ledger_words(item, &scratch), IDENTIFIERS_EVIDENT, written_mark, marking);
    if (!bytes_equal_text(item->type, INQUIRY_TYPE) || !inquiry_read(&inquiry, item->text) || inquiry.about_text.size == 0) return;
    mark_put(marking, OBSERVABLE_TEXT, inquiry.about_text);
    /* a request may be about any text, so it is no error if the text names no person or identifier */
    (void)!particulars_of_text(inquiry.about_text, particular_mark, marking);
}

size_t ledger_values_count(const struct item *item) {
    struct marking marking = {0};
    item_mark(&marking, item);
    return marking.count;
}

static void frame_mark(struct marking *marking, struct bytes plain) {
    struct item item;
    struct bytes encoded;
    for (struct cursor walk = cursor_of(plain); block_frame_next(&walk, &encoded);)
        if (item_decode(&item, encoded) == OK) item_mark(marking, &item);
}

static uint64_t marks_put(struct buf *out, struct marking *marking) {
    pack_write_array(out, marking->count);
    buf_put(out, bytes_of_buf(marking->out));
    out->failed |= marking->out->failed || marking->failed;
    buf_free(marking->out);
    return marking->left_out;
}

uint64_t ledger_values_put(struct buf *out, const uint8_t salt[static DISCLOSURE_SALT_BYTES], const struct block *block) {
    struct buf marks = {0};
    struct marking marking = {.salt = salt, .out = &marks};
    for (size_t i = 0; i < block_frame_count(block); i++) frame_mark(&marking, block_frame_plain(block, i));
    return marks_put(out, &marking);
}

uint64_t ledger_values_of_frame(struct buf *out, const uint8_t salt[static DISCLOSURE_SALT_BYTES], struct bytes plain) {
    struct buf marks = {0};
    struct marking marking = {.salt = salt, .out = &marks};
    frame_mark(&marking, plain);
    return marks_put(out, &marking);
}
