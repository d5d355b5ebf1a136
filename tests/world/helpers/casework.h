/* casework: the case K-1 with a victim and the officer anna, and checks of what commands and archives say. */
#ifndef TESTS_CASEWORK_H
#define TESTS_CASEWORK_H

#include "node/base/dir.h"
#include "node/engine/holdings/own_records/case_notes.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define POLICY "own: {police: yes}\nexits: {console: {own_records: yes}, taxii: {own_records: yes}}\n"
#define SETTLE (15 * SECOND)
#define K1     "{\"name\":\"K-1\"}"
#define IBAN   "NL91ABNA0417164300"
#define HER    "Greta Lindqvist, 1952-09-14"

struct word {
    char text[300];
};

static inline struct word word_of(const char *text) {
    struct word word;
    snprintf(word.text, sizeof word.text, "%s", text);
    return word;
}

static inline void says(const char *text, const char *part, size_t count) {
    size_t found = 0;
    for (const char *at = text; (at = strstr(at, part)); at++) found++;
    if (found != count) fail_msg("'%s' is %zu times, not %zu, in %s", part, found, count, text);
}

static inline void has(const char *text, const char *part) {
    if (!strstr(text, part)) fail_msg("'%s' is not in %s", part, text);
}

static inline enum err anna_asks(struct world *world, const char *request, const char *body) {
    struct asker user;
    asker_of_user(&user, world, A, "anna");
    const enum err err = asker_do(&user, request, "%s", body);
    asker_close(&user);
    return err;
}

static inline const char *told(struct world *world, const char *request, const char *body) {
    assert_int_equal(anna_asks(world, request, body), OK);
    return asker_said();
}

static inline void tie(struct world *world, enum case_tie_kind kind, const char *id) {
    char body[400];
    snprintf(body, sizeof body, "{\"name\":\"K-1\",\"kind\":%d,\"id\":\"%s\"}", kind, id);
    told(world, "case tie", body);
}

static inline struct word asked(struct world *world, size_t node, const char *options) {
    world_must(world, node, "request send --to %s --kind context --json %s", node == A ? "b" : "a", options);
    const struct word id = word_of(police_string(world, "id"));
    world_run(world, SETTLE);
    return id;
}

/* The archive is not compressed, so it is searched as a text. Signed originals are in it as hexadecimal digits. */
static inline const char *archive(struct world *world, const char *options) {
    static struct buf text;
    const struct word path = word_of(world_file(world, "case.zip", ""));
    world_must(world, A, "case export K-1 %s %s", path.text, options);
    buf_free(&text);
    assert_int_equal(dir_read_path(&text, path.text, 1 << 24), OK);
    for (size_t i = 0; i < text.size; i++) text.data[i] = text.data[i] ? text.data[i] : ' ';
    buf_put_u8(&text, 0);
    return (const char *)text.data;
}

static inline void lacks(const char *text, const char *part) {
    char digits[200];
    hex_encode(digits, bytes_of_text(part));
    says(text, part, 0);
    says(text, digits, 0);
}

static inline struct world *world_of_case(size_t agencies, uint64_t seed) {
    struct world *world = world_open(agencies, seed);
    police_policy(world, A, POLICY);
    world_must(world, A, "case open K-1 --tlp green " GROUNDS);
    world_must(world, A, "user add anna --role officer --groups * --may act,records,cases,case-export,privacy");
    return world;
}

/* Returns her record's id. */
static inline struct word victim_add(struct world *world) {
    const char *table = "full_name,date_of_birth,phone,iban,role\nGreta Lindqvist,1952-09-14,+436645550171," IBAN ",victim\n";
    world_must(world, A, "case add K-1 %s --personal", world_file(world, "persons.csv", table));
    world_must(world, A, "case find Lindqvist --json");
    const struct word id = word_of(police_string(world, "id"));
    world_must(world, A, "case add K-1 --value 'Otto Brandner 1979-01-30' --value " IBAN " --value +436645550199");
    return id;
}

static inline struct word task_id(struct world *world) {
    world_run(world, SECOND);
    struct word id = word_of(strstr(world_must(world, A, "feed --json"), "x-comity-task--"));
    id.text[strcspn(id.text, "\"")] = 0;
    return id;
}

#endif
