#define _GNU_SOURCE /* memmem */
#include "node/neverblock/lists.h"

#include "node/base/hashtable.h"
#include "node/formats/values/address.h"
#include "node/formats/values/url_form.h"
#include "node/base/moment.h"
#include "node/neverblock/ranges.h"
#include "node/neverblock/suffixes.h"

#include <regex.h>
#include <stdio.h>
#include <stdlib.h>

#define MAGIC       0x434e4231u /* "CNB1" */
#define TEXT_MAX    255
#define REGEX_MAX   256
#define PARTS_MAX   20000
#define ENDING_BITS 1024
#define GRAM_BYTES  4 /* a substring entry is indexed by this many leading bytes */
#define GRAM_SLOTS  32768
#define PARENTS_OF  "parents-of-"

/* --- hash tables of names and of exceptions; they hold offsets into the encoded lists --- */

struct place {
    uint32_t at; /* offset of the value in `copy` */
    uint16_t list;
    uint8_t size, kind;
};

struct table {
    struct place *places;
    size_t count;
    struct hashtable index;             /* of `places` */
    uint64_t endings[ENDING_BITS / 64]; /* one bit for each two-byte ending among the values: rejects most names quickly */
};

struct lists {
    struct buf copy;
    struct lists_about *about;
    size_t count;
    struct table anyway, stopped, flagged;
    struct table suffixes;
    /* below: names whose subdomains are only flagged. trees: names whose subdomains get the name's own verdict. */
    struct table below, trees;
    struct table parents; /* the parent domains of the names in `stopped` */
    /* for each list, the reason that is shown when a domain is not blocked because it is a parent of a domain on that list */
    char (*parents_names)[LISTS_NAME_BYTES_MAX + 1];
    struct table own; /* this agency's own names; its networks follow */
    struct ranges stopped_ranges, flagged_ranges, own_ranges;
    struct place *parts, *regexes;
    size_t part_count, regex_count;
    regex_t *programs;
    uint8_t grams[GRAM_SLOTS / 8]; /* bit filter: the leading bytes with which a substring entry may begin */
};

static struct bytes place_value(const struct lists *lists, const struct place *place) {
    return bytes_of(lists->copy.data + place->at, place->size);
}

static const struct place *table_find_hashed(const struct lists *lists, const struct table *table, unsigned kind,
                                             struct bytes value, uint64_t hash) {
    size_t i;
    for (const void *at = NULL; hashtable_index_next(&table->index, hash, &at, &i);)
        if (table->places[i].kind == kind && bytes_equal(place_value(lists, &table->places[i]), value)) return &table->places[i];
    return NULL;
}

static const struct place *table_find(const struct lists *lists, const struct table *table, unsigned kind, struct bytes value) {
    return table->count > 0 ? table_find_hashed(lists, table, kind, value, hashtable_hash(value)) : NULL;
}

/* Allocates a table for `count` values. */
static bool table_make(struct table *table, size_t count) {
    return count == 0 || (table->places = calloc(count, sizeof *table->places)) != NULL;
}

static unsigned ending(struct bytes value) {
    unsigned last = value.data[value.size - 1], before = value.size > 1 ? value.data[value.size - 2] : 0;
    return (last | before << 5) % ENDING_BITS;
}

/* If several lists have a value, the first one is reported. */
static bool table_add(const struct lists *lists, struct table *table, const struct place *place) {
    const struct bytes value = place_value(lists, place);
    const unsigned bit = ending(value);
    const uint64_t hash = hashtable_hash(value);
    if (table_find_hashed(lists, table, place->kind, value, hash)) return true;
    if (!hashtable_index_add(&table->index, hash, table->count)) return false;
    table->endings[bit / 64] |= UINT64_C(1) << bit % 64;
    table->places[table->count++] = *place;
    return true;
}

static void table_free(struct table *table) {
    free(table->places);
    hashtable_free(&table->index);
}

/* A site's name with and without "www." is the same site. */
static struct bytes name_site(struct bytes name) {
    bool www = name.size > 4 && memcmp(name.data, "www.", 4) == 0 && memchr(name.data + 4, '.', name.size - 4);
    return www ? bytes_of(name.data + 4, name.size - 4) : name;
}

/* --- parts of names, and regular expressions --- */

