#define _GNU_SOURCE /* memmem */
#include "node/formats/table/jsonlists.h"

#include "node/formats/markings/outer_label.h"
#include "node/formats/table/affected_layouts.h"
#include "node/formats/table/jsoncells.h"
#include "node/formats/table/jsonrows.h"
#include "node/formats/table/tablecells.h"
#include "node/formats/text/advice.h"
#include "node/formats/text/excerpt.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/judgement.h"
#include "node/formats/text/foreign.h"
#include "node/formats/values/prose.h"
#include "node/formats/values/cve.h"

#include <stdio.h>
#include <stdlib.h>

#define PATH_BYTES   160
#define LISTS_MAX    64 /* the last one stands for all further ones */
#define AROUND_BYTES 4096
#define NOTED_MAX    8000 /* members in which a known format has to show */
#define SAMPLE       200
#define SHOWN_BYTES  60

/* All arrays with one path. The first stands for what is in no array. */
struct list {
    char path[PATH_BYTES]; /* keys joined by dots; "*" for a key that is a number */
    size_t around;         /* the list in whose entries it stands */
    /* Of its first entries, `valued` ones have a value under a key that names one, and `holding` ones anywhere. */
    uint64_t entries, valued, holding;
    bool objects;                   /* its entries are */
    struct affected_header *header; /* of its first entry, as far as known formats need it; null: it has no such name */
    uint64_t outside;               /* indicators in its entries, if these are neither rows nor counted as left out */
    char example[PATH_BYTES];       /* the path of the first of them */
    bool taken, counted;
    uint64_t cves; /* CVE numbers among the first entries */
};

struct level {
    bool array, valued, holding;
    size_t list, path_size;
    size_t entry;            /* in `arounds`: of the object that it is, or is a member of */
    enum scheme_name scheme; /* what the keys above it say */
    /* In the walk for labels: */
    struct outer_label found; /* below it */
    unsigned named;           /* the colours that it names, also by its keys */
    bool mixed, rows;         /* one of its members names several colours; rows stand below it */
    struct jsoncells_pair pair;
};

struct finder {
    const struct intake_options *options;
    struct bytes text;
    struct list lists[LISTS_MAX];
    size_t count, depth, noted;
    struct level levels[JSON_DEPTH_MAX + 3];
    char path[PATH_BYTES];
    struct column column;    /* of the last key */
    enum scheme_name scheme; /* likewise, or of one above it */
    bool harmless, paged;    /* the text is a warning list of MISP's; it says that there are further pages */
    bool failure;            /* it has a key "error" */
    struct row_reader *sink;
    /* For a sink: the plain members of each object outside the rows that is the text itself or an array's entry. */
    struct buf *arounds, around;
    size_t entries, around_count, around_capacity;
    struct tablecells *kinds;
    size_t row_depth; /* in the later walks; 0: no row is under way */
    struct jsonrows *rows;
    struct jsoncells cells;
    struct intake_place place;
    enum err err;
};

static bool holds(struct bytes text, const char *part) { return text.size > 0 && memmem(text.data, text.size, part, strlen(part)); }

bool jsonlists_possible(struct bytes head) {
    static const char *const stix[] = {"\"spec_version\"", "\"objects\"", "\"pattern\"", "\"bundle\"", "\"created_by_ref\""};
    size_t second = 1;
    while (second < head.size && head.data[second] <= ' ') second++;
    if (head.size == 0 || (head.data[0] != '{' && head.data[0] != '[')) return false;
    if (second < head.size && head.data[second] != '"' && head.data[second] != '{') return false;
    for (size_t i = 0; i < countof(stix); i++)
        if (holds(head, stix[i])) return false;
    for (const uint8_t *at = head.data; (at = memmem(at, head.size - (size_t)(at - head.data), "--", 2)) != NULL; at++)
        if (head.data + head.size - at > 16 && at[10] == '-' && at[15] == '-') return false; /* an id */
    return true;
}

bool jsonlists_likely(struct bytes head) {
    return jsonlists_possible(head) && (holds(head, "[") || memchr(head.data + 1, '{', head.size - 1)) &&
           (prose_valued(head) || holds(head, "\"CVE-"));
}

/* --- all walks --- */

