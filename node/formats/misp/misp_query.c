#define _GNU_SOURCE /* makes the C library declare memmem */
#include "node/formats/misp/misp_query.h"

#include "crypto/hash.h"
#include "crypto/units.h"
#include "node/base/moment.h"
#include "node/base/texts.h"
#include "node/formats/json/json_out.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/within.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define DATE_CHARS         10
#define DIGITS_MAX         12
#define SHOWN_BYTES        40
#define WILDCARD_TERMS_MAX 32
/* Not one of MISP's parameters: `value` without operators, for tools that look up whatever stands in a log. */
#define EXACT_VALUE "exactValue"

/* The part of a MISP search query that a request's parameter sets. */
enum role {
    ROLE_TEXTS,
    /* the parameter limits the results to a period, by their timestamp: that of the attributes or of the events, whichever is
       searched for */
    ROLE_TIME,
    ROLE_ATTRIBUTE_TIME,
    ROLE_EVENT_TIME,
    ROLE_FROM,
    ROLE_TO,
    ROLE_TO_IDS,
    ROLE_PUBLISHED,
    ROLE_DELETED,
    ROLE_PAGE,
    ROLE_LIMIT,
    ROLE_ORDER,
    ROLE_EVENT_TAGS,
    ROLE_WARNINGLIST,
    ROLE_ATTACHMENTS,
    ROLE_METADATA,
    ROLE_FORMAT,
    ROLE_SIGHTING_TYPE,
    ROLE_NOTHING /* the parameter has no effect: it asks for extra data that the node either does not have or always includes */
};

struct parameter {
    const char *name;
    enum role role;
    enum misp_filter filter; /* for a parameter with ROLE_TEXTS: the filter that it sets */
};

static const struct parameter of_searches[] = {{"value", ROLE_TEXTS, MISP_FILTER_VALUE},
                                               {EXACT_VALUE, ROLE_TEXTS, MISP_FILTER_VALUE},
                                               {"type", ROLE_TEXTS, MISP_FILTER_TYPE},
                                               {"category", ROLE_TEXTS, MISP_FILTER_CATEGORY},
                                               {"tags", ROLE_TEXTS, MISP_FILTER_TAGS},
                                               {"tag", ROLE_TEXTS, MISP_FILTER_TAGS},
                                               {"uuid", ROLE_TEXTS, MISP_FILTER_ATTRIBUTE},
                                               {"eventid", ROLE_TEXTS, MISP_FILTER_EVENT},
                                               {"event_tags", ROLE_TEXTS, MISP_FILTER_EVENT_TAGS},
                                               {"org", ROLE_TEXTS, MISP_FILTER_ORG},
                                               {"eventinfo", ROLE_TEXTS, MISP_FILTER_INFO},
                                               {"threat_level_id", ROLE_TEXTS, MISP_FILTER_THREAT_LEVEL},
                                               {"timestamp", ROLE_TIME, 0},
                                               {"attribute_timestamp", ROLE_ATTRIBUTE_TIME, 0},
                                               {"event_timestamp", ROLE_EVENT_TIME, 0},
                                               {"publish_timestamp", ROLE_EVENT_TIME, 0},
                                               {"last", ROLE_EVENT_TIME, 0},
                                               {"from", ROLE_FROM, 0},
                                               {"date", ROLE_FROM, 0},
                                               {"to", ROLE_TO, 0},
                                               {"to_ids", ROLE_TO_IDS, 0},
                                               {"published", ROLE_PUBLISHED, 0},
                                               {"deleted", ROLE_DELETED, 0},
                                               {"page", ROLE_PAGE, 0},
                                               {"limit", ROLE_LIMIT, 0},
                                               {"order", ROLE_ORDER, 0},
                                               {"includeEventTags", ROLE_EVENT_TAGS, 0},
                                               {"enforceWarninglist", ROLE_WARNINGLIST, 0},
                                               {"metadata", ROLE_METADATA, 0},
                                               {"returnFormat", ROLE_FORMAT, 0},
                                               {"withAttachments", ROLE_ATTACHMENTS, 0},
                                               {"excludeDecayed", ROLE_NOTHING, 0},
                                               {"excludeLocalTags", ROLE_NOTHING, 0},
                                               {"excludeGalaxy", ROLE_NOTHING, 0},
                                               {"sgReferenceOnly", ROLE_NOTHING, 0},
                                               {"headerless", ROLE_NOTHING, 0},
                                               {0}};

