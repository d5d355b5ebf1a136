/* Logs that Debian's own programs wrote (tests/logs/remake.py): each line that shows a listed value is a hit, and no other is. */
#define _GNU_SOURCE /* getline, strcasestr */
#include "node/formats/values/logscan.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/search_key.h"

#include <glob.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define DROP "http://drop.example/a/b.exe"
#define GATE "http://gate.example/in.php?id=7&k=a%20b"
#define IPV6 "2001:db8:7::bad"

/* A line that has `mark`, and not `unless`, shows `value`. */
static const struct sign {
    const char *value, *mark, *unless;
    enum logscan_doubt doubt;
} signs[] = {
    {"evil-host.example", "evil-host.example", "notevil-host.example|evil-host.example.org", LOGSCAN_SURE},
    {"xn--bcher-kva.example", "xn--bcher-kva.example|bücher.example", "", LOGSCAN_SURE},
    {"203.0.113.77", "203.0.113.77", "", LOGSCAN_SURE},
    {"203.0.113.77", "77.113.0.203.in-addr.arpa", "", LOGSCAN_REVERSE},
    {IPV6, IPV6 "|2001:0db8:0007:0000:0000:0000:0000:0bad", "", LOGSCAN_SURE},
    {IPV6, "8.b.d.0.1.0.0.2.ip6.arpa", "", LOGSCAN_REVERSE},
    {"box@mail.example", "box@mail.example", "", LOGSCAN_SURE},
    {DROP, "drop.example", "harmless", LOGSCAN_SURE},
    {GATE, "id=7", "", LOGSCAN_SURE},
    {GATE, "in.php? ", "", LOGSCAN_NO_QUERY},
    {"http://odd.example/gr%C3%BC%C3%9Fe/x.js", "odd.example", "", LOGSCAN_SURE},
    {"http://marks.example/it's;a,b%7Cc", "marks.example", "", LOGSCAN_SURE},
    {"http://port.example:8081/p.bin", "port.example", "", LOGSCAN_SURE},
    {"https://secure.example/login", "secure.example", "", LOGSCAN_NO_PATH},
    {"120.0.0.0", "", "", LOGSCAN_SURE}, /* only ever a version */
};
#define SIGN_COUNT countof(signs)

static struct observable values[SIGN_COUNT];

/* Has the line one of these texts, which bars separate? */
static bool has_any(const char *line, const char *texts) {
    char copy[128], *rest;
    snprintf(copy, sizeof copy, "%s", texts);
    for (char *text = strtok_r(copy, "|", &rest); text; text = strtok_r(NULL, "|", &rest))
        if (strcasestr(line, text)) return true;
    return false;
}

struct line {
    const char *text;
    bool wanted[SIGN_COUNT], found[SIGN_COUNT];
    unsigned faults;
};

/* A doubtful hit beside the wanted one does no harm: `match` prints only the sure one. */
static void on_found(void *context, struct bytes text, struct observable held, enum logscan_doubt doubt) {
    struct line *line = context;
    bool explained = false;
    (void)text;
    for (size_t i = 0; i < SIGN_COUNT; i++) {
        uint8_t room[ITEM_VALUE_BYTES_MAX];
        /* The set has each value with its search key, by which the node finds it too. */
        const bool same = bytes_equal(held.value, values[i].value) || bytes_equal(held.value, search_key_of(values[i], room).value);
        if (!line->wanted[i] || held.kind != values[i].kind || !same) continue;
        line->found[i] |= doubt == signs[i].doubt;
        explained |= doubt == signs[i].doubt || signs[i].doubt == LOGSCAN_SURE;
    }
    if (!explained) print_error("a false hit (%s) in %s", logscan_doubt_name(doubt), line->text);
    line->faults += !explained;
}

static unsigned log_check(const struct valueset *set, const char *path, unsigned seen[static SIGN_COUNT]) {
    FILE *file = fopen(path, "r");
    char *text = NULL;
    size_t room = 0;
    unsigned faults = 0, hits = 0;
    assert_non_null(file);
    while (getline(&text, &room, file) > 0) {
        struct line line = {.text = text};
        struct logscan scan = {.set = set, .found = on_found, .context = &line};
        for (size_t i = 0; i < SIGN_COUNT; i++) line.wanted[i] = has_any(text, signs[i].mark) && !has_any(text, signs[i].unless);
        logscan_lines(&scan, bytes_of_text(text));
        logscan_free(&scan);
        for (size_t i = 0; i < SIGN_COUNT; i++) {
            if (line.wanted[i] && !line.found[i]) print_error("%s: %s is missed in %s", path, signs[i].value, text);
            faults += line.wanted[i] && !line.found[i];
            seen[i] += line.found[i];
            hits += line.found[i];
        }
        faults += line.faults;
    }
    free(text);
    fclose(file);
    return faults + (hits == 0);
}

static void test_logs(void **state) {
    (void)state;
    struct valueset set;
    struct arena arena = {0};
    unsigned seen[SIGN_COUNT] = {0}, faults = 0;
    const char *reason;
    glob_t logs;
    assert_true(valueset_init(&set, 7));
    for (size_t i = 0; i < SIGN_COUNT; i++) {
        assert_int_equal(observable_of_list(&values[i], bytes_of_text(signs[i].value), &arena, &reason), OK);
        assert_true(valueset_add_with_search_key(&set, values[i]));
    }
    assert_int_equal(glob("tests/logs/*.log", 0, NULL, &logs), 0);
    for (size_t i = 0; i < logs.gl_pathc; i++) faults += log_check(&set, logs.gl_pathv[i], seen);
    assert_int_equal(faults, 0);
    for (size_t i = 0; i < SIGN_COUNT; i++) assert_int_equal(seen[i] > 0, signs[i].mark[0] != 0);
    globfree(&logs);
    valueset_free(&set);
    arena_free(&arena);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_logs)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
