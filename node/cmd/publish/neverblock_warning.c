#include "node/cmd/publish/neverblock_warning.h"

#include "node/formats/values/observable.h"
#include "node/neverblock/collect.h"
#include "node/base/dir.h"
#include "node/export/export_value.h"

#include <stdio.h>
#include <stdlib.h>

struct hit {
    const char *list; /* null: this place is free */
    uint64_t count;
    char value[128]; /* the first published value that was found on this never-block list */
};

struct neverblock_warning {
    struct lists *lists;            /* null: there are none */
    struct hit local;               /* private addresses, and URLs at them */
    struct hit hits[2 * LISTS_MAX]; /* the matches on each never-block list, and on the parents of its names */
};

struct neverblock_warning *neverblock_warning_new(const char *dir) {
    struct neverblock_warning *neverblock_warning = calloc(1, sizeof *neverblock_warning);
    SCOPED struct buf compact = {0};
    if (neverblock_warning && dir_read(&compact, dir, COLLECT_MADE, LISTS_BYTES_MAX) == OK &&
        lists_read(&neverblock_warning->lists, bytes_of_buf(&compact)) != OK)
        neverblock_warning->lists = NULL;
    return neverblock_warning;
}

static void hit_note(struct hit *hit, struct observable value) {
    SCOPED struct buf text = {0};
    if (hit->count++ > 0) return;
    observable_text(&text, value);
    size_t size = text.size < sizeof hit->value ? text.size : sizeof hit->value - 1;
    if (size > 0) memcpy(hit->value, text.data, size);
}

static bool is_local(struct observable value) {
    const bool host = value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6 || value.kind == OBSERVABLE_URL;
    return host && export_value_judge(value) == EXPORT_LOCAL;
}

void neverblock_warning_item(struct neverblock_warning *neverblock_warning, const struct item *item) {
    if (!neverblock_warning || !bytes_equal_text(item->type, "indicator")) return;
    for (size_t i = 0; i < item->observable_count; i++) {
        const bool local = is_local(item->observables[i]);
        if (local && !observable_doubles(item, i)) hit_note(&neverblock_warning->local, item->observables[i]);
        if (local || !neverblock_warning->lists) continue;
        struct lists_verdict verdict = lists_explain(neverblock_warning->lists, item->observables[i]);
        if (verdict.word != LISTS_STOPPED) continue;
        struct hit *hit = neverblock_warning->hits;
        while (hit->list && hit->list != verdict.list) hit++;
        hit->list = verdict.list;
        hit_note(hit, item->observables[i]);
    }
}

#define MORE_BYTES 64

static const char *more_of(char out[static MORE_BYTES], const struct hit *hit) {
    snprintf(out, MORE_BYTES, " and %llu more", (unsigned long long)(hit->count - 1));
    return hit->count > 1 ? out : "";
}

void neverblock_warning_end(struct neverblock_warning *neverblock_warning, const struct invocation *invocation) {
    if (!neverblock_warning) return;
    const struct hit *local = &neverblock_warning->local;
    char more[MORE_BYTES];
    if (local->count > 0)
        (void)command_fail(invocation, OUTCOME_SUCCESS, "warning: %s%s: a private or reserved address, so no node will block %s",
                           local->value, more_of(more, local), local->count > 1 ? "them" : "it");
    for (size_t i = 0; i < countof(neverblock_warning->hits); i++) {
        const struct hit *hit = &neverblock_warning->hits[i];
        if (hit->count == 0) continue;
        (void)command_fail(
            invocation, OUTCOME_SUCCESS,
            "warning: %s%s: on the never-block list %s, so no blocking export will contain %s (`comity never-block`)", hit->value,
            more_of(more, hit), hit->list, hit->count > 1 ? "them" : "it");
    }
    lists_free(neverblock_warning->lists);
    free(neverblock_warning);
}
