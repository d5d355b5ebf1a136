#include "node/formats/stix/file_words.h"

#include "node/base/hashtable.h"
#include "node/base/texts.h"
#include "node/formats/json/document_map.h"
#include "node/formats/stix/named.h"
#include "node/formats/values/observable.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <zstd.h>

#define WORDS_KEY         "x_comity_words"
#define BEGINNING         "{\"" WORDS_KEY "\":\""
#define SHARE_BYTES_MAX   (16u << 20) /* unpacked, of one part */
#define PROSE_BYTES_MAX   (8u << 20)  /* a longer text is a log or a list, whose lines are not wrapped */
#define NAME_BYTES_MAX    512
#define NAME_WORDS_JOINED 8

struct collecting {
    struct buf *out;
    struct hashtable seen;
};

static void on_named(void *context, struct observable name) {
    struct collecting *words = context;
    const size_t start = words->out->size;
    if (name.kind == 0) return;
    observable_text(words->out, name);
    buf_put_u8(words->out, '\n');
    if (words->out->failed) return;
    const enum err err = hashtable_note(&words->seen, hashtable_hash(bytes_of(words->out->data + start, words->out->size - start)));
    if (err == ERR_EXISTS) words->out->size = start;
}

static void words_find(struct buf *out, struct bytes text, typeof(named_in_text) *find) {
    struct collecting words = {.out = out};
    struct naming naming = {.visit = on_named, .context = &words};
    find(&naming, text);
    out->failed |= naming_end(&naming) != OK;
    hashtable_free(&words.seen);
}

void file_words_find(struct buf *out, struct bytes text) {
    if (text.size > 0) words_find(out, text, text.size <= PROSE_BYTES_MAX ? named_in_prose : named_in_text);
}

static bool parts_name(struct bytes name, size_t at) { return at == name.size || strchr("._-+ /\\()[],=", name.data[at]); }

/* Tries each run of the name's words: as it is, and with dots, for which tools write "198-51-100-77" or "evil_example". */
void file_words_of_name(struct buf *out, struct bytes name) {
    SCOPED struct buf runs = {0};
    if (name.size > NAME_BYTES_MAX) name = bytes_of(name.data + name.size - NAME_BYTES_MAX, NAME_BYTES_MAX);
    for (size_t start = 0; start < name.size; start++) {
        if (parts_name(name, start) || (start > 0 && !parts_name(name, start - 1))) continue;
        for (size_t end = start + 1, words = 0; end <= name.size && words < NAME_WORDS_JOINED; end++) {
            if (!parts_name(name, end)) continue;
            words++;
            buf_put_raw(&runs, name.data + start, end - start);
            buf_put_u8(&runs, ' ');
            for (size_t at = start; at < end; at++) buf_put_u8(&runs, strchr("_-", name.data[at]) ? '.' : name.data[at]);
            buf_put_u8(&runs, '\n');
        }
    }
    words_find(out, bytes_of_buf(&runs), named_in_text);
    out->failed |= runs.failed;
}

static size_t share_start(struct bytes words, size_t index, size_t count) {
    size_t at = index == count ? words.size : words.size / count * index;
    while (at > 0 && words.data[at - 1] != '\n') at--;
    return at;
}

void file_words_put(struct json_out *json, struct bytes words, size_t index, size_t count) {
    const size_t start = share_start(words, index, count), size = share_start(words, index + 1, count) - start;
    if (size == 0) json_out_keys(json, KEY(WORDS_KEY, ""));
    if (size == 0) return;
    const size_t room = ZSTD_compressBound(size), text_room = sodium_base64_ENCODED_LEN(room, sodium_base64_VARIANT_ORIGINAL);
    uint8_t *packed = malloc(room + text_room);
    const size_t used = packed ? ZSTD_compress(packed, room, words.data + start, size, 1) : 0;
    if (packed && !ZSTD_isError(used)) {
        const char *text = sodium_bin2base64((char *)packed + room, text_room, packed, used, sodium_base64_VARIANT_ORIGINAL);
        json_out_keys(json, KEY(WORDS_KEY, text));
    } else {
        json->out->failed = true;
    }
    free(packed);
}

void file_words_add(struct buf *out, struct bytes text, struct bytes words) {
    struct json_out json = json_out_of(out);
    if (words.size > 0 && bytes_begins(text, "{")) {
        json_out_object(&json);
        file_words_put(&json, words, 0, 1);
        buf_put_u8(out, ',');
        text = bytes_of(text.data + 1, text.size - 1);
    }
    buf_put(out, text);
}

bool file_words_in(struct bytes text) { return bytes_begins(text, BEGINNING); }

static enum err words_unpack(struct buf *words, struct buf *room, struct bytes base64) {
    size_t size = 0;
    buf_clear(room);
    uint8_t *packed = buf_grow(room, base64.size + 1);
    if (!packed) return ERR_MEMORY;
    if (sodium_base642bin(packed, base64.size, (const char *)base64.data, base64.size, NULL, &size, NULL,
                          sodium_base64_VARIANT_ORIGINAL) != 0)
        return ERR_FORMAT;
    const unsigned long long claimed = ZSTD_getFrameContentSize(packed, size);
    if (claimed == 0 || claimed > SHARE_BYTES_MAX) return ERR_FORMAT;
    uint8_t *place = buf_grow(words, (size_t)claimed);
    return !place ? ERR_MEMORY : ZSTD_decompress(place, (size_t)claimed, packed, size) == claimed ? OK : ERR_FORMAT;
}

/* Most items are too short for it, or begin with another type, and are not decoded. */
static bool may_be_artifact(struct bytes encoded) {
    static const char type[] = "\xa8"
                               "artifact";
    return encoded.size > 2 + strlen(type) && memcmp(encoded.data + 2, type, strlen(type)) == 0;
}

enum err file_words_take(struct bytes *encoded, struct buf *room, struct buf *words) {
    const size_t skip = strlen(BEGINNING);
    buf_clear(words);
    if (!may_be_artifact(*encoded)) return OK;
    struct item item; /* its 24 KB are zeroed here */
    SCOPED struct buf text = {0};
    if (item_decode(&item, *encoded) != OK || !file_words_in(item.text)) return OK;
    const uint8_t *const start = item.text.data + skip, *const end = item.text.data + item.text.size;
    const uint8_t *quote = memchr(start, '"', (size_t)(end - start));
    if (!quote || end - quote < 3 || quote[1] != ',') return ERR_FORMAT;
    enum err err = quote == start ? OK : words_unpack(words, room, bytes_of(start, (size_t)(quote - start)));
    buf_put_u8(&text, '{');
    buf_put_raw(&text, quote + 2, (size_t)(end - quote - 2));
    item.text = bytes_of_buf(&text);
    buf_clear(room);
    if (err == OK) err = text.failed ? ERR_MEMORY : item_encode(room, &item);
    if (err == OK) *encoded = bytes_of_buf(room);
    return err;
}
