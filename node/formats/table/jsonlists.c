#define _GNU_SOURCE /* memmem */
#include "node/formats/table/jsonlists.h"

#include "node/formats/json/json_out.h"
#include "node/formats/json/jsonwalk.h"
#include "node/formats/markings/scheme.h"
#include "node/formats/table/column.h"
#include "node/formats/table/jsonrows.h"
#include "node/formats/table/rowstatus.h"
#include "node/formats/text/excerpt.h"
#include "node/formats/text/fold.h"
#include "node/formats/values/prose.h"

#include <stdio.h>
#include <stdlib.h>

#define PATH_BYTES  160
#define LISTS_MAX   64 /* the last one stands for all further ones */
#define SAMPLE      200
#define NOTED_BYTES 2048
#define SHOWN_BYTES 60

/* What stands beside or inside a row, and becomes a further column of it. */
enum noted { NOTED_TLP, NOTED_PAP, NOTED_LEVEL, NOTED_STATUS, NOTED_COUNT };
static const char *const columns[NOTED_COUNT] = {"tlp around", "pap around", "marking around", JSONLISTS_STATUS};

/* All arrays with one path. The first stands for what is in no array. */
struct list {
    char path[PATH_BYTES]; /* keys joined by dots; "*" for a key that is a number */
    size_t around;         /* the list in whose entries it stands */
    uint64_t entries, valued;
    struct buf noted[NOTED_COUNT];
    bool taken;
};

struct level {
    bool array, valued;
    size_t list, path_size;
    enum scheme_name scheme; /* of the nearest key at or above this level that names one */
};

struct reading {
    const struct intake_options *options;
    struct bytes text;
    struct list lists[LISTS_MAX];
    size_t count, depth;
    struct level levels[JSON_DEPTH_MAX + 2];
    char path[PATH_BYTES];
    struct column column;    /* of the last key */
    enum scheme_name scheme; /* likewise, or of one above it */
    bool harmless, paged;    /* the text is a warning list of MISP's; it says that there are further pages */
    /* in the second walk: */
    struct jsonrows *rows;
    size_t row_depth;      /* 0: no row is under way */
    enum rowstatus status; /* of the last key inside a member of the row */
    struct buf row, noted[NOTED_COUNT];
    struct json_out json;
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
    for (size_t i = 0; i < sizeof stix / sizeof *stix; i++)
        if (holds(head, stix[i])) return false;
    for (const uint8_t *at = head.data; (at = memmem(at, head.size - (size_t)(at - head.data), "--", 2)) != NULL; at++)
        if (head.data + head.size - at > 16 && at[10] == '-' && at[15] == '-') return false; /* an id */
    return true;
}

bool jsonlists_likely(struct bytes head) { return jsonlists_possible(head) && holds(head, "[") && prose_valued(head); }

/* --- markings --- */

static void noted_add(struct buf *noted, struct bytes value) {
    for (struct bytes rest = bytes_of_buf(noted), part; scheme_part(&rest, &part);)
        if (bytes_equal(part, value)) return;
    if (value.size == 0) return;
    if (noted->size > NOTED_BYTES) value = bytes_of_text("too many different markings");
    if (noted->size > 2 * NOTED_BYTES) return;
    if (noted->size > 0) buf_put_u8(noted, ',');
    buf_put(noted, value);
}

static void marking_note(const struct reading *reading, struct buf noted[static NOTED_COUNT], struct bytes value) {
    struct marks marks = {0};
    enum tlp tlp = TLP_NONE;
    const enum scheme_name scheme = reading->scheme;
    if (scheme == SCHEME_NAME_TLP || scheme == SCHEME_NAME_PAP)
        noted_add(&noted[scheme == SCHEME_NAME_TLP ? NOTED_TLP : NOTED_PAP], value);
    else if (scheme == SCHEME_NAME_LEVEL ||
             (value.size < PATH_BYTES && scheme_value(scheme ? scheme : SCHEME_NAME_TAGS, value, &marks, &tlp) != SCHEME_OTHER &&
              (scheme || !prose_valued(value))))
        noted_add(&noted[NOTED_LEVEL], value);
}

/* --- both walks --- */

static size_t list_find(struct reading *reading, size_t around) {
    size_t at = 1;
    while (at < reading->count && (reading->lists[at].around != around || strcmp(reading->lists[at].path, reading->path) != 0))
        at++;
    if (at == LISTS_MAX) return LISTS_MAX - 1;
    if (at == reading->count) {
        memcpy(reading->lists[reading->count++].path, reading->path, PATH_BYTES);
        reading->lists[at].around = around;
    }
    return at;
}

