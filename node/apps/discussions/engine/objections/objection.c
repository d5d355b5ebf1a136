#include "node/apps/discussions/engine/objections/objection.h"

#include "node/base/fields.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/exchange/whole.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/engine/sharing/inquiries/sighting_published.h"
#include "node/engine/holdings/objects/sighting_row.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/blockable.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/references.h"
#include "node/engine/holdings/blocking/own_word.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/stixid.h"

#include <stdlib.h>
#include <sys/param.h>

#define HOLDERS_MAX 1024 /* the newest objects with a value that are looked at */

/* A row that may be an objection or its answer: what is known without reading a page. */
struct lead {
    uint64_t object; /* a mark of its id and author */
    uint64_t at_ms;
    size_t index;
    bool sighting;
    bool by_author;
};

/* The leads of one object. */
struct bundle {
    const struct lead *leads;
    size_t count;
    uint64_t at_ms;
    bool answered;
};

struct finding_state {
    struct engine *engine;
    struct objection_search *search;
    bool all;                  /* no name was given */
    bool everywhere;           /* a name does not tell which objects it means */
    struct inflight names;     /* the marks of the names, and of the ids of the objects that they mean */
    struct inflight sightings; /* dialogue_mark of those ids */
    struct buf leads;
    struct said *said;
    struct buf answers; /* of the object at hand: the declined ids, the reason, and its secrecy, as MessagePack */
    struct objection like;
    bool whole; /* the object at hand, or its publication, is named */
};

/* --- names --- */

static bool is_named(const struct finding_state *state, struct bytes name) {
    return name.size > 0 && inflight_has(&state->names, remarks_mark(state->engine, name));
}

static void id_want(void *context, struct bytes id, enum reference_kind kind) {
    struct finding_state *state = context;
    if (kind != REFERENCE_PROPERTY) return;
    (void)inflight_add(&state->names, remarks_mark(state->engine, id));
    (void)inflight_add(&state->sightings, dialogue_mark(id));
}

static bool is_seen(const struct finding_state *state, const struct secrecy *secrecy) {
    return !state->search->client || secrecy_shown(state->engine, &state->search->client->principal, secrecy);
}

static enum err name_take(struct finding_state *state, struct bytes name) {
    struct walk walk = {.engine = state->engine, .depth = WALK_CURRENT, .backwards = true, .items_max = HOLDERS_MAX};
    struct observable values[OBSERVABLE_CANDIDATES_MAX];
    struct object_view view;
    struct arena arena = {0};
    uint8_t digits[8];
    const bool id = references_is_id(name), report = id && bytes_equal_text(stixid_type(name), "report");
    const bool ours =
        (name.size == OBJECTION_ID_CHARS || name.size == REGISTER_ID_CHARS) && hex_decode(digits, name.size / 2, name);
    const size_t count = id || ours ? 0 : observable_guess_named(values, name, &arena);
    enum err err = OK;
    id_want(state, name, REFERENCE_PROPERTY);
    state->everywhere |= ours;
    if (report) walk_find(&walk, found_id(name));
    for (size_t i = 0; i < count; i++) walk_find(&walk, values[i]);
    while ((report || count > 0) && err == OK && walk_next(&walk, &view)) {
        const struct secrecy secrecy = object_secrecy(state->engine, &view);
        if (!is_seen(state, &secrecy)) continue;
        if (!report) id_want(state, view.item.id, REFERENCE_PROPERTY);
        if (report && bytes_equal(view.item.id, name) && references_each(view.item.text, id_want, state) == ERR_MEMORY)
            err = ERR_MEMORY;
    }
    const enum err read = walk_end(&walk);
    arena_free(&arena);
    return err != OK ? err : read;
}

