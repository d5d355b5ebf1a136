#include "node/engine/publish/items.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/ownlog/exclusion.h"
#include "node/engine/policy/groups.h"
#include "node/engine/policy/sealing.h"
#include "node/engine/sharing/exchange.h"
#include "node/engine/sharing/group_errands.h"
#include "node/engine/ownlog/recipients.h"
#include "node/engine/recall/successors.h"

#include <stdlib.h>
#include <string.h>

/* History for newcomers: if a group shares its history, each author's node seals its own objects of the group again, to the
   newcomers only, once it learns of them. It walks over the pages in small steps and skips objects that the newcomers already have.
   An object that the author withheld from some agencies ('group:G - x') stays withheld from them; if that differs between
   newcomers, each newcomer gets a separate walk. A newcomer that lacks a key stays one, and gets another walk when the key is
   there. PROTOCOL.md 5.7 */

#define PAGES_MAX 16             /* pages per step */
#define LOOK_MS   (30 * 1000ull) /* pause between two checks for a missing key */

void group_history_add(struct group_known *known, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    if (exchange_among(known->newcomers, known->newcomer_count, agency_id)) return;
    /* The limit equals the member limit, so earlier newcomers have left by now. */
    if (known->newcomer_count == GROUPS_NEWCOMERS_MAX) return;
    memcpy(known->newcomers[known->newcomer_count++], agency_id, AGENCY_ID_BYTES);
    known->history_begun = false;
    known->history_look_ms = 0;
}

/* Is it this newcomer's turn? */
static bool served(const struct group_known *known, size_t newcomer) {
    return known->history_alone == 0 || known->history_alone == newcomer + 1;
}

/* Selects the newcomers whose turn it is, who are still members, and who can be sealed to now. False: there are none. */
static bool audience_open(struct engine *engine, struct group_known *known, struct publication *publication) {
    uint64_t now_ms = engine_wall_ms(engine);
    *publication = (struct publication){.named = true, .group_set = true, .copy = true};
    memcpy(publication->group_id, known->id, HASH_BYTES);
    if (audience_add(&publication->audience, engine->gossip, 0, now_ms) != OK) return false;
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        const uint8_t *id = gossip_agency(engine->gossip, i)->id;
        size_t k = 0;
        while (k < known->newcomer_count && memcmp(known->newcomers[k], id, AGENCY_ID_BYTES) != 0) k++;
        if (k == known->newcomer_count || !served(known, k) || group_standing(engine, known, id) != ROSTER_MEMBER) continue;
        if (audience_add(&publication->audience, engine->gossip, i, now_ms) != OK) {
            known->history_lacks[k] = true;
            continue;
        }
        buf_put_raw(&publication->agencies, id, AGENCY_ID_BYTES);
        publication->recipients++;
    }
    recipients_close(engine, publication);
    buf_put_u8(&publication->withheld, EXCLUSION_COPY);
    return publication->recipients > 0 && !publication->withheld.failed;
}

static bool of_group(const struct group_known *known, const struct item *item) {
    struct marks marks;
    return item->marks.size > 0 && marks_decode(&marks, item->marks) == OK &&
           bytes_equal(marks.group, bytes_of(known->id, HASH_BYTES));
}

/* Is the item part of the group's history? Not if a later version takes something back; that is reported unless that version is the
   group's too. */
static bool belongs(struct engine *engine, const struct group_known *known, struct bytes encoded) {
    struct item item;
    struct page_head head;
    if (encoded.size == 0 || item_decode(&item, encoded) != OK || !of_group(known, &item)) return false;
    const struct successors later = successors_of(engine, &item, NULL);
    if (!later.restricts) return true;
    const bool follows = store_item(engine->store, later.newest, &head, &item, &encoded) == OK && of_group(known, &item);
    group_errands_of(engine)->held_back |= !follows;
    return false;
}

/* May the current newcomers have this block's objects, given the exclusions that the author set when publishing them? */
static bool let(struct engine *engine, struct group_known *known, uint64_t block) {
    struct buf word = {0};
    exclusion_of(engine->store, block, &word);
    size_t lets = 0;
    for (size_t k = 0; k < known->newcomer_count; k++)
        lets += served(known, k) && exclusion_lets(bytes_of_buf(&word), known->newcomers[k]);
    bool all = lets == (known->history_alone == 0 ? known->newcomer_count : 1);
    if (exclusion_copy(bytes_of_buf(&word))) all = false, lets = 0; /* the walk also visits the page of the original */
    if (lets > 0 && !all) known->history_apart = true;
    /* Objects without exclusions were already sent in the walk for all newcomers, unless one of these lacked a key. */
    bool already = known->history_alone > 0 && word.size == 0 && known->history_labels == 0;
    buf_free(&word);
    return all && !already;
}