static const struct parameter of_sightings[] = {{"value", ROLE_TEXTS, MISP_FILTER_VALUE},
                                                {"values", ROLE_TEXTS, MISP_FILTER_VALUE},
                                                {"id", ROLE_TEXTS, MISP_FILTER_ATTRIBUTE},
                                                {"uuid", ROLE_TEXTS, MISP_FILTER_ATTRIBUTE},
                                                {"type", ROLE_SIGHTING_TYPE, 0},
                                                {"source", ROLE_NOTHING, 0},
                                                {"timestamp", ROLE_NOTHING, 0},
                                                {0}};

/* Finds the search parameter with this name for this kind of query; null: it is unknown. */
static const struct parameter *parameter_of(enum misp_query_kind kind, struct bytes name) {
    static const struct parameter including = {"include", ROLE_NOTHING, 0};
    for (const struct parameter *each = kind == MISP_QUERY_SIGHTING ? of_sightings : of_searches; each->name; each++)
        if (bytes_equal_text(name, each->name)) return each;
    return bytes_begins(name, including.name) ? &including : NULL;
}

/* --- values --- */

struct reading {
    struct misp_query *query;
    uint64_t now_s;
    struct bytes name; /* the name of the parameter that is being read */
};

static const struct jsontree_node *node_at(const struct reading *reading, uint32_t node) {
    return jsontree_at(&reading->query->tree, node);
}

static enum err refuse(const struct reading *reading, const char *what) {
    const int shown = (int)(reading->name.size < SHOWN_BYTES ? reading->name.size : SHOWN_BYTES);
    snprintf(reading->query->why, sizeof reading->query->why, "%.*s: %s", shown, shown ? (const char *)reading->name.data : "",
             what);
    return ERR_SYNTAX;
}

static bool has_text(const struct jsontree_node *node) { return node->kind == JSONTREE_STRING || node->kind == JSONTREE_NUMBER; }

static bool is_word(struct bytes text, const char *word) {
    return text.size == strlen(word) && strncasecmp((const char *)text.data, word, text.size) == 0;
}

/* Parses the decimal number at the start of the text into *out, and returns the rest of the text. Digits after the first DIGITS_MAX
   stay in that rest. */
static struct bytes digits_read(uint64_t *out, struct bytes text) {
    size_t at = 0;
    for (*out = 0; at < text.size && at < DIGITS_MAX && isdigit(text.data[at]); at++) *out = *out * 10 + (text.data[at] - '0');
    return bytes_of(text.data + at, text.size - at);
}

static enum err number_read(const struct reading *reading, const struct jsontree_node *node, uint64_t *out) {
    if (has_text(node) && digits_read(out, node->text).size == 0 && *out <= UINT32_MAX) return OK;
    return refuse(reading, "give a whole number");
}

static enum err flag_read(const struct reading *reading, const struct jsontree_node *node, bool *out) {
    *out = node->kind == JSONTREE_TRUE || is_word(node->text, "1") || is_word(node->text, "true");
    if (*out || node->kind == JSONTREE_FALSE || is_word(node->text, "0") || is_word(node->text, "false")) return OK;
    return refuse(reading, "give 0 or 1");
}

static enum err accepts_read(const struct reading *reading, const struct jsontree_node *node, enum misp_accepts *out) {
    const bool list = node->kind == JSONTREE_ARRAY;
    unsigned accepts = 0;
    for (node = list ? node_at(reading, node->child) : node;; node = node_at(reading, node->next)) {
        bool flag = true;
        if (!is_word(node->text, "only") && flag_read(reading, node, &flag) != OK) return refuse(reading, "give 0, 1 or [0, 1]");
        accepts |= flag ? MISP_ACCEPTS_YES : MISP_ACCEPTS_NO;
        if (!list || !node->next) break;
    }
    *out = (enum misp_accepts)accepts;
    return OK;
}

