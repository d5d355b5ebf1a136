#include "node/formats/stix/blockable.h"

#include "node/formats/json/jsonpick.h"
#include "node/formats/text/judgement.h"
#include "crypto/bisect.h"
#include "node/base/texts.h"
#include "node/formats/values/address.h"
#include "node/formats/text/input.h"
#include "node/base/moment.h"
#include "node/formats/values/observable.h"
#include "node/formats/pattern/pattern.h"
#include "node/formats/stix/conjuncts.h"

#include <stdlib.h>
#include <string.h>

/* An author whose clock is ahead publishes indicators with a start in the future. A start up to one day ahead counts as now. */
#define CLOCK_AHEAD_MS 86400000u
/* limit, per object, on how often an indexed value is converted to this release's normal form to compare it with the pattern's
   values */
#define FORMS_MAX         65536
#define OPENCTI_EXTENSION "extension-definition--ea279b3e-5c71-4632-ac08-831c66a786ba"

/* The JSON containers and properties of an indicator that matter for deciding what it asks to block. */
enum what {
    NOTHING,
    ROOT,
    PATTERN,
    PATTERN_TYPE,
    VALID_FROM,
    VALID_UNTIL,
    REVOKED,
    INDICATOR_TYPES,
    LABELS,
    EXTENSIONS,
    EXTENSION_OF_MISP,
    EXTENSION_OF_OPENCTI,
    ATTRIBUTE,
    TO_IDS
};

struct blockable_reader {
    struct arena arena;
    const struct item *item;
    struct blockable *out;
    unsigned depth;
    uint8_t inside[5]; /* for each nesting depth, which JSON container is open there (an enum what) */
    uint8_t expected;  /* which property the last JSON key named, and so what the next value means (an enum what) */
    /* how often an indexed value of this object was converted to this release's normal form; limited by FORMS_MAX */
    unsigned forms;
    bool revoked, benign, told, other_language, valued, broken;
    uint64_t valid_from_ms, valid_until_ms, start_ms, stop_ms;
};

struct blockable_reader *blockable_reader_new(void) {
    return calloc(1, sizeof(struct blockable_reader));
}

void blockable_reader_free(struct blockable_reader *reader) {
    if (reader) arena_free(&reader->arena);
    free(reader);
}

void blockable_begin(struct blockable_reader *reader, const struct item *item, struct blockable *out) {
    struct arena arena = reader->arena;
    *reader = (struct blockable_reader){.arena = arena, .item = item, .out = out};
    out->answer = BLOCKABLE_NOTHING;
    out->joined = false;
    out->pair.rest_size = 0;
    out->from_ms = out->until_ms = out->missing = 0;
    memset(out->prints, 0, item->observable_count);
    memset(out->named, 0, (item->observable_count + 63) / 64 * sizeof *out->named);
}

/* --- the values of a pattern --- */

/* Marks the item's value number `index` as one to block, and records which TLS fingerprint it is, if any. A hash that the pattern
   uses both as a fingerprint and as a file's hash is recorded as a file's hash. */
static void name(struct blockable_reader *reader, size_t index, enum tlsprint print) {
    if (print == TLSPRINT_NONE || !(reader->out->named[index / 64] >> index % 64 & 1)) reader->out->prints[index] = (uint8_t)print;
    reader->valued = true;
    reader->out->named[index / 64] |= (uint64_t)1 << index % 64;
}

/* Fast path that avoids parsing: almost every STIX pattern is [PATH = 'VALUE'], with the usual object path for this kind of value.
   True if this pattern is; *value then gets the text between the quotes. */