static size_t list_find(struct finder *finder, size_t around) {
    size_t at = 1;
    while (at < finder->count && (finder->lists[at].around != around || strcmp(finder->lists[at].path, finder->path) != 0)) at++;
    if (at == LISTS_MAX) return LISTS_MAX - 1;
    if (at == finder->count) {
        memcpy(finder->lists[finder->count++].path, finder->path, PATH_BYTES);
        finder->lists[at].around = around;
    }
    return at;
}

static void level_open(struct finder *finder, bool object) {
    const struct level *above = &finder->levels[finder->depth];
    const size_t around = above->list, entry = object && (above->array || finder->depth == 0) ? ++finder->entries : above->entry;
    finder->levels[++finder->depth] = (struct level){.array = !object,
                                                     .entry = entry,
                                                     .list = object ? around : list_find(finder, around),
                                                     .path_size = strlen(finder->path),
                                                     .scheme = finder->scheme};
}

static void level_close(struct finder *finder) {
    const struct level *level = &finder->levels[--finder->depth];
    finder->path[level->path_size] = 0;
    finder->scheme = level->scheme;
}

static void key_note(struct finder *finder, struct bytes key) {
    const struct level *level = &finder->levels[finder->depth];
    size_t digits = 0;
    while (digits < key.size && key.data[digits] >= '0' && key.data[digits] <= '9') digits++;
    if (digits == key.size) key = bytes_of_text("*");
    snprintf(finder->path + level->path_size, PATH_BYTES - level->path_size, "%s%.*s", level->path_size > 0 ? "." : "",
             (int)key.size, (const char *)key.data);
}

/* Moves the place to a text of the input. */
static void place_move(struct finder *finder, struct bytes text) {
    if (!jsonwalk_borrowed(finder->text, text)) return;
    for (; finder->text.data + finder->place.byte_offset < text.data; finder->place.byte_offset++)
        finder->place.line += finder->text.data[finder->place.byte_offset] == '\n';
}

/* Cuts the first object off `rest` if another follows it, and otherwise all of it. */
static struct bytes value_next(struct bytes *rest) {
    const size_t size = rest->data[0] == '{' ? jsonrows_object_size(*rest) : 0;
    const struct bytes all = *rest, behind = foreign_start(bytes_of(all.data + size, all.size - size));
    *rest = size > 0 && behind.size > 0 && behind.data[0] == '{' ? behind : bytes_of(NULL, 0);
    return rest->size > 0 ? bytes_of(all.data, size) : all;
}

static enum err walk(struct finder *finder, const struct jsonwalk_events *events) {
    struct jsonwalk *walker = jsonwalk_new(events);
    struct jsonwalk_fault fault;
    struct bytes rest = foreign_start(finder->text), value = value_next(&rest);
    const bool several = rest.size > 0;
    if (!walker) return ERR_MEMORY;
    finder->entries = 0;
    if (several) events->open(finder, false);
    enum err err = jsonwalk_run(walker, value, finder, &fault);
    while (err == OK && rest.size > 0) err = jsonwalk_run(walker, value = value_next(&rest), finder, &fault);
    if (err == OK && several) events->close(finder, false);
    jsonwalk_free(walker);
    if (err == OK || err == ERR_MEMORY) return err;
    if (fault.offset < value.size) place_move(finder, bytes_of(value.data + fault.offset, 1));
    finder->options->refuse(finder->options->context, &finder->place, NULL, fault.reason);
    return ERR_SYNTAX;
}

static size_t indicators_of(struct finder *finder, struct bytes value) {
    unsigned kinds;
    return tablecells_indicators(finder->kinds, value, &kinds);
}

/* --- the first walk finds the lists --- */

static void finding_open(void *context, bool object) { level_open(context, object); }

static void finding_close(void *context, bool object) {
    struct finder *finder = context;
    const struct level *closed = &finder->levels[finder->depth];
    level_close(finder);
    struct level *level = &finder->levels[finder->depth];
    struct list *list = &finder->lists[level->list];
    level->holding |= closed->holding;
    if (!object || (!level->array && finder->depth > 0) || list->entries++ >= SAMPLE) return;
    list->objects = true;
    list->valued += closed->valued;
    list->holding += closed->holding;
}

/* Notes the current member in the first entry of each list that it stands in. */
static void format_note(struct finder *finder) {
    for (struct list *list = &finder->lists[finder->levels[finder->depth].list]; list->entries == 0;
         list = &finder->lists[list->around]) {
        const size_t front = strlen(list->path) + (list->path[0] != 0);
        if (list == &finder->lists[LISTS_MAX - 1] || front >= strlen(finder->path) || ++finder->noted > NOTED_MAX) return;
        if (!list->header) list->header = calloc(1, sizeof *list->header);
        if (!list->header) finder->err = ERR_MEMORY;
        if (list->header) known_header_add(list->header, bytes_of_text(finder->path + front));
        if (list == finder->lists) return;
    }
}

