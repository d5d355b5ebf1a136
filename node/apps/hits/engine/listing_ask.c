/* Requests that list a case for partners or withdraw it, and the state of lists and budgets. */
#include "node/apps/hits/requests.h"
#include "node/base/ids.h"
#include "node/apps/hits/engine/answerer.h"
#include "node/apps/hits/engine/answering.h"
#include "node/apps/hits/engine/deconflict.h"
#include "node/apps/hits/engine/keyless.h"
#include "node/apps/hits/engine/hit_ask.h"
#include "node/apps/hits/engine/hit_lists.h"
#include "node/apps/hits/engine/offer_ask.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/case_grants.h"
#include "node/engine/sharing/exchange/reply.h"

#include <stdlib.h>

#define PAIRS_SHOWN_MAX 2000

/* --- the state --- */

static void pair_put(struct engine *engine, struct document_rows *rows, const struct listed_partner *partner) {
    const struct listed_case *listed = listed_case_of(engine, partner->case_id);
    struct case_file file;
    SCOPED struct buf state = {0};
    struct verdict verdict;
    enum hit_outcome why;
    if (!case_of_id(engine, partner->case_id, &file)) return;
    if (hit_kinds_agreed(engine, partner->agency_id, listing_mode_uses(partner->mode), &why) == 0)
        buf_put_format(&state, "not in effect: %s", hit_outcome_text(why));
    else if (!answerer_is_here(engine))
        buf_put_text(&state, "see the node that answers");
    else if (partner->mode == LISTING_OFFERED)
        buf_put_text(&state, hit_lists_building(engine) ? "being listed" : "listed");
    else
        deconflict_state(engine, &state, partner->case_id, partner->agency_id);
    const bool refuses = listing_refusal(&verdict, engine, partner);
    document_row(rows, KEY("agency", AGENCY(engine, partner->agency_id)), KEY("case", file.name), KEY("keyless", listed->keyless),
                 KEY("left_out", listed->left_out), KEY("mode", listing_mode_name(partner->mode)),
                 KEY("reason", refuses ? verdict.reason : ""), KEY("refused", partner->refused),
                 KEY("rule", refuses ? verdict.rule : ""), KEY("state", bytes_of_buf(&state)));
}

/* Adds what one case, or (null) every case, does towards each partner. Returns the number of rows that did not fit. */
static uint64_t pairs_put(struct engine *engine, struct document_rows *rows, const uint8_t *case_id) {
    const struct listings *listings = listings_of(engine);
    uint64_t more = 0;
    for (size_t i = 0; i < listings->partner_count; i++) {
        if (case_id && memcmp(listings->partners[i].case_id, case_id, CASE_ID_BYTES) != 0) continue;
        if (rows->count < PAIRS_SHOWN_MAX)
            pair_put(engine, rows, &listings->partners[i]);
        else
            more++;
    }
    return more;
}

static void budgets_put(struct engine *engine, struct document_rows *rows, const uint8_t *agency_id) {
    const struct hit_lists *lists = hit_lists_of(engine);
    const struct hit_account *account = hit_account_of(engine, agency_id, false);
    for (enum comparison_kind kind = 1; account && kind < COMPARISON_KIND_COUNT; kind++) {
        const uint32_t budget = hit_budget(engine, agency_id, kind);
        const char *range = hit_guessed_range(kind);
        char yield[HIT_YIELD_BYTES];
        uint64_t listed = 0;
        if (!(hit_kinds_agreed(engine, agency_id, HIT_ANY_USE, NULL) >> kind & 1)) continue;
        for (size_t i = 0; i < lists->count; i++)
            if (hit_list_offered_to(lists->lists[i], agency_id)) listed += lists->lists[i]->tags->now->filters[kind].listed.count;
        hit_yield(yield, kind, budget, listed);
        document_row(rows, KEY("agency", AGENCY(engine, agency_id)), KEY("budget", budget), KEY("kind", comparison_kind_name(kind)),
                     KEY("left", hit_account_left(engine, account, kind)), KEY("listed", listed), KEY("range", range ? range : ""),
                     KEY("yield", yield));
    }
}

/* Brings the hit/no-hit modules up to date, because a request may arrive in the same round of the loop as a change, before they
   have run. */
static void modules_catch_up(struct engine *engine) {
    answerer_look(engine);
    listings_work(engine);
    keyless_work(engine);
    hit_lists_work(engine);
    tag_lists_work(engine);
    deconflict_work(engine);
}

