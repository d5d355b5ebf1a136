#include "node/identity/keyref.h"

#include <stdio.h>
#include <string.h>

#define FIRST_LINE "comity key in a PKCS#11 token, 1\n"

static const char *const kinds[] = {[KEYFILE_NODE] = "node", [KEYFILE_ROOT] = "root", [KEYFILE_OPS] = "ops"};

bool keyref_is(struct bytes file) {
    return file.size >= sizeof FIRST_LINE - 1 && memcmp(file.data, FIRST_LINE, sizeof FIRST_LINE - 1) == 0;
}

enum err keyref_write(struct buf *out, const struct keyref *keyref) {
    char agency[2 * AGENCY_ID_BYTES + 1], key[2 * SIGN_PUBLIC_BYTES + 1];
    hex_encode(agency, bytes_of(keyref->agency_id, AGENCY_ID_BYTES));
    hex_encode(key, bytes_of(keyref->public_key, SIGN_PUBLIC_BYTES));
    buf_put_format(out, FIRST_LINE "kind %s\nagency %s\nkey %s\nurl %s\n", kinds[keyref->kind], agency, key, keyref->url);
    return buf_result(out);
}

/* Reads the next line of a key reference file if that line has the field name `name`, and returns the field's value; otherwise
   empty. */
static struct bytes line_take(struct cursor *cursor, const char *name) {
    const size_t size = strlen(name);
    const uint8_t *end = cursor->left > 0 ? memchr(cursor->at, '\n', cursor->left) : NULL;
    if (!end) return bytes_of(NULL, 0);
    struct bytes line = cursor_take(cursor, (size_t)(end - cursor->at));
    cursor_u8(cursor);
    if (line.size <= size || memcmp(line.data, name, size) != 0 || line.data[size] != ' ') return bytes_of(NULL, 0);
    return bytes_of(line.data + size + 1, line.size - size - 1);
}

enum err keyref_read(struct keyref *out, struct bytes file) {
    *out = (struct keyref){0};
    if (!keyref_is(file)) return ERR_FORMAT;
    struct cursor cursor = cursor_of(file);
    cursor_take(&cursor, sizeof FIRST_LINE - 1);
    struct bytes kind = line_take(&cursor, "kind");
    for (unsigned i = KEYFILE_NODE; i <= KEYFILE_OPS; i++)
        if (bytes_equal(kind, bytes_of_text(kinds[i]))) out->kind = (enum keyfile_kind)i;
    struct bytes agency = line_take(&cursor, "agency"), key = line_take(&cursor, "key"), url = line_take(&cursor, "url");
    if (out->kind == 0 || !hex_decode(out->agency_id, AGENCY_ID_BYTES, agency) ||
        !hex_decode(out->public_key, SIGN_PUBLIC_BYTES, key) || url.size == 0 || url.size >= sizeof out->url ||
        memchr(url.data, 0, url.size) || cursor.left > 0)
        return ERR_FORMAT;
    memcpy(out->url, url.data, url.size);
    return pkcs11_url_problem(out->url) ? ERR_SYNTAX : OK;
}