static void finding_key(void *context, struct bytes key) {
    struct finder *finder = context;
    const bool sampled = finder->lists[finder->levels[finder->depth].list].entries < SAMPLE;
    key_note(finder, key);
    format_note(finder);
    finder->column = sampled ? column_of_name(key) : (struct column){0};
    finder->harmless |= finder->depth == 1 && bytes_equal_text(key, "matching_attributes");
    finder->failure |= finder->depth == 1 && (bytes_equal_text(key, "error") || bytes_equal_text(key, "errors"));
}

static bool says_more(const struct finder *finder) {
    const char *dot = strrchr(finder->path, '.'), *key = dot ? dot + 1 : finder->path;
    return finder->levels[finder->depth].list == 0 &&
           (strcmp(key, "next") == 0 || strcmp(key, "next_page") == 0 || strcmp(key, "has_more") == 0 || strcmp(key, "more") == 0);
}

static void finding_string(void *context, struct bytes value) {
    struct finder *finder = context;
    struct level *level = &finder->levels[finder->depth];
    struct list *list = &finder->lists[level->list];
    finder->paged |= value.size > 0 && says_more(finder);
    level->holding = level->holding || (list->entries < SAMPLE && indicators_of(finder, value) > 0);
    list->cves += list->entries < SAMPLE && cve_only(value);
    if (level->array)
        list->valued += list->entries++ < SAMPLE && prose_valued(value) && !memchr(value.data, ' ', value.size);
    else
        level->valued = level->valued || (finder->column.use == COLUMN_VALUE && prose_valued(value));
}

static void finding_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    struct finder *finder = context;
    (void)number;
    finder->paged |= scalar == JSONWALK_TRUE && says_more(finder);
}

/* --- choosing --- */

static bool mostly(const struct list *list, uint64_t count) {
    return 2 * count > (list->entries < SAMPLE ? list->entries : SAMPLE);
}

static bool spares(const char *path) {
    char folded[2 * PATH_BYTES];
    (void)fold(folded, sizeof folded, bytes_of_text(path), true);
    return judgement_key_spares(folded);
}

/* Does the path say that these are the values to block? "prefixes" does not. */
static bool announces(const char *path) {
    static const char plain[] = "data result results items list entries rows records values feed blacklist blocklist denylist "
                                "deny denied block blocked malicious phishing threats";
    char folded[2 * PATH_BYTES];
    const char *dot = strrchr(path, '.'), *key = dot ? dot + 1 : path;
    if (spares(path)) return false;
    (void)fold(folded, sizeof folded, bytes_of_text(key), false);
    return !folded[0] || fold_find(plain, folded) || kindwords_column(bytes_of_text(key)) != 0;
}

static bool within_taken(const struct finder *finder, size_t at) {
    while (at > 0 && !finder->lists[at].taken) at = finder->lists[at].around;
    return finder->lists[at].taken;
}

static const char *key_of(const struct list *list) { return list->path[0] ? list->path : JSONLISTS_TOP; }

/* Takes the outermost list of a known format. */
static bool format_choose(struct finder *finder) {
    for (struct list *list = finder->lists; list < finder->lists + finder->count; list++)
        if (list->header && affected_format(list->header, NULL) && !spares(list->path)) return list->taken = true;
    return false;
}

/* The rows of a sink are the only list of objects with values, or else the text's own objects, whose lists row_sink.h splits. */
static void sink_choose(struct finder *finder) {
    struct list *only = NULL;
    size_t count = 0;
    for (struct list *list = finder->lists + 1; list < finder->lists + finder->count; list++) {
        if (list->around != 0 || (list->path[0] && !(list->objects && mostly(list, list->valued)))) continue;
        only = list;
        count++;
    }
    (count == 1 && finder->lists[0].valued == 0 ? only : finder->lists)->taken = true;
}

/* Marks the lists to take, and counts the other lists of values as left out. Returns the first of those that is not spared;
   null: there is none. */