static size_t gram(const uint8_t *at) {
    uint32_t word = (uint32_t)at[0] | (uint32_t)at[1] << 8 | (uint32_t)at[2] << 16 | (uint32_t)at[3] << 24;
    return (word * UINT32_C(0x9e3779b1)) >> 17;
}

static const struct place *parts_find(const struct lists *lists, struct bytes text) {
    for (size_t i = 0; lists->part_count > 0 && i + GRAM_BYTES <= text.size; i++) {
        size_t slot = gram(text.data + i);
        if (((lists->grams[slot / 8] >> slot % 8) & 1) == 0) continue;
        for (size_t j = 0; j < lists->part_count; j++) {
            const struct place *part = &lists->parts[j];
            if (part->size <= text.size - i && memcmp(text.data + i, lists->copy.data + part->at, part->size) == 0) return part;
        }
    }
    return NULL;
}

static const struct place *regex_find(const struct lists *lists, struct bytes text) {
    char copy[TEXT_MAX + 1];
    if (lists->regex_count == 0 || text.size > TEXT_MAX) return NULL;
    memcpy(copy, text.data, text.size);
    copy[text.size] = 0;
    for (size_t i = 0; i < lists->regex_count; i++)
        if (regexec(&lists->programs[i], copy, 0, NULL, 0) == 0) return &lists->regexes[i];
    return NULL;
}

/* --- judging a value --- */

static struct lists_verdict verdict_of(const struct lists *lists, enum lists_word word, size_t list) {
    return (struct lists_verdict){word, lists->about[list].name};
}

/* Finds the nearest parent domain that is in the table. */
static const struct place *above_find(const struct lists *lists, const struct table *table, struct bytes name) {
    const uint8_t *dot;
    unsigned bit = ending(name);
    while ((table->endings[bit / 64] >> bit % 64 & 1) != 0 && (dot = memchr(name.data, '.', name.size))) {
        name = bytes_of(dot + 1, (size_t)(name.data + name.size - dot - 1));
        const struct place *place = table_find(lists, table, OBSERVABLE_DOMAIN, name);
        if (place) return place;
    }
    return NULL;
}

/* The verdict for an entry: whether its list refuses or flags. */
static struct lists_verdict place_verdict(const struct lists *lists, const struct place *place) {
    return verdict_of(lists, lists->about[place->list].refuses ? LISTS_STOPPED : LISTS_FLAGGED, place->list);
}

/* Judges a value that is compared as text. */
static struct lists_verdict text_judge(const struct lists *lists, struct bytes text) {
    const struct place *found = regex_find(lists, text);
    if (found) return place_verdict(lists, found);
    found = parts_find(lists, text);
    return found ? verdict_of(lists, LISTS_FLAGGED, found->list) : (struct lists_verdict){LISTS_FREE, ""};
}

static struct lists_verdict name_judge(const struct lists *lists, struct bytes name) {
    struct bytes site = name_site(name);
    const struct place *found = table_find(lists, &lists->stopped, OBSERVABLE_DOMAIN, site);
    if (found) return verdict_of(lists, LISTS_STOPPED, found->list);
    const struct place *tree = above_find(lists, &lists->trees, name);
    if (tree && lists->about[tree->list].refuses) return place_verdict(lists, tree);
    struct lists_verdict verdict = text_judge(lists, name);
    if (verdict.word == LISTS_STOPPED) return verdict;
    found = table_find(lists, &lists->flagged, OBSERVABLE_DOMAIN, site);
    if (!found) found = tree;
    if (!found) found = above_find(lists, &lists->below, name);
    return found ? verdict_of(lists, LISTS_FLAGGED, found->list) : verdict;
}

/* Resolvers and sensors block a name with everything below it. Public suffixes are left to the export formats. */
static struct lists_verdict domain_judge(const struct lists *lists, struct bytes name) {
    char text[TEXT_MAX + 1];
    const struct lists_verdict verdict = name_judge(lists, name);
    const struct place *parent = verdict.word == LISTS_STOPPED ? NULL : table_find(lists, &lists->parents, OBSERVABLE_DOMAIN, name);
    if (!parent) return verdict;
    snprintf(text, sizeof text, "%.*s", (int)name.size, (const char *)name.data);
    if (suffixes() && psl_is_public_suffix(suffixes(), text)) return verdict;
    return (struct lists_verdict){LISTS_STOPPED, lists->parents_names[parent->list]};
}

