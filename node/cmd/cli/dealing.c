#include "node/cmd/cli/dealing.h"

#include "node/base/clock.h"
#include "node/formats/text/when.h"

#include <stdio.h>
#include <string.h>

#define NAMES_MAX 64

enum outcome dealing_names(const struct invocation *invocation, const char *option, const char *list, struct buf *out) {
    struct bytes names[NAMES_MAX];
    size_t count = 0;
    for (const char *at = list, *end; at; at = *end ? end + 1 : NULL) {
        end = at + strcspn(at, ",");
        if (end == at)
            return command_fail(invocation, OUTCOME_REFUSED, "--%s: there is an empty name in '%s'; nothing was done", option,
                                list);
        if (count == NAMES_MAX)
            return command_fail(invocation, OUTCOME_REFUSED, "--%s: more than %d names; nothing was done", option, NAMES_MAX);
        names[count++] = bytes_of(at, (size_t)(end - at));
    }
    pack_write_array(out, (uint32_t)count);
    for (size_t i = 0; i < count; i++) pack_write_str(out, names[i]);
    return OUTCOME_SUCCESS;
}

struct schema_list dealing_list(const struct buf *names) {
    struct pack_reader reader = pack_reader_of(bytes_of_buf(names));
    struct schema_list list = {.count = pack_read_array(&reader)};
    list.values = bytes_of(reader.cursor.at, reader.cursor.left);
    return list;
}

struct bytes dealing_value(const struct invocation *invocation, const char *option) {
    const char *value = command_value(invocation, option);
    return value ? bytes_of_text(value) : bytes_of(NULL, 0);
}

enum outcome dealing_moment(const struct invocation *invocation, const char *option, bool until, uint64_t *out_ms) {
    const char *text = command_value(invocation, option);
    uint64_t now_ms = clock_wall_ms();
    *out_ms = 0;
    if (!text || (when_or_day_parse(out_ms, bytes_of_text(text), now_ms, until) && *out_ms > now_ms)) return OUTCOME_SUCCESS;
    return command_usage(invocation, "--%s %s: give a future time, in UTC: 2026-12-31, 2026-12-31T12:00:00Z, or 3d from now",
                         option, text);
}

enum outcome dealing_word(const struct invocation *invocation, const char *option, dealing_name *name, uint64_t *out) {
    const char *word = command_value(invocation, option);
    char valid[512] = "";
    if (!word && *out != 0) return OUTCOME_SUCCESS;
    for (uint64_t i = 1, used = 0; name(i); i++) {
        if (word && strcmp(word, name(i)) == 0) return *out = i, OUTCOME_SUCCESS;
        used += (uint64_t)snprintf(valid + used, sizeof valid - used, "%s%s", i > 1 ? ", " : "", name(i));
    }
    return word ? command_usage(invocation, "--%s %s: unknown; valid values: %s", option, word, valid)
                : command_usage(invocation, "--%s is missing; valid values: %s", option, valid);
}

enum outcome dealing_label(const struct invocation *invocation, const char *option, enum tlp *out) {
    const char *label = command_value(invocation, option);
    if (!label || tlp_parse(out, bytes_of_text(label))) return OUTCOME_SUCCESS;
    return command_usage(invocation,
                         "--%s %s: unknown TLP label; valid values: TLP:CLEAR, TLP:GREEN, TLP:AMBER, TLP:AMBER+STRICT and TLP:RED",
                         option, label);
}

enum outcome dealing_print(const struct invocation *invocation, enum frame_type type, client_words *words) {
    struct buf body = {0};
    pack_write_array(&body, (uint32_t)invocation->argument_count);
    for (size_t i = 0; i < invocation->argument_count; i++) pack_write_str(&body, bytes_of_text(invocation->arguments[i]));
    enum outcome outcome = client_print(invocation, &(struct link_question){.type = type, .body = &body}, words);
    buf_free(&body);
    return outcome;
}