static const struct list *lists_choose(struct finder *finder, struct bytes wanted, bool *any) {
    const struct intake_options *options = finder->options;
    const struct list *other = NULL;
    *any = finder->lists[0].taken = finder->lists[0].entries > 0 && bytes_equal_text(wanted, JSONLISTS_TOP);
    for (size_t at = 1; at < finder->count && at < LISTS_MAX - 1; at++) {
        struct list *list = &finder->lists[at];
        const bool values = mostly(list, list->valued);
        char reason[INTAKE_REASON_BYTES], shown[EXCERPT_BYTES(SHOWN_BYTES)];
        if (within_taken(finder, list->around)) continue;
        list->taken =
            wanted.size > 0 ? bytes_equal_text(wanted, key_of(list)) : values && announces(list->path) && !finder->harmless;
        *any |= list->taken;
        if (list->taken || !values || finder->sink) continue;
        const bool spared = spares(list->path);
        if (!other && !spared) other = list;
        snprintf(reason, sizeof reason, "entries under the key \"%s\", which %s",
                 excerpt(shown, SHOWN_BYTES, bytes_of_text(list->path)),
                 spared ? "seem to be harmless" : FOR_SHELL("--rows would take instead", "were not taken"));
        if (options->leave_out) options->leave_out(options->context, &(struct intake_place){.line = 1}, reason, list->entries);
        list->counted = true;
    }
    return other;
}

/* No list has values by its keys. The rows are then the first list with values anywhere, and the table's reader says which; or a
   single object, unless it seems to be a server's answer without rows. */
static bool fallback_choose(struct finder *finder) {
    const struct column_choices *choices = finder->options->columns;
    struct list *top = &finder->lists[0];
    bool answer = finder->failure;
    for (size_t at = 1; at < finder->count && at < LISTS_MAX - 1; at++) {
        struct list *list = &finder->lists[at];
        if (list->counted) return false;
        if (list->around == 0 && top->valued == 0 && mostly(list, list->cves)) return list->taken = true;
        if (list->around != 0 || !announces(list->path)) continue;
        if (mostly(list, list->holding)) return list->taken = true;
        answer |= kindwords_column(bytes_of_text(list->path)) == 0;
    }
    const bool told = choices && (choices->count > 0 || choices->layout);
    return top->taken = told ? top->holding > 0 : top->valued > 0 && !answer;
}

static enum err none_refuse(const struct finder *finder, const struct list *other) {
    const struct intake_options *options = finder->options;
    char reason[INTAKE_REASON_BYTES], shown[EXCERPT_BYTES(SHOWN_BYTES)];
    if (finder->harmless)
        snprintf(reason, sizeof reason,
                 "this is a warning list of MISP's, whose values are harmless: it belongs to the allowlists");
    else if (other)
        snprintf(reason, sizeof reason,
                 ADVISED("this JSON has values under the key \"%s\"", ": if they are to be blocked, name that key with --rows"),
                 excerpt(shown, SHOWN_BYTES, bytes_of_text(other->path)));
    else
        snprintf(
            reason, sizeof reason, "%s",
            ADVISED("this JSON is neither STIX nor MISP, and no list of values or rows was found in it",
                    "; name the list's key with --rows, such as --rows data.items, or --rows . if its own objects are the rows"));
    options->refuse(options->context, &(struct intake_place){.line = 1}, NULL, reason);
    return ERR_SYNTAX;
}

static bool at_entry(const struct finder *finder) {
    const struct level *level = &finder->levels[finder->depth];
    return finder->row_depth == 0 && (level->array || finder->depth == 0) && finder->lists[level->list].taken;
}

/* --- the second walk reads what stands outside the rows --- */

static void found_add(struct level *level, const struct outer_label *found, unsigned named) {
    level->mixed |= (named & (named - 1)) != 0;
    level->named |= named;
    outer_label_add(&level->found, &found->label, found->where, bytes_of(NULL, 0));
}

static void outer_open(void *context, bool object) {
    struct finder *finder = context;
    if (finder->row_depth > 0 || (object && at_entry(finder))) {
        finder->levels[finder->depth].rows = true;
        finder->row_depth++;
        return;
    }
    level_open(finder, object);
    finder->levels[finder->depth].rows = at_entry(finder);
}