uint64_t misp_day_s(struct bytes date) {
    char text[] = "0000-00-00T00:00:00Z";
    uint64_t ms = 0;
    if (date.size != DATE_CHARS) return 0;
    memcpy(text, date.data, DATE_CHARS);
    return moment_parse(&ms, bytes_of(text, sizeof text - 1)) ? ms / 1000 : 0;
}

/* Parses a time in a MISP search parameter, as seconds since 1970. It may be given in seconds, also with a fraction; as an age such
   as 14d; as a date; or as a time in UTC. */
static bool time_read(const struct reading *reading, const struct jsontree_node *node, uint64_t *out_s) {
    static const char units[] = "dhms";
    static const uint64_t seconds[] = {DAY_SECONDS, 3600, 60, 1};
    uint64_t ms;
    if (!has_text(node) || node->text.size == 0) return false;
    const struct bytes rest = digits_read(out_s, node->text);
    if (rest.size == node->text.size) return false;
    if (rest.size == 0) return true;
    const char *unit = rest.size == 1 ? memchr(units, tolower(rest.data[0]), sizeof units - 1) : NULL;
    if (unit) {
        const uint64_t age_s = *out_s * seconds[unit - units];
        *out_s = age_s < reading->now_s ? reading->now_s - age_s : 0;
        return true;
    }
    if (rest.data[0] == '.') return digits_read(&ms, bytes_of(rest.data + 1, rest.size - 1)).size == 0;
    *out_s = moment_parse(&ms, node->text) ? ms / 1000 : misp_day_s(node->text);
    return *out_s != 0;
}

bool misp_query_moment(uint64_t *out_s, struct bytes text, uint64_t now_s) {
    return time_read(&(struct reading){.now_s = now_s}, &(struct jsontree_node){.kind = JSONTREE_STRING, .text = text}, out_s);
}

/* Parses a period in a MISP search parameter. A single time is the period's start; a list of two times gives both ends, in any
   order. */
static enum err period_read(const struct reading *reading, const struct jsontree_node *node, struct misp_period *out) {
    const bool list = node->kind == JSONTREE_ARRAY;
    const struct jsontree_node *first = list ? node_at(reading, node->child) : node;
    const struct jsontree_node *second = list && first->next ? node_at(reading, first->next) : NULL;
    uint64_t a, b = UINT64_MAX;
    if (!time_read(reading, first, &a) || (second && (second->next || !time_read(reading, second, &b))))
        return refuse(reading, "give seconds since 1970, an age such as 14d, a date such as 2026-01-31, or a pair of these");
    *out = (struct misp_period){a < b ? a : b, a < b ? b : a};
    return OK;
}

static enum err dates_read(const struct reading *reading, const struct jsontree_node *node, enum role role) {
    struct misp_period period, *dates = &reading->query->event_date;
    const enum err err = period_read(reading, node, &period);
    if (err != OK) return err;
    if (role == ROLE_FROM) dates->from_s = period.from_s - period.from_s % DAY_SECONDS;
    if (role == ROLE_TO || period.to_s != UINT64_MAX) dates->to_s = period.to_s != UINT64_MAX ? period.to_s : period.from_s;
    return OK;
}

static enum err order_read(const struct reading *reading, const struct jsontree_node *node) {
    struct bytes text = node->text;
    const uint8_t *dot = text.size > 0 ? memchr(text.data, '.', text.size) : NULL;
    if (dot) text = bytes_of(dot + 1, text.size - (size_t)(dot + 1 - text.data));
    if (text.size > 4 && is_word(bytes_of(text.data + text.size - 4, 4), " asc")) text.size -= 4;
    reading->query->by_time = is_word(text, "timestamp") || is_word(text, "publish_timestamp");
    return reading->query->by_time ? OK : refuse(reading, "only timestamp is supported, oldest first");
}

/* --- texts --- */

/* Does the text contain a % that is a wildcard? If every % begins an escape such as %20, as in a URL, none is a wildcard. */
static bool has_wildcard(struct bytes text) {
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] == '%' && (i == 0 || i + 2 >= text.size || !isxdigit(text.data[i + 1]) || !isxdigit(text.data[i + 2])))
            return true;
    return false;
}

