#include "node/formats/stix/value_kind.h"

#include "node/formats/stix/particulars.h"
#include "node/formats/text/blanks.h"

#include <string.h>

#define HANDLE_BYTES_MIN 4
#define HANDLE_BYTES_MAX 65

bool value_kind_handle(char out[static IDENTIFIER_BYTES], struct bytes text) {
    if (text.size < HANDLE_BYTES_MIN || text.size > HANDLE_BYTES_MAX || text.data[0] != '@') return false;
    out[0] = '@';
    for (size_t i = 1; i < text.size; i++) {
        const uint8_t byte = text.data[i];
        const bool letter = (byte | 32) >= 'a' && (byte | 32) <= 'z';
        if (!letter && byte != '_' && (byte < '0' || byte > '9')) return false;
        out[i] = (char)(letter ? byte | 32 : byte);
    }
    out[text.size] = 0;
    return true;
}

const char *value_kind_read(char out[static IDENTIFIER_BYTES], struct bytes text) {
    struct identifier identifier, again;
    if (value_kind_handle(out, blanks_off(text))) return VALUE_KIND_HANDLE;
    if (!identifier_evident(&identifier, text) || !identifier_evident(&again, bytes_of_text(identifier.value))) return NULL;
    memcpy(out, identifier.value, IDENTIFIER_BYTES);
    return again.kind == identifier.kind ? identifier_kind_name(identifier.kind) : NULL;
}

const char *value_kind_of(struct observable value) {
    struct identifier identifier;
    if (value.kind != OBSERVABLE_TEXT) return "";
    if (value_kind_handle(identifier.value, value.value)) return VALUE_KIND_HANDLE;
    return identifier_evident(&identifier, value.value) ? identifier_kind_name(identifier.kind) : "";
}

static void declared_find(void *kind, const struct particular *particular) {
    if (particular->kind == PARTICULAR_IDENTIFIER) *(const char **)kind = identifier_kind_name(particular->identifier.kind);
}

const char *value_kind_of_item(const struct item *item) {
    const bool valued = bytes_equal_text(item->type, "indicator") || bytes_equal_text(item->type, "observed-data");
    if (!valued || item->observable_count != 1 || item->observables[0].kind != OBSERVABLE_TEXT) return "";
    const char *kind = value_kind_of(item->observables[0]);
    /* A number plate, or a telephone without its country, has its kind only in the object's text. */
    if (kind[0] == 0) (void)!particulars_of_item(item, declared_find, (void *)&kind);
    return kind;
}

const char *value_kind_of_title(struct bytes *title) {
    struct identifier identifier;
    const uint8_t *colon = title->size > 0 ? memchr(title->data, ':', title->size) : NULL;
    if (!colon || !identifier_evident(&identifier, *title)) return "";
    const char *kind = identifier_kind_name(identifier.kind);
    if (!bytes_equal_text(bytes_of(title->data, (size_t)(colon - title->data)), kind)) return "";
    *title = bytes_of(colon + 1, title->size - strlen(kind) - 1);
    return kind;
}
