#define _GNU_SOURCE /* makes the C library declare memmem */
#include "node/formats/stix/restated.h"

#include "node/formats/markings/markrefs.h"
#include "node/formats/json/json_equal.h"

#include <string.h>
#include <strings.h>

/* The keys of timestamps that a conversion to STIX sets to the time of the conversion if the source gives none; they then equal
   `created`. */
static const char *const moments[] = {"\"valid_from\"", "\"first_observed\"", "\"last_observed\""};
#define MOMENTS countof(moments)

/* JSON members that are ignored when two texts converted from a MISP event are compared: those that a MISP export writes for every
   event, and those that change whenever any part of the event does. Such texts (misp_put.c) use these keys for nothing else.
   A correction's reason is not carried into later versions. */
static const struct {
    /* the key and the value, as JSON, of a member that is ignored when two objects are compared; a null value matches any value */
    const char *key, *value;
} passing[] = {
    {"\"modified\"", NULL}, {"\"timestamp\"", NULL},          {"\"orgc\"", NULL},        {"\"orgc_uuid\"", NULL},
    {"\"tags\"", NULL},     {"\"threat_level_id\"", "\"4\""}, {"\"analysis\"", "\"2\""}, {"\"x_comity_correction\"", NULL},
};

/* Members that earlier releases did not write (misp_context.h). They are ignored too, but restated_same_context compares them. */
static const char *const contexts[] = {"\"galaxy_clusters\":[", "\"object_references\":[", "\"repeated_tags\":[",
                                       "\"object_details\":{"};
#define CONTEXTS countof(contexts)

/* Returns the offset after the string that begins at `at`. */
static size_t string_end(struct bytes text, size_t at) {
    for (at++; at < text.size && text.data[at] != '"'; at++)
        if (text.data[at] == '\\') at++;
    return at < text.size ? at + 1 : text.size;
}

/* Returns the offset after the string or number at `at`; other values are not handled. */
static size_t scalar_end(struct bytes text, size_t at) {
    if (at < text.size && text.data[at] == '"') return string_end(text, at);
    while (at < text.size && text.data[at] >= '0' && text.data[at] <= '9') at++;
    return at;
}

/* Returns the offset after the flat object, or the list of such, whose key stands at `at`, if it is one of `contexts`; else 0. */
static size_t context_end(struct bytes text, size_t at) {
    for (size_t i = 0; i < CONTEXTS; i++) {
        const size_t size = strlen(contexts[i]);
        if (text.size - at <= size || text.data[at + 1] != (uint8_t)contexts[i][1] ||
            memcmp(text.data + at, contexts[i], size) != 0)
            continue;
        const uint8_t closing = contexts[i][size - 1] == '[' ? ']' : '}';
        for (at += size; at < text.size && text.data[at] != closing;) at = text.data[at] == '"' ? string_end(text, at) : at + 1;
        return at < text.size ? at + 1 : at;
    }
    return 0;
}

static bool is(struct bytes text, size_t from, size_t to, const char *what) {
    return strlen(what) == to - from && memcmp(text.data + from, what, to - from) == 0;
}

/* The value of `created`, with its quotes; empty: there is none. */
static struct bytes created_of(struct bytes text) {
    static const char key[] = "\"created\":";
    const uint8_t *at = text.size > 0 ? memmem(text.data, text.size, key, sizeof key - 1) : NULL;
    if (!at) return bytes_of(text.data, 0);
    size_t from = (size_t)(at - text.data) + sizeof key - 1;
    return bytes_of(text.data + from, scalar_end(text, from) - from);
}

static bool passes(struct bytes text, struct bytes created, size_t key, size_t colon, size_t end) {
    if (is(text, key, colon, "\"created\"")) return true;
    for (size_t i = 0; i < MOMENTS; i++)
        if (is(text, key, colon, moments[i])) return bytes_equal(bytes_of(text.data + colon + 1, end - colon - 1), created);
    for (size_t i = 0; i < countof(passing); i++)
        if (is(text, key, colon, passing[i].key)) return !passing[i].value || is(text, colon + 1, end, passing[i].value);
    return false;
}

/* True if the JSON string from `at` to `end`, with its quotes, is an entry of `labels` that is a marking, such as "tlp:green". */
static bool is_marking(struct bytes text, size_t at, size_t end) {
    for (at++; at < end && text.data[at] == ' ';) at++;
    const char *label = (const char *)text.data + at;
    return end - at > 5 && (strncasecmp(label, "tlp:", 4) == 0 || strncasecmp(label, "pap:", 4) == 0);
}

