/* The forms of a routing table's entries, and who gets a host. */
#include "node/formats/values/route_table.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#define COUNT(array) (countof(array))

enum { NONE = -1, TIE = -2 };

static int member_of(struct route_answer answer) { return !answer.entry ? NONE : answer.rival ? TIE : (int)answer.entry->member; }

static void test_forms(void **state) {
    static const char *const rows[][2] = {
        {"192.0.2.77/24", "192.0.2.0/24"},
        {"192.0.2.0 - 192.0.2.255", "192.0.2.0/24"},
        {"192.0.2.10-192.0.2.99", "192.0.2.10-192.0.2.99"},
        {"0.0.0.0-255.255.255.255", "0.0.0.0/0"},
        {"::ffff:192.0.2.1", "192.0.2.1"},
        {"::/0", "::/0"},
        {"2001:DB8::-2001:db8:2::5", "2001:db8::-2001:db8:2::5"},
        {"as64496", "AS64496"},
        {"64496-64511", "AS64496-AS64511"},
        {"*.Gov-1.Example", "gov-1.example"},
        {".at", ".at"},
        {"at", "AT"},
        {"192.0.2.9-192.0.2.1", NULL},
        {"192.0.2.1-AS5", NULL},
        {"192.0.2.0/33", NULL},
        {"192.0.2", NULL},
        {"AS0", NULL},
        {"AS4294967296", NULL},
        {"network", NULL},
        {"*.", NULL},
        {"", NULL},
    };
    struct arena arena = {0};
    struct buf text = {0};
    (void)state;
    for (size_t i = 0; i < COUNT(rows); i++) {
        struct route_scope scope;
        if (route_scope_read(&scope, bytes_of_text(rows[i][0]), &arena) != (rows[i][1] != NULL)) fail_msg("%s", rows[i][0]);
        if (!rows[i][1]) continue;
        buf_clear(&text);
        route_scope_text(&text, &scope);
        buf_put_u8(&text, 0);
        assert_string_equal((const char *)text.data, rows[i][1]);
    }
    buf_free(&text);
    arena_free(&arena);
}

static void test_the_narrowest_entry_wins(void **state) {
    static const struct {
        const char *scope;
        uint32_t member;
    } entries[] = {{"AT", 0},           {"AS64496-AS64511", 1}, {"AS64500", 2},       {"192.0.2.0/24", 3},
                   {"192.0.2.0/24", 3}, {"192.0.2.64/26", 4},   {"192.0.2.64/26", 5}, {"192.0.2.65", 6},
                   {".example", 7},     {"gov.example", 8},     {"two.example", 1},   {"two.example", 2},
                   {"8000::/1", 9}};
    static const struct {
        const char *address, *domain, *country;
        uint32_t asn;
        int member;
    } hosts[] = {{"192.0.2.1", "gov.example", "AT", 64500, 3},
                 {"192.0.2.64", "", "AT", 0, TIE},
                 {"192.0.2.65", "", "", 0, 6},
                 {"192.0.3.0", "gov.example", "AT", 64500, 2},
                 {"", "", "", 64511, 1},
                 {"", "www.gov.example", "AT", 64512, 8},
                 {"", "notgov.example", "", 0, 7},
                 {"", "a.two.example", "", 0, TIE},
                 {"", "other.test", "at", 0, 0},
                 {"ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff", "", "", 0, 9},
                 {"::ffff:192.0.2.65", "", "", 0, 6},
                 {"203.0.113.1", "", "AT", 0, 10},
                 {"203.0.113.1", "", "AT", 64500, 2},
                 {"::1", "", "DE", 0, NONE}};
    struct route_table table = {0};
    struct arena arena = {0};
    (void)state;
    assert_int_equal(member_of(route_table_find(&table, &(struct route_host){.asn = 1, .domain = bytes_of_text("a.b")})), NONE);
    for (size_t i = 0; i < COUNT(entries); i++) {
        struct route_scope scope;
        assert_true(route_scope_read(&scope, bytes_of_text(entries[i].scope), &arena));
        assert_int_equal(route_table_add(&table, &scope, entries[i].member), OK);
    }
    arena_free(&arena);
    assert_int_equal(route_table_add_lines(route_table_registry(&table), bytes_of_text("203.0.113.0/24\n192.0.2.1\n"), 10), OK);
    assert_int_equal(route_table_finish(&table), OK);
    for (size_t i = 0; i < COUNT(hosts); i++) {
        uint8_t value[ADDRESS_IPV6_BYTES];
        const struct bytes text = bytes_of_text(hosts[i].address);
        const size_t size = address_ipv4(value, text) ? ADDRESS_IPV4_BYTES : address_ipv6(value, text) ? ADDRESS_IPV6_BYTES : 0;
        const struct route_host host = {bytes_of(value, size), hosts[i].asn, bytes_of_text(hosts[i].domain),
                                        bytes_of_text(hosts[i].country)};
        if (member_of(route_table_find(&table, &host)) != hosts[i].member) fail_msg("host %zu", i);
    }
    route_table_free(&table);
}

static int member_by_trying_all(const struct route_table *table, uint64_t number) {
    uint64_t narrowest = UINT64_MAX;
    int member = NONE;
    for (const struct route_entry *entry = table->entries; entry < table->entries + table->count; entry++) {
        const uint64_t width = entry->scope.last.low - entry->scope.first.low;
        if (number < entry->scope.first.low || number > entry->scope.last.low || width > narrowest) continue;
        member = width < narrowest || member == (int)entry->member ? (int)entry->member : TIE;
        narrowest = width;
    }
    return member;
}

/* Ranges may overlap in part, and be equally wide without being equal. */
static void test_ranges_as_a_search_of_all_finds_them(void **state) {
    unsigned seed = 1;
    (void)state;
    for (int round = 0; round < 500; round++) {
        struct route_table table = {0};
        for (int i = 0; i <= round % 25; i++) {
            struct route_scope scope = {.kind = ROUTE_AS, .first.low = 1 + (uint64_t)rand_r(&seed) % 50};
            scope.last.low = scope.first.low + (uint64_t)rand_r(&seed) % 4 * 4;
            assert_int_equal(route_table_add(&table, &scope, (uint32_t)rand_r(&seed) % 3), OK);
        }
        assert_int_equal(route_table_finish(&table), OK);
        for (uint32_t asn = 1; asn < 70; asn++)
            assert_int_equal(member_of(route_table_find(&table, &(struct route_host){.asn = asn})),
                             member_by_trying_all(&table, asn));
        route_table_free(&table);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_forms), cmocka_unit_test(test_the_narrowest_entry_wins),
                                       cmocka_unit_test(test_ranges_as_a_search_of_all_finds_them)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