static enum err names_take(struct finding_state *state) {
    const struct objection_search *search = state->search;
    struct pack_reader further = pack_reader_of(search->further.values);
    enum err err = search->name.size > 0 ? name_take(state, search->name) : OK;
    state->all = search->name.size == 0 && search->further.count == 0;
    for (uint32_t i = 0; err == OK && i < search->further.count; i++) err = name_take(state, pack_read_str(&further));
    /* A comment's id means one objection, whose answer is another comment on the same object. */
    struct remark row;
    for (size_t i = 0; !state->all && !state->everywhere && i < remarks_of(state->engine)->rows.count; i++)
        state->everywhere = remarks_at(state->engine, i, &row) && row.kind == REMARK_COMMENT && is_named(state, row.id);
    return err;
}

/* --- leads --- */

bool objection_is_dispute(const struct remark *row) {
    return row->kind == REMARK_COMMENT && !row->inside && bytes_equal_text(stixid_type(row->id), "opinion");
}

bool objection_is_sighting(const struct sighting_told *row) {
    const struct sighting *said = &row->sighting;
    if (memcmp(row->agency_id, said->author, AGENCY_ID_BYTES) == 0 || list_is_author(said->author)) return false;
    return said->kind == SIGHTING_OPINION ? said->total < OPINION_NEUTRAL : said->kind == SIGHTING_FALSE_POSITIVE;
}

/* A count that rises is no further objection. */
static uint64_t sighting_time(const struct sighting *said) {
    return said->kind == SIGHTING_OPINION ? said->last_ms : said->first_ms;
}

static uint64_t object_mark(const struct engine *engine, struct bytes id, const uint8_t *author) {
    return remarks_mark(engine, id) ^ remarks_mark(engine, bytes_of(author, AGENCY_ID_BYTES));
}

static void leads_gather(const struct engine *engine, const struct finding_state *state, bool ours, struct buf *out) {
    const struct records *sightings = sighting_rows_of(engine), *remarks = &remarks_of(engine)->rows;
    const bool all = !state || state->all || state->everywhere;
    struct sighting_told told;
    struct remark row;
    for (size_t i = 0; i < sightings->count; i++) {
        if (!all && !inflight_has(&state->sightings, sightings->rows[i].mark)) continue;
        if (!dialogue_at(engine, &dialogue_sightings, i, &told) || !objection_is_sighting(&told)) continue;
        if (ours && !agency_is_own(engine, told.sighting.author)) continue;
        const struct lead lead = {object_mark(engine, told.sighting.object_id, told.sighting.author), sighting_time(&told.sighting),
                                  i, true, false};
        buf_put_raw(out, &lead, sizeof lead);
    }
    for (size_t i = 0; i < remarks->count; i++) {
        if (!all && !inflight_has(&state->names, remarks->rows[i].mark)) continue;
        if (!remarks_at(engine, i, &row) || row.kind != REMARK_COMMENT || (ours && !agency_is_own(engine, row.about_author)))
            continue;
        const bool by_author = memcmp(row.agency_id, row.about_author, AGENCY_ID_BYTES) == 0;
        const bool spared = (!state || state->search->no_proposals) && !objection_is_dispute(&row);
        const struct lead lead = {object_mark(engine, row.about, row.about_author), row.at_ms, i, false, by_author};
        if (by_author || !(row.inside || spared)) buf_put_raw(out, &lead, sizeof lead);
    }
}

uint64_t objections_digest(const struct engine *engine) {
    SCOPED struct buf leads = {0};
    uint64_t sum = 0;
    leads_gather(engine, NULL, true, &leads);
    for (const struct lead *lead = (const void *)leads.data; lead && (const uint8_t *)lead < leads.data + leads.size; lead++)
        sum += lead->object * (2 * lead->at_ms + 1) | 1;
    return sum;
}

/* By object; the author's words first, for they may be answers. */
static int lead_compare(const void *one, const void *other) {
    const struct lead *a = one, *b = other;
    if (a->object != b->object) return a->object < b->object ? -1 : 1;
    if (a->by_author != b->by_author) return a->by_author ? -1 : 1;
    return a->at_ms != b->at_ms ? (a->at_ms > b->at_ms ? -1 : 1) : a->index > b->index ? -1 : a->index < b->index;
}