static struct lists_verdict address_judge(const struct lists *lists, struct bytes network) {
    struct range asked;
    char text[ADDRESS_TEXT_BYTES];
    range_of(&asked, network);
    const struct range *found = ranges_find(&lists->stopped_ranges, &asked);
    if (found) return verdict_of(lists, LISTS_STOPPED, found->list);
    found = ranges_find(&lists->flagged_ranges, &asked);
    if (found) return verdict_of(lists, LISTS_FLAGGED, found->list);
    if (lists->part_count + lists->regex_count == 0) return (struct lists_verdict){LISTS_FREE, ""};
    address_text(text, network);
    return text_judge(lists, bytes_of_text(text));
}

/* A front page stands for its host, and so does tcp://HOST:PORT. Other URLs can be blocked, unless their host is never public. */
static struct lists_verdict url_judge(const struct lists *lists, struct bytes text) {
    const struct lists_verdict unlisted = {LISTS_FREE, ""};
    struct url_comparable url;
    if (!url_comparable(&url, text)) return unlisted;
    const struct observable host = url.site;
    const bool named = host.kind == OBSERVABLE_DOMAIN, front = url.server || (url.port == 0 && url.front);
    if (!front &&
        (!named || (!above_find(lists, &lists->trees, url.host) && !table_find(lists, &lists->trees, host.kind, url.host))))
        return unlisted;
    if (table_find(lists, &lists->anyway, host.kind, host.value)) return unlisted;
    const struct lists_verdict verdict = named ? name_judge(lists, url.host) : address_judge(lists, host.value);
    return verdict.word == LISTS_STOPPED && (front || strcmp(verdict.list, "never-public") == 0) ? verdict : unlisted;
}

struct lists_verdict lists_judge(const struct lists *lists, struct observable value) {
    bool address = value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6;
    if (lists && value.kind == OBSERVABLE_URL) return url_judge(lists, value.value);
    if (!lists || value.value.size == 0 || (!address && value.kind != OBSERVABLE_DOMAIN))
        return (struct lists_verdict){LISTS_FREE, ""};
    const struct place *anyway = table_find(lists, &lists->anyway, value.kind, value.value);
    if (anyway) return (struct lists_verdict){LISTS_FREE, lists->about[anyway->list].name};
    return address ? address_judge(lists, value.value) : domain_judge(lists, value.value);
}

struct lists_verdict lists_explain(const struct lists *lists, struct observable value) {
    struct lists_verdict verdict = lists_judge(lists, value);
    const struct place *suffix = lists && value.kind == OBSERVABLE_DOMAIN && verdict.word != LISTS_STOPPED
                                     ? table_find(lists, &lists->suffixes, OBSERVABLE_DOMAIN, value.value)
                                     : NULL;
    return suffix ? verdict_of(lists, LISTS_STOPPED, suffix->list) : verdict;
}

bool lists_flags(const struct lists *lists) {
    bool any = lists && lists->below.count + lists->part_count + lists->regex_count > 0;
    for (size_t i = 0; lists && !any && i < lists->count; i++) any = !lists->about[i].refuses;
    return any;
}

const char *lists_own(const struct lists *lists, struct observable value) {
    struct range asked;
    if (!lists || value.value.size == 0) return NULL;
    if (value.kind == OBSERVABLE_DOMAIN) {
        const struct place *place = table_find(lists, &lists->own, OBSERVABLE_DOMAIN, value.value);
        if (!place) place = above_find(lists, &lists->own, value.value);
        return place ? lists->about[place->list].name : NULL;
    }
    if (lists->own_ranges.count == 0 || (value.kind != OBSERVABLE_IPV4 && value.kind != OBSERVABLE_IPV6)) return NULL;
    range_of(&asked, value.value);
    const struct range *found = ranges_find(&lists->own_ranges, &asked);
    return found ? lists->about[found->list].name : NULL;
}

size_t lists_count(const struct lists *lists) { return lists ? lists->count : 0; }