/* An object was refused for a missing key. Among several newcomers, separate walks show who lacks it, and serve the others. */
static void key_missed(struct group_known *known, struct bytes encoded) {
    struct item item;
    if (item_decode(&item, encoded) == OK) known->history_labels |= 1u << item.tlp;
    if (known->history_alone == 0 && known->newcomer_count > 1)
        known->history_apart = true;
    else
        known->history_lacks[known->history_alone > 0 ? known->history_alone - 1 : 0] = true;
}

/* Sends the items of one own page from the cursor on. ERR_BUSY: retry later. */
static enum err page_serve(struct engine *engine, struct group_known *known, const struct page *page) {
    struct bytes encoded;
    struct buf copy = {0};
    buf_put(&copy, page->plain); /* a copy, because other pages are loaded meanwhile */
    enum err err = buf_result(&copy);
    struct cursor walk = cursor_of(bytes_of_buf(&copy));
    for (uint64_t cursor = page->head.cursor; err == OK && block_frame_next(&walk, &encoded); cursor++) {
        struct item_verdict verdict;
        if (cursor < known->history_cursor || !belongs(engine, known, encoded)) continue;
        err = items_publish(engine, &group_errands_of(engine)->history, encoded, false, &verdict);
        if (err == OK && items_key_missing(&verdict)) key_missed(known, encoded);
        if (err == OK) known->history_cursor = cursor + 1;
    }
    buf_free(&copy);
    return err;
}

static enum err walk(struct engine *engine, struct group_known *known) {
    uint64_t cursor = known->history_cursor;
    for (size_t pages = 0; pages < PAGES_MAX && !engine->stopping; pages++) {
        struct page page;
        enum err err = store_page_from(engine->store, cursor, &page);
        if (err == ERR_CORRUPT && page.head.item_count > 0)
            err = OK;
        else if (err == OK && page.head.cursor < known->history_until &&
                 memcmp(page.head.node_id, engine->node_id, NODE_ID_BYTES) == 0 && let(engine, known, page.head.seq))
            err = page_serve(engine, known, &page);
        if (err != OK) return err;
        if (page.head.cursor >= known->history_until) return ERR_NOT_FOUND;
        known->history_cursor = cursor = page.head.cursor + page.head.item_count;
    }
    return OK;
}

/* Ends the walks. Newcomers that lack something stay. */
static void done(struct engine *engine, struct group_known *known) {
    const bool running = group_phase(known, engine_wall_ms(engine)) == ROSTER_RUNNING;
    size_t kept = 0;
    if (group_errands_of(engine)->held_back)
        engine_event(engine, LOG_OUTBOX_DROPPED, NULL,
                     "group %s: new members do not get objects whose later versions, outside the group, are revoked, have other "
                     "values, or have stricter markings",
                     group_name(known));
    group_errands_of(engine)->held_back = false;
    publisher_drop(engine, &group_errands_of(engine)->history);
    group_errands_of(engine)->serving = NULL;
    for (size_t k = 0; running && k < known->newcomer_count; k++)
        if (known->history_lacks[k]) memmove(known->newcomers[kept++], known->newcomers[k], AGENCY_ID_BYTES);
    known->newcomer_count = kept;
    known->history_look_ms = kept > 0 ? engine_monotonic_ms(engine) + LOOK_MS : 0;
    group_keep_now(engine, known);
}

/* False: the walk has no recipients. */
static bool walk_begin(struct engine *engine, struct group_known *known, size_t alone) {
    publisher_drop(engine, &group_errands_of(engine)->history);
    known->history_alone = alone;
    known->history_begun = true;
    known->history_over = false;
    known->history_cursor = 1;
    if (alone == 0) {
        known->history_until = store_cursor_next(engine->store);
        known->history_apart = false;
        known->history_labels = 0;
        memset(known->history_lacks, 0, sizeof known->history_lacks);
    }
    return audience_open(engine, known, &group_errands_of(engine)->history);
}

/* After a walk, begins the next separate walk if a newcomer needs one. True: all walks are done. */
static bool walk_next(struct engine *engine, struct group_known *known) {
    while (known->history_apart && known->history_alone < known->newcomer_count)
        if (walk_begin(engine, known, known->history_alone + 1)) return false;
    return true;
}

