#include "node/formats/rules/rulefile.h"

#include "gossip/codec/pack.h"
#include "node/formats/text/intake_quiet.h"
#include "node/formats/json/document_map.h"
#include "node/formats/rules/rule_names.h"
#include "node/formats/rules/sigma_collection.h"
#include "node/formats/rules/sigma_text.h"
#include "node/formats/rules/suricata_text.h"
#include "node/formats/rules/yara_text.h"
#include "node/formats/table/made.h"
#include "node/formats/text/encoding.h"

#include <stdio.h>
#include <string.h>

#define RULES_MAX       1000000
#define WORK_MS         2000
#define WORK_MS_PER_MIB 1000

static enum intake_format active_format(struct bytes head) {
    return yara_likely(head)       ? INTAKE_YARA
           : sigma_likely(head)    ? INTAKE_SIGMA
           : suricata_likely(head) ? INTAKE_SURICATA
                                   : INTAKE_AUTO;
}

/* A large set may begin with more disabled rules than the head has room for. They show its language as well. */
static enum intake_format disabled_format(struct bytes head) {
    SCOPED struct buf joined = {0}, enabled = {0};
    uint64_t lines = 0;
    bool comments = true;
    if (yara_disabled(head)) return INTAKE_YARA;
    while (comments && head.size > 0) {
        suricata_line(&joined, &head, &lines);
        struct bytes line = rule_trim(bytes_of_buf(&joined));
        comments = line.size == 0 || line.data[0] == '#' || bytes_equal_text(line, "---");
        while (line.size > 0 && (line.data[0] == '#' || line.data[0] == ' ')) line = bytes_of(line.data + 1, line.size - 1);
        buf_put(&enabled, line);
        buf_put_u8(&enabled, '\n');
    }
    const enum intake_format format = comments && enabled.size > 0 ? active_format(bytes_of_buf(&enabled)) : INTAKE_AUTO;
    return format == INTAKE_YARA ? INTAKE_AUTO : format; /* YARA has no such comments */
}

enum intake_format rulefile_format(struct bytes head) {
    /* `comity export suricata` makes its rules of values, and is read back as those values. */
    static const char of_values[] = "# Suricata rules, made by comity export";
    if (head.size >= sizeof of_values - 1 && memcmp(head.data, of_values, sizeof of_values - 1) == 0) return INTAKE_AUTO;
    const enum intake_format format = active_format(head);
    return format != INTAKE_AUTO ? format : disabled_format(head);
}

struct reading {
    const struct intake_options *options;
    enum rule_language language;
    struct bytes text;
    struct intake_place place;
    struct textlabel label; /* of the comments between the rules, which holds for all */
    struct rule_names keys;
    struct buf pattern;
};

static void place_move(struct reading *reading, const uint8_t *to) {
    const uint64_t offset = (uint64_t)(to - reading->text.data);
    for (; reading->place.byte_offset < offset; reading->place.byte_offset++)
        reading->place.line += reading->text.data[reading->place.byte_offset] == '\n';
    reading->place.index++;
}

static enum err work_left(const struct reading *reading) {
    struct budget *budget = reading->options->budget;
    return budget_takes(budget, reading->place.index) && !budget_spent(budget) ? OK : ERR_LIMIT;
}

static enum err refuse(const struct reading *reading, const char *reason) {
    reading->options->refuse(reading->options->context, &reading->place, NULL, reason);
    return work_left(reading);
}

/* `key` tells it from the agency's other rules of its language. */
static enum err deliver(struct reading *reading, struct bytes key, struct bytes name, struct bytes pattern,
                        struct textlabel label) {
    const char *language = rule_language_name(reading->language);
    char reason[INTAKE_REASON_BYTES];
    struct buf members = {0}, whole_key = {0};
    struct json_out json = json_out_of(&members);
    textlabel_merge(&label, &reading->label);
    snprintf(reason, sizeof reason, "the marking \"%.200s\" is not understood", label.unknown);
    if (label.unknown[0]) return refuse(reading, reason);
    if (!pack_utf8_valid(pattern)) return refuse(reading, ENCODING_REFUSAL);
    if (memchr(pattern.data, 0, pattern.size)) return refuse(reading, "the rule is not UTF-8 text");
    if (!rule_names_take(&reading->keys, key))
        return reading->keys.failed ? ERR_MEMORY : refuse(reading, "an earlier rule of the file has this id");
    buf_put_format(&whole_key, "%s:", language);
    buf_put(&whole_key, key);
    json_out_keys(&json, KEY("name", name), KEY("pattern", pattern), KEY("pattern_type", language));
    const struct made made = {"indicator", bytes_of_buf(&whole_key), bytes_of_buf(&members), label.tlp, &label.marks, true, {}};
    const enum err err = members.failed || whole_key.failed ? ERR_MEMORY : made_deliver(&made, reading->options, reading->place);
    buf_free(&members);
    buf_free(&whole_key);
    return err == ERR_TOO_BIG ? refuse(reading, "the rule is too large") : err == OK ? work_left(reading) : err;
}

static enum err yara_file_read(struct reading *reading) {
    struct yara_source source;
    enum err err = yara_read(&source, reading->text, reading->options->budget);
    reading->label = source.label;
    for (size_t i = 0; err == OK && i < source.count; i++) {
        const struct yara_rule *rule = &source.rules[i];
        struct textlabel label = {0};
        struct rule_fault fault = {0};
        place_move(reading, rule->text.data);
        if (rule->hidden && !rule->fault) continue; /* it goes with the rules that use it */
        buf_clear(&reading->pattern);
        const bool good = yara_alone(&reading->pattern, &source, i, &label, &fault);
        err = buf_result(&reading->pattern);
        if (err == OK && good) err = deliver(reading, rule->name, rule->name, bytes_of_buf(&reading->pattern), label);
        if (err == OK && !good) err = refuse(reading, fault.why);
    }
    yara_free(&source);
    return err;
}