/* Appends the list of labels that begins at `at`, without markings. Returns the offset after its closing bracket. */
static size_t labels_put(struct buf *out, struct bytes text, size_t at, bool *any) {
    while (at < text.size && text.data[at] == '"') {
        size_t end = string_end(text, at);
        if (!is_marking(text, at, end)) {
            if (*any) buf_put_u8(out, ',');
            buf_put(out, bytes_of(text.data + at, end - at));
            *any = true;
        }
        at = end < text.size && text.data[end] == ',' ? end + 1 : end;
    }
    return at < text.size ? at + 1 : at;
}

/* Keeps the JSON valid after a member of `text` was not copied to `out`: drops the comma before the member, or the one after it if
   it was the first. Returns the offset at which copying goes on. */
static size_t comma_drop(struct buf *out, struct bytes text, size_t at) {
    if (out->size > 0 && out->data[out->size - 1] == ',')
        out->size--;
    else if (at < text.size && text.data[at] == ',')
        at++;
    return at;
}

/* Appends an object's text that was made from a MISP event, without the members that change although the object does not, such as
   timestamps (listed in `passing`). */
static void lasting_put(struct buf *out, struct bytes text) {
    static const char labels[] = "\"labels\":[";
    struct bytes created = created_of(text);
    size_t from = 0, at = 0;
    while (at < text.size && !out->failed) {
        if (text.data[at] != '"') {
            at++;
            continue;
        }
        size_t colon = string_end(text, at), end = colon < text.size && text.data[colon] == ':' ? scalar_end(text, colon + 1) : 0;
        bool list = text.size - at > sizeof labels && memcmp(text.data + at, labels, sizeof labels - 1) == 0, any = false;
        const size_t context = context_end(text, at);
        if (context > 0) end = context;
        if (!list && context == 0 && !(end > 0 && passes(text, created, at, colon, end))) {
            at = colon;
            continue;
        }
        buf_put(out, bytes_of(text.data + from, at - from));
        size_t before = out->size;
        if (list) {
            buf_put_text(out, labels);
            end = labels_put(out, text, at + sizeof labels - 1, &any);
            buf_put_u8(out, ']');
        }
        if (!any && !out->failed) out->size = before;
        from = at = any ? end : comma_drop(out, text, end);
    }
    if (from < text.size) buf_put(out, bytes_of(text.data + from, text.size - from));
}

static void plain_put(struct buf *out, struct bytes text, bool converted) {
    SCOPED struct buf unlabelled = {0};
    if (!converted) {
        markrefs_strip(out, text);
        return;
    }
    markrefs_strip(&unlabelled, text);
    lasting_put(out, bytes_of_buf(&unlabelled));
    out->failed |= unlabelled.failed;
}

void restated_plain(struct buf *out, struct bytes text) { plain_put(out, text, true); }

/* Returns the key, with its quotes, of the JSON member whose string value contains offset `at`. Empty if `at` is not within a
   timestamp's length of the start of such a value. */
static struct bytes key_before(struct bytes text, size_t at) {
    size_t quote = at, end;
    while (quote > 0 && at - quote < 32 && text.data[quote - 1] != '"') quote--;
    if (quote < 3 || text.data[quote - 1] != '"' || text.data[quote - 2] != ':') return bytes_of(text.data, 0);
    end = quote - 2;
    for (quote = end - 1; quote > 0 && text.data[quote - 1] != '"';) quote--;
    return quote > 0 ? bytes_of(text.data + quote - 1, end - quote + 1) : bytes_of(text.data, 0);
}

/* Fast path for comparing two versions' texts: true if they differ only in `created`, `modified`, and the timestamps copied from
   these. Almost all texts with equal content differ only so. */
