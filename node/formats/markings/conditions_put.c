#include "node/formats/markings/conditions.h"

#include "node/formats/json/jsonwalk.h"
#include "node/formats/markings/stixmarks.h"
#include "node/formats/json/jsonpick.h"

#include <stdlib.h>
#include <string.h>

/* Locates the object's top-level "extensions" in its text. */
struct looking {
    struct bytes text;
    unsigned depth;
    size_t inside; /* offset after the opening brace of "extensions"; 0: the object has no such member */
};

static void on_open(void *context, bool object) {
    (void)object;
    ((struct looking *)context)->depth++;
}
static void on_close(void *context, bool object) {
    (void)object;
    ((struct looking *)context)->depth--;
}
static void on_string(void *context, struct bytes value) {
    (void)context;
    (void)value;
}
static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    (void)context;
    (void)scalar;
    (void)number;
}

static void on_key(void *context, struct bytes key) {
    struct looking *looking = context;
    if (looking->depth != 1 || !bytes_equal_text(key, "extensions") || !jsonwalk_borrowed(looking->text, key)) return;
    const uint8_t *brace = memchr(key.data, '{', looking->text.size - (size_t)(key.data - looking->text.data));
    looking->inside = brace ? (size_t)(brace - looking->text.data) + 1 : 0;
}

static size_t extensions_find(struct bytes text) {
    static const struct jsonwalk_events events = {
        .open = on_open, .close = on_close, .key = on_key, .string = on_string, .scalar = on_scalar};
    struct looking looking = {.text = text};
    struct jsonwalk_fault fault;
    if (!jsonpick_exists(text, "extensions")) return 0;
    struct jsonwalk *walk = jsonwalk_new(&events);
    if (!walk || jsonwalk_run(walk, text, &looking, &fault) != OK) looking.inside = 0;
    jsonwalk_free(walk);
    return looking.inside;
}

/* Appends the JSON object of Comity's STIX extension for these marks; false if the marks have no conditions of use that belong in
   it. */
static bool extension_write(struct buf *out, struct bytes encoded) {
    struct marks *marks = malloc(sizeof *marks); /* on the heap, because the struct is large */
    const bool says = marks && marks_decode(marks, encoded) == OK && conditions_extension(out, marks);
    out->failed |= !marks;
    free(marks);
    return says;
}

void conditions_put(struct buf *out, size_t start, struct bytes encoded) {
    static const char name[] = "\"" STIXMARKS_EXTENSION "\":";
    if (encoded.size == 0 || out->failed || out->size < start + 2 || out->data[out->size - 1] != '}') return;
    struct bytes text = bytes_of(out->data + start, out->size - start);
    /* add nothing if the author's JSON text already has Comity's extension with the conditions of use */
    if (jsonpick_exists(text, "extensions." STIXMARKS_EXTENSION)) return;
    struct buf extension = {0}, rest = {0};
    if (!extension_write(&extension, encoded)) {
        out->failed |= extension.failed;
        buf_free(&extension);
        return;
    }
    size_t inside = extensions_find(text);
    buf_put(&rest, bytes_of(text.data + inside, inside ? text.size - inside : 0));
    out->size = inside ? start + inside : out->size - 1;
    if (!inside) buf_put_text(out, out->data[out->size - 1] == '{' ? "\"extensions\":{" : ",\"extensions\":{");
    buf_put_text(out, name);
    buf_put(out, bytes_of_buf(&extension));
    if (inside && rest.data[0] != '}') buf_put_u8(out, ',');
    if (inside)
        buf_put(out, bytes_of_buf(&rest));
    else
        buf_put_text(out, "}}");
    out->failed |= extension.failed || rest.failed;
    buf_free(&extension);
    buf_free(&rest);
}