static void level_open(struct reading *reading, bool object) {
    const size_t around = reading->levels[reading->depth].list;
    reading->levels[++reading->depth] =
        (struct level){!object, false, object ? around : list_find(reading, around), strlen(reading->path), reading->scheme};
}

static void level_close(struct reading *reading) {
    const struct level *level = &reading->levels[--reading->depth];
    reading->path[level->path_size] = 0;
    reading->scheme = level->scheme;
}

static void key_note(struct reading *reading, struct bytes key) {
    const struct level *level = &reading->levels[reading->depth];
    size_t digits = 0;
    while (digits < key.size && key.data[digits] >= '0' && key.data[digits] <= '9') digits++;
    if (digits == key.size) key = bytes_of_text("*");
    snprintf(reading->path + level->path_size, PATH_BYTES - level->path_size, "%s%.*s", level->path_size > 0 ? "." : "",
             (int)key.size, (const char *)key.data);
    reading->scheme = scheme_name_of(key);
    if (reading->scheme == SCHEME_NAME_NONE) reading->scheme = level->scheme;
}

/* --- the first walk finds the lists --- */

static void finding_open(void *context, bool object) { level_open(context, object); }

static void finding_close(void *context, bool object) {
    struct reading *reading = context;
    const bool valued = reading->levels[reading->depth].valued;
    level_close(reading);
    if (!object || !reading->levels[reading->depth].array) return;
    struct list *list = &reading->lists[reading->levels[reading->depth].list];
    list->valued += list->entries++ < SAMPLE && valued;
}

static void finding_key(void *context, struct bytes key) {
    struct reading *reading = context;
    const bool sampled = reading->lists[reading->levels[reading->depth].list].entries < SAMPLE;
    key_note(reading, key);
    reading->column = sampled ? column_of_name(key) : (struct column){0};
    reading->harmless |= reading->depth == 1 && bytes_equal_text(key, "matching_attributes");
}

static bool says_more(const struct reading *reading) {
    const char *dot = strrchr(reading->path, '.'), *key = dot ? dot + 1 : reading->path;
    return reading->levels[reading->depth].list == 0 &&
           (strcmp(key, "next") == 0 || strcmp(key, "next_page") == 0 || strcmp(key, "has_more") == 0 || strcmp(key, "more") == 0);
}

static void finding_string(void *context, struct bytes value) {
    struct reading *reading = context;
    struct level *level = &reading->levels[reading->depth];
    struct list *list = &reading->lists[level->list];
    marking_note(reading, list->noted, value);
    reading->paged |= value.size > 0 && says_more(reading);
    if (level->array)
        list->valued += list->entries++ < SAMPLE && prose_valued(value) && !memchr(value.data, ' ', value.size);
    else
        level->valued = level->valued || (reading->column.use == COLUMN_VALUE && prose_valued(value));
}

static void finding_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    struct reading *reading = context;
    if (scalar == JSONWALK_NUMBER) marking_note(reading, reading->lists[reading->levels[reading->depth].list].noted, number);
    reading->paged |= scalar == JSONWALK_TRUE && says_more(reading);
}

/* --- choosing --- */

static bool has_values(const struct list *list) { return 2 * list->valued > (list->entries < SAMPLE ? list->entries : SAMPLE); }

