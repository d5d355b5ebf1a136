#include "node/formats/affected/finding_intelmq.h"

#include "node/base/fields.h"
#include "node/base/moment.h"
#include "node/base/texts.h"
#include "node/formats/affected/known.h"
#include "node/formats/json/json_out.h"
#include "node/formats/text/fold.h"
#include "node/formats/values/observable.h"

#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>

#define KEY_BYTES 96

#define FIELDS_MAX 128

struct event {
    struct json_out json;
    const struct known *fields;
    bool written[FIELDS_MAX]; /* by the number of the field's line */
    bool contacts;            /* a cell "url" is one that the host has asked for */
    char extras[FINDING_COLUMNS_MAX + 1][KEY_BYTES];
    size_t extra_count;
};

static void text_put(struct json_out *json, const char *key, struct bytes text) {
    if (text.size == 0) return;
    json_out_key(json, key);
    json_out_string(json, text);
}

static void number_put(struct json_out *json, const char *key, uint64_t number) {
    if (number == 0) return;
    json_out_key(json, key);
    json_out_uint(json, number);
}

static void time_put(struct json_out *json, const char *key, uint64_t ms) {
    char text[MOMENT_TEXT_BYTES + 16];
    moment_text(text, ms);
    char *const fraction = text + strlen("2026-01-31T12:00:00");
    if (ms % 1000 == 0)
        memcpy(fraction, "+00:00", sizeof "+00:00");
    else
        memcpy(fraction + strlen(".000"), "000+00:00", sizeof "000+00:00");
    text_put(json, key, bytes_of_text(text));
}

static bool is_host(struct bytes address) { return address.data[address.size - 1] == 8 * (address.size - 1); }

/* IntelMQ takes 0.0.0.0 for no address. */
static bool address_known(struct bytes address) {
    return address.size > 0 && !(address.size == ADDRESS_IPV4_BYTES && get_be32(address.data) == 0);
}

static bool address_put(struct json_out *json, const char *key, struct bytes value, bool network) {
    uint8_t room[ADDRESS_IPV6_BYTES];
    char text[ADDRESS_TEXT_BYTES];
    const struct bytes address = bytes_of(room, address_ipv4(room, value)   ? ADDRESS_IPV4_BYTES
                                                : address_ipv6(room, value) ? ADDRESS_IPV6_BYTES
                                                                            : 0);
    if (!address_known(address) || is_host(address) == network) return false;
    address_text(text, address);
    text_put(json, key, bytes_of_text(text));
    return true;
}

static bool name_put(struct json_out *json, const char *key, struct bytes value) {
    struct arena arena = {0};
    struct observable name;
    const char *why;
    const bool good = observable_normalise(&name, OBSERVABLE_DOMAIN, value, &arena, &why) == OK && name.kind == OBSERVABLE_DOMAIN;
    if (good) text_put(json, key, name.value);
    arena_free(&arena);
    return good;
}

/* As JSON writes a number that is at most 100 if it is an accuracy, which has to do for degrees too. */
static bool is_float(const char *key, const char *text) {
    const char *digits = text + (text[0] == '-');
    const size_t whole = strspn(digits, "0123456789"), part = digits[whole] == '.' ? strspn(digits + whole + 1, "0123456789") : 0;
    if (whole == 0 || whole > 3 || (whole > 1 && digits[0] == '0') || digits[whole + (part > 0) + part] != 0) return false;
    return !text_ends(key, "accuracy") || (digits == text && strtod(text, NULL) <= 100);
}

/* IntelMQ refuses a whole event for one value that is not of its field's form. False: this is such a one. */
static bool field_put(struct json_out *json, struct bytes form, const char *key, struct bytes value) {
    char text[KEY_BYTES];
    uint64_t number;
    const uint8_t *colon = memchr(value.data, ':', value.size);
    const struct bytes behind = colon ? bytes_of(colon, (size_t)(value.data + value.size - colon)) : bytes_of(NULL, 0);
    if (bytes_equal_text(form, "address") || bytes_equal_text(form, "network"))
        return address_put(json, key, value, form.data[0] == 'n');
    if (bytes_equal_text(form, "name")) return name_put(json, key, value);
    if (bytes_equal_text(form, "port") || bytes_equal_text(form, "number")) {
        if (!fields_number(&number, value, form.data[0] == 'p' ? UINT16_MAX : UINT32_MAX) || number == 0) return false;
        number_put(json, key, number);
        return true;
    }
    if (bytes_equal_text(form, "url") && (!bytes_begins(behind, "://") || behind.size < 4 || behind.data[3] == '/')) return false;
    if (bytes_equal_text(form, "text") || bytes_equal_text(form, "url")) {
        text_put(json, key, value);
        return true;
    }
    if (value.size >= sizeof text) return false;
    const bool country = bytes_equal_text(form, "country");
    for (size_t i = 0; i < value.size; i++) {
        const uint8_t letter = value.data[i];
        if (letter < ' ' || letter > '~' || (country && (value.size != 2 || !isalpha(letter)))) return false;
        text[i] = (char)(country ? toupper(letter) : bytes_equal_text(form, "ascii") ? letter : tolower(letter));
    }
    text[value.size] = 0;
    if (bytes_equal_text(form, "transport") && (strchr(text, ' ') || !fold_find("tcp udp icmp sctp gre", text))) return false;
    if (!bytes_equal_text(form, "flag") && !bytes_equal_text(form, "float")) {
        text_put(json, key, bytes_of_text(text));
        return true;
    }
    if (bytes_equal_text(form, "flag") ? strcmp(text, "true") != 0 && strcmp(text, "false") != 0 : !is_float(key, text))
        return false;
    json_out_key(json, key);
    json_out_raw(json, bytes_of_text(text));
    return true;
}

