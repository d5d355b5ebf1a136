/* A table gives the same result however it is saved: in any order of columns, under any of their names, with any delimiter, line
   end and encoding, with titles, comments and empty rows, and in pieces of any size. The seed of a failure is printed; COMITY_SEED
   replays it. */
#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#define RUNS     400
#define ROWS_MAX 12

static uint64_t state_now;
static unsigned random_below(unsigned limit) { /* xorshift64* random generator */
    state_now ^= state_now >> 12;
    state_now ^= state_now << 25;
    state_now ^= state_now >> 27;
    return (unsigned)((state_now * 2685821657736338717ull) >> 33) % limit;
}
#define PICK(list) ((list)[random_below(countof(list))])

enum field { VALUE, TYPE, NOTE, UNTIL, CONFIDENCE, OTHER, FIELD_COUNT };

static const char *name_of(enum field field) {
    static const char *const values[] = {"value", "Indicator", "IOC", "ioc_value", "IndicatorValue", "observable"};
    static const char *const types[] = {"type", "Indicator type", "ioc_type", "IndicatorType", "KIND"};
    static const char *const notes[] = {"comment", "Description", "NOTE", "remarks"};
    static const char *const untils[] = {"valid_until", "Valid Until", "expires", "ExpirationTime"};
    static const char *const confidences[] = {"confidence", "Confidence Level"};
    static const char *const others[] = {"reporter", "Malware Family", "File Name", "country"};
    switch (field) {
    case VALUE: return PICK(values);
    case TYPE: return PICK(types);
    case NOTE: return PICK(notes);
    case UNTIL: return PICK(untils);
    case CONFIDENCE: return PICK(confidences);
    default: return PICK(others);
    }
}

struct row {
    char value[80], expected[96];
    const char *type;
};

static void row_make(struct row *row, unsigned index) {
    static const char *const domains[] = {"domain", "hostname", "FQDN", "DomainName"}, *const urls[] = {"url", "URI"};
    static const char *const addresses[] = {"ip", "IPV4:PORT", "ip-dst", "IpAddress"}, *const hashes[] = {"md5", "FileHash-MD5",
                                                                                                          "md5_hash"};
    unsigned number = random_below(200);
    switch (random_below(4)) {
    case 0:
        snprintf(row->value, sizeof row->value, "h%u[.]forms%u.example", number, index);
        snprintf(row->expected, sizeof row->expected, "domain:h%u.forms%u.example", number, index);
        row->type = PICK(domains);
        break;
    case 1:
        snprintf(row->value, sizeof row->value, "http://u%u.example/a,b;c?x=%u", number, index);
        snprintf(row->expected, sizeof row->expected, "url:%.70s", row->value);
        row->type = PICK(urls);
        break;
    case 2:
        snprintf(row->value, sizeof row->value, "198.51.%u.%u", number, index);
        snprintf(row->expected, sizeof row->expected, "ipv4:%.70s", row->value);
        row->type = PICK(addresses);
        break;
    default:
        snprintf(row->value, sizeof row->value, "%030X%02X", number, index);
        snprintf(row->expected, sizeof row->expected, "md5:%030x%02x", number, index);
        row->type = PICK(hashes);
    }
}

struct form {
    char delimiter;
    const char *line_end;
    bool quoted; /* quote every cell, even where that is not needed */
};

static void cell_put(struct buf *out, const struct form *form, const char *text) {
    const char needs[] = {form->delimiter, '"', '\n', 0};
    bool quoted = form->quoted || strpbrk(text, needs);
    if (quoted) buf_put_u8(out, '"');
    for (; *text; text++) {
        if (*text == '"') buf_put_u8(out, '"');
        buf_put_u8(out, (uint8_t)*text);
    }
    if (quoted) buf_put_u8(out, '"');
}

