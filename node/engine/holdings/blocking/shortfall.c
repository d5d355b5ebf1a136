#include "node/engine/holdings/blocking/shortfall.h"

#include "node/engine/holdings/blocking/egress.h"
#include "node/engine/holdings/blocking/verdicts.h"
#include "node/engine/holdings/blocking/withheld.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/sensitive.h"
#include "node/formats/values/search_key.h"

#include <stdio.h>
#include <stdlib.h>

#define REPORTS_MAX 256 /* of one value; with more, a token that lacks these may have another */
#define SAMPLE_MAX  64

/* The causes are the bits of enum gets, and these. */
enum : unsigned { LACKS_LABEL = 1u << GETS_COUNT, LACKS_COLLECTION = 2u << GETS_COUNT };

static bool pulls_lists(const struct engine *engine, const struct token *token) {
    return (token_reads_by(token, TOKEN_LISTS) || token_reads_by(token, TOKEN_CROWDSEC)) && token->about.size == 0 &&
           (token->expires_ms == 0 || token->expires_ms > engine_wall_ms(engine));
}

/* Why the token does not get a report that may be blocked; 0: it does. */
static unsigned causes_of(struct engine *engine, const struct token *token, const struct principal *rights,
                          const struct object_view *view) {
    const struct egress leaving = egress_of(view, &rights->scope);
    const unsigned labels = rights->scope.only ? rights->group_labels : rights->labels;
    struct marks marks;
    unsigned causes = 0;
    if (marks_decode(&marks, view->item.marks) != OK) return 0;
    if (!(labels >> view->item.tlp & 1)) causes |= view->item.tlp > token->label_max ? LACKS_LABEL : LACKS_COLLECTION;
    if (!scope_takes(&rights->scope, marks.group)) causes |= LACKS_COLLECTION;
    if (withheld_from(engine, &leaving, &marks, true))
        causes |= rights->scope.withheld & (sensitive_itself(&view->item) | secrecy_group_kinds(engine, marks.group));
    return causes;
}

static void why_write(char *out, size_t room, unsigned causes) {
    SCOPED struct buf text = {0};
    if (causes & GETS_ALL) buf_put_text(&text, " and --gets ");
    gets_put(&text, causes & GETS_ALL, ",");
    if (causes & LACKS_LABEL) buf_put_text(&text, " and a higher --tlp-max");
    if (causes & LACKS_COLLECTION) buf_put_text(&text, " and further --collections");
    const size_t skipped = strlen(" and ");
    out[0] = 0;
    if (text.size > skipped) snprintf(out, room, "needs %.*s", (int)(text.size - skipped), (const char *)text.data + skipped);
}

/* --- one value --- */

struct puller {
    const struct token *token;
    struct principal rights;
    unsigned causes; /* of the report that it comes closest to getting; 0: none was weighed yet */
};

static bool blocks_value(struct verdict_reader *reader, const struct object_view *view, struct observable value) {
    uint8_t reasons[ITEM_OBSERVABLES_MAX];
    struct claim claim;
    if (!claim_possible(&view->item)) return false;
    claim_read(&claim, &view->item);
    if (!verdict_weigh(reader, view, &claim, reasons)) return false;
    for (size_t i = 0; i < view->item.observable_count; i++) {
        const struct observable held = view->item.observables[i];
        if (reasons[i] == VERDICT_REPORTED && (verdict_covers(held, value) || search_key_matches(held, value))) return true;
    }
    return false;
}

