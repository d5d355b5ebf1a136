/* misp_tags: a search looks for an author's tag in the objects' text, so no tag that the node makes may count as one. */
#include "node/export/misp_tags.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static void made_tags_are_no_authors(void **state) {
    static const char *const made[] = {"tlp:amber", "PAP:RED", "Admiralty-Scale:source-reliability=\"b\"",
                                       "COMITY:purpose=\"fraud\"", "de-vs:einstufung=\"vs-nfd\""};
    static const char *const given[] = {"", "c2", "comity", "misp-galaxy:threat-actor=\"Sofacy\"", "x-tlp:red"};
    (void)state;
    for (size_t i = 0; i < countof(made); i++) assert_false(misp_tag_is_authors(bytes_of_text(made[i])));
    for (size_t i = 0; i < countof(given); i++) assert_true(misp_tag_is_authors(bytes_of_text(given[i])));
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(made_tags_are_no_authors)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
