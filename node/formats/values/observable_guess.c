/* Guesses the kind of a value, for searches and for the node's own lists. Implements the second half of observable.h. */
#include "node/formats/values/address.h"
#include "node/formats/values/reading.h"
#include "node/formats/values/search_key.h"
#include "node/formats/text/identifier.h"

#include <string.h>

enum err observable_of_list(struct observable *out, struct bytes text, struct arena *arena, const char **reason) {
    struct reading reading;
    enum err err = reading_value(&reading, OBSERVABLE_TEXT, READING_SEARCH, text, arena, reason);
    *out = reading.value;
    return err;
}

struct guesses {
    struct observable *out;
    size_t count;
    struct arena *arena;
};

static void add(struct guesses *guesses, struct observable value) {
    if (guesses->count >= OBSERVABLE_CANDIDATES_MAX - 1 || !observable_valid(value)) return; /* the text itself has its place */
    for (size_t i = 0; i < guesses->count; i++)
        if (guesses->out[i].kind == value.kind && bytes_equal(guesses->out[i].value, value.value)) return;
    guesses->out[guesses->count++] = value;
}

/* "http://name:80/path" of "http://name/path"; without `port` and with `root` off "http://name" of "http://name/". */
static void url_spelled(struct guesses *guesses, struct bytes url, size_t host_end, const char *port, bool root) {
    size_t port_size = strlen(port), rest = root ? url.size - host_end : 0;
    uint8_t *text = arena_take(guesses->arena, url.size + port_size);
    if (!text) return;
    memcpy(text, url.data, host_end);
    memcpy(text + host_end, port, port_size);
    if (rest > 0) memcpy(text + host_end + port_size, url.data + host_end, rest);
    add(guesses, (struct observable){OBSERVABLE_URL, bytes_of(text, host_end + port_size + rest)});
}

/* Form 1 kept the usual port, and the missing path. */
static void url_before(struct guesses *guesses, struct bytes url) {
    bool web = url.size > 8 && memcmp(url.data, "http://", 7) == 0, secure = url.size > 8 && memcmp(url.data, "https://", 8) == 0;
    size_t end = secure ? 8 : 7;
    if (!web && !secure) return;
    while (end < url.size && url.data[end] != '/') end++;
    bool port = end > 3 && memchr(url.data + 8, ':', end - 8) != NULL && url.data[end - 1] != ']', root = end + 1 == url.size;
    if (root) url_spelled(guesses, url, end, "", false);
    if (!port) url_spelled(guesses, url, end, secure ? ":443" : ":80", true);
    if (!port && root) url_spelled(guesses, url, end, secure ? ":443" : ":80", false);
}

static void address_before(struct guesses *guesses, struct bytes address) {
    uint8_t mapped[ADDRESS_IPV6_BYTES] = {[10] = 0xff, [11] = 0xff};
    memcpy(mapped + 12, address.data, 4);
    mapped[16] = (uint8_t)(96 + address.data[4]);
    add(guesses, (struct observable){OBSERVABLE_IPV6, arena_copy(guesses->arena, bytes_of(mapped, sizeof mapped))});
}

static void search_key_add(struct guesses *guesses, struct observable value) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    const struct observable sought = search_key_for_identity(value, room);
    if (!bytes_equal(sought.value, value.value))
        add(guesses, (struct observable){sought.kind, arena_copy(guesses->arena, sought.value)});
}

/* "*.name" asks for the name, under which lists store it. */
static void starred_add(struct guesses *guesses, struct bytes text) {
    struct reading reading;
    const char *reason;
    if (text.size > 2 && memcmp(text.data, "*.", 2) == 0 &&
        reading_value(&reading, OBSERVABLE_TEXT, READING_PUBLISH, text, guesses->arena, &reason) == OK)
        add(guesses, reading.value);
}

/* Adds the term of each identifier that the text may be. A "+" that the text lacks is not guessed: an erasure relies on the index,
   and must not reach another country's number. */
static void identifiers_add(struct guesses *guesses, struct bytes text) {
    struct identifier identifiers[IDENTIFIER_GUESSES_MAX];
    char room[IDENTIFIER_TERM_BYTES];
    const size_t count = identifier_guess(identifiers, text);
    for (size_t i = 0; i < count; i++)
        if (i == 0 || identifiers[i].kind != IDENTIFIER_PHONE)
            add(guesses, (struct observable){OBSERVABLE_TEXT, arena_copy(guesses->arena, identifier_term(&identifiers[i], room))});
}

size_t observable_guess_same(struct observable out[static OBSERVABLE_CANDIDATES_MAX], struct bytes text, struct arena *arena) {
    struct guesses guesses = {out, 0, arena};
    struct reading reading;
    const char *reason;
    while (text.size > 0 && text.data[0] <= ' ') text = bytes_of(text.data + 1, text.size - 1);
    while (text.size > 0 && text.data[text.size - 1] <= ' ') text.size--;
    starred_add(&guesses, text);
    if (reading_value(&reading, OBSERVABLE_TEXT, READING_SEARCH, text, arena, &reason) == OK) {
        struct observable value = reading.value;
        add(&guesses, value);
        search_key_add(&guesses, value);
        if (value.kind == OBSERVABLE_URL || value.kind == OBSERVABLE_IPV4) add(&guesses, reading.written);
        if (value.kind == OBSERVABLE_URL) url_before(&guesses, value.value);
        if (value.kind == OBSERVABLE_IPV4) address_before(&guesses, value.value);
    }
    if (text.size > 0 && text.size <= ITEM_VALUE_BYTES_MAX) search_key_add(&guesses, (struct observable){OBSERVABLE_TEXT, text});
    /* The first candidate is what the text looks like, so it stands before the identifiers that it may also be. */
    if (observable_normalise(&out[guesses.count], OBSERVABLE_TEXT, text, arena, &reason) != OK) return guesses.count;
    guesses.count++;
    if (out[0].kind == OBSERVABLE_TEXT) identifiers_add(&guesses, text);
    return guesses.count;
}

size_t observable_guess(struct observable out[static OBSERVABLE_CANDIDATES_MAX], struct bytes text, struct arena *arena) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    struct guesses guesses = {out, observable_guess_same(out, text, arena), arena};
    if (guesses.count == 0) return 0;
    struct observable url = out[0];
    if (url.kind == OBSERVABLE_URL) url = search_key_of(url, room);
    if (url.kind == OBSERVABLE_TEXT && !search_key_implied(&url, out[guesses.count - 1], room)) return guesses.count;
    if (url.kind == OBSERVABLE_URL && url.value.data == room)
        add(&guesses, (struct observable){url.kind, arena_copy(arena, url.value)});
    return guesses.count;
}

size_t observable_guess_named(struct observable out[static OBSERVABLE_CANDIDATES_MAX], struct bytes text, struct arena *arena) {
    const bool personal = text.size > 0 && (memchr(text.data, '#', text.size) || memchr(text.data, '@', text.size));
    return (personal ? observable_guess_same : observable_guess)(out, text, arena);
}
