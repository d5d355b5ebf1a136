#define _GNU_SOURCE /* makes the C library declare memmem and memrchr */
#include "node/formats/values/search_key.h"

#include "node/formats/text/term.h"
#include "node/formats/values/url_form.h"
#include "node/base/texts.h"

#include <string.h>

static struct bytes lowered(struct bytes text, uint8_t *room) {
    const struct bytes lower = bytes_lowered(room, text);
    return bytes_equal(lower, text) ? text : lower;
}

/* Abbreviates the hive: "hkey_local_machine\\..." becomes "hklm\\...". */
static struct bytes hive_cut(struct bytes text, uint8_t *room) {
    static const struct {
        const char *full, *usual;
    } hives[] = {{"hkey_local_machine\\", "hklm"},
                 {"hkey_current_user\\", "hkcu"},
                 {"hkey_classes_root\\", "hkcr"},
                 {"hkey_users\\", "hku"},
                 {"hkey_current_config\\", "hkcc"}};
    for (size_t i = 0; text.size > 5 && text.data[4] == '_' && i < countof(hives); i++) {
        size_t full = strlen(hives[i].full), usual = strlen(hives[i].usual);
        if (text.size < full || memcmp(text.data, hives[i].full, full) != 0) continue;
        /* size of the Windows registry key without its hive (such as HKEY_USERS), from the first backslash on */
        size_t rest = text.size - full + 1;
        memmove(room + usual, text.data + full - 1, rest);
        memcpy(room, hives[i].usual, usual);
        return bytes_of(room, usual + rest);
    }
    return text;
}

static struct bytes url_form_sent(struct bytes url, uint8_t *room) {
    const uint8_t *end = url.data + url.size, *host = memmem(url.data, url.size, "://", 3);
    if (!host) return url;
    host += 3;
    const uint8_t *fragment = memchr(host, '#', (size_t)(end - host)), *path = host;
    if (fragment) end = fragment;
    while (path < end && *path != '/' && *path != '?') path++;
    const uint8_t *user = memrchr(host, '@', (size_t)(path - host));
    if (!user) return bytes_of(url.data, (size_t)(end - url.data));
    size_t front = (size_t)(host - url.data), rest = (size_t)(end - user) - 1;
    memmove(room, url.data, front);
    memmove(room + front, user + 1, rest);
    return bytes_of(room, front + rest);
}

static struct bytes text_key(struct bytes text, uint8_t *room) {
    struct identifier identifier;
    return identifier_evident(&identifier, text) ? identifier_term(&identifier, (char *)room) : hive_cut(lowered(text, room), room);
}

struct observable search_key_for_hits(struct observable value, uint8_t room[static ITEM_VALUE_BYTES_MAX]) {
    if (value.value.size > ITEM_VALUE_BYTES_MAX) return value;
    if (value.kind == OBSERVABLE_EMAIL) value.value = lowered(value.value, room);
    if (value.kind == OBSERVABLE_TEXT) value.value = text_key(value.value, room);
    if (value.kind == OBSERVABLE_URL) value.value = url_form_sent(value.value, room);
    return value;
}

struct observable search_key_of(struct observable value, uint8_t room[static ITEM_VALUE_BYTES_MAX]) {
    if (value.kind != OBSERVABLE_URL) return search_key_for_hits(value, room);
    struct url_comparable url; /* its 6 KB are zeroed here */
    if (!url_comparable(&url, value.value)) return search_key_for_hits(value, room);
    url_fold(&url);
    if (url.text.size > ITEM_VALUE_BYTES_MAX) return search_key_for_hits(value, room);
    if (!bytes_equal(url.text, value.value)) value.value = bytes_of(memcpy(room, url.text.data, url.text.size), url.text.size);
    return value;
}

/* Has the link blanks, or escapes in its host? It is then no URL to this program, and yet to a browser. */
static bool is_odd_link(struct bytes link) {
    size_t at = strlen("http://");
    while (at < link.size && link.data[at] != '%' && (link.data[at] != '/' || at == strlen("http://"))) at++;
    return (at < link.size && link.data[at] == '%') || memchr(link.data, ' ', link.size);
}

bool search_key_implied(struct observable *out, struct observable value, uint8_t room[static ITEM_VALUE_BYTES_MAX]) {
    if (value.kind != OBSERVABLE_TEXT && value.kind != OBSERVABLE_URL) return false;
    const bool web = bytes_begins_any_case(value.value, "http://") || bytes_begins_any_case(value.value, "https://");
    if (value.kind == OBSERVABLE_TEXT && web && is_odd_link(value.value)) {
        *out = search_key_of((struct observable){OBSERVABLE_URL, value.value}, room);
        return observable_valid(*out);
    }
    if (value.kind != OBSERVABLE_URL || web) return false;
    struct url_comparable form;
    if (!url_comparable(&form, value.value) || !form.server) return false;
    memcpy(room, form.site.value.data, form.site.value.size);
    *out = (struct observable){form.site.kind, bytes_of(room, form.site.value.size)};
    /* In s3://bucket/key and the like, no machine is named. */
    return observable_valid(*out) && (out->kind != OBSERVABLE_DOMAIN || memchr(room, '.', out->value.size));
}

bool search_key_implies(struct observable held, struct observable asked) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    struct observable implied;
    return held.kind != asked.kind && search_key_implied(&implied, held, room) && implied.kind == asked.kind &&
           bytes_equal(implied.value, asked.value);
}

bool search_key_matches(struct observable held, struct observable asked) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    if (held.kind != asked.kind) return false;
    if (held.kind == OBSERVABLE_TEXT && term_spelled(asked.value, held.value)) return true;
    return bytes_equal(held.value, asked.value) || bytes_equal(search_key_of(held, room).value, asked.value);
}

struct observable search_key_for_identity(struct observable value, uint8_t room[static ITEM_VALUE_BYTES_MAX]) {
    return value.kind == OBSERVABLE_URL ? value : search_key_of(value, room);
}

bool search_key_equal(struct observable a, struct observable b) {
    uint8_t room[ITEM_VALUE_BYTES_MAX], other[ITEM_VALUE_BYTES_MAX];
    return a.kind == b.kind && bytes_equal(search_key_for_identity(a, room).value, search_key_for_identity(b, other).value);
}