/* Gives a network or *.name the spelling that misp_query_outers has for it. False: out of memory. */
static bool inside_read(struct misp_query *query, struct misp_term *term) {
    struct observable outer;
    SCOPED struct buf text = {0};
    const bool possible = term->text.data[0] == '*' || memchr(term->text.data, '/', term->text.size);
    if (!possible || !within_read(&outer, term->text, &query->tree.arena)) return true;
    if (outer.kind == OBSERVABLE_DOMAIN)
        query->starred = true;
    else
        query->prefixes[outer.kind == OBSERVABLE_IPV6][outer.value.data[outer.value.size - 1]] = true;
    if (outer.kind == OBSERVABLE_DOMAIN) buf_put_text(&text, "*.");
    observable_text(&text, outer);
    term->text = arena_copy(&query->tree.arena, bytes_of_buf(&text));
    term->inside = true;
    return !text.failed && term->text.size == text.size;
}

static enum err term_add(const struct reading *reading, struct misp_term term) {
    struct misp_query *query = reading->query;
    const bool literal = query->kind == MISP_QUERY_SIGHTING || bytes_equal_text(reading->name, EXACT_VALUE);
    if (term.text.size == 0) return refuse(reading, "give a text, a list of texts, or lists under OR, AND and NOT");
    if (query->term_count == MISP_QUERY_TERMS_MAX) {
        snprintf(query->why, sizeof query->why, "at most %d terms fit into one request; split it", MISP_QUERY_TERMS_MAX);
        return ERR_LIMIT;
    }
    if (!literal && term.text.size > 1 && term.text.data[0] == '!') {
        term.use = MISP_TERM_NOT;
        term.text = bytes_of(term.text.data + 1, term.text.size - 1);
    }
    /* The node writes TLP 2.0's name of this label. */
    const bool tag = term.filter == MISP_FILTER_TAGS || term.filter == MISP_FILTER_EVENT_TAGS;
    if (tag && is_word(term.text, "tlp:white")) term.text = bytes_of_text("tlp:clear");
    term.wildcard = !literal && has_wildcard(term.text);
    if (term.filter == MISP_FILTER_VALUE && !literal && !term.wildcard && !inside_read(query, &term)) return ERR_MEMORY;
    size_t wildcards = term.wildcard;
    for (size_t i = 0; term.wildcard && i < query->term_count; i++) wildcards += query->terms[i].wildcard;
    if (wildcards > WILDCARD_TERMS_MAX) return refuse(reading, "at most 32 terms of a request may have a wildcard");
    struct misp_term *terms = array_room(query->terms, query->term_count, &query->term_room, sizeof *terms);
    if (!terms) return ERR_MEMORY;
    query->terms = terms;
    terms[query->term_count++] = term;
    return OK;
}

/* MISP reads "a&&b" as a list, and zeekjs-misp joins types by commas. A URL or command line stays whole. */
static enum err joined_read(const struct reading *reading, const struct jsontree_node *node, struct misp_term term) {
    struct bytes rest = has_text(node) ? node->text : bytes_of(NULL, 0);
    const char *joint = term.filter == MISP_FILTER_TYPE && rest.size > 0 && memchr(rest.data, ',', rest.size) ? "," : "&&";
    const bool whole = rest.size == 0 || (term.filter == MISP_FILTER_VALUE &&
                                          (reading->query->kind == MISP_QUERY_SIGHTING ||
                                           bytes_equal_text(reading->name, EXACT_VALUE) || memchr(rest.data, ' ', rest.size) ||
                                           memchr(rest.data, '?', rest.size) || memmem(rest.data, rest.size, "://", 3)));
    for (;;) {
        const uint8_t *end = !whole && rest.size > 0 ? memmem(rest.data, rest.size, joint, strlen(joint)) : NULL;
        term.text = end ? bytes_of(rest.data, (size_t)(end - rest.data)) : rest;
        const enum err err = term_add(reading, term);
        if (err != OK || !end) return err;
        rest = bytes_of(end + strlen(joint), rest.size - term.text.size - strlen(joint));
    }
}