/* Leaves those pullers that get none of the reports, and returns their number. */
static size_t pullers_sift(struct verdict_reader *reader, struct observable value, struct puller *pullers, size_t count) {
    struct walk walk = {.engine = reader->engine, .depth = WALK_CURRENT, .backwards = true};
    struct object_view view;
    size_t reports = 0;
    walk_find(&walk, value);
    while (count > 0 && reports <= REPORTS_MAX && walk_next(&walk, &view)) {
        if (!blocks_value(reader, &view, value)) continue;
        reports++;
        size_t left = 0;
        for (struct puller *each = pullers; each < pullers + count; each++) {
            const unsigned causes = causes_of(reader->engine, each->token, &each->rights, &view);
            if (each->causes == 0 || __builtin_popcount(causes) < __builtin_popcount(each->causes)) each->causes = causes;
            if (causes != 0) pullers[left++] = *each;
        }
        count = left;
    }
    walk_leave(&walk);
    return reports > 0 && reports <= REPORTS_MAX ? count : 0;
}

void shortfall_of_value(struct engine *engine, const struct principal *asker, struct observable value,
                        struct value_verdict *verdict) {
    const struct tokens *tokens = principals_token_list(engine);
    if (verdict->reason != VERDICT_REPORTED || !(asker->role & (BY_LOGIN | BY_USERS)) || !tokens || tokens->count == 0) return;
    struct puller *pullers = calloc(tokens->count, sizeof *pullers);
    struct verdict_reader reader;
    size_t count = 0;
    for (size_t i = 0; pullers && i < tokens->count; i++) {
        if (!pulls_lists(engine, &tokens->items[i])) continue;
        pullers[count].token = &tokens->items[i];
        principal_of_token(engine, &pullers[count++].rights, &tokens->items[i]);
    }
    verdict_reader_of(&reader, engine, asker);
    if (count > 0 && (count = pullers_sift(&reader, value, pullers, count)) > 0) {
        const struct bytes name = pullers[0].token->name;
        const bool named = asker->role & (BY_LOGIN | BY_OPERATOR);
        char why[VERDICT_LACKING_BYTES / 2], more[32] = "";
        why_write(why, sizeof why, pullers[0].causes);
        if (count > 1) snprintf(more, sizeof more, " (and %u more)", (unsigned)count - 1);
        snprintf(verdict->lacking, sizeof verdict->lacking, "%s%.*s%.20s %s", named ? "token " : "a token",
                 named ? (int)(name.size < 48 ? name.size : 48) : 0, (const char *)name.data, more, why);
    }
    free(pullers);
}

/* --- all values --- */

static unsigned sample_causes(struct engine *engine, const struct blocklist *all, const struct blocklist *list,
                              const struct token *token, uint64_t lacked) {
    const uint64_t step = lacked / SAMPLE_MAX + 1;
    struct object_view view;
    uint64_t seen = 0;
    unsigned causes = 0;
    for (const struct blockset_value *each = NULL; (each = hashtable_each(&all->set.values, each)) != NULL;)
        if (!blockset_find(&list->set, each->key) && seen++ % step == 0 && object_view_at(engine, &view, each->cursor) == OK)
            causes |= causes_of(engine, token, &list->rights, &view);
    return causes;
}

enum err shortfall_count(struct engine *engine, const struct blocklist *all, const struct token *token, bool small,
                         struct shortfall *out) {
    struct principal rights;
    struct blocklist *list;
    *out = (struct shortfall){0};
    if (!pulls_lists(engine, token)) return ERR_NOT_FOUND;
    principal_of_token(engine, &rights, token);
    if (!small && token->routes == 0 && !blocklist_find(engine, &rights)) return ERR_NOT_FOUND;
    enum err err = blocklist_enter(engine, &rights, &list);
    if (err != OK) return err;
    /* A list must not change while another reply sends it. */
    if (!blocklist_current(engine, list))
        err = list->senders > 0 ? ERR_BUSY : blocklist_refresh(engine, list, blocklist_goal(engine, list));
    if (err == OK && all->set.values.count > list->set.values.count) {
        out->values = all->set.values.count - list->set.values.count;
        why_write(out->why, sizeof out->why, sample_causes(engine, all, list, token, out->values));
    }
    blocklist_leave(engine, list);
    return err;
}