static bool plain_value(struct bytes pattern, enum observable_kind kind, struct bytes *value) {
    static const char *const heads[OBSERVABLE_KIND_COUNT] = {
        [OBSERVABLE_IPV4] = "[ipv4-addr:value",         [OBSERVABLE_IPV6] = "[ipv6-addr:value",
        [OBSERVABLE_DOMAIN] = "[domain-name:value",     [OBSERVABLE_URL] = "[url:value",
        [OBSERVABLE_EMAIL] = "[email-addr:value",       [OBSERVABLE_MD5] = "[file:hashes.MD5",
        [OBSERVABLE_SHA1] = "[file:hashes.'SHA-1'",     [OBSERVABLE_SHA256] = "[file:hashes.'SHA-256'",
        [OBSERVABLE_SHA512] = "[file:hashes.'SHA-512'",
    };
    size_t at = heads[kind] ? strlen(heads[kind]) : 0;
    if (at == 0 || pattern.size < at + sizeof " = ''" + 1 || memcmp(pattern.data, heads[kind], at) != 0) return false;
    if (pattern.data[at] == ' ') at++;
    if (pattern.data[at++] != '=') return false;
    if (pattern.data[at] == ' ') at++;
    if (pattern.data[at++] != '\'' || at + 2 > pattern.size || memcmp(pattern.data + pattern.size - 2, "']", 2) != 0) return false;
    *value = bytes_of(pattern.data + at, pattern.size - 2 - at);
    return !memchr(value->data, '\'', value->size) && !memchr(value->data, '\\', value->size);
}

/* True if the text is the normal form of this observable. */
static bool text_is(struct bytes text, struct observable observable) {
    uint8_t value[64];
    struct bytes wanted = observable.value;
    switch (observable.kind) {
    case OBSERVABLE_IPV4: return address_ipv4(value, text) && memcmp(value, wanted.data, wanted.size) == 0;
    case OBSERVABLE_IPV6: return address_ipv6(value, text) && memcmp(value, wanted.data, wanted.size) == 0;
    case OBSERVABLE_MD5:
    case OBSERVABLE_SHA1:
    case OBSERVABLE_SHA256:
    case OBSERVABLE_SHA512:
        return text.size == 2 * wanted.size && hex_decode(value, wanted.size, text) && memcmp(value, wanted.data, wanted.size) == 0;
    default: return bytes_equal(text, wanted);
    }
}

static int compare(struct observable a, struct observable b) {
    if (a.kind != b.kind) return a.kind < b.kind ? -1 : 1;
    return bytes_compare(a.value, b.value);
}

/* True if `indexed` equals `wanted` once it is converted to this release's normal form. The author, who made the indexed value, may
   run a release with another normal form. */
static bool same_in_our_form(struct blockable_reader *reader, struct observable indexed, struct observable wanted) {
    struct observable ours;
    SCOPED struct buf text = {0};
    const char *reason;
    bool same = false;
    if (indexed.kind != wanted.kind || indexed.kind < OBSERVABLE_DOMAIN || indexed.kind > OBSERVABLE_EMAIL) return false;
    if (reader->forms++ >= FORMS_MAX) return false;
    observable_text(&text, indexed);
    if (!text.failed && observable_normalise(&ours, wanted.kind, bytes_of_buf(&text), &reader->arena, &reason) == OK)
        same = compare(ours, wanted) == 0;
    return same;
}

static void observable_find(struct blockable_reader *reader, struct observable wanted, enum tlsprint print) {
    const struct item *item = reader->item;
    const size_t at = BISECT(i, 0, item->observable_count, compare(item->observables[i], wanted) < 0);
    reader->valued = true;
    if (at < item->observable_count && compare(item->observables[at], wanted) == 0) {
        name(reader, at, print);
        return;
    }
    for (size_t i = 0; i < item->observable_count; i++)
        if (same_in_our_form(reader, item->observables[i], wanted)) {
            name(reader, i, print);
            return;
        }
    reader->out->missing++;
}

struct pattern_walk {
    struct blockable_reader *reader;
    struct conjuncts conjuncts;
    struct paired_reader pair;
};

/* Returns the kind of TLS fingerprint that a pattern's object path names, if the value fits it. STIX has no property for JA3 or
   JA4, so tools invent their own, and any component of the path may name one. */
static enum tlsprint fingerprint_of(const struct pattern_path *path, struct observable value) {
    if (value.kind < OBSERVABLE_MD5) return TLSPRINT_NONE;
    for (size_t step = path->step_count; step-- > 0;) {
        const enum tlsprint print = path->steps[step].index ? TLSPRINT_NONE : tlsprint_named(path->steps[step].name);
        if (tlsprint_fits(print, value)) return print;
    }
    const enum tlsprint print = tlsprint_named(path->object);
    return tlsprint_fits(print, value) ? print : TLSPRINT_NONE;
}