/* A member whose own members each name one colour, and together all, is a legend. */
static void outer_close(void *context, bool object) {
    struct finder *finder = context;
    const struct level *closed = &finder->levels[finder->depth];
    (void)object;
    if (finder->row_depth > 0) {
        finder->row_depth--;
        return;
    }
    level_close(finder);
    finder->levels[finder->depth].rows |= closed->rows;
    if (closed->rows || closed->mixed || !textlabel_legend(&(struct textlabel){.colours = closed->named}))
        found_add(&finder->levels[finder->depth], &closed->found, closed->named);
}

static void outer_read(struct finder *finder, enum scheme_name scheme, struct bytes value) {
    struct textlabel label = {0};
    struct outer_label found = {0};
    if (!textlabel_value(&label, scheme, bytes_of_text(finder->path), value)) return;
    outer_label_add(&found, &label, "the member", bytes_of_text(finder->path));
    found_add(&finder->levels[finder->depth], &found, label.colours);
}

static void outer_key(void *context, struct bytes key) {
    struct finder *finder = context;
    struct level *level = &finder->levels[finder->depth];
    enum tlp colour;
    if (finder->row_depth > 0) return;
    key_note(finder, key);
    finder->scheme = jsoncells_scheme(key, level->scheme);
    jsoncells_pair_key(&level->pair, key);
    if (tlp_parse(&colour, key)) level->named |= 1u << colour;
    if (textlabel_possible(key)) outer_read(finder, SCHEME_NAME_NONE, key);
}

static void around_note(struct finder *finder, struct bytes value) {
    const struct level *level = &finder->levels[finder->depth];
    const char *dot = strrchr(finder->path, '.');
    while (finder->err == OK && finder->around_count <= level->entry) {
        struct buf *arounds = array_room(finder->arounds, finder->around_count, &finder->around_capacity, sizeof *arounds);
        if (!arounds) finder->err = ERR_MEMORY;
        if (arounds) (finder->arounds = arounds)[finder->around_count++] = (struct buf){0};
    }
    if (finder->err != OK || level->array || finder->arounds[level->entry].size + value.size > AROUND_BYTES) return;
    jsoncells_put(&finder->arounds[level->entry], bytes_of_text(dot ? dot + 1 : finder->path), value);
    if (finder->arounds[level->entry].failed) finder->err = ERR_MEMORY;
}

static void outer_string(void *context, struct bytes value) {
    struct finder *finder = context;
    size_t at = finder->levels[finder->depth].list;
    struct list *list = &finder->lists[at];
    if (finder->row_depth > 0 || at_entry(finder)) return;
    outer_read(finder, finder->scheme, value);
    struct jsoncells_pair *pair = &finder->levels[finder->depth].pair;
    const struct bytes marking = jsoncells_pair_text(pair, value);
    outer_read(finder, pair->scheme, marking);
    if (finder->sink) around_note(finder, value);
    while (at > 0 && !finder->lists[at].counted) at = finder->lists[at].around;
    const size_t count = at > 0 || finder->sink || says_more(finder) ? 0 : indicators_of(finder, value);
    if (count > 0 && list->outside == 0) memcpy(list->example, finder->path, PATH_BYTES);
    list->outside += count;
}

static void outer_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    if (scalar == JSONWALK_NUMBER) outer_string(context, number);
}

static void outside_tell(const struct finder *finder) {
    const struct intake_options *options = finder->options;
    char reason[INTAKE_REASON_BYTES], example[EXCERPT_BYTES(SHOWN_BYTES)], key[EXCERPT_BYTES(SHOWN_BYTES)];
    outer_label_tell(&finder->levels[0].found, options);
    if (finder->paged && options->note)
        options->note(options->context, &finder->place, "this JSON says that it has further pages, and only this one is read");
    for (const struct list *list = finder->lists; list < finder->lists + finder->count && options->leave_out; list++) {
        if (list->outside == 0) continue;
        snprintf(reason, sizeof reason,
                 ADVISED("indicators outside the rows, such as in \"%s\"", "; --rows \"%s\" would make their objects the rows"),
                 excerpt(example, SHOWN_BYTES, bytes_of_text(list->example)),
                 excerpt(key, SHOWN_BYTES, bytes_of_text(key_of(list))));
        options->leave_out(options->context, &finder->place, reason, list->outside);
    }
}

/* --- the third walk hands the rows on --- */

