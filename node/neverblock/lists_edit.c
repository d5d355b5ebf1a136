#include "node/neverblock/lists_edit.h"

#include "node/neverblock/suffixes.h"

#include <stdio.h>
#include <string.h>

struct copying {
    struct lists_writer *writer;
    lists_filter *keeps;
    void *context;
    const struct lists_about *begun;
};

static void entry_copy(void *context, const struct lists_about *list, enum lists_match match, struct observable value) {
    struct copying *copying = context;
    if (!copying->keeps(copying->context, list, match, value)) return;
    if (copying->begun != list) lists_write_list(copying->writer, list);
    copying->begun = list;
    lists_write_entry(copying->writer, match, value);
}

void lists_copy(struct lists_writer *writer, const struct lists *lists, lists_filter *keeps, void *context) {
    if (lists) lists_each(lists, entry_copy, &(struct copying){writer, keeps, context, NULL});
}

struct measuring {
    const char *name;
    uint64_t sum;
};

static void entry_measure(void *context, const struct lists_about *list, enum lists_match match, struct observable value) {
    struct measuring *measuring = context;
    const unsigned prefix = value.value.data[value.value.size - 1];
    char name[256];
    if (measuring->name && strcmp(list->name, measuring->name) != 0) return;
    if (value.kind == OBSERVABLE_IPV4 && prefix <= 32) measuring->sum += UINT64_C(1) << (32 - prefix);
    if (value.kind == OBSERVABLE_IPV6 && prefix < 28) measuring->sum += LISTS_VAST;
    if (match != LISTS_TREE) return;
    snprintf(name, sizeof name, "%.*s", (int)value.value.size, (const char *)value.value.data);
    if (!strchr(name, '.') || (suffixes() && psl_is_public_suffix(suffixes(), name))) measuring->sum += LISTS_VAST;
}

uint64_t lists_breadth(const struct lists *lists, const char *name) {
    struct measuring measuring = {name, 0};
    if (lists) lists_each(lists, entry_measure, &measuring);
    return measuring.sum;
}