static void on_comparison(void *context, const struct pattern_comparison *comparison) {
    struct pattern_walk *walk = context;
    struct observable observable;
    conjuncts_compare(&walk->conjuncts, comparison);
    paired_compare(&walk->pair, comparison, &walk->reader->arena);
    if (walk->conjuncts.narrowed || !pattern_observable(&observable, comparison, &walk->reader->arena)) return;
    observable_find(walk->reader, observable, fingerprint_of(&comparison->path, observable));
}

/* Handles an operator or qualifier. START and STOP limit when the pattern applies; of several such windows, their intersection
   counts. */
static void on_join(void *context, const struct pattern_join *join) {
    struct pattern_walk *walk = context;
    struct blockable_reader *reader = walk->reader;
    uint64_t start_ms, stop_ms;
    conjuncts_join(&walk->conjuncts, join);
    paired_join(&walk->pair, join);
    if (join->joint != PATTERN_BETWEEN) return;
    if (!moment_parse(&start_ms, join->from) || !moment_parse(&stop_ms, join->to)) {
        reader->broken = true;
        return;
    }
    if (start_ms > reader->start_ms) reader->start_ms = start_ms;
    if (reader->stop_ms == 0 || stop_ms < reader->stop_ms) reader->stop_ms = stop_ms;
}

static void pattern_read_values(struct blockable_reader *reader, struct bytes pattern) {
    const struct item *item = reader->item;
    struct bytes value;
    struct pattern_fault fault;
    if (item->observable_count == 1 && plain_value(pattern, item->observables[0].kind, &value) &&
        text_is(value, item->observables[0])) {
        name(reader, 0, TLSPRINT_NONE);
        return;
    }
    struct pattern_walk walk = {.reader = reader};
    arena_reset(&reader->arena);
    /* Parse the pattern with the STIX 2.0 grammar whatever the object's version, because that grammar accepts everything that the
       2.1 grammar does. */
    if (pattern_read_joined(pattern, PATTERN_20, &reader->arena, on_comparison, on_join, &walk, &fault) != OK)
        reader->broken = true;
    reader->out->joined = walk.conjuncts.narrowed || reader->broken;
    if (reader->out->joined) reader->out->missing = 0;
    paired_end(&walk.pair, item, &reader->out->pair);
}

/* --- walking the object's JSON --- */

#define IS(text) (memcmp(key.data, text, sizeof(text) - 1) == 0)

/* Identifies a property by its key. Compares lengths first, because this runs for every key of every object. */
static enum what property_of(struct bytes key) {
    switch (key.size) {
    case 6: return IS("labels") ? LABELS : NOTHING;
    case 7: return IS("pattern") ? PATTERN : IS("revoked") ? REVOKED : NOTHING;
    case 10: return IS("valid_from") ? VALID_FROM : IS("extensions") ? EXTENSIONS : NOTHING;
    case 11: return IS("valid_until") ? VALID_UNTIL : NOTHING;
    case 12: return IS("pattern_type") ? PATTERN_TYPE : NOTHING;
    case 13: return IS("x_misp_to_ids") ? TO_IDS : NOTHING;
    case 15: return IS("indicator_types") ? INDICATOR_TYPES : NOTHING;
    case 19: return IS("x_opencti_detection") ? TO_IDS : NOTHING;
    default: return NOTHING;
    }
}

void blockable_key(struct blockable_reader *reader, struct bytes key) {
    reader->expected = NOTHING;
    if (reader->depth >= sizeof reader->inside) return;
    switch (reader->inside[reader->depth]) {
    case ROOT: reader->expected = (uint8_t)property_of(key); break;
    case EXTENSIONS:
        if (bytes_equal_text(key, MISP_EXTENSION)) reader->expected = EXTENSION_OF_MISP;
        if (bytes_equal_text(key, OPENCTI_EXTENSION)) reader->expected = EXTENSION_OF_OPENCTI;
        break;
    case EXTENSION_OF_OPENCTI:
        if (bytes_equal_text(key, "detection")) reader->expected = TO_IDS;
        break;
    case EXTENSION_OF_MISP:
        if (bytes_equal_text(key, "attribute")) reader->expected = ATTRIBUTE;
        break;
    case ATTRIBUTE:
        if (bytes_equal_text(key, "to_ids")) reader->expected = TO_IDS;
        break;
    default: break;
    }
}

