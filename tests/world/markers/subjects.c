/* The scene, its subjects, and what each ending does to them. */
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/police.h"
#include "tests/world/helpers/portal.h"
#include "tests/world/markers/markers.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SUBJECTS_MAX 600
#define LINE_BYTES   2000
#define KEPT_MS      (6 * HOUR) /* in EXPIRY */

#define POLICY                                                                                                                     \
    "protected_persons: [witness]\nexits: {console: {own_records: yes}, hook: {own_records: yes}}\n"                               \
    "own: {police: yes}\nagencies: {a: {police: yes, protected_persons: [witness]}, b: {police: yes}}\n"

/* In a subject's commands, @id is its id, @value its value, @date the time, @until its retention date, and @terms that with its
   label. %NAME is a word. */
#define STIX(type, members)                                                                                                        \
    "<object.json|{\"type\":\"" type "\",\"spec_version\":\"2.1\",\"id\":\"@id\",\"created\":\"2020-01-01T00:00:00Z\","            \
    "\"modified\":\"@date\"," members "}>"
#define INDICATOR                                                                                                                  \
    STIX("indicator", "\"name\":\"%name\",\"description\":\"%description\",\"valid_from\":\"2020-01-01T00:00:00Z\","               \
                      "\"pattern_type\":\"stix\",\"pattern\":\"[domain-name:value = '@value']\"")
#define REPORT                                                                                                                     \
    STIX("report", "\"name\":\"%name\",\"description\":\"%description\",\"published\":\"2020-01-01T00:00:00Z\","                   \
                   "\"object_refs\":[\"@id\"]")
#define IDENTITY                                                                                                                   \
    STIX("identity", "\"identity_class\":\"individual\",\"name\":\"%name\",\"description\":\"%description\",@role"                 \
                     "\"contact_information\":\"@value\"")

#define BIT(ending)  (1u << (ending))
#define ANY_END      (BIT(RECALL) | BIT(ERASURE) | BIT(EXPIRY))
#define VERSIONS_END (ANY_END | BIT(LABEL) | BIT(CORRECTION))

struct subject_kind {
    const char *name;
    size_t author;
    enum content content;
    unsigned endings; /* that can happen to it; a theft happens to all that b writes */
    const char *type; /* of an object whose id the test chooses; null: the command tells the id */
    const char *make;
    const char *recall; /* null: `comity recall` */
};

static const struct subject_kind kinds[] = {
    {"theirs", B, OBJECT, VERSIONS_END, "indicator", "publish " INDICATOR " --to a @terms", NULL},
    {"ours", A, OBJECT, VERSIONS_END, "indicator", "publish " INDICATOR " --to b @terms", NULL},
    {"grouped", A, OBJECT, ANY_END, "indicator", "publish " INDICATOR " --to group:net @terms", NULL},
    {"report", B, OBJECT, VERSIONS_END, "report", "publish " REPORT " --to a @terms", NULL},
    {"held", B, OBJECT, 0, "indicator", "publish " INDICATOR " --to a @terms", NULL}, /* a legal hold outlasts every ending */
    {"person", B, PERSON, VERSIONS_END | BIT(WITNESS), "identity", "publish " IDENTITY " --to a @terms --personal " TERMS, NULL},
    {"record", A, RECORD, ANY_END | BIT(LABEL) | BIT(WITNESS), "identity", "case add Wren " IDENTITY " @terms --personal " TERMS,
     "case remove Wren @id"},
    /* A corrected record has a new id, and keeps the old one's text as its own earlier one. */
    {"draft", A, RECORD, 0, "identity", "case add Wren " IDENTITY " @terms --personal " TERMS, NULL},
    {"asked", B, REQUEST, ANY_END, NULL, "request send --to a --kind context --about @value --text %text @terms --json", NULL},
    {"order", B, REQUEST, 0, NULL, "request send --to a --kind preservation --about @value --text %text @terms --json " TERMS,
     NULL},
    {"alert", B, TALK, VERSIONS_END & ~BIT(CORRECTION), "x-comity-alert",
     "publish " STIX("x-comity-alert",
                     "\"alert_kind\":\"warning\",\"about\":\"@value\",\"description\":\"%text\"") " --to a @terms",
     NULL},
    {"topic", B, TOPIC, ANY_END, NULL, "topic start net --title %title --text %text @terms --json", NULL},
    {"finding", B, FINDING, ANY_END, NULL,
     "notify <report.csv|seen,ip,hostname,malware\n2026-02-02T10:00:00Z,203.0.113.9,@value,%cell> --to group:net --type spam "
     "--tlp amber --valid-for @until --json",
     "publication recall @id --reason mistaken"},
};

struct scene scene;
struct subject subjects[SUBJECTS_MAX];
size_t subject_count;
static struct word *first_words[SUBJECTS_MAX]; /* a subject's words follow each other */

