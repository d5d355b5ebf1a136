#include "node/engine/hits/listings.h"

#include "node/engine/hits/hit_link.h"
#include "node/engine/policy/agreements.h"
#include "node/engine/runtime/runtime.h"

#include <stdlib.h>
#include <sys/param.h>

/* The highest label that this agreement lets go from one party to the other. Without a clause for that direction, it is about
   hit/no-hit alone and sets no bound. */
static enum tlp clauses_label_max(const struct agreement *agreement, int from, int to) {
    enum tlp most = TLP_NONE;
    for (const struct agreement_clause *clause = agreement->clauses; clause < agreement->clauses + agreement->clause_count;
         clause++)
        if ((clause->from == from || clause->from == AGREEMENT_ANY) && (clause->to == to || clause->to == AGREEMENT_ANY))
            most = MAX(most, clause->label_max);
    return most != TLP_NONE ? most : TLP_RED;
}

/* A hit discloses something of a record, so each agreement on hit/no-hit also bounds the record's label. One that begins later
   counts already, because lists are not made anew at that moment. */
static enum tlp agreed_label_max(const struct engine *engine, const uint8_t *agency_id) {
    enum tlp least = TLP_RED;
    for (size_t i = 0; i < agreements_of(engine)->count; i++) {
        const struct agreement_known *known = agreements_of(engine)->list[i];
        const struct agreement *agreement = &known->agreement;
        const int partner = agreement_party(agreement, agency_id);
        const enum agreement_phase phase = agreement_phase(&known->state, agreement, engine_wall_ms(engine));
        if (partner < 0 || (phase != AGREEMENT_BEFORE && phase != AGREEMENT_IN_FORCE) || hit_terms_of(agreement).kinds == 0)
            continue;
        const enum tlp bound = clauses_label_max(agreement, agreement_party(agreement, engine->agency_id), partner);
        least = MIN(least, bound);
    }
    return least;
}

enum tlp listing_label_max(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct policy_agency *agency = policy_settings_agency(&engine->policy, engine_agency_name(engine, agency_id));
    const enum tlp agreed = agreed_label_max(engine, agency_id);
    return agency && agency->label_max != TLP_NONE ? MIN(agency->label_max, agreed) : agreed;
}

bool listing_record(const struct engine *engine, const struct case_row *row, enum tlp label_max, struct own_record *out) {
    return own_record_of(engine, row, out) && out->item.tlp <= label_max && out->marks.level_count == 0 &&
           out->marks.unknown.size == 0;
}

static int partner_compare(const void *one, const void *other) { return memcmp(one, other, CASE_ID_BYTES + AGENCY_ID_BYTES); }

static bool partners_read(struct engine *engine, struct listings *listings) {
    struct case_row row;
    listings->partner_count = 0;
    for (uint64_t after = 0; case_row_next(engine, NULL, NOTE_LISTING, &after, &row);) {
        struct hit_listing listing;
        struct case_file file;
        if (!hit_listing_read(&listing, row.body) || !case_of_id(engine, row.case_id, &file) || file.state != CASE_OPEN) continue;
        struct listed_partner *grown =
            array_room(listings->partners, listings->partner_count, &listings->partner_capacity, sizeof *grown);
        if (!grown) return false;
        listings->partners = grown;
        struct listed_partner *partner = &grown[listings->partner_count++];
        memcpy(partner->case_id, row.case_id, CASE_ID_BYTES);
        memcpy(partner->agency_id, listing.agency_id, AGENCY_ID_BYTES);
        partner->mode = listing.mode;
    }
    if (listings->partner_count > 1)
        qsort(listings->partners, listings->partner_count, sizeof *listings->partners, partner_compare);
    return true;
}

static bool cases_group(struct engine *engine, struct listings *listings) {
    struct listed_case *listed = NULL;
    listings->cases = calloc(listings->partner_count + 1, sizeof *listings->cases);
    for (size_t i = 0; listings->cases && i < listings->partner_count; i++) {
        const struct listed_partner *partner = &listings->partners[i];
        if (!listed || memcmp(listed->id, partner->case_id, CASE_ID_BYTES) != 0) {
            listed = &listings->cases[listings->case_count++];
            *listed = (struct listed_case){.label_max = TLP_RED, .partners = partner};
            memcpy(listed->id, partner->case_id, CASE_ID_BYTES);
        }
        listed->partner_count++;
        if (listing_offers(partner->mode))
            listed->label_max = MIN(listed->label_max, listing_label_max(engine, partner->agency_id));
    }
    return listings->cases != NULL;
}

void listings_work(struct engine *engine) {
    struct listings *listings = listings_of(engine);
    bool changed = listings->facts_changes != engine->facts_changes && listings->partner_count > 0;
    listings->facts_changes = engine->facts_changes;
    for (const struct case_entry *entry; (entry = case_entry_after(engine, listings->after)); listings->after = entry->number) {
        const uint64_t kind = entry->row.kind;
        listings->records += kind == CASE_ROW_RECORD;
        changed |= kind == NOTE_LISTING || kind == CASE_ROW_CASE || kind == CASE_ROW_ERASURE;
    }
    if (!changed) return;
    free(listings->cases);
    listings->cases = NULL;
    listings->case_count = 0;
    listings->serial++;
    if (!partners_read(engine, listings) || !cases_group(engine, listings)) engine_fail(engine, "out of memory for listed cases");
}

void listings_free(struct engine *engine) {
    free(listings_of(engine)->partners);
    free(listings_of(engine)->cases);
    *listings_of(engine) = (struct listings){0};
}