void blockable_open(struct blockable_reader *reader, bool object) {
    enum what what = reader->depth == 0 ? ROOT : (enum what)reader->expected;
    bool list = what == INDICATOR_TYPES || what == LABELS;
    reader->expected = NOTHING;
    if (++reader->depth < sizeof reader->inside) reader->inside[reader->depth] = (uint8_t)(list == object ? NOTHING : what);
}

void blockable_close(struct blockable_reader *reader) {
    reader->depth--;
    reader->expected = NOTHING;
}

/* Reads one of an indicator's labels, which may say that it is not to be blocked: STIX 2.0 lists indicator types such as "benign"
   among the labels, and tools that convert MISP events put the flag to_ids there. */
static void label_read(struct blockable_reader *reader, struct bytes label) {
    if (judgement_harmless_label(label)) reader->benign = true;
    if (bytes_same_any_case(label, "misp:to_ids=\"false\"") || bytes_same_any_case(label, "misp:to_ids=\"0\"")) reader->told = true;
}

bool blockable_benign(struct bytes text) {
    return jsonpick_has(text, "indicator_types", "benign") || jsonpick_any(text, "labels", judgement_harmless_label);
}

void blockable_string(struct blockable_reader *reader, struct bytes value) {
    unsigned inside = reader->depth < sizeof reader->inside ? reader->inside[reader->depth] : NOTHING;
    if (reader->expected == NOTHING && inside <= ROOT) return;
    if (inside == INDICATOR_TYPES || inside == LABELS) label_read(reader, value);
    switch (reader->expected) {
    case PATTERN:
        if (bytes_equal_text(reader->item->type, "indicator")) pattern_read_values(reader, value);
        break;
    case PATTERN_TYPE: reader->other_language = !bytes_equal_text(value, "stix"); break;
    case VALID_FROM: reader->broken |= !moment_parse(&reader->valid_from_ms, value); break;
    case VALID_UNTIL: reader->broken |= !moment_parse(&reader->valid_until_ms, value); break;
    case TO_IDS: reader->told |= bytes_same_any_case(value, "false") || bytes_equal_text(value, "0"); break;
    default: break;
    }
    reader->expected = NOTHING;
}

void blockable_scalar(struct blockable_reader *reader, enum jsonwalk_scalar scalar, struct bytes number) {
    if (reader->expected == REVOKED) reader->revoked = scalar == JSONWALK_TRUE;
    if (reader->expected == TO_IDS)
        reader->told |= scalar == JSONWALK_FALSE || (scalar == JSONWALK_NUMBER && bytes_equal_text(number, "0"));
    reader->expected = NOTHING;
}

static enum blockable_answer answer_of(const struct blockable_reader *reader) {
    if (!bytes_equal_text(reader->item->type, "indicator")) return BLOCKABLE_NOTHING;
    if (reader->revoked || reader->item->revoked) return BLOCKABLE_REVOKED;
    if (reader->benign) return BLOCKABLE_BENIGN;
    if (reader->told) return BLOCKABLE_TOLD;
    if (reader->other_language) return BLOCKABLE_FORM;
    if (reader->broken) return BLOCKABLE_BROKEN;
    if (reader->out->joined) return BLOCKABLE_JOINED;
    return reader->valued ? BLOCKABLE_VALUES : BLOCKABLE_FORM;
}

void blockable_end(struct blockable_reader *reader) {
    struct blockable *out = reader->out;
    uint64_t from_ms = reader->valid_from_ms;
    if (from_ms <= reader->item->modified_ms) from_ms = from_ms > CLOCK_AHEAD_MS ? from_ms - CLOCK_AHEAD_MS : 0;
    out->answer = answer_of(reader);
    out->harmless = reader->benign || reader->told;
    out->from_ms = from_ms > reader->start_ms ? from_ms : reader->start_ms;
    out->until_ms = reader->valid_until_ms;
    if (reader->stop_ms != 0 && (out->until_ms == 0 || reader->stop_ms < out->until_ms)) out->until_ms = reader->stop_ms;
}