static enum err list_read(const struct reading *reading, const struct jsontree_node *node, struct misp_term term) {
    enum err err = OK;
    if (node->kind != JSONTREE_ARRAY) return joined_read(reading, node, term);
    for (uint32_t each = node->child; each && err == OK; each = node_at(reading, each)->next)
        err = joined_read(reading, node_at(reading, each), term);
    return err;
}

static enum err texts_read(const struct reading *reading, const struct jsontree_node *node, enum misp_filter filter) {
    static const char *const uses[] = {[MISP_TERM_OR] = "OR", [MISP_TERM_AND] = "AND", [MISP_TERM_NOT] = "NOT"};
    enum err err = OK;
    if (node->kind != JSONTREE_OBJECT || reading->query->kind == MISP_QUERY_SIGHTING)
        return list_read(reading, node, (struct misp_term){.filter = filter});
    for (uint32_t each = node->child; each && err == OK; each = node_at(reading, each)->next) {
        unsigned use = MISP_TERM_OR;
        while (use <= MISP_TERM_NOT && !is_word(node_at(reading, each)->key, uses[use])) use++;
        if (use > MISP_TERM_NOT) return refuse(reading, "an object may have only the keys OR, AND and NOT");
        err = list_read(reading, node_at(reading, each), (struct misp_term){.filter = filter, .use = (enum misp_term_use)use});
    }
    return err;
}

/* --- the query --- */

/* True if the client left this search parameter unused, for which clients send null, "" or []. For the parameter `value` only null
   counts as unused, and an empty one is an error: otherwise a script that looks up an empty value would get all attributes, and
   take the first for a hit. */
static bool unused(const struct jsontree_node *node, const struct parameter *parameter) {
    const bool is_value = parameter && parameter->role == ROLE_TEXTS && parameter->filter == MISP_FILTER_VALUE;
    const bool container = node->kind == JSONTREE_ARRAY || node->kind == JSONTREE_OBJECT;
    if (node->kind == JSONTREE_NULL) return !is_value;
    return !is_value && (container ? node->child == 0 : node->kind == JSONTREE_STRING && node->text.size == 0);
}

static bool has_values(const struct misp_query *query) {
    for (size_t i = 0; i < query->term_count; i++)
        if (query->terms[i].filter == MISP_FILTER_VALUE) return true;
    return false;
}

static enum err format_read(const struct reading *reading, const struct jsontree_node *node) {
    reading->query->as_text = is_word(node->text, "text") && reading->query->kind == MISP_QUERY_ATTRIBUTES;
    if (reading->query->as_text || is_word(node->text, "json")) return OK;
    return refuse(reading, "give json, or text at /attributes/restSearch; /lists/ has plain lists");
}