static void extras_put(struct buf *out, const struct form *form, size_t columns) {
    static const char *const texts[] = {"# made by hand", "#", ""};
    if (random_below(4) > 0) return;
    const char *text = PICK(texts);
    buf_put_text(out, text);
    for (size_t i = 1; !*text && i < columns; i++) buf_put_u8(out, (uint8_t)form->delimiter);
    buf_put_text(out, form->line_end);
}

static void table_put(struct buf *out, const struct row *rows, size_t count) {
    static const char delimiters[] = {',', ';', '\t', '|'};
    static const char *const line_ends[] = {"\n", "\r\n", "\r"}, *const notes[] = {"", "Seen twice", "He said \"no\", then yes",
                                                                                   "x; y | z"};
    static const char *const untils[] = {"2031-05-17",   "2031-05-18T00:00:00Z",      "17.05.2031",
                                         "May 17, 2031", "2031-05-18 02:00:00 +0200", "5/17/2031"};
    static const char *const confidences[] = {"80", "80.0", "80,0", "80 %"};
    struct form form = {PICK(delimiters), PICK(line_ends), random_below(2)};
    enum field order[FIELD_COUNT];
    for (size_t i = 0; i < FIELD_COUNT; i++) order[i] = (enum field)i;
    for (size_t i = FIELD_COUNT; i > 1; i--) {
        size_t at = random_below((unsigned)i);
        enum field kept = order[at];
        order[at] = order[i - 1];
        order[i - 1] = kept;
    }
    if (random_below(3) == 0) buf_put_text(out, "\xef\xbb\xbf");
    if (random_below(3) == 0) buf_put_format(out, "Report of the week%s%s", form.line_end, form.line_end);
    for (size_t row = 0; row <= count; row++) {
        extras_put(out, &form, FIELD_COUNT);
        for (size_t i = 0; i < FIELD_COUNT; i++) {
            enum field field = order[i];
            if (i > 0) buf_put_u8(out, (uint8_t)form.delimiter);
            const char *text = row == 0              ? name_of(field)
                               : field == VALUE      ? rows[row - 1].value
                               : field == TYPE       ? rows[row - 1].type
                               : field == NOTE       ? PICK(notes)
                               : field == UNTIL      ? PICK(untils)
                               : field == CONFIDENCE ? PICK(confidences)
                                                     : "Sample";
            cell_put(out, &form, text);
        }
        buf_put_text(out, form.line_end);
    }
}

static void test_forms(void **state) {
    (void)state;
    const char *given = getenv("COMITY_SEED");
    struct taking taking;
    taking_init(&taking);
    for (uint64_t seed = given ? strtoull(given, NULL, 10) : 1; seed <= (given ? strtoull(given, NULL, 10) : RUNS); seed++) {
        struct row rows[ROWS_MAX];
        struct buf text = {0};
        state_now = seed * 0x9e3779b97f4a7c15ull;
        size_t count = 1 + random_below(ROWS_MAX);
        for (size_t i = 0; i < count; i++) row_make(&rows[i], (unsigned)i);
        table_put(&text, rows, count);
        taking_run(&taking, bytes_of_buf(&text), 1 + random_below(300));
        bool good = taking.item_count == count && taking.refusal_count == 0 && taking.error == OK;
        for (size_t i = 0; good && i < count; i++)
            good = strcmp(taking.items[i].observables, rows[i].expected) == 0 && taking.items[i].valid_until_ms == 1936828800000 &&
                   strstr(taking.items[i].text, "\"confidence\":80");
        buf_put_u8(&text, 0);
        if (!good)
            fail_msg("COMITY_SEED=%llu: %zu of %zu rows, %s\n%s", (unsigned long long)seed, taking.item_count, count,
                     taking.refusal_count ? taking.refusals[0].text : "nothing refused", (const char *)text.data);
        buf_free(&text);
    }
    taking_free(&taking);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_forms)};
    return cmocka_run_group_tests_name("table_forms", tests, NULL, NULL);
}
