/* A text's own label, beside the labels that it only explains. */
#include "node/formats/markings/textlabel.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#define BODY     "\nThe worm calls home.example daily.\n\n"
#define SENTENCE "We use TLP:RED for named persons, TLP:AMBER for organisations, TLP:GREEN for the sector and TLP:CLEAR for all.\n"
#define THREE    "Unlike this note, those under TLP:GREEN, TLP:AMBER or\nTLP:RED must not be printed.\n"
#define LIST     "- TLP:RED: persons\n- TLP:AMBER: your house\n- TLP:AMBER+STRICT: staff\n- TLP:GREEN: peers\n- TLP:CLEAR: all\n"
#define TABLE    "TLP:RED\nnamed persons\nTLP:AMBER\nyour house\nTLP:GREEN\npeers\nTLP:CLEAR\nall\n"
#define DEFINED(colour)                                                                                                            \
    "TLP:" colour " is chosen by the source, which weighs the use against the harm. Whoever gets TLP:" colour " keeps to "         \
    "that.\n\n"
#define LONG DEFINED("RED") DEFINED("AMBER") DEFINED("GREEN") DEFINED("CLEAR")

static void a_legend_is_no_label(void **state) {
    static const struct {
        const char *text;
        enum tlp tlp;
    } texts[] = {
        {"TLP:CLEAR" BODY SENTENCE, TLP_CLEAR},
        {"Bulletin 9\nClassification: TLP:GREEN" BODY LIST, TLP_GREEN},
        {"TLP:CLEAR - Bulletin 9" BODY THREE, TLP_CLEAR},
        {"TLP:CLEAR" BODY TABLE, TLP_CLEAR},
        {"TLP:GREEN" BODY LONG, TLP_GREEN},
        {"Bulletin 9" BODY SENTENCE, TLP_NONE},
        /* What is no legend counts. */
        {"TLP:RED\n" SENTENCE, TLP_RED},
        {"Bulletin 9\nKeep this at TLP:RED in any case.\n" SENTENCE, TLP_RED},
        {"TLP:RED for the board\nOthers get TLP:AMBER, TLP:GREEN or TLP:CLEAR.", TLP_RED},
        {"TLP:CLEAR" BODY "The annex is TLP:AMBER, and its table TLP:RED.\n", TLP_RED},
        {"TLP:CLEAR" BODY SENTENCE "\nAnnex\nTLP:AMBER\n", TLP_AMBER},
        {"Bulletin 9" BODY THREE, TLP_RED},
        {"TLP:CLEAR" BODY "TLP:CLEAR: a.example\nTLP:GREEN: b.example\nTLP:AMBER: c.example\nTLP:RED: d.example\n", TLP_RED},
        {"TLP:CLEAR" BODY "TLP:CLEAR,Al\nTLP:CLEAR,Bo\nTLP:GREEN,Cy\nTLP:GREEN,Di\nTLP:AMBER,Ed\nTLP:RED,Fe\nTLP:RED,Gil\n",
         TLP_RED},
    };
    (void)state;
    for (size_t i = 0; i < countof(texts); i++) {
        struct textlabel label = {0};
        (void)textlabel_read(&label, bytes_of_text(texts[i].text));
        if (label.tlp != texts[i].tlp) fail_msg("%s gives %s", texts[i].text, tlp_name(label.tlp));
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_legend_is_no_label)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