uint64_t lists_date_ms(const struct lists_about *about) {
    char text[LISTS_DATE_BYTES_MAX + 16];
    uint64_t ms = 0;
    snprintf(text, sizeof text, "%sT00:00:00Z", about->date);
    return moment_parse(&ms, bytes_of_text(text)) ? ms : 0;
}

const struct lists_about *lists_about(const struct lists *lists, size_t index) { return &lists->about[index]; }

/* --- comparing two versions of the lists --- */

/* A hash of the entries that forbid blocking more than a single value: networks, name trees and patterns. */
static uint64_t wide_hash(const struct lists *lists) {
    uint64_t sum = 0;
    for (size_t i = 0; lists && i < lists->trees.count; i++)
        if (lists->about[lists->trees.places[i].list].refuses)
            sum += fnv_add(FNV_START ^ OBSERVABLE_DOMAIN, place_value(lists, &lists->trees.places[i]));
    for (size_t i = 0; lists && i < lists->regex_count; i++)
        if (lists->about[lists->regexes[i].list].refuses)
            sum += fnv_add(FNV_START ^ OBSERVABLE_TEXT, place_value(lists, &lists->regexes[i]));
    for (size_t i = 0; lists && i < lists->stopped_ranges.count; i++) {
        const struct range *row = &lists->stopped_ranges.rows[i];
        if (row->bits < RANGES_ADDRESS_BITS) sum += fnv_add(FNV_START ^ row->bits, bytes_of(row->address, sizeof row->address));
    }
    return sum;
}

/* Goes through the entries of `table` that are not in `other_table`. */
static bool table_lone(const struct lists *lists, const struct table *table, const struct lists *other,
                       const struct table *other_table, bool (*each)(void *context, struct observable value), void *context) {
    for (size_t i = 0; i < table->count; i++) {
        const struct place *place = &table->places[i];
        struct observable value = {(enum observable_kind)place->kind, place_value(lists, place)};
        if (other && table_find(other, other_table, place->kind, value.value)) continue;
        if (!each(context, value)) return false;
    }
    return true;
}

static bool lone(const struct lists *lists, const struct lists *other, bool (*each)(void *context, struct observable value),
                 void *context) {
    if (!lists) return true;
    if (!table_lone(lists, &lists->stopped, other, other ? &other->stopped : NULL, each, context)) return false;
    if (!table_lone(lists, &lists->anyway, other, other ? &other->anyway : NULL, each, context)) return false;
    for (size_t i = 0; i < lists->stopped_ranges.count; i++) {
        const struct range *row = &lists->stopped_ranges.rows[i];
        uint8_t value[ADDRESS_IPV6_BYTES];
        if (row->bits < RANGES_ADDRESS_BITS || (other && ranges_find(&other->stopped_ranges, row))) continue;
        struct bytes network = range_network(value, row);
        bool four = network.size == ADDRESS_IPV4_BYTES;
        if (!each(context, (struct observable){four ? OBSERVABLE_IPV4 : OBSERVABLE_IPV6, network})) return false;
    }
    return true;
}

bool lists_compare(const struct lists *a, const struct lists *b, bool (*each)(void *context, struct observable value),
                   void *context) {
    return wide_hash(a) == wide_hash(b) && lone(a, b, each, context) && lone(b, a, each, context);
}

/* --- the encoded form (sizes in bytes): magic 4; for each list the byte 1, name and date (each after its length 1), flags 1, entry
   count 4; for each of its entries match 1, kind 1, length 1, value; at the end the byte 0 --- */

#define REFUSES 1u
#define OWN     2u

static void text_put(struct buf *out, const char *text) {
    buf_put_u8(out, (uint8_t)strlen(text));
    buf_put_text(out, text);
}

static void entries_close(struct lists_writer *writer) {
    if (writer->count > 0 && !writer->out.failed) put_be32(writer->out.data + writer->about_at, writer->entries);
    writer->entries = 0;
}

void lists_write_list(struct lists_writer *writer, const struct lists_about *about) {
    if (writer->count == 0) {
        writer->out.size_max = LISTS_BYTES_MAX;
        buf_put_u32(&writer->out, MAGIC);
    }
    entries_close(writer);
    writer->count++;
    buf_put_u8(&writer->out, 1);
    text_put(&writer->out, about->name);
    text_put(&writer->out, about->date);
    buf_put_u8(&writer->out, (uint8_t)((about->refuses ? REFUSES : 0) | (about->own ? OWN : 0)));
    writer->about_at = writer->out.size;
    buf_put_u32(&writer->out, 0);
}