const char *subject_name(const struct subject *subject) { return subject->kind->name; }

int scene_command(size_t node, const char *line) {
    char name[64], text[LINE_BYTES];
    const char *begin = strchr(line, '<'), *end = strrchr(line, '>');
    if (!begin) return world_ask(scene.world, node, "%s", line);
    const char *bar = strchr(begin, '|');
    snprintf(name, sizeof name, "%.*s", (int)(bar - begin - 1), begin + 1);
    snprintf(text, sizeof text, "%.*s", (int)(end - bar - 1), bar + 1);
    return world_ask(scene.world, node, "%.*s%s%s", (int)(begin - line), line, world_file(scene.world, name, text), end + 1);
}

int scene_piped(size_t node, const char *line, struct bytes input) {
    char text[LINE_BYTES], *argv[16], *rest;
    int count = 0;
    snprintf(text, sizeof text, "comity %s --dir", line);
    for (char *word = strtok_r(text, " ", &rest); word; word = strtok_r(nullptr, " ", &rest)) argv[count++] = word;
    argv[count++] = scene.world->nodes[node].dir;
    argv[count] = nullptr;
    return world_command(scene.world, count, argv, input);
}

/* --- subjects --- */

/* How a subject's command is filled in. */
struct version {
    const char *label, *role;
    bool first;     /* its words are made now */
    bool corrected; /* it has none of them */
};

static struct word *word_of(struct subject *subject, const char *field, const struct version *version) {
    char place[PLACE_BYTES];
    struct word *word = first_words[subject - subjects];
    snprintf(place, sizeof place, "%s: %s", subject->kind->name, field);
    while (word < words + word_count && !(word->subject == subject && word->copied && strcmp(word->place, place) == 0)) word++;
    if (word < words + word_count) return word;
    assert_true(version->first);
    word = word_new(subject->kind->name, field, subject->kind->content);
    word->subject = subject;
    word->copied = true;
    return word;
}

static void name_put(struct buf *out, struct subject *subject, const char *name, const struct version *version) {
    struct world *world = scene.world;
    const uint64_t kept_ms = scene.ending == EXPIRY && (subject->kind->endings & BIT(EXPIRY)) ? KEPT_MS : 20 * DAY;
    if (strcmp(name, "id") == 0) {
        buf_put_text(out, subject->id);
    } else if (strcmp(name, "date") == 0) {
        buf_put_text(out, world_date(world, 0));
    } else if (strcmp(name, "role") == 0) {
        buf_put_text(out, version->role ? version->role : "");
    } else if (strcmp(name, "terms") == 0) {
        buf_put_format(out, "--tlp %s --retain-until %s", version->label, world_date(world, kept_ms));
    } else if (strcmp(name, "until") == 0) {
        buf_put_text(out, world_date(world, kept_ms));
    } else if (version->corrected) {
        buf_put_format(out, "right-%s-%zu.example", name, (size_t)(subject - subjects));
    } else {
        buf_put_text(out, word_of(subject, name, version)->text);
        if (strcmp(name, "value") == 0) subject->value = word_of(subject, name, version)->text;
    }
}

static int subject_command(struct subject *subject, size_t node, const char *line, struct version version) {
    struct buf out = {0};
    char name[32];
    for (int size; *line; line += size) {
        size = 1;
        if ((*line == '@' || *line == '%') && sscanf(line, "%*c%31[a-z]%n", name, &size) == 1)
            name_put(&out, subject, name, &version);
        else
            buf_put_u8(&out, (uint8_t)*line);
    }
    buf_put_u8(&out, 0);
    const int code = scene_command(node == B ? scene.partner : node, (const char *)out.data);
    buf_free(&out);
    return code;
}

static void must(int code, const struct subject *subject, const char *what) {
    if (code != 0) fail_msg("%s '%s': %s%s", what, subject->kind->name, world_said(scene.world), world_blamed(scene.world));
}

struct subject *subject_get(const char *name, bool fresh) {
    const struct subject_kind *kind = kinds;
    while (kind < kinds + COUNT(kinds) && strcmp(kind->name, name) != 0) kind++;
    if (kind == kinds + COUNT(kinds)) return NULL;
    for (size_t i = 0; !fresh && i < subject_count; i++)
        if (subjects[i].kind == kind) return &subjects[i];
    assert_true(subject_count < SUBJECTS_MAX);
    struct subject *subject = &subjects[subject_count];
    *subject = (struct subject){.kind = kind};
    first_words[subject_count++] = &words[word_count];
    if (kind->type) snprintf(subject->id, sizeof subject->id, "%s--91d4f6a0-3c7e-4b25-a8d9-%012zu", kind->type, subject_count);
    must(subject_command(subject, kind->author, kind->make, (struct version){.label = "amber", .first = true}), subject, "making");
    if (!kind->type) snprintf(subject->id, sizeof subject->id, "%s", police_string(scene.world, "id"));
    world_run(scene.world, SECOND);
    return subject;
}

