#define _GNU_SOURCE /* memmem */
#include "node/cmd/query/yara_child.h"

#include "node/base/library.h"
#include "node/process/confined.h"

#include <ctype.h>
#include <fcntl.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <yara.h>

#define COMPILE_SECONDS          20
#define EXTERNALS_MAX            64
#define NAME_BYTES               129
#define COMPILE_BYTES_PER_SECOND 50000 /* beyond those */

/* clang-format off */
#define YARA_FUNCTIONS(X) \
    X(yr_initialize) X(yr_compiler_create) X(yr_compiler_set_include_callback) \
    X(yr_compiler_define_string_variable) X(yr_compiler_define_integer_variable) X(yr_compiler_define_float_variable) \
    X(yr_compiler_define_boolean_variable) X(yr_compiler_add_string) X(yr_compiler_get_error_message) \
    X(yr_compiler_get_rules) X(yr_compiler_destroy) X(yr_rules_get_stats) \
    X(yr_rules_destroy)
/* clang-format on */
#define YARA_FOUND(name) &&LIBRARY_FOUND(LIBRARY_YARA, name)
static struct { YARA_FUNCTIONS(LIBRARY_MEMBER) } loaded;

static struct external {
    char name[NAME_BYTES];
    const char *value; /* only its type matters */
} externals[EXTERNALS_MAX];
static size_t external_count;

const char *yara_child_declare(const char *definition) {
    const size_t size = strspn(definition, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");
    if (size == 0 || size >= NAME_BYTES || isdigit((uint8_t)*definition) || (definition[size] && definition[size] != '='))
        return "write NAME for a text, or NAME=VALUE as for `yara -d`";
    if (external_count == EXTERNALS_MAX) return "at most 64 can be declared";
    struct external *external = &externals[external_count];
    snprintf(external->name, sizeof external->name, "%.*s", (int)size, definition);
    external->value = definition + size + (definition[size] == '=');
    for (size_t i = 0; i < external_count; i++)
        if (strcmp(externals[i].name, external->name) == 0) return "it is declared twice";
    external_count++;
    return NULL;
}

static int external_define(YR_COMPILER *compiler, const struct external *external) {
    const char *digits = external->value + (external->value[0] == '-'), *behind = digits + strspn(digits, "0123456789");
    if (behind > digits && !*behind) return loaded.yr_compiler_define_integer_variable(compiler, external->name, 0);
    if (behind > digits && *behind == '.' && behind[1] && !behind[1 + strspn(behind + 1, "0123456789")])
        return loaded.yr_compiler_define_float_variable(compiler, external->name, 0);
    if (strcmp(external->value, "true") == 0 || strcmp(external->value, "false") == 0)
        return loaded.yr_compiler_define_boolean_variable(compiler, external->name, 0);
    return loaded.yr_compiler_define_string_variable(compiler, external->name, "");
}

void yara_child_begin(int output) {
    confined_enter(open("/dev/null", O_RDONLY | O_CLOEXEC), output);
    if (!(true YARA_FUNCTIONS(YARA_FOUND)) || loaded.yr_initialize() != 0) _exit(CONFINED_NOT_INSTALLED);
    confined_write(bytes_of_text("\n"));
}

/* Returns the number of rules that the terminated text defines; 0: it does not compile. */
static size_t compile(const struct buf *text, struct rule_fault *fault) {
    char message[RULE_WHY_BYTES] = "";
    YR_RULES_STATS stats = {0};
    YR_COMPILER *compiler;
    YR_RULES *rules = NULL;
    alarm(COMPILE_SECONDS + (unsigned)(text->size / COMPILE_BYTES_PER_SECOND));
    if (text->failed || loaded.yr_compiler_create(&compiler) != 0) _exit(EXIT_FAILURE);
    loaded.yr_compiler_set_include_callback(compiler, NULL, NULL, NULL);
    for (size_t i = 0; i < external_count; i++)
        if (external_define(compiler, &externals[i]) != 0) _exit(EXIT_FAILURE);
    if (loaded.yr_compiler_add_string(compiler, (const char *)text->data, NULL) != 0) {
        (void)loaded.yr_compiler_get_error_message(compiler, message, sizeof message);
        rule_broken(fault, "YARA says: %s%s", message,
                    strstr(message, "undefined identifier") ? "; --external declares a variable" : "");
    } else if (loaded.yr_compiler_get_rules(compiler, &rules) != 0 || loaded.yr_rules_get_stats(rules, &stats) != 0) {
        rule_broken(fault, "YARA cannot finish compiling it");
    }
    if (rules) loaded.yr_rules_destroy(rules);
    loaded.yr_compiler_destroy(compiler);
    return stats.num_rules;
}

/* Appends a rule that compiles only if each expected rule is defined, and a terminator. Returns their number. */
static size_t roll_call_put(struct buf *text, const struct ruleset *set) {
    size_t count = 0;
    buf_put_format(text, "rule roll_call_%08x%08x { condition: false", randombytes_random(), randombytes_random());
    for (const struct ruleset_entry *entry = set->entries; entry < set->entries + set->count; entry++)
        for (struct bytes names = bytes_of_buf(&entry->names); ruleset_entry_written(entry) && names.size > 0; count++) {
            buf_put_text(text, " or ");
            buf_put(text, rule_line(&names));
        }
    buf_put_text(text, " }\n");
    buf_put_u8(text, 0);
    return count;
}

/* The library tells a rule's flags only through structs that differ between its versions. So the word `global` is misspelt wherever
   it stands alone: a string or a comment bears that, and a keyword does not. Returns whether the word was there. */
static bool global_misspell(struct buf *text) {
    static const char word[] = "global";
    const uint8_t *end = text->data + text->size;
    bool found = false;
    for (uint8_t *at = text->data; (at = memmem(at, (size_t)(end - at), word, strlen(word))) != NULL; at += strlen(word)) {
        const uint8_t before = at > text->data ? at[-1] : ' ', after = at[strlen(word)];
        if (isalnum(before) || before == '_' || isalnum(after) || after == '_') continue;
        at[2] = 'q';
        found = true;
    }
    return found;
}

void yara_child_judge(const struct ruleset *set) {
    struct rule_fault fault = {0}, misspelt = {0};
    SCOPED struct buf text = {0};
    ruleset_put(&text, set);
    const size_t expected = roll_call_put(&text, set);
    if (expected > 0 && compile(&text, &fault) != expected + 1)
        rule_broken(&fault, "YARA finds other rules in it than it seems to have");
    if (expected > 0 && fault.kind == RULE_FITS && global_misspell(&text) && compile(&text, &misspelt) == 0)
        rule_broken(&fault, "YARA finds a global rule in it, which would bind the rules of others");
    confined_write(bytes_of_text(fault.why));
    confined_write(bytes_of_text("\n"));
}