void lists_write_entry(struct lists_writer *writer, enum lists_match match, struct observable value) {
    if (value.value.size == 0 || value.value.size > TEXT_MAX) return;
    buf_put_u8(&writer->out, (uint8_t)match);
    buf_put_u8(&writer->out, (uint8_t)value.kind);
    buf_put_u8(&writer->out, (uint8_t)value.value.size);
    buf_put(&writer->out, value.value);
    writer->entries++;
}

enum err lists_write_end(struct lists_writer *writer) {
    if (writer->count == 0) buf_put_u32(&writer->out, MAGIC);
    entries_close(writer);
    buf_put_u8(&writer->out, 0);
    return writer->count > LISTS_MAX ? ERR_TOO_BIG : buf_result(&writer->out);
}

/* --- the parser: two passes over the same bytes, the first to check and count the entries --- */

struct entry {
    struct place place;
    enum lists_match match;
    struct observable value;
};

typedef bool entry_function(struct lists *lists, const struct entry *entry, void *context);

static bool entry_read(const struct lists *lists, struct cursor *in, struct entry *out) {
    out->match = (enum lists_match)cursor_u8(in);
    out->value.kind = (enum observable_kind)cursor_u8(in);
    out->place.size = cursor_u8(in);
    out->place.kind = (uint8_t)out->value.kind;
    out->place.at = (uint32_t)(in->at - lists->copy.data);
    out->value.value = cursor_take(in, out->place.size);
    if (lists->about) return true; /* the first pass has checked it */
    bool text = out->match == LISTS_PART || out->match == LISTS_REGEX;
    bool names = out->value.kind == OBSERVABLE_DOMAIN || out->value.kind == OBSERVABLE_IPV4 || out->value.kind == OBSERVABLE_IPV6;
    if (in->failed || out->place.size == 0 || out->match < LISTS_EXACT || out->match >= LISTS_MATCH_COUNT) return false;
    if (out->match == LISTS_PART && out->place.size < GRAM_BYTES) return false;
    return text ? out->value.kind == OBSERVABLE_TEXT && !memchr(out->value.value.data, 0, out->place.size)
                : names && observable_valid(out->value);
}

static bool about_read(struct cursor *in, struct lists_about *out) {
    *out = (struct lists_about){0};
    struct bytes name = cursor_take(in, cursor_u8(in)), date = cursor_take(in, cursor_u8(in));
    if (in->failed || name.size == 0 || name.size > LISTS_NAME_BYTES_MAX || date.size > LISTS_DATE_BYTES_MAX) return false;
    memcpy(out->name, name.data, name.size);
    if (date.size > 0) memcpy(out->date, date.data, date.size);
    unsigned flags = cursor_u8(in);
    out->refuses = (flags & REFUSES) != 0;
    out->own = (flags & OWN) != 0;
    out->entries = cursor_u32(in);
    return !in->failed && out->entries <= LISTS_ENTRIES_MAX;
}

/* Calls the function for every entry; fills in `about` when it has room. */
static enum err walk(struct lists *lists, size_t *list_count, entry_function *each, void *context) {
    struct cursor in = cursor_of(bytes_of_buf(&lists->copy));
    uint64_t entries = 0;
    *list_count = 0;
    if (cursor_u32(&in) != MAGIC) return ERR_VERSION;
    while (cursor_u8(&in) == 1) {
        struct lists_about about;
        if (!about_read(&in, &about)) return ERR_FORMAT;
        entries += about.entries;
        if (*list_count == LISTS_MAX || entries > LISTS_ENTRIES_MAX) return ERR_TOO_BIG;
        if (lists->about) lists->about[*list_count] = about;
        for (uint32_t i = 0; i < about.entries; i++) {
            struct entry entry = {.place.list = (uint16_t)*list_count};
            if (!entry_read(lists, &in, &entry) || !each(lists, &entry, context)) return ERR_FORMAT;
        }
        ++*list_count;
    }
    return cursor_done(&in) ? OK : ERR_FORMAT;
}

