#define _GNU_SOURCE /* memmem */
#include "node/formats/stix/subject.h"

#include "node/formats/text/fold.h"
#include "node/formats/text/input.h"
#include "node/base/fields.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define COUNT(array) (countof(array))
#define ALIASES_MAX  64
#define WORDS_MAX    128
/* The most words of a MISP event's title that are indexed. The limit is lower than for other objects, because every attribute of
   the event is indexed under these words. */
#define EVENT_WORDS_MAX 16
#define WORD_BYTES_MAX  128
#define TAG_BYTES_MAX   255

struct classed {
    const char *name;
    enum subject_class class;
};

static const struct classed types[] = {
    {"report", SUBJECT_REPORT},          {"grouping", SUBJECT_REPORT},     {SUBJECT_EVENT_TYPE, SUBJECT_REPORT},
    {"threat-actor", SUBJECT_ACTOR},     {"intrusion-set", SUBJECT_ACTOR}, {"campaign", SUBJECT_CAMPAIGN},
    {"incident", SUBJECT_CAMPAIGN},      {"malware", SUBJECT_MALWARE},     {"tool", SUBJECT_MALWARE},
    {"infrastructure", SUBJECT_OTHER},   {"vulnerability", SUBJECT_OTHER}, {"attack-pattern", SUBJECT_TECHNIQUE},
    {"course-of-action", SUBJECT_OTHER},
};
static const char *const class_names[SUBJECT_CLASSES] = {"", "report", "actor", "campaign", "malware", "technique", "other"};

enum subject_class subject_class_of(struct bytes type) {
    for (size_t i = 0; i < COUNT(types); i++)
        if (bytes_equal_text(type, types[i].name)) return types[i].class;
    return SUBJECT_NONE;
}

const char *subject_class_name(enum subject_class class) { return class_names[class]; }

enum subject_class subject_class_named(struct bytes name) {
    for (int class = SUBJECT_REPORT; class < SUBJECT_CLASSES; class ++)
        if (bytes_equal_text(name, class_names[class])) return (enum subject_class) class;
    return SUBJECT_NONE;
}

bool subject_is_remark(struct bytes type) {
    return bytes_equal_text(type, "note") || bytes_equal_text(type, "opinion") || bytes_equal_text(type, "sighting");
}

bool subject_is_indicator(const struct item *item) {
    const struct bytes type = item->type;
    if (bytes_equal_text(type, "indicator")) return true;
    if (item->observable_count == 0 || subject_class_of(type) != SUBJECT_NONE || subject_is_remark(type)) return false;
    return !bytes_equal_text(type, "relationship") && !bytes_equal_text(type, "file") && !bytes_equal_text(type, "artifact");
}

/* --- reading --- */

static uint32_t member(const struct jsontree *tree, uint32_t object, const char *key) {
    return object ? jsontree_member(tree, object, bytes_of_text(key)) : 0;
}

static uint32_t first_of(const struct jsontree *tree, uint32_t object, const char *key) {
    const uint32_t list = member(tree, object, key);
    return list && jsontree_at(tree, list)->kind == JSONTREE_ARRAY ? jsontree_at(tree, list)->child : 0;
}

static struct bytes code_of(const struct jsontree *tree, uint32_t root) {
    for (uint32_t at = first_of(tree, root, "external_references"); at; at = jsontree_at(tree, at)->next) {
        const struct bytes source = jsontree_string(tree, at, "source_name"), code = jsontree_string(tree, at, "external_id");
        const bool attack = source.size >= 6 && memcmp(source.data, "mitre-", 6) == 0;
        if (code.size > 0 && (attack || bytes_equal_text(source, "capec") || bytes_equal_text(source, "cve"))) return code;
    }
    return bytes_of("", 0);
}

bool subject_read(struct subject *out, struct jsontree *tree, const struct item *item) {
    struct jsonwalk_fault fault;
    *out = (struct subject){.class = subject_class_of(item->type), .type = item->type, .id = item->id};
    jsontree_clear(tree);
    if (jsontree_add(tree, item->text, &out->root, &fault) != OK || jsontree_at(tree, out->root)->kind != JSONTREE_OBJECT)
        return false;
    out->title = jsontree_string(tree, out->root, "name");
    out->code = code_of(tree, out->root);
    const uint32_t event = member(tree, member(tree, member(tree, out->root, "extensions"), MISP_EXTENSION), "event");
    const struct bytes uuid = event ? jsontree_string(tree, event, "uuid") : bytes_of(NULL, 0);
    if (out->class != SUBJECT_NONE || !uuid_valid(uuid)) return true;
    snprintf(out->room, sizeof out->room, REFERENCES_EVENT "%.*s", UUID_CHARS, (const char *)uuid.data);
    out->class = SUBJECT_REPORT;
    out->event = event;
    out->type = bytes_of_text(SUBJECT_EVENT_TYPE);
    out->id = bytes_of_text(out->room);
    out->title = jsontree_string(tree, event, "info");
    out->code = bytes_of("", 0);
    return true;
}