static bool extra_taken(const struct event *event, const char *key) {
    for (size_t i = 0; i < event->extra_count; i++)
        if (strcmp(event->extras[i], key) == 0) return true;
    return false;
}

/* IntelMQ's keys have lower-case letters, digits and "_". A dot would nest them, which fails if "a" and "a.b" both have a value. */
static void extra_put(struct event *event, struct bytes name, struct bytes value) {
    char *key = event->extras[event->extra_count];
    const size_t from = bytes_begins(name, "extra.") && name.size > strlen("extra.") ? strlen("extra.") : 0;
    size_t size = (size_t)snprintf(key, KEY_BYTES, "extra.");
    for (size_t i = from; i < name.size && size < KEY_BYTES - 24; i++)
        key[size++] = name.data[i] < 0x80 && isalnum(name.data[i]) ? (char)tolower(name.data[i]) : '_';
    key[size] = 0;
    for (size_t number = 2; extra_taken(event, key); number++) snprintf(key + size, KEY_BYTES - size, "_%zu", number);
    event->extra_count++;
    text_put(&event->json, key, value);
}

static void column_put(struct event *event, const struct finding_column *column) {
    const struct bytes name = event->contacts && bytes_equal_text(column->name, "url") ? bytes_of_text("http_url") : column->name;
    struct bytes rest;
    for (const struct known_line *line = NULL; known_next(event->fields, "field", &line, &rest);) {
        const struct bytes form = fields_split(&rest, ' '), first = fields_split(&rest, ' ');
        char key[KEY_BYTES];
        bool named = bytes_equal(first, name), *written = &event->written[line - event->fields->lines];
        while (!named && rest.size > 0) named = bytes_equal(fields_split(&rest, ' '), name);
        if (!named || *written) continue;
        text_cut_copy(key, sizeof key, first);
        *written = field_put(&event->json, form, key, column->value);
        if (*written) return;
    }
    extra_put(event, column->name, column->value);
}

/* IntelMQ has some types of its own, which are "other" here, with the word among the cells. Returns that cell, or null. */
static const struct finding_column *own_type(const struct finding *row) {
    static const char *const types[] = {"blacklist", "dga-domain", "malware", "proxy", "tor", NULL};
    for (const struct finding_column *column = row->columns; column < row->columns + row->column_count; column++) {
        if (!bytes_equal_text(column->name, "classification.type") && !bytes_equal_text(column->name, "category")) continue;
        for (const char *const *type = types; *type && strcmp(row->type->name, "other") == 0; type++)
            if (bytes_equal_text(column->value, *type)) return column;
    }
    return NULL;
}

/* IntelMQ knows TLP 1.0 only, whose AMBER lets a reader tell its clients. So AMBER+STRICT becomes RED. */
static void tlp_put(struct event *event, enum tlp tlp) {
    static const char *const names[] = {"", "WHITE", "GREEN", "AMBER", "RED", "RED"};
    text_put(&event->json, "tlp", bytes_of_text(names[tlp]));
    if (tlp == TLP_AMBER_STRICT) extra_put(event, bytes_of_text("tlp"), bytes_of_text(tlp_name(tlp)));
}

void finding_intelmq_put(struct buf *out, const struct finding *row, const struct finding_origin *origin) {
    struct event event;
    struct json_out *json = &event.json;
    char address[ADDRESS_TEXT_BYTES];
    const bool with_z = strcmp(row->type->name, "unauthorised-use-of-resources") == 0;
    const struct finding_column *type = own_type(row);
    const bool network = address_known(row->address) && !is_host(row->address);
    *json = json_out_of(out);
    memset(event.written, 0, sizeof event.written);
    event.extra_count = 0;
    event.fields = known_section("intelmq-export");
    event.contacts = strcmp(row->type->name, "infected-system") == 0;
    assert(event.fields->end - event.fields->lines <= FIELDS_MAX);
    json_out_object(json);
    text_put(json, "__type", bytes_of_text("Event"));
    time_put(json, "time.source", row->seen_ms);
    time_put(json, "time.observation", origin->received_ms);
    text_put(json, "feed.provider", bytes_of_text(origin->sender));
    text_put(json, "classification.taxonomy", bytes_of_text(row->type->class_name));
    text_put(json, "classification.type",
             type ? type->value : bytes_of_text(with_z ? "unauthorized-use-of-resources" : row->type->name));
    if (row->address.size > 0) address_text(address, row->address);
    if (address_known(row->address)) text_put(json, network ? "source.network" : "source.ip", bytes_of_text(address));
    number_put(json, "source.port", row->port);
    text_put(json, "source.fqdn", finding_own_name(row));
    text_put(json, "source.account", row->account);
    number_put(json, "source.asn", row->asn);
    text_put(json, "source.geolocation.cc", bytes_of_text(row->country));
    tlp_put(&event, origin->tlp);
    for (const struct finding_column *column = row->columns; column < row->columns + row->column_count; column++)
        if (column != type && !(network && bytes_equal_text(column->name, "source.network"))) column_put(&event, column);
    json_out_object_end(json);
    buf_put_u8(out, '\n');
}