void lists_each(const struct lists *lists, lists_visitor *visit, void *context) {
    struct cursor in = cursor_of(bytes_of_buf(&lists->copy));
    struct lists_about about;
    struct entry entry;
    (void)cursor_u32(&in);
    for (size_t list = 0; cursor_u8(&in) == 1 && about_read(&in, &about); list++)
        for (uint32_t i = 0; i < about.entries && entry_read(lists, &in, &entry); i++)
            visit(context, &lists->about[list], entry.match, entry.value);
}

void lists_append(struct buf *compact, struct bytes more) {
    if (compact->size == 0 || more.size <= sizeof(uint32_t)) return;
    compact->size--;
    buf_put_raw(compact, more.data + sizeof(uint32_t), more.size - sizeof(uint32_t));
}

struct counts {
    size_t of[LISTS_MATCH_COUNT], names, ranges;
};

static bool entry_count(struct lists *lists, const struct entry *entry, void *context) {
    struct counts *counts = context;
    (void)lists;
    counts->of[entry->match]++;
    if (entry->match == LISTS_SUFFIX) return true;
    if (entry->match == LISTS_REGEX || entry->match == LISTS_ANYWAY) return counts->of[LISTS_REGEX] <= REGEX_MAX;
    if (entry->value.kind == OBSERVABLE_IPV4 || entry->value.kind == OBSERVABLE_IPV6)
        counts->ranges++;
    else
        counts->names++;
    return counts->of[LISTS_PART] <= PARTS_MAX;
}

static bool regex_add(struct lists *lists, const struct entry *entry) {
    char text[TEXT_MAX + 1];
    memcpy(text, entry->value.value.data, entry->value.value.size);
    text[entry->value.value.size] = 0;
    if (regcomp(&lists->programs[lists->regex_count], text, REG_EXTENDED | REG_ICASE | REG_NOSUB) != 0) return false;
    lists->regexes[lists->regex_count++] = entry->place;
    return true;
}

static void part_add(struct lists *lists, const struct entry *entry) {
    size_t slot = gram(entry->value.value.data);
    lists->grams[slot / 8] |= (uint8_t)(1u << slot % 8);
    lists->parts[lists->part_count++] = entry->place;
}

static void range_add(struct ranges *ranges, const struct entry *entry) {
    struct range *row = &ranges->rows[ranges->count++];
    range_of(row, entry->value.value);
    row->list = entry->place.list;
}

static bool entry_add(struct lists *lists, const struct entry *entry, void *context) {
    bool refuses = lists->about[entry->place.list].refuses, own = lists->about[entry->place.list].own;
    struct place place = entry->place;
    (void)context;
    switch (entry->match) {
    case LISTS_REGEX: return regex_add(lists, entry);
    case LISTS_ANYWAY: return table_add(lists, &lists->anyway, &place);
    case LISTS_SUFFIX: return table_add(lists, &lists->suffixes, &place);
    case LISTS_PART: part_add(lists, entry); return true;
    default: break;
    }
    if (entry->value.kind != OBSERVABLE_DOMAIN) {
        range_add(refuses ? &lists->stopped_ranges : &lists->flagged_ranges, entry);
        if (own) range_add(&lists->own_ranges, entry);
        return true;
    }
    if (entry->match == LISTS_BELOW && !table_add(lists, &lists->below, &place)) return false;
    if (entry->match == LISTS_TREE && !table_add(lists, &lists->trees, &place)) return false;
    struct bytes site = name_site(entry->value.value);
    place.at += (uint32_t)(entry->value.value.size - site.size);
    place.size = (uint8_t)site.size;
    return table_add(lists, refuses ? &lists->stopped : &lists->flagged, &place) && (!own || table_add(lists, &lists->own, &place));
}