static enum err parameter_read(const struct reading *reading, const struct jsontree_node *node) {
    struct misp_query *query = reading->query;
    const struct parameter *parameter = parameter_of(query->kind, node->key);
    if (unused(node, parameter)) return OK;
    if (!parameter) return refuse(reading, "this node does not support the parameter; comity-misp(7) lists those that it does");
    switch (parameter->role) {
    case ROLE_TEXTS: {
        const enum err err = texts_read(reading, node, parameter->filter);
        const bool empty = parameter->filter == MISP_FILTER_VALUE && !has_values(query);
        return err == OK && empty ? refuse(reading, "give at least one, or leave the parameter out") : err;
    }
    case ROLE_TIME:
        return period_read(reading, node, query->kind == MISP_QUERY_EVENTS ? &query->event_time : &query->attribute_time);
    case ROLE_ATTRIBUTE_TIME: return period_read(reading, node, &query->attribute_time);
    case ROLE_EVENT_TIME: {
        /* Several parameters can limit the event's timestamp, and all must hold, so their periods are intersected. */
        struct misp_period period = query->event_time;
        const enum err err = period_read(reading, node, &period);
        if (period.from_s > query->event_time.from_s) query->event_time.from_s = period.from_s;
        if (period.to_s < query->event_time.to_s) query->event_time.to_s = period.to_s;
        return err;
    }
    case ROLE_FROM:
    case ROLE_TO: return dates_read(reading, node, parameter->role);
    case ROLE_TO_IDS: return accepts_read(reading, node, &query->to_ids);
    case ROLE_PUBLISHED: return accepts_read(reading, node, &query->published);
    case ROLE_DELETED: return accepts_read(reading, node, &query->deleted);
    case ROLE_PAGE: return number_read(reading, node, &query->page);
    case ROLE_LIMIT: return number_read(reading, node, &query->limit);
    case ROLE_ORDER: return order_read(reading, node);
    case ROLE_EVENT_TAGS: return flag_read(reading, node, &query->event_tags);
    case ROLE_ATTACHMENTS: return flag_read(reading, node, &query->attachments);
    case ROLE_WARNINGLIST: return flag_read(reading, node, &query->warninglist);
    case ROLE_METADATA: return flag_read(reading, node, &query->metadata);
    case ROLE_FORMAT: return format_read(reading, node);
    case ROLE_SIGHTING_TYPE:
        return is_word(node->text, "0") ? OK
                                        : refuse(reading, "only 0 (seen) is taken; a person reports others with `comity sighting`");
    case ROLE_NOTHING: break;
    }
    return OK;
}

/* Parses a JSON text of search parameters into the query's tree. Sets *first to the tree node of the first parameter; 0: there is
   none. */
static enum err parameters_parse(struct misp_query *query, struct bytes text, uint32_t *root, uint32_t *first) {
    struct jsonwalk_fault fault = {0};
    *root = *first = 0;
    while (text.size > 0 && isspace(text.data[0])) text = bytes_of(text.data + 1, text.size - 1);
    if (text.size == 0) return OK;
    const enum err err = jsontree_add(&query->tree, text, root, &fault);
    if (err == ERR_MEMORY) return err;
    const struct jsontree_node *node = err == OK ? jsontree_at(&query->tree, *root) : NULL;
    if (!node || (node->kind != JSONTREE_OBJECT && (node->kind != JSONTREE_ARRAY || node->child))) {
        snprintf(query->why, sizeof query->why, "send the parameters as one JSON object, each once%s%.100s",
                 fault.reason[0] ? ": " : "", fault.reason);
        return ERR_SYNTAX;
    }
    const uint32_t inner = node->kind == JSONTREE_OBJECT ? jsontree_member(&query->tree, *root, bytes_of_text("request")) : 0;
    const struct jsontree_node *wrapped = inner ? jsontree_at(&query->tree, inner) : NULL;
    if (wrapped && wrapped->kind == JSONTREE_OBJECT && inner == node->child && !wrapped->next) *root = inner;
    *first = jsontree_at(&query->tree, *root)->child;
    return OK;
}

static uint64_t fingerprint_of(const struct misp_query *query) {
    uint8_t hash[HASH_BYTES] = {0};
    for (uint32_t i = 1; i < query->tree.count; i++) {
        const struct jsontree_node *node = jsontree_at(&query->tree, i);
        if (bytes_equal_text(node->key, "page")) continue;
        hash[0] ^= (uint8_t)node->kind;
        hash_of(hash, "comity-misp-query", bytes_of(hash, sizeof hash), node->key);
        hash_of(hash, "comity-misp-query", bytes_of(hash, sizeof hash), node->text);
    }
    return get_be64(hash) ^ query->kind;
}

