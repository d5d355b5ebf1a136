/* Writes random values into every supported file format, escape and encoding, and checks that each reader finds exactly these
   values. The seed of a failure is printed; COMITY_SEED replays it. Compressed files are tested by `containers` in
   e2e/test_match.py. */
#include "node/cmd/cli/textfile.h"
#include "node/formats/values/extract.h"
#include "node/formats/values/logscan.h"
#include "node/formats/values/observable.h"
#include "node/formats/intake.h"

#include <ctype.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

#define RUNS   300
#define VALUES 8

enum kind { NAME, IPV4, IPV6, URL, EMAIL, HASH, KIND_COUNT };
enum escape { PLAIN, JSON_SLASHES, JSON_UNICODE, PERCENT, CEF, XML, DEFANGED, DNS };

/* A file format for the test: the text around each value, and how the value is escaped. */
struct carrier {
    const char *head, *before, *behind;
    enum escape escape;
};

static const struct carrier logs[] = {
    {"", "Jan  1 10:00:00 gw daemon[7]: from ", " port 22", PLAIN},
    {"", "7,\"", "\",deny", PLAIN},
    {"", "7|", "|deny", PLAIN},
    {"", "7,", ",deny", PLAIN},
    {"", "{\"m\":\"Seen:\\t", "\\r\\n\"}", JSON_SLASHES},
    {"", "{\"m\":\"", "\"}", JSON_UNICODE},
    {"", "app: Seen:#011", "#015#012", PLAIN},
    {"", "\x1b[01;31m", "\x1b[0m ok", PLAIN},
    {"", "GET /go?to=", "&n=1 200", PERCENT},
    {"", "CEF:0|V|P|1|2|n|3|msg=a\\n", " act=deny", CEF},
    {"", "<Data>&quot;", "&quot;</Data>", XML},
    {"", "Q [0001 D NOERROR] A ", "", DNS},
    {"", "已阻止 “", "”。", PLAIN},
};
static const struct carrier reports[] = {
    {"", "The loader uses ", ", as before.", PLAIN},
    {"", "It was seen at (", ").", DEFANGED},
    {"", "run('", "');", DEFANGED},
    {"", "<a href=\"", "\">", XML},
    {"", "\u2022\u00a0", "\u00b2", DEFANGED},
    {"", "使用", "，然后", DEFANGED},
};
static const struct carrier lists[] = {
    {"", "", "", PLAIN},
    {"# a list\n", "- ", "", DEFANGED},
    {"seen;indicator;status\n", "2030-01-01;", ";active", DEFANGED},
    {"event.id,ioc\n", "7,\"", "\"", PLAIN},
    {"", "{\"host.name\":\"\",\"value\":\"", "\"}", JSON_UNICODE},
};

static uint64_t random_state;
static unsigned random_below(unsigned limit) {
    random_state = random_state * 6364136223846793005u + 1442695040888963407u;
    return (unsigned)(random_state >> 33) % limit;
}

/* Makes a random value of this kind, in normal form. */
static void value_make(char out[static 160], enum kind kind) {
    static const char *const tops[] = {"com", "co.za", "example", "ru"}, *const paths[] = {"", "a/b.php", "x_y-z/?id=7&k=v"};
    static const unsigned digits[] = {32, 40, 64, 128};
    char name[64];
    snprintf(name, sizeof name, "%c%u-x.%s", 'a' + random_below(26), random_below(1000000), tops[random_below(4)]);
    if (kind == NAME) snprintf(out, 160, "%s", name);
    if (kind == IPV4)
        snprintf(out, 160, "%u.%u.%u.%u", 11 + random_below(99), random_below(256), random_below(256), random_below(256));
    if (kind == IPV6) snprintf(out, 160, "2a0%x:%x::%x", random_below(16), 1 + random_below(0xffff), 1 + random_below(0xffff));
    if (kind == URL) snprintf(out, 160, "http%s://%s/%s", random_below(2) ? "s" : "", name, paths[random_below(3)]);
    if (kind == EMAIL) snprintf(out, 160, "box+%u@%s", random_below(99), name);
    if (kind != HASH) return;
    const unsigned size = digits[random_below(4)];
    for (unsigned i = 0; i < size; i++) out[i] = "0123456789abcdef"[random_below(16)];
    out[size] = 0;
}

static void value_put(struct buf *out, const char *value, enum kind kind, enum escape escape) {
    if (escape == DNS && kind == NAME) {
        for (size_t size; *value; value += size + (value[size] == '.')) {
            size = strcspn(value, ".");
            buf_put_format(out, "(%zu)%.*s", size, (int)size, value);
        }
        buf_put_text(out, "(0)");
        return;
    }
    if (escape == DEFANGED && kind == URL) buf_put_text(out, "hxx");
    for (const char *at = value + (escape == DEFANGED && kind == URL ? 3 : 0); *at; at++) {
        if ((escape == JSON_SLASHES && *at == '/') || (escape == CEF && *at == '='))
            buf_put_format(out, "\\%c", *at);
        else if (escape == JSON_UNICODE && random_below(4) == 0)
            buf_put_format(out, "\\u%04x", *at);
        else if (escape == PERCENT && !isalnum(*at) && !strchr(".-_", *at))
            buf_put_format(out, "%%%02X", *at);
        else if (escape == XML && *at == '&')
            buf_put_text(out, "&amp;");
        else if (escape == DEFANGED && *at == '.')
            buf_put_text(out, "[.]");
        else
            buf_put_u8(out, (uint8_t)*at);
    }
}

