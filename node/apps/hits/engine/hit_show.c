/* The results of blind questions, and the hits, as documents. */
#include "node/apps/hits/engine/asking.h"
#include "node/apps/hits/engine/finds.h"
#include "node/apps/hits/engine/offers.h"
#include "node/apps/hits/engine/keyless.h"
#include "node/apps/hits/engine/hit_ask.h"
#include "node/apps/hits/requests.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/id_choice.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/roles.h"
#include "node/formats/stix/title.h"
#include "node/engine/sharing/exchange/reply.h"

#include <stdlib.h>
#include <sys/param.h>

/* most bytes of hits in one reply: about 1,000 hits with their drafted requests for information */
#define HITS_BYTES_MAX (FRAME_BODY_BYTES_MAX / 2)

/* What one partner's results add up to. */
struct tally {
    bool hit, waits, unanswered;
    enum tlp tlp;             /* of its offer */
    struct hit_result result; /* of the question at hand */
};

struct showing {
    struct engine *engine;
    const struct principal *principal;
    struct case_file file;
    const uint8_t *group_id; /* of the community that was asked, or null */
    struct tally *tallies;
    size_t partner_count;
    struct document_rows values, unanswered, hits;
    uint64_t more;      /* hits that did not fit */
    bool outdated;      /* one of its values was corrected or erased since, and is left out with its answers */
    struct buf records; /* the keys of those whose values were asked; empty: the values were typed */
    struct keyless_shown keyless;
};

/* Returns the result of the question's partner number `index`: from memory while the question is under way, otherwise from the
   stored results. Both list the partners in the question's order. */
static struct hit_result result_of(const struct showing *showing, const struct hit_asked *asked, size_t index) {
    const struct flight *flight = asking_flight(showing->engine, asked->id);
    struct hit_result result = {.outcome = HIT_INTERRUPTED}, stored;
    struct hit_results results;
    struct case_row row;
    if (flight && index < flight->partner_count) return flight->partners[index].result;
    if (!case_row_find(showing->engine, showing->file.id, NOTE_RESULTS, asked->id, &row) || !hit_results_read(&results, row.body))
        return result;
    struct pack_reader each = pack_reader_of(results.results.values);
    for (size_t i = 0; i <= index && schema_next(&stored, hit_result_schema(), &each); i++)
        if (i == index) result = stored;
    return result;
}

/* False: the value was typed. */
static bool record_of(const struct showing *showing, const struct hit_point *point, struct own_record *out) {
    struct case_row row;
    return point->record.size > 0 && case_row_find(showing->engine, showing->file.id, CASE_ROW_RECORD, point->record.data, &row) &&
           own_record_of(showing->engine, &row, out);
}

static bool was_asked(const struct showing *showing, const struct case_row *record) {
    for (size_t at = 0; at < showing->records.size; at += CASE_KEY_BYTES)
        if (memcmp(showing->records.data + at, record->key, CASE_KEY_BYTES) == 0) return true;
    return false;
}

/* Names the protected persons whom a question about the whole case has left out. */
static void protected_put(struct showing *showing, uint64_t asked_ms) {
    struct own_record own;
    struct case_row row;
    for (uint64_t after = 0; case_row_next(showing->engine, showing->file.id, CASE_ROW_RECORD, &after, &row);) {
        if (row.changed_ms > asked_ms || !own_record_of(showing->engine, &row, &own) || roles_of(own.item.text) == 0) continue;
        const struct secrecy secrecy = own_record_secrecy(showing->engine, &own);
        if (was_asked(showing, &row) || !secrecy_shown(showing->engine, showing->principal, &secrecy)) continue;
        keyless_add(&showing->keyless, "protected", bytes_of_text(TITLE_OF(&own.item)),
                    "a witness, victim or minor is asked only if you name the value");
    }
}