static void row_end(struct finder *finder) {
    finder->place.index++;
    buf_clear(&finder->around);
    for (const struct level *level = finder->levels + finder->depth; level > finder->levels; level--)
        if (level->entry != level[-1].entry && level->entry < finder->around_count)
            buf_put(&finder->around, bytes_of_buf(&finder->arounds[level->entry]));
    if (finder->cells.packed.failed || finder->around.failed) finder->err = ERR_MEMORY;
    if (finder->err == OK)
        finder->err =
            jsonrows_row(finder->rows, bytes_of_buf(&finder->cells.packed), bytes_of_buf(&finder->around), &finder->place);
    jsoncells_clear(&finder->cells);
}

static void rowing_open(void *context, bool object) {
    struct finder *finder = context;
    if (finder->row_depth == 0 && !(object && at_entry(finder))) {
        level_open(finder, object);
        return;
    }
    finder->row_depth++;
    jsoncells_events.open(&finder->cells, object);
}

static void rowing_close(void *context, bool object) {
    struct finder *finder = context;
    if (finder->row_depth == 0) {
        level_close(finder);
        return;
    }
    jsoncells_events.close(&finder->cells, object);
    if (--finder->row_depth == 0) row_end(finder);
}

static void rowing_key(void *context, struct bytes key) {
    struct finder *finder = context;
    if (finder->row_depth == 0) {
        key_note(finder, key);
        return;
    }
    if (finder->cells.packed.size == 0) place_move(finder, key);
    jsoncells_events.key(&finder->cells, key);
}

static void rowing_string(void *context, struct bytes value) {
    struct finder *finder = context;
    const bool entry = at_entry(finder);
    if (entry) {
        place_move(finder, value);
        rowing_open(finder, true);
        rowing_key(finder, bytes_of_text("value"));
    }
    if (finder->row_depth > 0) jsoncells_events.string(&finder->cells, value);
    if (entry) rowing_close(finder, true);
}

static void rowing_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    static const char *const words[] = {[JSONWALK_NULL] = "", [JSONWALK_FALSE] = "false", [JSONWALK_TRUE] = "true"};
    struct finder *finder = context;
    if (finder->row_depth > 0)
        jsoncells_events.scalar(&finder->cells, scalar, number);
    else
        rowing_string(finder, scalar == JSONWALK_NUMBER ? number : bytes_of_text(words[scalar]));
}

static enum err rows_read(struct finder *finder) {
    static const struct jsonwalk_events outer = {outer_open, outer_close, outer_key, outer_string, outer_scalar},
                                        rowing = {rowing_open, rowing_close, rowing_key, rowing_string, rowing_scalar};
    enum err err = walk(finder, &outer);
    if (err != OK) return err;
    outside_tell(finder);
    finder->rows = jsonrows_new(finder->options, 0);
    if (!finder->rows) return ERR_MEMORY;
    jsonrows_within(finder->rows, &finder->levels[0].found.label);
    err = walk(finder, &rowing);
    if (err == OK) err = finder->err != OK ? finder->err : jsonrows_finish(finder->rows);
    jsonrows_free(finder->rows);
    return err;
}

enum err jsonlists_read(const struct intake_options *options, struct bytes text) {
    static const struct jsonwalk_events events = {finding_open, finding_close, finding_key, finding_string, finding_scalar};
    const struct bytes wanted = options->columns ? options->columns->rows : bytes_of(NULL, 0);
    struct finder *finder = calloc(1, sizeof *finder);
    bool any = false;
    if (!finder) return ERR_MEMORY;
    finder->options = options;
    finder->sink = options->columns ? options->columns->sink : NULL;
    finder->text = text;
    finder->count = finder->place.line = 1;
    finder->kinds = tablecells_new();
    enum err err = finder->kinds ? walk(finder, &events) : ERR_MEMORY;
    if (err == OK) err = finder->err;
    any = err == OK && wanted.size == 0 && format_choose(finder);
    if (err == OK && !any && wanted.size == 0 && finder->sink) {
        sink_choose(finder);
        any = true;
    }
    const struct list *other = err == OK && !any ? lists_choose(finder, wanted, &any) : NULL;
    if (err == OK && !any && wanted.size == 0 && !finder->harmless) any = fallback_choose(finder);
    if (err == OK) err = any ? rows_read(finder) : none_refuse(finder, other);
    tablecells_free(finder->kinds);
    for (size_t i = 0; i < finder->count; i++) free(finder->lists[i].header);
    for (size_t i = 0; i < finder->around_count; i++) buf_free(&finder->arounds[i]);
    free(finder->arounds);
    buf_free(&finder->around);
    buf_free(&finder->cells.packed);
    free(finder);
    return err;
}