/* Saves the text in a random encoding with random line ends, and reads it back as the commands do. */
static void through_file(struct buf *text) {
    static const char *const line_ends[] = {"\n", "\r\n", "\r"};
    const unsigned encoding = random_below(4); /* UTF-8, UTF-8 with a byte order mark, or UTF-16 in either byte order */
    const char *line_end = line_ends[random_below(3)];
    struct buf lines = {0};
    FILE *file = tmpfile();
    if (encoding > 0) buf_put_text(&lines, "\ufeff");
    for (size_t i = 0; i < text->size; i++)
        buf_put(&lines, text->data[i] == '\n' ? bytes_of_text(line_end) : bytes_of(text->data + i, 1));
    for (size_t i = 0; i < lines.size;) {
        unsigned unit = lines.data[i++], more = encoding < 2 || unit < 0x80 ? 0 : unit < 0xe0 ? 1 : 2;
        if (more > 0) unit &= 0x3fu >> more;
        for (; more > 0; more--) unit = unit << 6 | (lines.data[i++] & 0x3fu);
        if (encoding == 3) fputc((int)(unit >> 8), file);
        fputc((int)(unit & 0xff), file);
        if (encoding == 2) fputc((int)(unit >> 8), file);
    }
    assert_int_equal(fflush(file), 0);
    assert_int_equal(lseek(fileno(file), 0, SEEK_SET), 0);
    struct textfile input = {.fd = fileno(file)};
    buf_clear(text);
    assert_int_equal(textfile_read_all(&input, text), OK);
    textfile_close(&input);
    fclose(file);
    buf_free(&lines);
}

/* Records a found value. An immediate repeat is ignored, because a reader may report a value twice in a row. */
static void found_add(struct buf *found, struct observable value) {
    const size_t start = found->size;
    buf_put_u8(found, ' ');
    observable_text(found, value);
    const size_t size = found->size - start;
    if (start >= size && memcmp(found->data + start - size, found->data + start, size) == 0) found->size = start;
}

static void on_hit(void *context, struct bytes line, struct observable held, enum logscan_doubt doubt) {
    (void)line;
    if (doubt != LOGSCAN_SURE) buf_put_text(context, " possible:");
    found_add(context, held);
}

static void on_extracted(void *context, const struct extract_value *value) {
    if (value->aside == EXTRACT_INDICATOR) found_add(context, value->value);
}

static enum err on_item(void *context, const struct item *item, const struct intake_place *place) {
    (void)place;
    found_add(context, item->observables[0]);
    return OK;
}

static void on_refusal(void *context, const struct intake_place *place, const char *id, const char *reason) {
    (void)place;
    (void)id;
    buf_put_text(context, reason);
}

static void hold(struct valueset *set, const char *text) {
    struct arena arena = {0};
    struct observable value;
    const char *reason;
    assert_int_equal(observable_of_list(&value, bytes_of_text(text), &arena, &reason), OK);
    assert_true(valueset_add_with_search_key(set, value));
    arena_free(&arena);
}

static void read_by(const struct carrier *carriers, struct bytes text, const struct valueset *set, struct buf *found) {
    if (carriers == reports) assert_int_equal(extract_text(text, on_extracted, found), OK);
    if (carriers == logs) {
        struct logscan scan = {.set = set, .found = on_hit, .context = found};
        logscan_lines(&scan, text);
        assert_int_equal(scan.lines, VALUES);
        logscan_free(&scan);
    }
    if (carriers != lists) return;
    struct intake *intake =
        intake_new(&(struct intake_options){.now_ms = 1800000000000, .context = found, .accept = on_item, .refuse = on_refusal});
    if (intake_feed(intake, text) == OK) (void)!intake_finish(intake);
    intake_free(intake);
}

static void carriers_check(const struct carrier *carriers, size_t count) {
    const char *replay = getenv("COMITY_SEED");
    for (uint64_t seed = replay ? strtoull(replay, NULL, 10) : 1, last = replay ? seed : RUNS; seed <= last; seed++) {
        const struct carrier *carrier = &carriers[seed % count];
        struct buf text = {0}, wanted = {0}, found = {0};
        struct valueset set;
        char value[160], near[164];
        random_state = seed;
        assert_true(valueset_init(&set, seed));
        buf_put_text(&text, carrier->head);
        for (size_t i = 0; i < VALUES; i++) {
            const enum kind kind = (enum kind)random_below(KIND_COUNT);
            value_make(value, kind);
            hold(&set, value);
            /* Also search for the names that wrong unescaping would produce, so that such a mistake shows. */
            for (const char *front = "tn1m"; kind == NAME && *front; front++) {
                snprintf(near, sizeof near, "%c%s", *front, value);
                hold(&set, near);
            }
            if (kind == NAME) hold(&set, value + 1);
            buf_put_format(&wanted, " %s", value);
            buf_put_text(&text, carrier->before);
            value_put(&text, value, kind, carrier->escape);
            buf_put_format(&text, "%s\n", carrier->behind);
        }
        through_file(&text);
        read_by(carriers, bytes_of_buf(&text), &set, &found);
        if (!bytes_equal(bytes_of_buf(&found), bytes_of_buf(&wanted)))
            fail_msg("COMITY_SEED=%llu\n%.*s\nfound %.*s\nwanted%.*s", (unsigned long long)seed, (int)text.size, text.data,
                     (int)found.size, found.data, (int)wanted.size, wanted.data);
        valueset_free(&set);
        buf_free(&text);
        buf_free(&wanted);
        buf_free(&found);
    }
}

static void test_logs(void **state) {
    (void)state;
    carriers_check(logs, countof(logs));
}

static void test_reports(void **state) {
    (void)state;
    carriers_check(reports, countof(reports));
}

static void test_lists(void **state) {
    (void)state;
    carriers_check(lists, countof(lists));
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_logs), cmocka_unit_test(test_reports), cmocka_unit_test(test_lists)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
