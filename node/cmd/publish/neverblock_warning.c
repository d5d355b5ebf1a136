#include "node/cmd/publish/neverblock_warning.h"

#include "node/formats/values/observable.h"
#include "node/neverblock/collect.h"
#include "node/base/dir.h"

#include <stdio.h>
#include <stdlib.h>

struct hit {
    const char *list; /* null: this place is free */
    uint64_t count;
    char value[128]; /* the first published value that was found on this never-block list */
};

struct neverblock_warning {
    struct lists *lists;
    struct hit hits[2 * LISTS_MAX]; /* the matches on each never-block list, and on the parents of its names */
};

struct neverblock_warning *neverblock_warning_new(const char *dir) {
    struct neverblock_warning *neverblock_warning = calloc(1, sizeof *neverblock_warning);
    SCOPED struct buf compact = {0};
    enum err err = neverblock_warning ? dir_read(&compact, dir, COLLECT_MADE, LISTS_BYTES_MAX) : ERR_MEMORY;
    if (err == OK) err = lists_read(&neverblock_warning->lists, bytes_of_buf(&compact));
    if (err == OK) return neverblock_warning;
    free(neverblock_warning);
    return NULL;
}

static void hit_note(struct hit *hit, struct observable value) {
    SCOPED struct buf text = {0};
    if (hit->count++ > 0) return;
    observable_text(&text, value);
    size_t size = text.size < sizeof hit->value ? text.size : sizeof hit->value - 1;
    if (size > 0) memcpy(hit->value, text.data, size);
}

void neverblock_warning_item(struct neverblock_warning *neverblock_warning, const struct item *item) {
    if (!neverblock_warning || !bytes_equal_text(item->type, "indicator")) return;
    for (size_t i = 0; i < item->observable_count; i++) {
        struct lists_verdict verdict = lists_explain(neverblock_warning->lists, item->observables[i]);
        if (verdict.word != LISTS_STOPPED) continue;
        struct hit *hit = neverblock_warning->hits;
        while (hit->list && hit->list != verdict.list) hit++;
        hit->list = verdict.list;
        hit_note(hit, item->observables[i]);
    }
}

void neverblock_warning_end(struct neverblock_warning *neverblock_warning, const struct invocation *invocation) {
    if (!neverblock_warning) return;
    for (size_t i = 0; i < 2 * lists_count(neverblock_warning->lists); i++) {
        const struct hit *hit = &neverblock_warning->hits[i];
        if (hit->count == 0) continue;
        char more[64] = "";
        if (hit->count > 1) snprintf(more, sizeof more, " and %llu more", (unsigned long long)(hit->count - 1));
        (void)command_fail(
            invocation, OUTCOME_SUCCESS,
            "warning: %s%s: allowlisted (on the never-block list %s), so no blocking export will contain %s (`comity never-block`)",
            hit->value, more, hit->list, hit->count > 1 ? "them" : "it");
    }
    lists_free(neverblock_warning->lists);
    free(neverblock_warning);
}
