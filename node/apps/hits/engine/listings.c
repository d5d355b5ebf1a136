#include "node/apps/hits/engine/listings.h"

#include "crypto/units.h"
#include "node/control/matter.h"
#include "node/engine/base/policy/facts.h"
#include "node/engine/base/policy/nations.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/roles.h"

#include <stdlib.h>

static int case_compare(const void *case_id, const void *listed) { return memcmp(case_id, listed, CASE_ID_BYTES); }

static struct listed_case *case_find(const struct listings *listings, const uint8_t *case_id) {
    return listings->case_count ? bsearch(case_id, listings->cases, listings->case_count, sizeof *listings->cases, case_compare)
                                : NULL;
}

struct listed_case *listed_case_of(const struct engine *engine, const uint8_t case_id[static CASE_ID_BYTES]) {
    return case_find(listings_of(engine), case_id);
}

/* --- the policy's decisions --- */

/* The record's own end of validity does not count: it is listed as long as its case keeps it. */
static void hit_decide(struct verdict *out, const struct own_record *record, const struct policy_facts *facts) {
    const struct policy_object object = {.tlp = record->item.tlp,
                                         .id = record->item.id,
                                         .type = record->item.type,
                                         .marks = &record->marks,
                                         .text = record->item.text,
                                         .hit = true};
    policy_decide(out, &object, &facts->reader, &facts->context);
}

void listing_decide(struct verdict *out, struct engine *engine, const struct own_record *record,
                    const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    struct policy_facts facts;
    policy_context_hits(&facts, engine, agency_id);
    hit_decide(out, record, &facts);
}

/* Decides about a record for each partner for which its case is listed, and sets `refusing`, if given, by their places. A case that
   is only asked about discloses nothing, and so the policy decides as for this node's own user. */
static bool record_allowed(struct engine *engine, const struct listed_case *listed, const struct own_record *record,
                           bool *refusing) {
    struct policy_facts facts;
    struct verdict verdict;
    bool offered = false, allowed = true;
    for (size_t i = 0; i < listed->partner_count; i++) {
        const struct listed_partner *partner = &listed->partners[i];
        const bool reads = listing_offers(partner->mode) && engine_agency(engine, partner->agency_id);
        if (reads) listing_decide(&verdict, engine, record, partner->agency_id);
        if (refusing) refusing[i] = reads && !verdict.allow;
        offered |= reads;
        allowed &= !reads || verdict.allow;
    }
    if (offered) return allowed;
    policy_context_fill(&facts, engine, POLICY_LOCAL, NULL);
    hit_decide(&verdict, record, &facts);
    return verdict.allow;
}

bool listing_record(struct engine *engine, const struct case_row *row, struct own_record *out) {
    const struct listed_case *listed = listed_case_of(engine, row->case_id);
    return listed && own_record_of(engine, row, out) && record_allowed(engine, listed, out, NULL);
}

bool listing_refusal(struct verdict *out, struct engine *engine, const struct listed_partner *partner) {
    struct own_record record;
    struct case_row row;
    if (partner->refused == 0 || !case_row_at(engine, partner->first_refused, &row) || !own_record_of(engine, &row, &record))
        return false;
    listing_decide(out, engine, &record, partner->agency_id);
    return !out->allow;
}

/* The last decision, which holds for the next record too if that has the same case, label, marks and roles, as most have. */
struct last_decision {
    const struct listed_case *listed;
    struct item item;
    unsigned roles;
    bool allowed;
    bool *refusing;
};

static void record_count(struct engine *engine, struct listed_case *listed, const struct case_row *row, uint64_t number,
                         struct last_decision *last) {
    struct own_record record;
    struct item item;
    if (item_decode(&item, row->body) != OK) return;
    const unsigned roles = roles_of(item.text);
    if (listed != last->listed || roles != last->roles || item.tlp != last->item.tlp ||
        !bytes_equal(item.marks, last->item.marks)) {
        memset(last->refusing, 0, listed->partner_count);
        last->allowed = own_record_of(engine, row, &record) && record_allowed(engine, listed, &record, last->refusing);
        last->listed = listed;
        last->item = item;
        last->roles = roles;
    }
    if (last->allowed) return;
    const uint64_t mixed = number * 0x9e3779b97f4a7c15u;
    listed->left_out++;
    listed->left_out_sum += mixed ^ mixed >> 29;
    for (size_t i = 0; i < listed->partner_count; i++)
        if (last->refusing[i] && listed->partners[i].refused++ == 0) listed->partners[i].first_refused = number;
}

/* Counts what is left out of the records whose row numbers are above `after`, up to `until`. */
static bool records_count(struct engine *engine, struct listings *listings, uint64_t after, uint64_t until) {
    struct case_row row;
    if (listings->case_count == 0 || after == until) return true;
    struct last_decision last = {.refusing = calloc(listings->partner_count + 1, sizeof *last.refusing)};
    if (!last.refusing) return false;
    while (case_row_next(engine, NULL, CASE_ROW_RECORD, &after, &row) && after <= until) {
        struct listed_case *listed = case_find(listings, row.case_id);
        if (listed) record_count(engine, listed, &row, after, &last);
    }
    free(last.refusing);
    return true;
}