/* `number`: of the rule among those of a collection, which share their id. */
static enum err sigma_rule_read(struct reading *reading, struct bytes text, unsigned number) {
    const struct intake_options *options = reading->options;
    struct sigma_rule rule;
    struct rule_fault fault = {0};
    char key[SIGMA_TEXT_BYTES + 16], note[INTAKE_REASON_BYTES];
    if (!sigma_read(&rule, text, options->budget, &fault)) return refuse(reading, fault.why);
    const int size = snprintf(key, sizeof key, "%s", rule.id[0] ? rule.id : rule.title);
    if (number > 1) snprintf(key + size, sizeof key - (size_t)size, "#%u", number);
    if (rule.faulty && options->note) {
        snprintf(note, sizeof note, "readers export this rule without its \"%s\", which pySigma would refuse",
                 sigma_faulty_key(rule.faulty));
        options->note(options->context, &reading->place, note);
    }
    return deliver(reading, bytes_of_text(key), bytes_of_text(rule.title), text, rule.label);
}

static enum err sigma_file_read(struct reading *reading) {
    struct sigma_collection collection = {0};
    uint64_t lines = 0;
    enum err err = OK;
    for (struct bytes text = reading->text; text.size > 0;) {
        const struct bytes document = sigma_document(&text, &lines);
        if (sigma_blank(document)) rule_label_read(&reading->label, document);
    }
    for (struct bytes text = reading->text; text.size > 0 && err == OK;) {
        const struct bytes document = sigma_document(&text, &lines);
        struct bytes rule;
        if (sigma_blank(document)) continue;
        const bool first = reading->place.index == 0;
        place_move(reading, document.data);
        /* The comments at the head of the file are about all of it. */
        for (struct bytes head = document, line; first && head.size > 0 && sigma_blank(line = rule_line(&head));)
            rule_label_read(&reading->label, line);
        err = sigma_collection_take(&collection, document, &rule);
        /* A member that yields to another in a collection may have a label. */
        if (rule.data != document.data) sigma_labels_read(&reading->label, document);
        if (err == OK) err = rule.size > 0 ? sigma_rule_read(reading, rule, collection.number) : work_left(reading);
    }
    sigma_collection_free(&collection);
    return err;
}

static enum err suricata_rule_read(struct reading *reading, struct bytes line) {
    const struct intake_options *options = reading->options;
    struct suricata_rule rule;
    struct rule_fault fault = {0};
    char key[16], note[RULE_WHY_BYTES + 60];
    if (!suricata_read(&rule, line, &fault)) return refuse(reading, fault.why);
    snprintf(key, sizeof key, "sid:%u", (unsigned)rule.sid);
    if (!suricata_fits(&rule, true, &fault) && options->note) {
        snprintf(note, sizeof note, "readers will not export this rule: %s", fault.why);
        options->note(options->context, &reading->place, note);
    }
    return deliver(reading, bytes_of_text(key), rule.msg.size > 0 ? rule.msg : bytes_of_text(key), rule.line, rule.label);
}

static enum err suricata_file_read(struct reading *reading) {
    uint64_t lines = 0;
    enum err err = OK;
    for (int pass = 0; pass < 2; pass++)
        for (struct bytes text = reading->text; text.size > 0 && err == OK;) {
            const uint8_t *at = text.data;
            suricata_line(&reading->pattern, &text, &lines);
            const struct bytes line = rule_trim(bytes_of_buf(&reading->pattern));
            err = buf_result(&reading->pattern);
            if (err != OK || line.size == 0 || (line.data[0] == '#') != (pass == 0)) continue;
            if (pass == 0) rule_label_read(&reading->label, line);
            if (pass == 1) place_move(reading, at);
            if (pass == 1) err = suricata_rule_read(reading, line);
        }
    return err;
}

static enum err rules_read(const struct intake_options *options, enum intake_format format, struct bytes text) {
    struct reading reading = {.options = options, .text = text, .place.line = 1};
    reading.language = format == INTAKE_YARA ? RULE_YARA : format == INTAKE_SIGMA ? RULE_SIGMA : RULE_SURICATA;
    const enum err err = format == INTAKE_YARA    ? yara_file_read(&reading)
                         : format == INTAKE_SIGMA ? sigma_file_read(&reading)
                                                  : suricata_file_read(&reading);
    rule_names_free(&reading.keys);
    buf_free(&reading.pattern);
    return err;
}

static enum err accept_nothing(void *context, const struct item *item, const struct intake_place *place) {
    (void)context;
    (void)item;
    (void)place;
    return OK;
}

enum err rulefile_read(const struct intake_options *options, enum intake_format format, struct bytes text) {
    struct budget own = {0}, *budget = options->budget ? options->budget : &own;
    const struct intake_options trial = {.budget = budget, .accept = accept_nothing, .refuse = intake_refusal_pass};
    budget_limit(budget, (struct budget_limits){RULES_MAX, WORK_MS + (text.size >> 20) * WORK_MS_PER_MIB});
    const enum err err = budget->passed || budget->why[0] ? OK : rules_read(&trial, format, text);
    if (budget->why[0]) {
        options->refuse(options->context, &(struct intake_place){.line = 1}, NULL, budget->why);
        return ERR_SYNTAX;
    }
    if (err != OK) return err;
    budget_pass(budget);
    return rules_read(options, format, text);
}
