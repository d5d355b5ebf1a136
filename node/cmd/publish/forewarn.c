#include "node/cmd/publish/forewarn.h"

#include "node/formats/values/observable.h"
#include "node/neverblock/collect.h"
#include "node/base/dir.h"

#include <stdio.h>
#include <stdlib.h>

struct hit {
    uint64_t count;
    char value[128]; /* the first value that hit this list */
};

struct forewarn {
    struct lists *lists;
    struct hit hits[LISTS_MAX]; /* indexed by list */
};

struct forewarn *forewarn_new(const char *dir) {
    struct forewarn *forewarn = calloc(1, sizeof *forewarn);
    struct buf compact = {0};
    enum err err = forewarn ? dir_read(&compact, dir, COLLECT_MADE, LISTS_BYTES_MAX) : ERR_MEMORY;
    if (err == OK) err = lists_read(&forewarn->lists, bytes_of_buf(&compact));
    buf_free(&compact);
    if (err == OK) return forewarn;
    free(forewarn);
    return NULL;
}

static void hit_note(struct hit *hit, struct observable value) {
    struct buf text = {0};
    if (hit->count++ > 0) return;
    observable_text(&text, value);
    size_t size = text.size < sizeof hit->value ? text.size : sizeof hit->value - 1;
    if (size > 0) memcpy(hit->value, text.data, size);
    buf_free(&text);
}

void forewarn_item(struct forewarn *forewarn, const struct item *item) {
    if (!forewarn || !bytes_equal_text(item->type, "indicator")) return;
    for (size_t i = 0; i < item->observable_count; i++) {
        struct lists_verdict verdict = lists_explain(forewarn->lists, item->observables[i]);
        if (verdict.word != LISTS_STOPPED) continue;
        for (size_t j = 0; j < lists_count(forewarn->lists); j++)
            if (lists_about(forewarn->lists, j)->name == verdict.list) hit_note(&forewarn->hits[j], item->observables[i]);
    }
}

void forewarn_end(struct forewarn *forewarn, const struct invocation *invocation) {
    if (!forewarn) return;
    for (size_t i = 0; i < lists_count(forewarn->lists); i++) {
        const struct hit *hit = &forewarn->hits[i];
        if (hit->count == 0) continue;
        char more[64] = "";
        if (hit->count > 1) snprintf(more, sizeof more, " and %llu more", (unsigned long long)(hit->count - 1));
        (void)command_fail(
            invocation, OUTCOME_SUCCESS,
            "warning: %s%s: on the never-block list %s, so no blocking export will contain %s (`comity never-block`)", hit->value,
            more, lists_about(forewarn->lists, i)->name, hit->count > 1 ? "them" : "it");
    }
    lists_free(forewarn->lists);
    free(forewarn);
}