static bool same_but_moments(struct bytes a, struct bytes b) {
    struct bytes created_a = bytes_of(NULL, 0), created_b = created_a;
    if (a.size != b.size) return false;
    for (size_t i = 0; i < a.size; i++) {
        if (a.data[i] == b.data[i]) continue;
        struct bytes key = key_before(a, i), key_b = key_before(b, i);
        if (key.size == 0 || !bytes_equal(key, key_b)) return false;
        size_t from = (size_t)(key.data - a.data) + key.size + 1, end = string_end(a, from);
        if (end != string_end(b, from)) return false;
        if (created_a.size == 0) {
            created_a = created_of(a);
            created_b = created_of(b);
        }
        if (!bytes_equal_text(key, "\"modified\"") &&
            !(passes(a, created_a, from - 1 - key.size, from - 1, end) && passes(b, created_b, from - 1 - key.size, from - 1, end)))
            return false;
        i = end - 1;
    }
    return true;
}

bool restated_same(struct bytes a, struct bytes b, bool converted) {
    SCOPED struct buf plain_a = {0}, plain_b = {0};
    if (bytes_equal(a, b) || (converted && same_but_moments(a, b))) return true;
    plain_put(&plain_a, a, converted);
    plain_put(&plain_b, b, converted);
    bool same = !plain_a.failed && !plain_b.failed && bytes_equal(bytes_of_buf(&plain_a), bytes_of_buf(&plain_b));
    if (!same && !plain_a.failed && !plain_b.failed && !converted)
        same = json_equal(bytes_of_buf(&plain_a), bytes_of_buf(&plain_b));
    return same;
}

/* The strings in the list `labels`; empty: there is none. */
static struct bytes labels_of(struct bytes text) {
    static const char key[] = "\"labels\":[";
    const uint8_t *at = text.size > 0 ? memmem(text.data, text.size, key, sizeof key - 1) : NULL;
    const size_t from = at ? (size_t)(at - text.data) + sizeof key - 1 : text.size;
    size_t end = from;
    while (end < text.size && text.data[end] != ']') end = text.data[end] == '"' ? string_end(text, end) : end + 1;
    return bytes_of(text.data + from, end - from);
}

bool restated_same_tags(struct bytes a, struct bytes b) { return bytes_equal(labels_of(a), labels_of(b)); }

static struct bytes context_of(struct bytes text, const char *key) {
    const uint8_t *at = text.size > 0 ? memmem(text.data, text.size, key, strlen(key)) : NULL;
    const size_t from = at ? (size_t)(at - text.data) : 0, end = at ? context_end(text, from) : 0;
    return bytes_of(at, end > from ? end - from : 0);
}

bool restated_same_context(struct bytes a, struct bytes b) {
    for (size_t i = 0; i < CONTEXTS; i++)
        if (!bytes_equal(context_of(a, contexts[i]), context_of(b, contexts[i]))) return false;
    return true;
}

/* Appends the text without the value of `valid_until`. */
static void endless_put(struct buf *out, struct bytes text) {
    static const char key[] = "\"valid_until\":";
    const uint8_t *at = text.size > 0 ? memmem(text.data, text.size, key, sizeof key - 1) : NULL;
    const size_t from = at ? (size_t)(at - text.data) + sizeof key - 1 : text.size, end = scalar_end(text, from);
    buf_put_raw(out, text.data, from);
    if (at) buf_put_u8(out, '0');
    buf_put_raw(out, text.data + end, text.size - end);
}

void restated_plain_but_end(struct buf *out, struct bytes text) {
    SCOPED struct buf endless = {0};
    endless_put(&endless, text);
    restated_plain(out, bytes_of_buf(&endless));
    out->failed |= endless.failed;
}

bool restated_same_but_end(struct bytes a, struct bytes b) {
    SCOPED struct buf plain_a = {0}, plain_b = {0};
    endless_put(&plain_a, a);
    endless_put(&plain_b, b);
    return !plain_a.failed && !plain_b.failed && restated_same(bytes_of_buf(&plain_a), bytes_of_buf(&plain_b), true);
}

void restated_begin(uint8_t *text, size_t size, struct bytes before) {
    struct bytes now = created_of(bytes_of(text, size)), first = created_of(before);
    if (now.size != first.size || now.size < 3) return;
    uint8_t made[40];
    size_t length = now.size;
    if (length > sizeof made) return;
    memcpy(made, now.data, length);
    for (uint8_t *at = text; (at = memmem(at, (size_t)(text + size - at), made, length)); at += length) {
        struct bytes key = key_before(bytes_of(text, size), (size_t)(at - text) + 1);
        if (bytes_equal_text(key, "\"created\"") || bytes_equal_text(key, "\"valid_from\"")) memcpy(at, first.data, length);
    }
}