enum err hit_ask_status(struct engine *engine, struct client *client, const struct frame *frame) {
    struct document_rows cases = {0}, budgets = {0}, offers = {0};
    uint8_t agency_id[AGENCY_ID_BYTES];
    modules_catch_up(engine);
    const uint64_t more = pairs_put(engine, &cases, NULL);
    offers_put(engine, &offers);
    const bool here = answerer_is_here(engine);
    for (size_t at = 0; here && hit_partner_next(engine, &at, agency_id);) budgets_put(engine, &budgets, agency_id);
    enum err err =
        reply(client, frame, KEY_HEX("answering_node", answerer_of(engine)->seen.node_id, NODE_ID_BYTES), KEY("answers_here", here),
              KEY("budgets", &budgets), KEY("building", hit_lists_building(engine)), KEY("cases", &cases), KEY("more", more),
              KEY("offers", &offers), KEY("took_over_today", (bool)(here && answerer_took_over_today(engine))));
    buf_free(&cases.values);
    buf_free(&budgets.values);
    buf_free(&offers.values);
    return err;
}

enum err hit_ask_answer_here(struct engine *engine, struct client *client, const struct frame *frame) {
    answerer_take(engine);
    return hit_ask_status(engine, client, frame);
}

/* --- listing --- */

static int id_compare(const void *one, const void *other) { return memcmp(one, other, AGENCY_ID_BYTES); }

static bool has_room(const struct engine *engine, const struct case_file *file, enum listing_mode mode, const struct buf *named) {
    const struct listings *listings = listings_of(engine);
    SCOPED struct buf audience = {0};
    if (listing_offers(mode)) buf_put(&audience, bytes_of_buf(named));
    for (const struct listed_partner *partner = listings->partners; partner < listings->partners + listings->partner_count;
         partner++)
        if (memcmp(partner->case_id, file->id, CASE_ID_BYTES) == 0 && listing_offers(partner->mode) &&
            !ids_have_agency(bytes_of_buf(named), partner->agency_id))
            buf_put_raw(&audience, partner->agency_id, AGENCY_ID_BYTES);
    if (audience.size > 0) qsort(audience.data, audience.size / AGENCY_ID_BYTES, AGENCY_ID_BYTES, id_compare);
    return audience.size == 0 || hit_lists_have_room(engine, file->id, bytes_of_buf(&audience));
}

static enum err listing_check(struct engine *engine, struct client *client, const struct case_file *file, enum listing_mode mode,
                              const struct buf *named) {
    struct verdict verdict;
    if (file->state != CASE_OPEN) return server_refuse_as(client, ERR_DENIED, "listing.case-closed");
    if (named->size == 0) return server_refuse_as(client, ERR_DENIED, "listing.no-partner");
    for (const uint8_t *id = named->data; id < named->data + named->size; id += AGENCY_ID_BYTES) {
        enum hit_outcome why;
        if (hit_kinds_agreed(engine, id, listing_mode_uses(mode), &why) == 0)
            return server_refuse_as(client, ERR_DENIED, "listing.partner", WITH(agency, engine_agency_name(engine, id)),
                                    WITH(why, hit_outcome_text(why)));
        if (!listing_offers(mode)) continue;
        /* What refuses the case's label refuses all its records. They may have purposes of their own, though. */
        listing_decide(&verdict, engine, &(struct own_record){.item.tlp = file->tlp}, id);
        if (!verdict.allow && strcmp(verdict.rule, "hit.purpose") != 0)
            return server_refuse_as(client, ERR_DENIED, "listing.policy", WITH(label, tlp_name(file->tlp)),
                                    WITH(rule, verdict.rule), WITH(reason, verdict.reason));
    }
    if (has_room(engine, file, mode, named)) return OK;
    return server_refuse_as(client, ERR_LIMIT, "listing.too-many", WITH(most, HIT_LISTS_MAX), WITH(all_most, HIT_LISTS_ALL_MAX));
}

/* The partners of a case's rows, also of a closed case, and those that are no longer pinned. */
static void partners_of_case(const struct engine *engine, const uint8_t *case_id, struct buf *ids) {
    struct hit_listing listing;
    struct case_row row;
    for (uint64_t after = 0; case_row_next(engine, case_id, NOTE_LISTING, &after, &row);)
        if (hit_listing_read(&listing, row.body)) buf_put_raw(ids, listing.agency_id, AGENCY_ID_BYTES);
}

