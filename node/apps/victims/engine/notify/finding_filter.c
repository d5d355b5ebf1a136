#include "node/apps/victims/engine/notify/finding_filter.h"

#include "gossip/codec/pack.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/runtime/answer.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/fold.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unicase.h>

#define ID_DIGITS 12

void finding_id(char out[static FINDING_ID_BYTES], struct bytes part_id, size_t index) {
    const size_t size = part_id.size < ID_DIGITS ? part_id.size : ID_DIGITS;
    snprintf(out, FINDING_ID_BYTES, "%.*s-%u", (int)size, (const char *)part_id.data + part_id.size - size,
             (unsigned)(uint8_t)index + 1);
    pack_utf8_mend(out);
}

static bool type_fits(const struct finding_type *type, struct bytes word) {
    return bytes_equal_text(word, type->class_name) || bytes_equal_text(word, type->name);
}

static bool is_ascii(struct bytes text) {
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] >= 0x80) return false;
    return true;
}

/* "BÜRO" and "Büro" become the same. ASCII is left as it is, and so is a text for which there is no memory. Free *made. */
static struct bytes case_folded(struct bytes text, uint8_t **made) {
    size_t size = 0;
    *made = is_ascii(text) ? NULL : u8_casefold(text.data, text.size, NULL, UNINORM_NFC, NULL, &size);
    return *made ? bytes_of(*made, size) : text;
}

enum err finding_filter_open(struct finding_filter *out, struct client *client, const struct finding_choice *choice) {
    const struct finding_type *type = finding_types;
    struct pack_reader ids = pack_reader_of(choice->rows.values);
    *out = (struct finding_filter){.choice = choice};
    uint8_t *made;
    const struct bytes words = case_folded(blanks_off(choice->words), &made);
    out->words = words.size > 0 ? arena_copy(&out->arena, words) : words;
    free(made);
    if (out->words.size != words.size) return ERR_MEMORY;
    out->whole = words.size > 0 && address_ipv4((uint8_t[ADDRESS_IPV6_BYTES]){}, out->words);
    while (type->name && !type_fits(type, choice->type)) type++;
    if (choice->type.size > 0 && !type->name) return server_refuse_as(client, ERR_FORMAT, "notify.type");
    if (choice->about.size > 0 && !route_scope_read(&out->about, choice->about, &out->arena))
        return server_refuse_as(client, ERR_FORMAT, "notify.about");
    for (uint32_t i = 0; i < choice->rows.count; i++)
        if (hashtable_note(&out->ids, hashtable_hash(pack_read_str(&ids))) == ERR_MEMORY) return ERR_MEMORY;
    return OK;
}

void finding_filter_limit(struct finding_filter *filter, const struct engine *engine, struct bytes about) {
    filter->limited = true;
    filter->engine = engine;
    const struct constituent *owner = constituent_of_token(engine, about);
    filter->constituent = owner ? owner->id : 0;
    if (constituent_of_about(about) != 0) return;
    while (about.size > 0 && filter->within_count < TOKENS_ABOUT_MAX)
        filter->within_count += route_scope_read(&filter->within[filter->within_count], fields_split(&about, ','), &filter->arena);
}

void finding_filter_free(struct finding_filter *filter) {
    hashtable_free(&filter->ids);
    arena_free(&filter->arena);
}

static bool contains(struct bytes cell, struct bytes words) {
    uint8_t *made;
    const struct bytes text = case_folded(cell, &made);
    bool found = false;
    for (size_t at = 0; !found && at + words.size <= text.size; at++)
        found = strncasecmp((const char *)text.data + at, (const char *)words.data, words.size) == 0;
    free(made);
    return found;
}

