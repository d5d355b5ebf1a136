#define _GNU_SOURCE /* memmem */
#include "node/cmd/query/yara_child.h"

#include "node/cmd/cli/confined.h"

#include <ctype.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define COMPILE_SECONDS          20
#define EXTERNALS_MAX            64
#define NAME_BYTES               129
#define COMPILE_BYTES_PER_SECOND 50000 /* beyond those */

/* These functions are the same in all versions 4, and their compiler and rules are opaque. */
static struct {
    int (*initialize)(void);
    int (*compiler_create)(void **compiler);
    void (*compiler_set_include_callback)(void *compiler, void *callback, void *release, void *context);
    int (*compiler_define_string_variable)(void *compiler, const char *name, const char *value);
    int (*compiler_define_integer_variable)(void *compiler, const char *name, int64_t value);
    int (*compiler_define_float_variable)(void *compiler, const char *name, double value);
    int (*compiler_define_boolean_variable)(void *compiler, const char *name, int value);
    int (*compiler_add_string)(void *compiler, const char *text, const char *space);
    char *(*compiler_get_error_message)(void *compiler, char *out, int size);
    int (*compiler_get_rules)(void *compiler, void **rules);
    void (*compiler_destroy)(void *compiler);
    int (*rules_get_stats)(void *rules, void *stats);
    int (*rules_destroy)(void *rules);
} yara;

/* YR_RULES_STATS, which has less than 500 bytes. */
struct stats {
    uint32_t rules, others[1023];
};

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

static int external_define(void *compiler, const struct external *external) {
    const char *digits = external->value + (external->value[0] == '-'), *behind = digits + strspn(digits, "0123456789");
    if (behind > digits && !*behind) return yara.compiler_define_integer_variable(compiler, external->name, 0);
    if (behind > digits && *behind == '.' && behind[1] && !behind[1 + strspn(behind + 1, "0123456789")])
        return yara.compiler_define_float_variable(compiler, external->name, 0);
    if (strcmp(external->value, "true") == 0 || strcmp(external->value, "false") == 0)
        return yara.compiler_define_boolean_variable(compiler, external->name, 0);
    return yara.compiler_define_string_variable(compiler, external->name, "");
}

static bool find(void *function, void *library, const char *name) {
    void *address = dlsym(library, name);
    memcpy(function, &address, sizeof address);
    return address != NULL;
}

static bool library_load(void) {
    static const char *const names[] = {"libyara.so.10", "libyara.so.9", "libyara.so.8"};
    void *library = NULL;
    for (size_t i = 0; i < sizeof names / sizeof *names && !library; i++) library = dlopen(names[i], RTLD_NOW | RTLD_LOCAL);
#define FIND(name) find(&yara.name, library, "yr_" #name)
    return library && FIND(initialize) && FIND(compiler_create) && FIND(compiler_set_include_callback) &&
           FIND(compiler_define_string_variable) && FIND(compiler_define_integer_variable) &&
           FIND(compiler_define_float_variable) && FIND(compiler_define_boolean_variable) && FIND(compiler_add_string) &&
           FIND(compiler_get_error_message) && FIND(compiler_get_rules) && FIND(compiler_destroy) && FIND(rules_get_stats) &&
           FIND(rules_destroy) && yara.initialize() == 0;
}

void yara_child_begin(int output) {
    confined_enter(open("/dev/null", O_RDONLY | O_CLOEXEC), output);
    if (!library_load()) _exit(CONFINED_NOT_INSTALLED);
    confined_write(bytes_of_text("\n"));
}

/* Returns the number of rules that the terminated text defines; 0: it does not compile. */
static size_t compile(const struct buf *text, struct rule_fault *fault) {
    char message[RULE_WHY_BYTES] = "";
    struct stats stats = {0};
    void *compiler, *rules = NULL;
    alarm(COMPILE_SECONDS + (unsigned)(text->size / COMPILE_BYTES_PER_SECOND));
    if (text->failed || yara.compiler_create(&compiler) != 0) _exit(EXIT_FAILURE);
    yara.compiler_set_include_callback(compiler, NULL, NULL, NULL);
    for (size_t i = 0; i < external_count; i++)
        if (external_define(compiler, &externals[i]) != 0) _exit(EXIT_FAILURE);
    if (yara.compiler_add_string(compiler, (const char *)text->data, NULL) != 0) {
        (void)yara.compiler_get_error_message(compiler, message, sizeof message);
        rule_broken(fault, "YARA says: %s%s", message,
                    strstr(message, "undefined identifier") ? "; --external declares a variable" : "");
    } else if (yara.compiler_get_rules(compiler, &rules) != 0 || yara.rules_get_stats(rules, &stats) != 0) {
        rule_broken(fault, "YARA cannot finish compiling it");
    }
    if (rules) yara.rules_destroy(rules);
    yara.compiler_destroy(compiler);
    return stats.rules;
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
    struct buf text = {0};
    ruleset_put(&text, set);
    const size_t expected = roll_call_put(&text, set);
    if (expected > 0 && compile(&text, &fault) != expected + 1)
        rule_broken(&fault, "YARA finds other rules in it than it seems to have");
    if (expected > 0 && fault.kind == RULE_FITS && global_misspell(&text) && compile(&text, &misspelt) == 0)
        rule_broken(&fault, "YARA finds a global rule in it, which would bind the rules of others");
    confined_write(bytes_of_text(fault.why));
    confined_write(bytes_of_text("\n"));
    buf_free(&text);
}