/* True when there is nothing left to do for this group. */
static bool serve(struct engine *engine, struct group_known *known) {
    const char *why;
    if (!publisher_open(engine, &why) || recalls_of(engine)->writing) return false;
    if (group_errands_of(engine)->serving != known || !known->history_begun) {
        group_errands_of(engine)->serving = known;
        if (!walk_begin(engine, known, 0) || group_phase(known, engine_wall_ms(engine)) != ROSTER_RUNNING) return true;
    }
    if (!known->history_over) {
        enum err err = walk(engine, known);
        if (err == OK || err == ERR_BUSY) return false;
        known->history_over = true;
        if (err != ERR_NOT_FOUND)
            engine_notice(engine, "group %s: new members get only part of its history: %s", group_name(known), err_text(err));
    }
    const enum err flushed = publisher_flush(engine, &group_errands_of(engine)->history);
    if (flushed == ERR_DENIED && group_errands_of(engine)->history.refused++ == 0)
        engine_notice(engine, "group %s: its history for new members waits, because a key that the policy file requires is missing",
                      group_name(known));
    if (flushed != OK) return false;
    return group_errands_of(engine)->history.last_seq <= publisher_of(engine)->durable && walk_next(engine, known);
}

/* The roster or trust changed: the recipients must be resolved again. */
void group_history_again(struct engine *engine, const struct group_known *known) {
    if (!group_errands_of(engine)->serving || (known && group_errands_of(engine)->serving != known)) return;
    group_errands_of(engine)->serving->history_begun = false;
    publisher_drop(engine, &group_errands_of(engine)->history);
    group_errands_of(engine)->serving = NULL;
}

static bool key_awaited(struct engine *engine, const struct group_known *known, const uint8_t *agency_id) {
    if (!engine_agency(engine, agency_id) || group_standing(engine, known, agency_id) != ROSTER_MEMBER) return false;
    return recipients_unreachable(engine, agency_id) || sealing_awaits_key(engine, agency_id) ||
           sealing_awaits_kem(engine, agency_id, known->history_labels);
}

/* Do all newcomers still lack their key? Other groups are served meanwhile. */
static bool waits(struct engine *engine, struct group_known *known) {
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (known->history_look_ms != 0 && known->history_look_ms <= now_ms) {
        bool all = group_phase(known, engine_wall_ms(engine)) == ROSTER_RUNNING;
        for (size_t k = 0; all && k < known->newcomer_count; k++) all = key_awaited(engine, known, known->newcomers[k]);
        known->history_look_ms = all ? now_ms + LOOK_MS : 0;
    }
    if (known->history_look_ms != 0) engine_wake_at(engine, known->history_look_ms);
    return known->history_look_ms != 0;
}

void group_history_matters(struct engine *engine, const struct matter_visitor *visitor) {
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        for (size_t k = 0; known->history_look_ms != 0 && k < known->newcomer_count; k++) {
            struct matter matter = {.source = secrecy_unknown()}; /* the objects that wait may have any label */
            const char *why = recipients_unreachable(engine, known->newcomers[k]);
            char group[9], agency[9];
            hex_encode(group, bytes_of(known->id, 4));
            hex_encode(agency, bytes_of(known->newcomers[k], 4));
            memcpy(matter.agency_id, known->newcomers[k], AGENCY_ID_BYTES);
            matter_id(&matter, MATTER_DELIVERY, "group-%s-%s", group, agency);
            matter_cause(&matter, "earlier objects of the group %s wait for its new member %s: %s", group_name(known),
                         engine_agency_name(engine, known->newcomers[k]),
                         why ? why : "a key that the policy file requires is missing");
            matter_command(&matter, "comity peers");
            visitor->visit(visitor->context, &matter);
        }
    }
}

bool group_history_pump(struct engine *engine) {
    struct groups *groups = groups_of(engine);
    for (size_t i = 0; i < groups->count; i++) {
        if (groups->list[i]->newcomer_count == 0 || waits(engine, groups->list[i]) ||
            (group_errands_of(engine)->serving && group_errands_of(engine)->serving != groups->list[i]))
            continue;
        if (serve(engine, groups->list[i])) done(engine, groups->list[i]);
        return true;
    }
    return false;
}

void group_history_free(struct engine *engine) {
    recall_task_free(&group_errands_of(engine)->purge);
    publisher_drop(engine, &group_errands_of(engine)->history);
}