static enum err listing_set(struct engine *engine, struct client *client, const struct case_file *file, enum listing_mode mode,
                            const struct buf *named) {
    const struct secrecy secrecy = case_secrecy(file);
    const uint8_t *case_id = file->id;
    struct store_batch *batch = store_batch_new(engine->store);
    char by[PRINCIPAL_TEXT_BYTES], hex[2 * CASE_ID_BYTES + 1];
    SCOPED struct buf about = {0};
    enum err err = OK;
    principal_text(by, &client->principal);
    hex_encode(hex, bytes_of(case_id, CASE_ID_BYTES));
    buf_put_format(&about, "case %s, %s:", hex, listing_mode_name(mode));
    if (listing_offers(mode))
        err = hit_note_put(engine, batch,
                           &(struct hit_note){case_id,
                                              (const uint8_t[CASE_KEY_BYTES]){0},
                                              NOTE_HOSTS,
                                              {0},
                                              hit_listing_schema(),
                                              &(struct hit_listing){.mode = mode, .by = bytes_of_text(by)}});
    for (size_t at = 0; err == OK && at < named->size; at += AGENCY_ID_BYTES) {
        struct hit_listing listing = {.mode = mode, .by = bytes_of_text(by)};
        const uint8_t *id = memcpy(listing.agency_id, named->data + at, AGENCY_ID_BYTES);
        err = mode == LISTING_NONE
                  ? case_row_remove(engine, batch, case_id, NOTE_LISTING, id)
                  : hit_note_put(engine, batch, &(struct hit_note){case_id, id, NOTE_LISTING, {0}, hit_listing_schema(), &listing});
        if (err == OK) err = listing_grant_note(engine, batch, case_grant_key(&(struct case_grant_key){0}, case_id, id), by);
        if (err == OK) buf_put_format(&about, " %s", AGENCY(engine, id));
        if (err == ERR_NOT_FOUND && mode == LISTING_NONE) err = OK;
    }
    buf_put_u8(&about, 0);
    ledger_act_of(engine, batch, client, "hit list", about.failed ? "" : (const char *)about.data, secrecy);
    store_commit(engine->store, batch, 0);
    engine_settle(engine);
    return err;
}

/* The counts of a pair cover records of all labels, so a console user gets none. */
static enum err offers_answer(struct engine *engine, struct client *client, const struct frame *frame, const uint8_t *case_id) {
    const struct listings *listings = listings_of(engine);
    struct document_rows cases = {0};
    if (client->principal.role == BY_LOGIN) (void)pairs_put(engine, &cases, case_id);
    for (size_t i = 0; client->principal.role != BY_LOGIN && i < listings->partner_count; i++) {
        const struct listed_partner *partner = &listings->partners[i];
        if (memcmp(partner->case_id, case_id, CASE_ID_BYTES) == 0)
            document_row(&cases, KEY("agency", AGENCY(engine, partner->agency_id)), KEY("mode", listing_mode_name(partner->mode)));
    }
    const enum err err = reply(client, frame, KEY("cases", &cases));
    buf_free(&cases.values);
    return err;
}

enum err hit_ask_offers(struct engine *engine, struct client *client, const struct frame *frame) {
    struct case_file file;
    modules_catch_up(engine);
    const enum err err = case_asked(engine, client, ((const struct ask_named *)frame->record)->name, &file);
    return err == OK ? offers_answer(engine, client, frame, file.id) : err;
}

/* Listing a case tells partners about each of its records. */
static enum err records_check(struct engine *engine, struct client *client, const struct case_file *file) {
    struct own_record record;
    struct case_row row;
    for (uint64_t after = 0;
         client->principal.role != BY_LOGIN && case_row_next(engine, file->id, CASE_ROW_RECORD, &after, &row);) {
        const struct secrecy secrecy =
            own_record_of(engine, &row, &record) ? own_record_secrecy(engine, &record) : secrecy_unknown();
        if (!secrecy_shown(engine, &client->principal, &secrecy)) return server_refuse_as(client, ERR_DENIED, "listing.hidden");
    }
    return OK;
}

enum err hit_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_hit_list *ask = frame->record;
    SCOPED struct buf named = {0};
    struct case_file file;
    modules_catch_up(engine);
    enum err err = case_asked(engine, client, ask->case_name, &file);
    if (err == OK) err = hit_partners_named(engine, client, &ask->partners, &named);
    if (err == OK && ask->mode != LISTING_NONE) err = records_check(engine, client, &file);
    if (err == OK && ask->mode != LISTING_NONE) err = listing_check(engine, client, &file, ask->mode, &named);
    if (err == OK && named.size == 0) partners_of_case(engine, file.id, &named);
    if (err == OK) err = named.failed ? ERR_MEMORY : listing_set(engine, client, &file, ask->mode, &named);
    if (err == OK) {
        modules_catch_up(engine);
        err = offers_answer(engine, client, frame, file.id);
    }
    return err;
}