static int bundle_compare(const void *one, const void *other) {
    const struct bundle *a = one, *b = other;
    if (a->answered != b->answered) return a->answered ? 1 : -1;
    return a->at_ms != b->at_ms ? (a->at_ms > b->at_ms ? -1 : 1) : a->leads < b->leads ? -1 : 1;
}

static void bundles_make(struct buf *leads, struct buf *out) {
    struct lead *list = (void *)leads->data;
    const size_t count = leads->size / sizeof *list;
    if (count > 1) qsort(list, count, sizeof *list, lead_compare);
    for (size_t at = 0, end; at < count; at = end) {
        struct bundle bundle = {&list[at], 0, 0, list[at].by_author};
        for (end = at; end < count && list[end].object == list[at].object; end++)
            if (!list[end].by_author) bundle.at_ms = MAX(bundle.at_ms, list[end].at_ms);
        bundle.count = end - at;
        if (!list[end - 1].by_author) buf_put_raw(out, &bundle, sizeof bundle);
    }
    if (out->size > 0) qsort(out->data, out->size / sizeof(struct bundle), sizeof(struct bundle), bundle_compare);
}

/* --- one objection --- */

static void id_make(struct objection *objection, struct bytes first, struct bytes second) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-objection", first, second);
    hex_encode(objection->id, bytes_of(hash, OBJECTION_ID_CHARS / 2));
}

static void answer_find(const struct finding_state *state, struct objection *objection) {
    for (struct pack_reader each = pack_reader_of(bytes_of_buf(&state->answers)); each.cursor.left > 0;) {
        struct bytes ids = pack_read_str(&each);
        const struct bytes reason = pack_read_str(&each);
        while (ids.size > 0) {
            if (!bytes_equal_text(fields_split(&ids, ' '), objection->id)) continue;
            objection->state = OBJECTION_DECLINED;
            objection->answer = reason;
            return;
        }
    }
}

/* Has the author changed the object since? Of an indicator only the pattern counts: a better description leaves it blocked. */
static bool is_mended(const struct item *item, uint64_t said_ms) {
    if (item->revoked) return true;
    if (!bytes_equal_text(item->type, "indicator")) return correction_made_ms(item->text) > said_ms;
    if (item->modified_ms > said_ms && blockable_benign(item->text)) return true;
    return correction_made_ms(item->text) > said_ms && correction_changed(item->text, "pattern");
}

static enum objection_effect effect_of(const struct engine *engine, const struct objection *objection) {
    const struct comment_subject *subject = objection->subject;
    if (!agency_is_own(engine, subject->author)) return EFFECT_OF_OTHERS;
    if (objection->value.size > 0 && objection->secrecy.tlp > subject->item.tlp) return EFFECT_BY_HAND;
    if (objection->kind == OBJECTION_PROPOSAL) return EFFECT_ADDS;
    if (objection->value.size > 0) return comment_subject_has_one_value(subject) ? EFFECT_CORRECTS : EFFECT_BY_HAND;
    if (objection->harmless.size > 0) return EFFECT_BY_HAND; /* a recall would take the other values too */
    /* The recall of a report alone would leave its indicators blocked. */
    return whole_lists(subject->item.id) ? EFFECT_BY_HAND : EFFECT_RECALLS;
}