/* A member's no has the label of its offer, as its yes has. */
static void result_take(struct showing *showing, struct tally *tally, struct hit_result result) {
    struct secrecy secrecy = {.tlp = result.tlp};
    if (showing->group_id) memcpy(secrecy.group_id, showing->group_id, HASH_BYTES);
    if (result.tlp != TLP_NONE && !secrecy_shown(showing->engine, showing->principal, &secrecy))
        result = (struct hit_result){.outcome = HIT_ABOVE_LABEL};
    tally->result = result;
    tally->tlp = MAX(tally->tlp, result.tlp);
}

/* `hit_at` has the places in `partners` of those that know the value, also if `hits` has no room for them. */
static void value_put(struct showing *showing, const struct hit_asked *asked, const struct hit_point *point) {
    struct document_rows places = {0}, names = {0};
    const bool community = showing->group_id != NULL;
    uint64_t no = 0;
    for (size_t k = 0; k < showing->partner_count && k < asked->partners.size / AGENCY_ID_BYTES; k++) {
        const bool hit = (showing->tallies[k].result.hits & point->of_subject) != 0;
        no += !hit && showing->tallies[k].result.outcome == HIT_ANSWERED;
        if (!hit) continue;
        pack_write_str(&names.values, bytes_of_text(AGENCY(showing->engine, asked->partners.data + k * AGENCY_ID_BYTES)));
        names.count++;
        pack_write_uint(&places.values, k);
        places.count++;
    }
    struct title title = {0};
    struct own_record own;
    /* A file is compared by its hash, which tells people nothing. */
    const bool file = record_of(showing, point, &own) && bytes_equal_text(own.item.type, "file");
    if (file) (void)title_of(&title, &own.item);
    document_row(&showing->values, KEY_IF(file, KEY("file", title.text)), KEY("hit_at", &places),
                 KEY("kind", comparison_kind_name(asked->kind)), KEY_IF(community, KEY("no", no)), KEY("value", point->text),
                 KEY_IF(community, KEY("yes", &names)));
    showing->values.values.failed |= places.values.failed || names.values.failed;
    buf_free(&names.values);
    buf_free(&places.values);
}

/* Adds to the reply the question's values that have not been erased and that the client may see. Returns a bit for the first point
   of each. */
static uint64_t values_put(struct showing *showing, const struct hit_asked *asked, const struct hit_points *points) {
    uint64_t shown = 0;
    for (size_t i = 0; i < points->real; i++) {
        showing->outdated |= points->points[i].erased;
        if (!hit_point_leads(points, i)) continue;
        const struct secrecy secrecy = find_secrecy(showing->engine, &showing->file, points->points[i].record);
        if (!showing->group_id && !secrecy_shown(showing->engine, showing->principal, &secrecy)) continue;
        shown |= 1ull << i;
        buf_put(&showing->records, points->points[i].record);
        value_put(showing, asked, &points->points[i]);
    }
    return shown;
}

static void hit_put(struct showing *showing, const struct hit_asked *asked, const struct hit_point *point, const uint8_t *agency_id,
                    enum comparison_grade grade) {
    struct find find = {showing->file, {.kind = asked->kind, .grade = grade, .found_ms = asked->asked_ms}, point->text, {0}, {0}};
    memcpy(find.found.agency_id, agency_id, AGENCY_ID_BYTES);
    memcpy(find.found.question, asked->id, HIT_ID_BYTES);
    find.secrecy = find_secrecy(showing->engine, &showing->file, point->record);
    if (showing->group_id) find.secrecy.tlp = TLP_AMBER; /* of the draft; the day's case says nothing about the value */
    if (showing->hits.values.size < (showing->group_id ? HITS_BYTES_MAX / 2 : HITS_BYTES_MAX))
        find_put(showing->engine, &showing->hits, &find);
    else
        showing->more++;
}