/* --- which cases are listed --- */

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
        *partner = (struct listed_partner){.mode = listing.mode};
        memcpy(partner->case_id, row.case_id, CASE_ID_BYTES);
        memcpy(partner->agency_id, listing.agency_id, AGENCY_ID_BYTES);
    }
    if (listings->partner_count > 1)
        qsort(listings->partners, listings->partner_count, sizeof *listings->partners, partner_compare);
    return true;
}

static bool cases_group(struct listings *listings) {
    struct listed_case *listed = NULL;
    listings->case_count = 0;
    listings->cases = calloc(listings->partner_count + 1, sizeof *listings->cases);
    for (size_t i = 0; listings->cases && i < listings->partner_count; i++) {
        struct listed_partner *partner = &listings->partners[i];
        if (!listed || memcmp(listed->id, partner->case_id, CASE_ID_BYTES) != 0) {
            listed = &listings->cases[listings->case_count++];
            *listed = (struct listed_case){.partners = partner, .selection = listings->serial};
            memcpy(listed->id, partner->case_id, CASE_ID_BYTES);
        }
        listed->partner_count++;
    }
    return listings->cases != NULL;
}

/* Makes the arrays anew, and decides again about the records up to row `known`. A case keeps its selection if the same ones are
   left out as before. */
static bool listings_renew(struct engine *engine, struct listings *listings, uint64_t known) {
    const struct listings before = *listings;
    listings->serial++;
    listings->home = nations_country(engine, engine->agency_id);
    listings->cases = NULL;
    listings->case_count = 0;
    const bool whole = partners_read(engine, listings) && cases_group(listings) && records_count(engine, listings, 0, known);
    for (size_t i = 0; i < listings->case_count; i++) {
        struct listed_case *listed = &listings->cases[i];
        const struct listed_case *former = case_find(&before, listed->id);
        if (former && before.home == listings->home && former->left_out_sum == listed->left_out_sum)
            listed->selection = former->selection;
    }
    free(before.cases);
    return whole;
}

void listings_work(struct engine *engine) {
    struct listings *listings = listings_of(engine);
    const uint64_t known = listings->after, hour = engine_wall_ms(engine) / HOUR_MS;
    bool changed = listings->partner_count > 0 && (listings->facts_changes != engine->facts_changes ||
                                                   listings->losses != cases_losses(engine) || listings->hour != hour);
    listings->facts_changes = engine->facts_changes;
    listings->losses = cases_losses(engine);
    listings->hour = hour;
    for (const struct case_entry *entry; (entry = case_entry_after(engine, listings->after)); listings->after = entry->number) {
        const uint64_t kind = entry->row.kind;
        listings->records += kind == CASE_ROW_RECORD;
        changed |= kind == NOTE_LISTING || kind == CASE_ROW_CASE || kind == CASE_ROW_ERASURE;
    }
    if ((changed && !listings_renew(engine, listings, known)) || !records_count(engine, listings, known, listings->after))
        engine_fail(engine, "out of memory for listed cases");
}

/* The id has the number of records, so that acknowledging the matter does not cover further ones. */
void listings_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct listings *listings = listings_of(engine);
    for (size_t i = 0; i < listings->partner_count; i++) {
        const struct listed_partner *partner = &listings->partners[i];
        struct matter matter = {.source = secrecy_unknown(), .once = true};
        char case_hex[9], agency_hex[9];
        struct verdict verdict;
        struct case_file file;
        if (!listing_refusal(&verdict, engine, partner) || !case_of_id(engine, partner->case_id, &file)) continue;
        matter.source.closed = SECRECY_OWN_RECORD;
        memcpy(matter.agency_id, partner->agency_id, AGENCY_ID_BYTES);
        hex_encode(case_hex, bytes_of(partner->case_id, 4));
        hex_encode(agency_hex, bytes_of(partner->agency_id, 4));
        matter_id(&matter, MATTER_DELIVERY, "unlisted-%s-%s-%llu", case_hex, agency_hex, (unsigned long long)partner->refused);
        matter_cause(
            &matter, "hit.refused",
            "no partner gets a hit on %llu of the records of the listed case %.*s, because the rule %s refuses them for %s",
            (unsigned long long)partner->refused, (int)file.name.size, (const char *)file.name.data, verdict.rule,
            engine_agency_name(engine, partner->agency_id));
        matter_command(&matter, "comity hit status");
        matter_subject(&matter, ABOUT_CASE, file.name, 0);
        visitor->visit(visitor->context, &matter);
    }
}

void listings_free(struct engine *engine) {
    free(listings_of(engine)->partners);
    free(listings_of(engine)->cases);
    *listings_of(engine) = (struct listings){0};
}