static void objection_tell(struct finding_state *state, struct objection *objection, bool accepted) {
    const struct engine *engine = state->engine;
    secrecy_join(&objection->secrecy, objection->subject->secrecy);
    objection->named = is_named(state, bytes_of_text(objection->id)) || is_named(state, objection->comment);
    if (!(objection->named || state->whole) || !is_seen(state, &objection->secrecy)) return;
    const bool party = agency_is_own(engine, objection->agency_id) || agency_is_own(engine, objection->subject->author);
    objection->state = accepted ? OBJECTION_ACCEPTED : party ? OBJECTION_OPEN : OBJECTION_UNKNOWN;
    if (!accepted) answer_find(state, objection);
    objection->effect = effect_of(engine, objection);
    const struct group_known *known = said_group(engine, &objection->subject->item);
    objection->former = known && group_place(known->group, objection->agency_id) == ROSTER_REMOVED;
    state->search->visit(state->search->context, objection);
}

static void sighting_tell(struct finding_state *state, const struct lead *lead) {
    struct engine *engine = state->engine;
    struct objection objection = state->like;
    const struct item *item = &objection.subject->item;
    uint8_t who[NODE_ID_BYTES + 1 + 8];
    struct sighting_told row;
    if (!dialogue_at(engine, &dialogue_sightings, lead->index, &row)) return;
    if (comment_subject_for(&state->said->subject, engine, row.sighting.object_id, row.sighting.author, row.agency_id) != OK)
        return;
    const bool mended = is_mended(item, row.sighting.last_ms);
    objection.kind = row.sighting.kind == SIGHTING_OPINION ? OBJECTION_DISAGREEMENT : OBJECTION_FALSE_POSITIVE;
    objection.at_ms = MIN(lead->at_ms, engine_wall_ms(engine));
    objection.secrecy = objection.subject->secrecy;
    objection.secrecy.tlp = tlp_stricter(objection.secrecy.tlp, sighting_stricter_label(&row));
    objection.concealed = sighting_concealed(engine, item, row.agency_id);
    /* In a hidden group, only the admins know the recipients. */
    if (!objection.concealed && agency_is_own(engine, row.sighting.author) &&
        !comment_subject_reached(objection.subject, engine, row.agency_id))
        return;
    if (objection.concealed) row = sighting_nameless(engine, &row);
    memcpy(objection.agency_id, row.agency_id, AGENCY_ID_BYTES);
    memcpy(who, row.node_id, NODE_ID_BYTES);
    who[NODE_ID_BYTES] = (uint8_t)row.sighting.kind;
    put_be64(who + NODE_ID_BYTES + 1, lead->at_ms);
    id_make(&objection, bytes_of(who, sizeof who), item->id);
    objection_tell(state, &objection, mended);
}

static void comment_tell(struct finding_state *state, const struct lead *lead) {
    struct engine *engine = state->engine;
    struct objection objection = state->like;
    struct said *said = state->said;
    struct remark row;
    if (!remarks_at(engine, lead->index, &row) || said_load(said, engine, &row) != OK || said_subject_find(said, engine) != OK)
        return;
    if (said->subject.item.tlp > said->item.tlp) return; /* its node is about to recall it */
    if (lead->by_author) {
        if (said->comment.declines.size == 0 || !is_seen(state, &said->secrecy)) return;
        pack_write_str(&state->answers, said->comment.declines);
        pack_write_str(&state->answers, said->comment.text);
        return;
    }
    if ((!said->comment.disputes && said->value.kind == 0) || !said_entitled(said, engine)) return;
    objection.kind = said->comment.disputes ? OBJECTION_DISPUTE : OBJECTION_PROPOSAL;
    objection.at_ms = row.at_ms;
    objection.comment = said->item.id;
    objection.text = said->comment.text;
    objection.value = bytes_of_buf(&said->value_text);
    if (indicator_values(&said->subject.item) > 1 && own_word_harmless(engine, said->comment.harmless) > HARMLESS_ALL)
        objection.harmless = said->comment.harmless;
    objection.secrecy = said->secrecy;
    memcpy(objection.agency_id, row.agency_id, AGENCY_ID_BYTES);
    id_make(&objection, bytes_of(row.agency_id, AGENCY_ID_BYTES), row.id);
    objection_tell(state, &objection,
                   said_accepted(said, engine) ||
                       (said->comment.disputes && is_mended(&said->subject.item, said->item.modified_ms)));
}