static void question_put(struct showing *showing, const struct hit_asked *asked) {
    struct hit_points points;
    hit_points_read(&points, showing->engine, showing->file.id, asked);
    for (size_t k = 0; k < showing->partner_count; k++) result_take(showing, &showing->tallies[k], result_of(showing, asked, k));
    const uint64_t first = showing->values.count, shown = values_put(showing, asked, &points);
    for (size_t k = 0; shown != 0 && k < showing->partner_count && k < asked->partners.size / AGENCY_ID_BYTES; k++) {
        const uint8_t *agency_id = asked->partners.data + k * AGENCY_ID_BYTES;
        struct tally *tally = &showing->tallies[k];
        const struct hit_result result = tally->result;
        for (size_t i = 0; i < points.real; i++) {
            const uint64_t hits = shown >> i & 1 ? result.hits & points.points[i].of_subject : 0;
            if (hits) hit_put(showing, asked, &points.points[i], agency_id, hit_points_grade(&points, hits));
            tally->hit |= hits != 0;
        }
        if (result.outcome == HIT_ANSWERED) continue;
        tally->unanswered = true;
        tally->waits |= result.outcome == HIT_WAITING;
        document_row(&showing->unanswered, KEY("agency", AGENCY(showing->engine, agency_id)), KEY("first", first),
                     KEY("kind", comparison_kind_name(asked->kind)), KEY("reason", hit_outcome_name(result.outcome)),
                     KEY("values", (unsigned)__builtin_popcountll(shown)), KEY("why", hit_outcome_text(result.outcome)));
    }
}

/* Adds a row with each partner's result to `rows`, and returns whether an answer is still awaited. Adds nothing if none of the
   question's values may be shown. */
static bool partners_put(const struct showing *showing, struct bytes ids, struct document_rows *rows) {
    bool waiting = false;
    for (size_t k = 0; showing->values.count > 0 && k < showing->partner_count; k++) {
        const struct tally *tally = &showing->tallies[k];
        const char *result = tally->hit ? "hit" : tally->waits ? "waiting" : tally->unanswered ? "not-answered" : "no-hit";
        document_row(rows, KEY("agency", AGENCY(showing->engine, ids.data + k * AGENCY_ID_BYTES)),
                     KEY("complete", (bool)(!tally->unanswered && !showing->outdated &&
                                            showing->keyless.rows.count + showing->keyless.more == 0)),
                     KEY("result", result), KEY_IF(tally->tlp != TLP_NONE, KEY("tlp", tlp_name(tally->tlp))));
        waiting |= tally->waits;
    }
    return waiting;
}

static bool question_read(const struct showing *showing, const uint8_t *id, struct hit_asked *out) {
    struct case_row row;
    return case_row_find(showing->engine, showing->file.id, NOTE_QUESTION, id, &row) && hit_asked_read(out, row.body);
}

enum err hit_show(struct engine *engine, struct client *client, uint64_t tag, const uint8_t case_id[static CASE_ID_BYTES],
                  const uint8_t id[static HIT_ID_BYTES], struct document_rows *skipped) {
    struct showing showing = {.engine = engine, .principal = &client->principal};
    struct document_rows partners = {0};
    struct buf document = {0};
    struct hit_asked first, asked;
    uint8_t next[HIT_ID_BYTES];
    if (!case_of_id(engine, case_id, &showing.file) || !question_read(&showing, id, &first))
        return server_refuse_as(client, ERR_NOT_FOUND, "hit.erased");
    showing.group_id = first.group.size > 0 ? first.group.data : NULL;
    const struct group_known *group = showing.group_id ? community_of(engine, showing.group_id) : NULL;
    showing.partner_count = first.partners.size / AGENCY_ID_BYTES;
    showing.tallies = calloc(showing.partner_count + 1, sizeof *showing.tallies);
    if (!showing.tallies) return ERR_MEMORY;
    memcpy(next, id, sizeof next);
    for (; next[HIT_ID_BYTES - 1] < UINT8_MAX && question_read(&showing, next, &asked); next[HIT_ID_BYTES - 1]++)
        question_put(&showing, &asked);
    showing.keyless.asked_ms = first.asked_ms;
    if (showing.records.size > 0) keyless_show(&showing.keyless, engine, showing.principal, case_id);
    if (showing.records.size > 0) protected_put(&showing, first.asked_ms);
    showing.values.values.failed |= showing.records.failed;
    const bool waiting = partners_put(&showing, first.partners, &partners);
    document_map(&document, KEY_TIME("asked", first.asked_ms), KEY("by", first.by), KEY("case", showing.file.name),
                 KEY_IF(showing.group_id, KEY("group", group ? group_name(group) : "")), KEY("hits", &showing.hits),
                 KEY_HEX("id", id, HIT_GROUP_BYTES), KEY("more", showing.more),
                 KEY_IF(showing.outdated, KEY("outdated", showing.outdated)), KEY("partners", &partners),
                 KEY("skipped", skipped ? skipped : &showing.keyless.rows), KEY("skipped_more", showing.keyless.more),
                 KEY("unanswered", &showing.unanswered), KEY("values", &showing.values), KEY("waiting", waiting));
    free(showing.tallies);
    buf_free(&showing.records);
    buf_free(&showing.keyless.rows.values);
    buf_free(&showing.values.values);
    buf_free(&showing.unanswered.values);
    buf_free(&showing.hits.values);
    buf_free(&partners.values);
    return server_document(client, tag, &document);
}