/* Does the path speak against blocking its values, as "whitelist.domains" does? */
static bool spares(const char *path) {
    static const char *const against[] = {"allow", "white",  "trust",    "exclu", "except", "ignor", "safe",
                                          "legit", "benign", "harmless", "false", "remov",  "delet", "revok",
                                          "refer", "victim", "good",     "clean", "own",    NULL};
    char folded[2 * PATH_BYTES];
    (void)fold(folded, sizeof folded, bytes_of_text(path), true);
    for (const char *const *stem = against; *stem; stem++)
        for (const char *at = folded; (at = strstr(at, *stem)) != NULL; at++)
            if (at == folded || at[-1] == ' ') return true;
    return false;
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

static bool within_taken(const struct reading *reading, size_t at) {
    while (at > 0 && !reading->lists[at].taken) at = reading->lists[at].around;
    return at > 0;
}

/* Marks the lists to take, and counts the other lists of values as left out. Returns the first of those that is not spared;
   null: there is none. */
static const struct list *lists_choose(struct reading *reading, bool *any) {
    const struct intake_options *options = reading->options;
    const struct bytes wanted = options->columns ? options->columns->rows : bytes_of(NULL, 0);
    const struct list *other = NULL;
    for (size_t at = 1; at < reading->count && at < LISTS_MAX - 1; at++) {
        struct list *list = &reading->lists[at];
        char reason[INTAKE_REASON_BYTES], shown[EXCERPT_BYTES(SHOWN_BYTES)];
        if (within_taken(reading, list->around)) continue;
        list->taken = wanted.size > 0 ? bytes_equal_text(wanted, list->path)
                                      : has_values(list) && announces(list->path) && !reading->harmless;
        *any |= list->taken;
        if (list->taken || !has_values(list)) continue;
        const bool spared = spares(list->path);
        if (!other && !spared) other = list;
        snprintf(reason, sizeof reason, "entries under the key \"%s\", which %s",
                 excerpt(shown, SHOWN_BYTES, bytes_of_text(list->path)),
                 spared ? "seem to be harmless" : "--rows would take instead");
        if (options->leave_out) options->leave_out(options->context, &(struct intake_place){.line = 1}, reason, list->entries);
    }
    return other;
}

static enum err none_refuse(const struct reading *reading, const struct list *other) {
    const struct intake_options *options = reading->options;
    char reason[INTAKE_REASON_BYTES], shown[EXCERPT_BYTES(SHOWN_BYTES)];
    if (reading->harmless)
        snprintf(reason, sizeof reason,
                 "this is a warning list of MISP's, whose values are harmless: it belongs to the never-block lists");
    else if (other)
        snprintf(reason, sizeof reason,
                 "this JSON has values under the key \"%s\": if they are to be blocked, name that key with --rows",
                 excerpt(shown, SHOWN_BYTES, bytes_of_text(other->path)));
    else
        snprintf(reason, sizeof reason,
                 "this JSON is neither STIX nor MISP, and no list of values or rows was found in it; name the "
                 "list's key with --rows, such as --rows data.items");
    options->refuse(options->context, &(struct intake_place){.line = 1}, NULL, reason);
    return ERR_SYNTAX;
}

/* --- the second walk makes flat rows --- */

/* Moves the place to a text of the input. */
static void place_move(struct reading *reading, struct bytes text) {
    if (!jsonwalk_borrowed(reading->text, text)) return;
    for (; reading->text.data + reading->place.byte_offset < text.data; reading->place.byte_offset++)
        reading->place.line += reading->text.data[reading->place.byte_offset] == '\n';
}

static bool at_entry(const struct reading *reading) {
    const struct level *level = &reading->levels[reading->depth];
    return reading->row_depth == 0 && level->array && reading->lists[level->list].taken;
}

static void row_begin(struct reading *reading) {
    buf_clear(&reading->row);
    reading->json = json_out_of(&reading->row);
    json_out_object(&reading->json);
    for (size_t i = 0; i < NOTED_COUNT; i++) {
        buf_clear(&reading->noted[i]);
        buf_put(&reading->noted[i], bytes_of_buf(&reading->lists[0].noted[i]));
    }
}

static void row_end(struct reading *reading) {
    for (size_t i = 0; i < NOTED_COUNT; i++) {
        json_out_key(&reading->json, columns[i]);
        json_out_string(&reading->json, bytes_of_buf(&reading->noted[i]));
        reading->row.failed |= reading->noted[i].failed || reading->lists[0].noted[i].failed;
    }
    json_out_object_end(&reading->json);
    reading->place.index++;
    if (reading->err == OK)
        reading->err = reading->row.failed ? ERR_MEMORY : jsonrows_row(reading->rows, bytes_of_buf(&reading->row), &reading->place);
}

/* Is a value here a cell of the row: a member of it, or an element of such a member? */
static bool at_cell(const struct reading *reading) {
    return reading->row_depth > 0 && (reading->depth == reading->row_depth ||
                                      (reading->depth == reading->row_depth + 1 && reading->levels[reading->depth].array));
}

static void rowing_open(void *context, bool object) {
    struct reading *reading = context;
    const bool row = object && at_entry(reading), cell = reading->row_depth > 0 && reading->depth == reading->row_depth;
    level_open(reading, object);
    if (row) reading->row_depth = reading->depth;
    if (row) row_begin(reading);
    if (cell) json_out_array(&reading->json);
}

static void rowing_close(void *context, bool object) {
    struct reading *reading = context;
    (void)object;
    if (reading->row_depth > 0 && reading->depth == reading->row_depth + 1) json_out_array_end(&reading->json);
    if (reading->depth == reading->row_depth) {
        row_end(reading);
        reading->row_depth = 0;
    }
    level_close(reading);
}

static void rowing_key(void *context, struct bytes key) {
    struct reading *reading = context;
    char folded[PATH_BYTES];
    key_note(reading, key);
    if (reading->row_depth > 0 && reading->depth > reading->row_depth)
        reading->status = fold(folded, sizeof folded, key, true) ? rowstatus_of_name(folded) : ROWSTATUS_NONE;
    if (reading->row_depth == 0 || reading->depth != reading->row_depth) return;
    if (reading->row.size == 1) place_move(reading, key);
    json_out_string(&reading->json, key);
    buf_put_u8(&reading->row, ':');
    reading->json.comma = false;
}

static void rowing_string(void *context, struct bytes value) {
    struct reading *reading = context;
    if (at_entry(reading)) {
        place_move(reading, value);
        row_begin(reading);
        json_out_key(&reading->json, "value");
        json_out_string(&reading->json, value);
        row_end(reading);
    } else if (at_cell(reading)) {
        json_out_string(&reading->json, value);
    } else if (reading->row_depth > 0 && value.size > 0) {
        marking_note(reading, reading->noted, value);
        if (reading->noted[NOTED_STATUS].size == 0 && reading->status != ROWSTATUS_NONE &&
            rowstatus_objects(reading->status, value))
            buf_put_text(&reading->noted[NOTED_STATUS], "inactive");
    }
}

static void rowing_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    static const char *const words[] = {[JSONWALK_NULL] = "", [JSONWALK_FALSE] = "false", [JSONWALK_TRUE] = "true"};
    rowing_string(context, scalar == JSONWALK_NUMBER ? number : bytes_of_text(words[scalar]));
}

