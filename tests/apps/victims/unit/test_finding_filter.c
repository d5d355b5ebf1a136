/* Which rows of findings a text finds. */
#include "node/apps/victims/engine/notify/finding_filter.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static void a_text_is_found_in_every_column(void **state) {
    static const struct {
        const char *words;
        bool found;
    } tried[] = {
        {"8443", true},  {"443", false}, {"192.0.2.7:8443", true},  {"64500", true},        {"as64500", true},  {"6450", false},
        {"pt", true},    {"p", false},   {"infected-system", true}, {"Infected sys", true}, {"scanner", false}, {"  mail.", true},
        {"BÜRO ", true}, {"büro", true}, {"Bu\u0308ro", true},      {"buro", false},        {"STRASSE", true},  {" ", true}};
    const struct finding_column column = {.name = bytes_of_text("site"), .value = bytes_of_text("Büro Seestraße")};
    struct finding row = {.name = bytes_of_text("mail.test"),
                          .seen_ms = 1,
                          .asn = 64500,
                          .port = 8443,
                          .type = finding_type_named(bytes_of_text("infected-system")),
                          .columns = &column,
                          .column_count = 1};
    uint8_t room[ADDRESS_IPV6_BYTES];
    (void)state;
    finding_place(&row, room, bytes_of_text("192.0.2.7"), bytes_of_text("PT"));
    for (size_t i = 0; i < countof(tried); i++) {
        const struct finding_choice choice = {.words = bytes_of_text(tried[i].words)};
        struct finding_filter filter;
        assert_int_equal(finding_filter_open(&filter, NULL, &choice), OK);
        const bool found = finding_filter_takes(&filter, &row, "", FINDING_UNSAID);
        finding_filter_free(&filter);
        if (found != tried[i].found) fail_msg("'%s' %s the row", tried[i].words, found ? "finds" : "misses");
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_text_is_found_in_every_column)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