enum err misp_query_read(struct misp_query *out, enum misp_query_kind kind, struct bytes address, struct bytes body,
                         uint64_t now_s) {
    const struct misp_period always = {0, UINT64_MAX};
    struct reading reading = {.query = out, .now_s = now_s};
    uint32_t roots[2] = {0}, firsts[2] = {0};
    memset(out, 0, sizeof *out);
    out->kind = kind;
    out->attribute_time = out->event_time = out->event_date = always;
    out->published = MISP_ACCEPTS_BOTH;
    out->deleted = MISP_ACCEPTS_NO;
    if (address.size + body.size > MISP_QUERY_BYTES_MAX) {
        snprintf(out->why, sizeof out->why, "a query may have at most %d bytes; split it", MISP_QUERY_BYTES_MAX);
        return ERR_LIMIT;
    }
    enum err err = jsontree_init(&out->tree);
    if (err == OK) err = parameters_parse(out, address, &roots[0], &firsts[0]);
    if (err == OK) err = parameters_parse(out, body, &roots[1], &firsts[1]);
    for (size_t part = 0; part < 2; part++)
        for (uint32_t each = firsts[part]; each && err == OK; each = node_at(&reading, each)->next) {
            reading.name = node_at(&reading, each)->key;
            if (part == 0 && firsts[1] && jsontree_member(&out->tree, roots[1], reading.name)) continue;
            err = parameter_read(&reading, node_at(&reading, each));
        }
    if (err != OK) return err;
    if (out->page == 0) out->page = 1;
    /* As in MISP, a plain list has only what is meant for detection, unless the query says otherwise. */
    if (out->to_ids == 0) out->to_ids = out->as_text ? MISP_ACCEPTS_YES : MISP_ACCEPTS_BOTH;
    if (out->limit > 0) out->fingerprint = fingerprint_of(out);
    misp_query_sort(out);
    reading.name = bytes_of_text("deleted");
    if (out->as_text && misp_accepts(out->deleted, true)) return refuse(&reading, "a deleted attribute has no value; ask for json");
    reading.name = bytes_of_text("value");
    return kind == MISP_QUERY_SIGHTING && out->term_count == 0 ? refuse(&reading, "name a value, or an attribute's id or UUID")
                                                               : OK;
}

void misp_query_free(struct misp_query *query) {
    jsontree_free(&query->tree);
    free(query->terms);
}

/* --- parameters in a path --- */

/* For a segment of a URL path that has the form "name:value", returns the length of the name; otherwise 0. */
static size_t name_size(struct bytes part) {
    size_t size = 0;
    while (size < part.size && size < SHOWN_BYTES && (isalpha(part.data[size]) || part.data[size] == '_')) size++;
    return size < part.size && part.data[size] == ':' ? size : 0;
}

/* For a "name:value" parameter in a path, returns the offset of the slash that ends the value, or the text's size. If the value is
   a URL, only a slash followed by a known parameter name ends it. */
static size_t value_end(struct bytes text) {
    bool in_url = false;
    for (size_t at = 0; at < text.size; at++) {
        if (text.data[at] != '/') continue;
        const struct bytes rest = bytes_of(text.data + at + 1, text.size - at - 1);
        const size_t size = name_size(rest);
        in_url |= at > 0 && text.data[at - 1] == ':' && rest.size > 0 && rest.data[0] == '/';
        if (!in_url && rest.size == 0) return at;
        if (size > 0 && (!in_url || parameter_of(MISP_QUERY_ATTRIBUTES, bytes_of(rest.data, size)))) return at;
    }
    return text.size;
}

static void alternatives_write(struct json_out *json, struct bytes value) {
    const uint8_t *bars = value.size > 0 ? memmem(value.data, value.size, "||", 2) : NULL;
    const bool list = bars != NULL;
    if (list) json_out_array(json);
    for (; bars; bars = memmem(value.data, value.size, "||", 2)) {
        const size_t size = (size_t)(bars - value.data);
        json_out_string(json, bytes_of(value.data, size));
        value = bytes_of(bars + 2, value.size - size - 2);
    }
    json_out_string(json, value);
    if (list) json_out_array_end(json);
}

bool misp_query_path(struct json_out *json, struct bytes path) {
    while (path.size > 0) {
        char name[SHOWN_BYTES + 1];
        const size_t size = name_size(path);
        if (size == 0) return false;
        snprintf(name, sizeof name, "%.*s", (int)size, (const char *)path.data);
        path = bytes_of(path.data + size + 1, path.size - size - 1);
        const size_t end = value_end(path), used = end < path.size ? end + 1 : end;
        json_out_key(json, name);
        alternatives_write(json, bytes_of(path.data, end));
        path = bytes_of(path.data + used, path.size - used);
    }
    return true;
}