void subject_names(const struct subject *subject, const struct jsontree *tree, subject_visit *visit, void *context) {
    static const char *const lists[] = {"aliases", "x_mitre_aliases"};
    size_t count = 0;
    if (subject->title.size > 0) visit(context, subject->title);
    if (subject->code.size > 0) visit(context, subject->code);
    for (size_t i = 0; i < COUNT(lists) && !subject->event; i++)
        for (uint32_t at = first_of(tree, subject->root, lists[i]); at && count < ALIASES_MAX; count++) {
            const struct jsontree_node *alias = jsontree_at(tree, at);
            if (alias->kind == JSONTREE_STRING && !bytes_equal(alias->text, subject->title)) visit(context, alias->text);
            at = alias->next;
        }
}

enum subject_class subject_of_tag(struct bytes tag, struct bytes *name, struct bytes *code) {
    static const char head[] = "misp-galaxy:";
    /* As misp-stix sorts them (misp2stix/stix_mapping.py). Own galaxies often end like these, as "our-threat-actor" does. */
    static const struct classed endings[] = {
        {"attack-pattern", SUBJECT_TECHNIQUE},
        {"threat-actor", SUBJECT_ACTOR},
        {"intrusion-set", SUBJECT_ACTOR},
        {"activity-group", SUBJECT_ACTOR},
        {"malware", SUBJECT_MALWARE},
        {"malpedia", SUBJECT_MALWARE},
        {"ransomware", SUBJECT_MALWARE},
        {"tool", SUBJECT_MALWARE},
        {":rat", SUBJECT_MALWARE},
        {"backdoor", SUBJECT_MALWARE},
        {"botnet", SUBJECT_MALWARE},
        {"stealer", SUBJECT_MALWARE},
        {"banker", SUBJECT_MALWARE},
        {":android", SUBJECT_MALWARE},
        {"cryptominers", SUBJECT_MALWARE},
        {"exploit-kit", SUBJECT_MALWARE},
        {":tds", SUBJECT_MALWARE},
        {"ics-software", SUBJECT_MALWARE},
        {"ics-groups", SUBJECT_ACTOR},
        {"ics-techniques", SUBJECT_TECHNIQUE},
    };
    const uint8_t *equals = tag.size > sizeof head ? memchr(tag.data, '=', tag.size) : NULL, *end = tag.data + tag.size;
    if (!equals || memcmp(tag.data, head, sizeof head - 1) != 0 || end - equals < 4 || equals[1] != '"' || end[-1] != '"')
        return SUBJECT_NONE;
    *name = bytes_of(equals + 2, (size_t)(end - equals) - 3);
    *code = bytes_of("", 0);
    size_t at = name->size;
    while (at > 0 && ((name->data[at - 1] >= '0' && name->data[at - 1] <= '9') || name->data[at - 1] == '.')) at--;
    if (at > 4 && at < name->size && memcmp(name->data + at - 4, " - ", 3) == 0) {
        *code = bytes_of(name->data + at - 1, name->size - at + 1);
        name->size = at - 4;
    }
    for (size_t i = 0; i < COUNT(endings); i++) {
        const size_t size = strlen(endings[i].name);
        if ((size_t)(equals - tag.data) >= size && memcmp(equals - size, endings[i].name, size) == 0) return endings[i].class;
    }
    return SUBJECT_NONE;
}

void subject_tagged(const struct subject *subject, const struct jsontree *tree, enum subject_class class, subject_visit *visit,
                    void *context) {
    const uint32_t extension = member(tree, member(tree, subject->root, "extensions"), MISP_EXTENSION);
    const uint32_t event = member(tree, extension, "event"), told = member(tree, event, "tags");
    uint64_t shared = 0, left = 0; /* the last labels are the event's, for which its head stands */
    if (!extension) return;
    if (told && (subject->event || !bytes_equal_text(subject->type, SUBJECT_EVENT_TYPE)))
        (void)!fields_number(&shared, jsontree_at(tree, told)->text, UINT32_MAX);
    for (uint32_t at = first_of(tree, subject->root, "labels"); at; at = jsontree_at(tree, at)->next) left++;
    for (uint32_t at = first_of(tree, subject->root, "labels"); at; at = jsontree_at(tree, at)->next, left--) {
        struct bytes name, code;
        const enum subject_class tagged = subject_of_tag(jsontree_at(tree, at)->text, &name, &code);
        if (tagged == SUBJECT_NONE || (class != SUBJECT_NONE && tagged != class)) continue;
        if (left > shared) visit(context, name);
        if (left > shared && code.size > 0) visit(context, code);
        /* A custom cluster's tag has its UUID, and only the attributes have its name. */
        for (uint32_t cluster = first_of(tree, extension, "galaxy_clusters"); cluster; cluster = jsontree_at(tree, cluster)->next)
            if (uuid_valid(name) && bytes_equal(jsontree_string(tree, cluster, "of"), name))
                visit(context, jsontree_string(tree, cluster, "name"));
    }
}