static bool room_make(struct lists *lists, const struct counts *counts, size_t list_count) {
    lists->about = calloc(list_count + 1, sizeof *lists->about);
    lists->parts = calloc(counts->of[LISTS_PART] + 1, sizeof *lists->parts);
    lists->regexes = calloc(counts->of[LISTS_REGEX] + 1, sizeof *lists->regexes);
    lists->programs = calloc(counts->of[LISTS_REGEX] + 1, sizeof *lists->programs);
    lists->stopped_ranges.rows = calloc(counts->ranges + 1, sizeof *lists->stopped_ranges.rows);
    lists->flagged_ranges.rows = calloc(counts->ranges + 1, sizeof *lists->flagged_ranges.rows);
    lists->own_ranges.rows = calloc(counts->ranges + 1, sizeof *lists->own_ranges.rows);
    return lists->about && lists->parts && lists->regexes && lists->programs && lists->stopped_ranges.rows &&
           lists->flagged_ranges.rows && lists->own_ranges.rows && table_make(&lists->own, counts->names) &&
           table_make(&lists->anyway, counts->of[LISTS_ANYWAY]) && table_make(&lists->stopped, counts->names) &&
           table_make(&lists->flagged, counts->names) && table_make(&lists->below, counts->of[LISTS_BELOW]) &&
           table_make(&lists->trees, counts->of[LISTS_TREE]) && table_make(&lists->suffixes, counts->of[LISTS_SUFFIX]);
}

/* Cuts the first label off. False: at most one label would be left. */
static bool place_up(const struct lists *lists, struct place *place) {
    const struct bytes name = place_value(lists, place);
    const uint8_t *dot = memchr(name.data, '.', name.size);
    if (!dot) return false;
    place->at += (uint32_t)(dot + 1 - name.data);
    place->size = (uint8_t)(name.data + name.size - dot - 1);
    return memchr(dot + 1, '.', place->size) != NULL;
}

static bool parents_make(struct lists *lists) {
    size_t count = 0;
    for (size_t i = 0; i < lists->stopped.count; i++)
        for (struct place place = lists->stopped.places[i]; place_up(lists, &place);) count++;
    lists->parents_names = calloc(lists->count + 1, sizeof *lists->parents_names);
    if (!lists->parents_names || !table_make(&lists->parents, count)) return false;
    for (size_t i = 0; i < lists->count; i++)
        snprintf(lists->parents_names[i], LISTS_NAME_BYTES_MAX + 1, PARENTS_OF "%.*s",
                 (int)(LISTS_NAME_BYTES_MAX - strlen(PARENTS_OF)), lists->about[i].name);
    for (size_t i = 0; count > 0 && i < lists->stopped.count; i++)
        for (struct place place = lists->stopped.places[i]; place_up(lists, &place);)
            if (!table_add(lists, &lists->parents, &place)) return false;
    return true;
}

enum err lists_read(struct lists **out, struct bytes compact) {
    struct lists *lists = calloc(1, sizeof *lists);
    struct counts counts = {0};
    *out = NULL;
    if (!lists) return ERR_MEMORY;
    buf_put(&lists->copy, compact);
    enum err err = compact.size > LISTS_BYTES_MAX ? ERR_TOO_BIG : buf_result(&lists->copy);
    if (err == OK) err = walk(lists, &lists->count, entry_count, &counts);
    if (err == OK && !room_make(lists, &counts, lists->count)) err = ERR_MEMORY;
    if (err == OK) err = walk(lists, &lists->count, entry_add, NULL);
    if (err == OK && !parents_make(lists)) err = ERR_MEMORY;
    if (err != OK) {
        lists_free(lists);
        return err;
    }
    ranges_finish(&lists->stopped_ranges);
    ranges_finish(&lists->flagged_ranges);
    ranges_finish(&lists->own_ranges);
    *out = lists;
    return OK;
}

struct bytes lists_compact(const struct lists *lists) {
    return bytes_of_buf(&lists->copy);
}

void lists_free(struct lists *lists) {
    if (!lists) return;
    for (size_t i = 0; i < lists->regex_count; i++) regfree(&lists->programs[i]);
    table_free(&lists->anyway);
    table_free(&lists->stopped);
    table_free(&lists->flagged);
    table_free(&lists->below);
    table_free(&lists->trees);
    table_free(&lists->suffixes);
    table_free(&lists->own);
    table_free(&lists->parents);
    free(lists->parents_names);
    free(lists->stopped_ranges.rows);
    free(lists->flagged_ranges.rows);
    free(lists->own_ranges.rows);
    free(lists->parts);
    free(lists->regexes);
    free(lists->programs);
    free(lists->about);
    buf_free(&lists->copy);
    free(lists);
}