void scene_restrict(void) {
    struct buf list = {0};
    words_restricted_list(&list);
    buf_put_u8(&list, 0);
    world_publish(scene.world, D, (const char *)list.data, "red", "a");
    world_run(scene.world, SETTLE);
    buf_free(&list);
}

void scene_open(enum ending ending) {
    struct world *world = world_open(ending == ENDINGS ? 4 : 3, 40 + ending);
    scene = (struct scene){.world = world, .ending = ending, .partner = B};
    subject_count = 0;
    words_reset();
    for (size_t node = A; node <= B; node++) police_policy(world, node, POLICY);
    portal_turn_on(world, A);
    if (ending == THEFT) scene.partner = police_sibling(world, B);
    world_must(world, A, "group create net");
    world_must(world, A, "group add net b c");
    world_run(world, SETTLE);
    for (size_t node = B; node <= C; node++) world_must(world, node, "group join net");
    world_run(world, SETTLE);
    world_must(world, A, "notify load net %s", world_file(world, "routes", "198.51.100.0/24,b\n"));
    world_must(world, scene.partner, "notify load net %s", world_file(world, "routes", "203.0.113.0/24,a\n"));
    world_must(world, A, "constituent add Plover --networks 203.0.113.0/24 --contact it@plover.example");
    /* It stays open whatever the samples mark, so a mail is due. */
    world_must(world, A, "notify %s --to self --type spam",
               world_file(world, "own.csv", "seen,ip\n2026-02-02T10:00:00Z,203.0.113.200\n"));
    world_must(world, A, "case open Wren --tlp amber --retain-until 30d " TERMS);
    world_must(world, A, "subscription add tap --filter '' --exit live --from start");
    for (size_t i = 0; i < COUNT(kinds); i++) subject_get(kinds[i].name, true);
    world_run(world, SETTLE);
}

/* --- endings --- */

const char *const ending_names[ENDINGS] = {
    [RECALL] = "a recall",        [ERASURE] = "an erasure",      [EXPIRY] = "the retention date",
    [LABEL] = "a stricter label", [CORRECTION] = "a correction", [WITNESS] = "becoming a witness",
    [THEFT] = "a theft",          [NARROWING] = "narrowing"};

static int subject_end(struct subject *subject) {
    const struct subject_kind *kind = subject->kind;
    struct version version = {.label = "amber"};
    char line[LINE_BYTES];
    switch (scene.ending) {
    case RECALL:
        return subject_command(subject, kind->author, kind->recall ? kind->recall : "recall @id --reason mistaken", version);
    case ERASURE:
        return subject_command(
            subject, A, subject->value && !kind->type ? "ledger erase @value --reason order" : "ledger erase @id --reason order",
            version);
    case LABEL: return subject_command(subject, kind->author, kind->make, (struct version){.label = "red"});
    case WITNESS:
        version.role = "\"x_comity_roles\":[\"witness\"],";
        return subject_command(subject, kind->author, kind->make, version);
    case CORRECTION:
        version.corrected = true;
        snprintf(line, sizeof line, "correct @id %.*s --reason mistaken",
                 (int)(strrchr(kind->make, '>') - strchr(kind->make, '<') + 1), strchr(kind->make, '<'));
        return subject_command(subject, kind->author, line, version);
    default: return 0;
    }
}

static void theft(struct world *world) {
    char id[2 * NODE_ID_BYTES + 1];
    hex_encode(id, bytes_of(world->nodes[scene.partner].engine->node_id, NODE_ID_BYTES));
    world_stop(world, scene.partner);
    world_must(world, B, "node revoke %s --after 0 --stolen", id);
}

/* A sample may have used up its own subject, so only the first of each kind must take the ending. */
void scene_end(void) {
    world_run(scene.world, SETTLE);
    for (struct subject *subject = subjects; subject < subjects + subject_count; subject++) {
        const struct subject_kind *kind = subject->kind;
        if (scene.ending == THEFT ? kind->author != B || kind->endings == 0 : !(kind->endings & BIT(scene.ending))) continue;
        const int code = subject_end(subject);
        if (subject < subjects + COUNT(kinds)) must(code, subject, "ending");
        subject->ended = code == 0;
    }
    if (scene.ending == THEFT) theft(scene.world);
    if (scene.ending == EXPIRY) world_sleep(scene.world, KEPT_MS);
    if (scene.ending == NARROWING) readers_narrow();
    world_run(scene.world, 2 * MINUTE);
    scene.ended = true;
}