const char *subject_galaxy(struct bytes type) {
    static const char *const galaxies[][2] = {
        {"threat-actor", "threat-actor"},
        {"intrusion-set", "threat-actor"},
        {"malware", "malpedia"},
        {"tool", "tool"},
        {"campaign", "campaign"},
        {"vulnerability", "vulnerability"},
        {"attack-pattern", "mitre-attack-pattern"},
    };
    for (size_t i = 0; i < COUNT(galaxies); i++)
        if (bytes_equal_text(type, galaxies[i][0])) return galaxies[i][1];
    return NULL;
}

void subject_tag(struct buf *out, const struct subject *subject) {
    const char *galaxy = subject_galaxy(subject->type);
    const size_t start = out->size;
    if (!galaxy || subject->title.size == 0) return;
    buf_put_format(out, "misp-galaxy:%s=\"", galaxy);
    buf_put(out, subject->title);
    if (subject->class == SUBJECT_TECHNIQUE && subject->code.size > 0) {
        buf_put_text(out, " - ");
        buf_put(out, subject->code);
    }
    buf_put_u8(out, '"');
    if (out->size - start > TAG_BYTES_MAX) out->size = start;
}

/* --- the index --- */

static struct bytes name_term(char room[static SUBJECT_TERM_BYTES], const char *head, struct bytes name) {
    memcpy(room, head, strlen(head) + 1);
    const bool whole = fold(room + strlen(head), SUBJECT_TERM_BYTES - strlen(head), name, false);
    return whole && room[strlen(head)] ? bytes_of_text(room) : bytes_of(room, 0);
}

struct bytes subject_name_term(char room[static SUBJECT_TERM_BYTES], struct bytes name) {
    return name_term(room, "name=", name);
}
struct bytes subject_tag_term(char room[static SUBJECT_TERM_BYTES], struct bytes name) {
    return name_term(room, "galaxy=", name);
}

struct bytes subject_word_term(char room[static SUBJECT_TERM_BYTES], uint64_t span, struct bytes folded_word) {
    const int size = (int)(folded_word.size < WORD_BYTES_MAX ? folded_word.size : WORD_BYTES_MAX);
    snprintf(room, SUBJECT_TERM_BYTES, "word/%" PRIu64 "=%.*s", span, size, (const char *)folded_word.data);
    return bytes_of_text(room);
}

struct bytes subject_class_term(char room[static SUBJECT_TERM_BYTES], uint64_t span, enum subject_class class) {
    snprintf(room, SUBJECT_TERM_BYTES, "class/%" PRIu64 "=%s", span, class_names[class]);
    return bytes_of_text(room);
}

struct indexing {
    uint64_t span;
    bool whole_names;
    size_t words_left;
    char done[SUBJECT_WORDS_BYTES]; /* the words that were visited, each followed by a space */
    subject_visit *visit;
    void *context;
};

static void name_index(void *context, struct bytes name) {
    struct indexing *indexing = context;
    char room[SUBJECT_TERM_BYTES], words[SUBJECT_WORDS_BYTES], *rest = NULL;
    const struct bytes whole = indexing->whole_names ? subject_name_term(room, name) : bytes_of(NULL, 0);
    if (whole.size > 0) indexing->visit(indexing->context, whole);
    (void)fold(words, sizeof words, name, false);
    for (char *word = strtok_r(words, " ", &rest); word && indexing->words_left > 0; word = strtok_r(NULL, " ", &rest)) {
        const size_t used = strlen(indexing->done);
        if (fold_find(indexing->done, word)) continue;
        if (snprintf(indexing->done + used, sizeof indexing->done - used, "%s ", word) >= (int)(sizeof indexing->done - used))
            indexing->done[used] = 0;
        indexing->words_left--;
        indexing->visit(indexing->context, subject_word_term(room, indexing->span, bytes_of_text(word)));
    }
}

static void tag_index(void *context, struct bytes name) {
    const struct indexing *indexing = context;
    const struct bytes term = subject_tag_term((char[SUBJECT_TERM_BYTES]){0}, name);
    if (term.size > 0) indexing->visit(indexing->context, term);
}

bool subject_terms(const struct item *item, uint64_t cursor, struct bytes event_title, subject_visit *visit, void *context) {
    const enum subject_class class = subject_class_of(item->type);
    char room[SUBJECT_TERM_BYTES];
    const struct bytes info = class == SUBJECT_NONE ? event_title : bytes_of(NULL, 0);
    if (class == SUBJECT_NONE && info.size == 0) return true;
    struct indexing indexing = {cursor / SUBJECT_SPAN, !info.size, info.size ? EVENT_WORDS_MAX : WORDS_MAX, "", visit, context};
    visit(context, subject_class_term(room, indexing.span, info.size ? SUBJECT_REPORT : class));
    if (info.size > 0) {
        name_index(&indexing, info);
        if (!memmem(item->text.data, item->text.size, "misp-galaxy:", strlen("misp-galaxy:"))) return true;
    }
    struct jsontree tree;
    struct subject subject;
    if (jsontree_init(&tree) != OK) return false;
    if (subject_read(&subject, &tree, item)) {
        if (info.size == 0) subject_names(&subject, &tree, name_index, &indexing);
        subject_tagged(&subject, &tree, SUBJECT_NONE, tag_index, &indexing);
    }
    jsontree_free(&tree);
    return true;
}
