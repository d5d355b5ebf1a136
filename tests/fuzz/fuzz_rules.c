/* Any text as a file of rules in each language, and as one rule of a partner. What the export writes must be read again as rules
   that fit: no text can smuggle in what may never enter. */
#include "node/formats/rules/rulefile.h"
#include "node/formats/rules/ruleset.h"
#include "node/formats/rules/suricata_text.h"
#include "node/formats/rules/yara_text.h"

#include <stdlib.h>

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct buf out = {0};
    (void)context;
    (void)place;
    if (item->observable_count > 0 || item_encode(&out, item) != OK) abort();
    buf_free(&out);
    return OK;
}

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    (void)context;
    (void)id;
    if (reason[0] == 0 || place->line == 0) abort();
}

static void written_check(enum rule_language language, struct bytes text) {
    struct yara_source source = {0};
    if (language == RULE_YARA && yara_read(&source, text, NULL) != OK) abort();
    for (size_t i = 0; i < source.count; i++)
        if (source.rules[i].includes || source.rules[i].global) abort();
    yara_free(&source);
    while (language == RULE_SURICATA && text.size > 0) {
        const struct bytes line = rule_line(&text);
        struct suricata_rule rule;
        struct rule_fault fault = {0};
        if (line.size == 0 || line.data[0] == '#') continue;
        if (!suricata_read(&rule, line, &fault) || (!suricata_fits(&rule, false, &fault) && fault.kind == RULE_NEVER)) abort();
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    const struct bytes input = bytes_of(data, size);
    const struct intake_options options = {.now_ms = 1700000000000, .tlp = TLP_GREEN, .accept = on_accept, .refuse = on_refuse};
    (void)rulefile_format(input);
    for (enum intake_format format = INTAKE_YARA; format <= INTAKE_SURICATA; format++)
        if (rulefile_read(&options, format, input) == ERR_MEMORY) abort();
    for (enum rule_language language = RULE_YARA; language <= RULE_SURICATA; language++) {
        struct ruleset set = {.language = language};
        struct buf out = {0};
        /* The second differs by its last byte, so that names clash. */
        for (size_t cut = 0; cut < 2 && cut <= size; cut++) {
            const struct ruleset_entry entry = {bytes_of_text("b"), input, bytes_of(data, size - cut), .label.tlp = TLP_GREEN};
            if (ruleset_add(&set, &entry) != OK) abort();
        }
        if (ruleset_join(&set) != OK) abort();
        ruleset_put(&out, &set);
        written_check(language, bytes_of_buf(&out));
        buf_free(&out);
        ruleset_free(&set);
    }
    return 0;
}