enum err hit_ask_show(struct engine *engine, struct client *client, const struct frame *frame) {
    struct id_choice choice = {.typed = ((const struct ask_named *)frame->record)->name};
    struct case_row row, chosen = {0};
    for (uint64_t after = 0; case_row_next(engine, NULL, NOTE_QUESTION, &after, &row);) {
        struct case_file file;
        if (row.key[HIT_ID_BYTES - 1] != 0 || !case_of_id(engine, row.case_id, &file)) continue;
        const struct secrecy secrecy = case_secrecy(&file);
        if (secrecy_shown(engine, &client->principal, &secrecy) && id_choice_offer(&choice, bytes_of(row.key, HIT_GROUP_BYTES)))
            chosen = row;
    }
    if (choice.count == 1) return hit_show(engine, client, frame->tag, chosen.case_id, chosen.key, NULL);
    if (choice.count > 1) return id_choice_refuse(&choice, client, "questions");
    return server_refuse_as(client, ERR_NOT_FOUND, "hit.unknown");
}

enum err hit_ask_found(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct bytes name = ((const struct ask_named *)frame->record)->name;
    struct document_rows hits = {0}, partners = {0};
    struct keyless_shown keyless = {0};
    struct case_file file;
    uint64_t more = 0;
    enum err err = name.size > 0 ? case_asked(engine, client, name, &file) : OK;
    if (err != OK) return err;
    finds_work(engine);
    for (size_t i = 0; i < finds_of(engine)->count; i++) {
        struct find find;
        if (name.size > 0 && memcmp(finds_of(engine)->places[i].case_id, file.id, CASE_ID_BYTES) != 0) continue;
        if (!finds_at(engine, i, &find) || !secrecy_shown(engine, &client->principal, &find.secrecy)) continue;
        if (hits.values.size < HITS_BYTES_MAX)
            find_put(engine, &hits, &find);
        else
            more++;
    }
    if (name.size > 0 && listed_case_of(engine, file.id)) keyless_show(&keyless, engine, &client->principal, file.id);
    const bool user = client->principal.role != BY_LOGIN;
    uint8_t agency_id[AGENCY_ID_BYTES];
    for (size_t at = 0; user && hit_partner_next(engine, &at, agency_id);)
        document_row(&partners, KEY("agency", AGENCY(engine, agency_id)));
    err = reply(client, frame, KEY("hits", &hits), KEY("more", more), KEY_IF(user, KEY("partners", &partners)),
                KEY("skipped", &keyless.rows), KEY("skipped_more", keyless.more));
    buf_free(&keyless.rows.values);
    buf_free(&hits.values);
    buf_free(&partners.values);
    return err;
}