/* A number or a country counts only as a whole, or "80" would find every port 8080. */
static bool has_code(const struct finding *row, const char *address, struct bytes words) {
    char codes[5][ADDRESS_TEXT_BYTES + 8] = {{0}};
    snprintf(codes[0], sizeof codes[0], "%s", row->country);
    if (row->port != 0) snprintf(codes[1], sizeof codes[1], "%u", (unsigned)row->port);
    if (row->port != 0)
        snprintf(codes[2], sizeof codes[2], strchr(address, ':') ? "[%s]:%u" : "%s:%u", address, (unsigned)row->port);
    if (row->asn != 0) snprintf(codes[3], sizeof codes[3], "%u", (unsigned)row->asn);
    if (row->asn != 0) snprintf(codes[4], sizeof codes[4], "AS%u", (unsigned)row->asn);
    for (size_t i = 0; i < countof(codes); i++)
        if (strlen(codes[i]) == words.size && strncasecmp(codes[i], (const char *)words.data, words.size) == 0) return true;
    return false;
}

/* People read "infected-system" as two words. */
static bool type_has(const char *name, struct bytes words) {
    char spaced[64];
    return contains(bytes_of_text(name), words) ||
           (fold(spaced, sizeof spaced, bytes_of_text(name), false) && contains(bytes_of_text(spaced), words));
}

static bool has_address(struct bytes text, struct bytes address) {
    for (size_t at = 0, end = address.size; end <= text.size; at++, end++)
        if (memcmp(text.data + at, address.data, address.size) == 0 && (at == 0 || !isdigit(text.data[at - 1])) &&
            (end == text.size || !isdigit(text.data[end])))
            return true;
    return false;
}

static bool has_words(const struct finding *row, struct bytes words, bool whole) {
    bool (*const has)(struct bytes, struct bytes) = whole ? has_address : contains;
    char address[ADDRESS_TEXT_BYTES] = "";
    if (row->address.size > 0) address_text(address, row->address);
    for (size_t i = 0; i < row->column_count; i++)
        if (has(row->columns[i].value, words)) return true;
    return has(bytes_of_text(address), words) || has(row->name, words) || has(row->account, words) ||
           has_code(row, address, words) || type_has(row->type->name, words) || type_has(row->type->class_name, words);
}

/* `name`: the row's, as far as it counts. */
static bool is_about(const struct finding *row, struct bytes name, const struct route_scope *about) {
    struct route_scope own = {.kind = about->kind, .first.low = row->asn, .last.low = row->asn};
    uint8_t room[FINDING_DOMAIN_BYTES];
    if (about->kind == ROUTE_COUNTRY) return bytes_equal_text(about->name, row->country);
    if (about->kind == ROUTE_AS) return row->asn != 0 && route_scope_holds(about, &own);
    if (about->kind != ROUTE_DOMAIN) return route_scope_of_network(&own, row->address) && route_scope_holds(about, &own);
    own.name = finding_domain(row, room);
    return route_scope_holds(about, &own) || route_scope_holds(about, &(struct route_scope){.kind = ROUTE_DOMAIN, .name = name});
}

static bool is_within(const struct finding_filter *filter, const struct finding *row) {
    if (filter->constituent != 0) return constituent_owns(filter->engine, filter->constituent, row);
    for (size_t i = 0; i < filter->within_count; i++)
        if (is_about(row, finding_own_name(row), &filter->within[i])) return true;
    return !filter->limited;
}

bool finding_filter_may_take(const struct finding_filter *filter, uint64_t types) {
    for (size_t i = 0; finding_types[i].name; i++)
        if ((types >> i & 1) && (filter->choice->type.size == 0 || type_fits(&finding_types[i], filter->choice->type))) return true;
    return false;
}

bool finding_filter_takes(const struct finding_filter *filter, const struct finding *row, const char *id,
                          enum finding_state state) {
    const struct finding_choice *choice = filter->choice;
    return is_within(filter, row) && (choice->state == FINDING_UNSAID || choice->state == state) &&
           row->seen_ms >= choice->since_ms &&
           (choice->rows.count == 0 || hashtable_find(&filter->ids, hashtable_hash(bytes_of_text(id)))) &&
           (choice->type.size == 0 || type_fits(row->type, choice->type)) &&
           (choice->about.size == 0 || is_about(row, row->name, &filter->about)) &&
           (filter->words.size == 0 || has_words(row, filter->words, filter->whole));
}