static enum err walk(struct reading *reading, const struct jsonwalk_events *events) {
    struct jsonwalk *walker = jsonwalk_new(events);
    struct jsonwalk_fault fault;
    const enum err err = walker ? jsonwalk_run(walker, reading->text, reading, &fault) : ERR_MEMORY;
    jsonwalk_free(walker);
    if (err == OK || err == ERR_MEMORY) return err;
    if (fault.offset < reading->text.size) place_move(reading, bytes_of(reading->text.data + fault.offset, 1));
    reading->options->refuse(reading->options->context, &reading->place, NULL, fault.reason);
    return ERR_SYNTAX;
}

static enum err rows_read(struct reading *reading) {
    static const struct jsonwalk_events events = {rowing_open, rowing_close, rowing_key, rowing_string, rowing_scalar};
    const struct intake_options *options = reading->options;
    for (size_t at = 1; at < reading->count; at++)
        for (size_t i = 0; i < NOTED_COUNT && !within_taken(reading, at); i++)
            for (struct bytes rest = bytes_of_buf(&reading->lists[at].noted[i]), part; scheme_part(&rest, &part);)
                noted_add(&reading->lists[0].noted[i], part);
    if (reading->paged && options->note)
        options->note(options->context, &reading->place, "this JSON says that it has further pages, and only this one is read");
    reading->rows = jsonrows_new(options, 0);
    enum err err = reading->rows ? walk(reading, &events) : ERR_MEMORY;
    if (err == OK) err = reading->err != OK ? reading->err : jsonrows_finish(reading->rows);
    jsonrows_free(reading->rows);
    return err;
}

enum err jsonlists_read(const struct intake_options *options, struct bytes text) {
    static const struct jsonwalk_events events = {finding_open, finding_close, finding_key, finding_string, finding_scalar};
    struct reading *reading = calloc(1, sizeof *reading);
    bool any = false;
    if (!reading) return ERR_MEMORY;
    reading->options = options;
    reading->text = text;
    reading->count = reading->place.line = 1;
    enum err err = walk(reading, &events);
    const struct list *other = err == OK ? lists_choose(reading, &any) : NULL;
    if (err == OK) err = any ? rows_read(reading) : none_refuse(reading, other);
    for (size_t i = 0; i < NOTED_COUNT; i++) {
        for (size_t at = 0; at < reading->count; at++) buf_free(&reading->lists[at].noted[i]);
        buf_free(&reading->noted[i]);
    }
    buf_free(&reading->row);
    free(reading);
    return err;
}