/* --- one object --- */

/* False: it has ended, or is a request, or the client may not see it. */
static bool subject_load(struct finding_state *state, const struct lead *lead) {
    struct comment_subject *subject = &state->said->subject;
    struct sighting_told told;
    struct remark row;
    enum err err = ERR_NOT_FOUND;
    if (lead->sighting && dialogue_at(state->engine, &dialogue_sightings, lead->index, &told))
        err = comment_subject_find(subject, state->engine, told.sighting.object_id, told.sighting.author);
    if (!lead->sighting && remarks_at(state->engine, lead->index, &row))
        err = comment_subject_find(subject, state->engine, row.about, row.about_author);
    return err == OK && !subject->request[0] && is_seen(state, &subject->secrecy);
}

static void bundle_tell(struct finding_state *state, const struct bundle *bundle) {
    struct engine *engine = state->engine;
    const struct comment_subject *subject = &state->said->subject;
    char publication[REGISTER_ID_CHARS + 1] = "";
    struct object_view view;
    state->like = (struct objection){.subject = subject};
    if (agency_is_own(engine, subject->author) && object_view_newest(engine, &view, subject->item.id, subject->author) == OK) {
        state->like.publication = sorting_whereabouts(engine, &view);
        register_id_text(publication, state->like.publication.id);
    }
    state->whole = state->all || is_named(state, subject->item.id) || is_named(state, bytes_of_text(publication));
    buf_clear(&state->answers);
    for (size_t i = 0; i < bundle->count && !state->answers.failed; i++)
        (bundle->leads[i].sighting ? sighting_tell : comment_tell)(state, &bundle->leads[i]);
}

enum err objections_find(struct engine *engine, struct objection_search *search) {
    struct finding_state state = {.engine = engine, .search = search, .said = said_new()};
    SCOPED struct buf bundles = {0};
    enum err err = state.said ? names_take(&state) : ERR_MEMORY;
    if (err == OK) leads_gather(engine, &state, search->ours, &state.leads);
    bundles_make(&state.leads, &bundles);
    if (err == OK && (state.leads.failed || bundles.failed)) err = ERR_MEMORY;
    const struct bundle *list = (const void *)bundles.data;
    for (size_t i = 0, found = 0; err == OK && i < bundles.size / sizeof *list && !search->more; i++) {
        if (!subject_load(&state, list[i].leads)) continue;
        search->more = found++ == OBJECTION_OBJECTS_MAX;
        if (!search->more) bundle_tell(&state, &list[i]);
        err = buf_result(&state.answers);
    }
    inflight_free(&state.names);
    inflight_free(&state.sightings);
    buf_free(&state.leads);
    buf_free(&state.answers);
    said_free(state.said);
    return err;
}

/* --- about the objector --- */

bool objection_claimed(const struct engine *engine, const struct client *client, const struct objection *objection,
                       struct profile_claim *out) {
    const struct item *item = &objection->subject->item;
    SCOPED struct buf text = {0};
    bool claims = false;
    for (size_t i = 0; i < item->observable_count && !claims && objection->kind != OBJECTION_PROPOSAL; i++) {
        buf_clear(&text);
        observable_text(&text, item->observables[i]);
        claims = profile_claims(engine, objection->agency_id, bytes_of_buf(&text), out) &&
                 (!client || scope_takes(&client->principal.scope, bytes_of(out->group_id, HASH_BYTES)));
    }
    if (!claims) out->text[0] = 0;
    return claims;
}

const char *objection_agency(const struct engine *engine, const struct objection *objection,
                             char hex[static 2 * AGENCY_ID_BYTES + 1]) {
    return objection->concealed ? GROUP_MEMBER_NAMELESS : reply_agency(engine, objection->agency_id, hex);
}
