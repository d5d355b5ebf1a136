/* Converts values observed in MISP to STIX observables. Implements the last part of misp_type.h. */
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/formats/misp/misp_type.h"
#include "node/formats/values/scoid.h"

#include <ctype.h>
#include <string.h>

/* Templates for converting MISP attribute types to STIX observables. An observable's id is derived from exactly these properties,
   so they are in the order of canonical JSON. Placeholders: $1 and $2 are the parts of the attribute's value as text, #1 is the
   value as a number, @1 as a registry key. */
static const struct {
    const char *name, *type, *properties;
} forms[] = {
    {"AS", "autonomous-system", "\"number\":#1"},
    {"github-username", "user-account", "\"account_login\":$1,\"account_type\":\"github\""},
    {"mac-address", "mac-addr", "\"value\":$1"},
    {"mutex", "mutex", "\"name\":$1"},
    {"regkey", "windows-registry-key", "\"key\":@1"},
    {"regkey|value", "windows-registry-key", "\"key\":@1,\"values\":[{\"data\":$2}]"},
    {"x509-fingerprint-md5", "x509-certificate", "\"hashes\":{\"MD5\":$1}"},
    {"x509-fingerprint-sha1", "x509-certificate", "\"hashes\":{\"SHA-1\":$1}"},
    {"x509-fingerprint-sha256", "x509-certificate", "\"hashes\":{\"SHA-256\":$1}"},
};

static void put_start(struct json_out *json, const char *type, const char *id) {
    json_out_object(json);
    json_out_keys(json, KEY("type", type), KEY("id", id));
}

/* STIX requires the full name of a registry hive, wherever it stands, as in "(HKLM|HKCU)\Software". */
static void hive_put(struct buf *out, struct bytes key) {
    static const struct {
        const char *usual, *full;
    } hives[] = {{"HKLM", "HKEY_LOCAL_MACHINE"},
                 {"HKCU", "HKEY_CURRENT_USER"},
                 {"HKCR", "HKEY_CLASSES_ROOT"},
                 {"HKU", "HKEY_USERS"},
                 {"HKCC", "HKEY_CURRENT_CONFIG"}};
    for (size_t at = 0, end; at < key.size; at = end) {
        for (end = at; end < key.size && isalnum(key.data[end]);) end++;
        end += end == at;
        struct bytes word = bytes_of(key.data + at, end - at);
        for (size_t i = 0; i < countof(hives); i++)
            if (bytes_equal_text(word, hives[i].usual)) word = bytes_of_text(hives[i].full);
        buf_put(out, word);
    }
}

static void properties_put(struct buf *out, const char *form, const struct misp_value *value) {
    for (const char *at = form; *at; at++) {
        struct json_out json = json_out_of(out);
        struct buf key = {0};
        if (!strchr("$#@", *at)) {
            buf_put_u8(out, (uint8_t)*at);
            continue;
        }
        struct bytes part = value->parts[at[1] - '1'];
        if (*at == '@') {
            hive_put(&key, part);
            part = bytes_of_buf(&key);
        }
        if (*at++ == '#')
            buf_put(out, part);
        else
            json_out_string(&json, part);
        buf_free(&key);
    }
}

static bool put_form(struct json_out *json, const char *name, const struct misp_value *value) {
    size_t i = 0;
    while (i < countof(forms) && strcmp(forms[i].name, name) != 0) i++;
    if (i == countof(forms)) return false;
    char id[SCOID_BYTES_MAX] = "";
    SCOPED struct buf properties = {0};
    properties_put(&properties, forms[i].properties, value);
    if (!scoid_properties(id, forms[i].type, bytes_of_buf(&properties))) json->out->failed = true;
    json_out_key(json, "0");
    put_start(json, forms[i].type, id);
    buf_put_u8(json->out, ',');
    buf_put(json->out, bytes_of_buf(&properties));
    json_out_object_end(json);
    return true;
}

static void put_file(struct json_out *json, struct bytes name, struct bytes algorithm, struct bytes hash) {
    char id[SCOID_BYTES_MAX] = "", called[32] = "";
    const char *known = algorithm.size > 0 && algorithm.size < sizeof called ? called : NULL;
    if (known) memcpy(called, algorithm.data, algorithm.size);
    if (!scoid_file(id, name, known, hash)) json->out->failed = true;
    json_out_key(json, "0");
    put_start(json, "file", id);
    if (name.size > 0) {
        json_out_keys(json, KEY("name", name));
    }
    if (known) {
        json_out_key(json, "hashes");
        json_out_map(json, KEY(known, hash));
    }
    json_out_object_end(json);
}

static bool put_value(struct json_out *json, size_t number, struct observable value) {
    static const char *const types[] = {[OBSERVABLE_IPV4] = "ipv4-addr",
                                        [OBSERVABLE_IPV6] = "ipv6-addr",
                                        [OBSERVABLE_DOMAIN] = "domain-name",
                                        [OBSERVABLE_URL] = "url",
                                        [OBSERVABLE_EMAIL] = "email-addr"};
    char id[SCOID_BYTES_MAX] = "", key[2] = {(char)('0' + number), 0};
    if (value.kind > OBSERVABLE_EMAIL) return false;
    if (!scoid_value(id, types[value.kind], value.value)) json->out->failed = true;
    json_out_key(json, key);
    put_start(json, types[value.kind], id);
    json_out_keys(json, KEY("value", value.value));
    json_out_object_end(json);
    return true;
}

static struct bytes blanks_escaped(struct bytes text, struct arena *arena) {
    uint8_t *out = arena_take(arena, 3 * text.size), *at = out;
    for (size_t i = 0; out && i < text.size; i++) {
        bool blank = text.data[i] == ' ';
        *at++ = blank ? '%' : text.data[i];
        if (blank) {
            *at++ = '2';
            *at++ = '0';
        }
    }
    return bytes_of(out, (size_t)(at - out));
}

/* Writes the observable for a value that MISP declares to be a URL. Such a value is often a bare name or address, lacks a scheme,
   or contains spaces. An observation blocks nothing, so the most likely interpretation is good enough. */
static bool put_called_url(struct json_out *json, struct bytes text) {
    struct arena arena = {0};
    struct observable value;
    SCOPED struct buf plain = {0};
    const char *reason;
    bool read = observable_of_list(&value, blanks_escaped(text, &arena), &arena, &reason) == OK;
    if (read) observable_text(&plain, value);
    read = read && put_value(json, 0, (struct observable){value.kind, bytes_of_buf(&plain)});
    if (plain.failed) json->out->failed = true;
    arena_free(&arena);
    return read;
}

bool misp_type_observables(struct buf *out, const struct misp_type *type, const struct misp_value *value) {
    struct json_out json = json_out_of(out);
    const char *called = misp_type_name(type);
    struct bytes algorithm = misp_type_hash(type);
    size_t count = 0;
    if (algorithm.size > 0 || strcmp(called, "filename") == 0) {
        bool name = value->count == 2 || algorithm.size == 0;
        put_file(&json, name ? value->parts[0] : bytes_of(NULL, 0), algorithm, value->parts[value->count - 1]);
        return true;
    }
    if (put_form(&json, called, value)) return true;
    if (value->kinds[0] == OBSERVABLE_TEXT && (strcmp(called, "url") == 0 || strcmp(called, "uri") == 0))
        return put_called_url(&json, value->parts[0]);
    for (size_t i = 0; i < value->count; i++)
        count += put_value(&json, count, (struct observable){value->kinds[i], value->parts[i]});
    return count > 0;
}
