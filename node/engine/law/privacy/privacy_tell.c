/* privacy_tell: what a console user's search for a person has found, as a list and as a letter, with the limits of the search. */
#include "node/engine/law/privacy/privacy_find.h"

#include "node/engine/base/ledger/person_data.h"
#include "node/engine/law/privacy/erase_shown.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/law/privacy/letter.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_open.h"

#include <assert.h>

/* The list and the letter share one frame. */
#define LIST_BYTES_MAX   (FRAME_BODY_BYTES_MAX / 3)
#define LETTER_BYTES_MAX (FRAME_BODY_BYTES_MAX / 2)

/* How far the user sees. It depends on rights and policy alone, never on what is stored. */
struct limits {
    enum tlp label; /* TLP_NONE: nothing */
    bool all_groups, records, police;
};

static struct limits limits_of(struct engine *engine, const struct principal *principal) {
    struct limits limits = {.all_groups = principal->scope.any, .police = engine->policy.own.police};
    for (enum tlp label = TLP_CLEAR; label <= TLP_RED && secrecy_shown(engine, principal, &(struct secrecy){.tlp = label}); label++)
        limits.label = label;
    limits.records = secrecy_shown(engine, principal, &(struct secrecy){.tlp = TLP_CLEAR, .closed = SECRECY_OWN_RECORD});
    return limits;
}

static void limits_words(struct buf *out, struct limits limits) {
    if (limits.label == TLP_NONE)
        buf_put_text(out, "{letter.searched.nothing}");
    else
        buf_put_format(out, "{letter.searched.label|%s}", tlp_name(limits.label));
    if (!limits.all_groups) buf_put_text(out, "; {letter.searched.groups}");
    if (!limits.records) buf_put_text(out, "; {letter.searched.records}");
    if (!limits.police) buf_put_text(out, "; {letter.searched.police}");
}

static void not_searched_words(struct buf *out, const struct privacy_search *search) {
    struct pack_reader silent = pack_reader_of(bytes_of_buf(&search->silent.values));
    const char *place;
    buf_put_text(out, "{letter.missed.hidden}");
    for (size_t i = 0; (place = findings_not_searched(&search->person, i)); i++) buf_put_format(out, "; {%s}", place);
    for (uint32_t i = 0; i < search->silent.count; i++)
        buf_put_format(out, "; {letter.missed.node|%.8s}", (const char *)pack_read_str(&silent).data);
}

static const char *agency_named(void *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return engine_agency(engine, agency_id) ? engine_agency_name(engine, agency_id) : NULL;
}

static void item_mentions(struct mentions *out, const void *context, const struct item *item) {
    const struct privacy_search *search = context;
    erase_shown_mentions(out, search->engine, search, &search->person.meanings.wanted, item);
}

/* A row stands for all versions of a thing, and for this agency's messages that passed it on. `cursors` and `records` have those
   that can be erased at this node. */
static void row_put(struct document_rows *rows, struct client *client, const struct letter_facts *facts,
                    const struct subject_object *held) {
    const struct findings *findings = facts->findings;
    struct document_rows cursors = {0}, records = {0};
    SCOPED struct buf readers = {0}, earlier = {0};
    uint8_t remedy[PERSON_REMEDY_BYTES];
    struct item item;
    bool passed_on;
    if (!finding_object(held, &item, &passed_on)) return;
    for (const struct subject_object *one = findings->held; one < findings->held + findings->count; one++) {
        struct document_rows *numbers = one->own_record ? &records : &cursors;
        if (one->at[0] || one->kept || one->stays || one->named != held->named || one->thing != held->thing) continue;
        if (one != held && !letter_lists_with(facts, held, one)) continue;
        pack_write_uint(&numbers->values, one->cursor & ~CASE_CURSOR);
        numbers->count++;
    }
    letter_readers(&readers, &earlier, facts, held);
    const char *closeness = held->unread    ? "unread"
                            : held->undated ? "undated"
                            : held->linked  ? "linked"
                                            : person_closeness_name(held->named ? PERSON_EXACT : held->match.closeness);
    rows->count++;
    const size_t map = document_open(&rows->values);
    document_keys(&rows->values, KEY("author", held->author), KEY("closeness", closeness), KEY("cursors", &cursors),
                  KEY("earlier", held->earlier), KEY("given_earlier", bytes_of_buf(&earlier)),
                  KEY("given_to", bytes_of_buf(&readers)), KEY("kept", held->kept), KEY("node", held->at), KEY("records", &records),
                  KEY("since_ms", letter_since_ms(facts, held)),
                  KEY("remedy", person_entry_remedy(remedy, held->cursor, bytes_of_buf(&held->encoded))));
    erase_shown_describe(&rows->values, facts->names, client, &findings->meanings.wanted, &item);
    document_close(&rows->values, map);
    rows->values.failed |= readers.failed || earlier.failed;
    buf_free(&cursors.values);
    buf_free(&records.values);
}

enum err privacy_tell(struct privacy_search *search) {
    assert(search->scope == PRIVACY_WHOLE); /* an unlimited search has what the user may not see */
    struct engine *engine = search->engine;
    struct client *client = search->client;
    struct findings *findings = &search->person;
    const struct limits limits = limits_of(engine, &client->principal);
    struct document_rows rows = {0};
    struct buf scope = {0}, missed = {0}, letter = {0}, neutral = {0}, gone = {0};
    struct buf *const buffers[] = {&rows.values, &scope, &missed, &letter, &neutral, &gone};
    findings_sort(findings);
    limits_words(&scope, limits);
    not_searched_words(&missed, search);
    const struct letter_facts facts = {.findings = findings,
                                       .own_name = engine->own_name,
                                       .name = agency_named,
                                       .names = engine,
                                       .mentions = item_mentions,
                                       .search = search,
                                       .permissions = bytes_of_buf(&search->permissions),
                                       .now_ms = engine_wall_ms(engine),
                                       .scope = bytes_of_buf(&scope),
                                       .searched = bytes_of_text("{letter.searched.all}"),
                                       .not_searched = bytes_of_buf(&missed),
                                       .template = true};
    letter_write(&letter, &facts);
    letter_write_neutral(&neutral, &facts);
    letter_gone_to(&gone, &facts);
    bool more = findings->more, failed = findings->memory_failed;
    for (const struct subject_object *held = findings->held; held < findings->held + findings->count; held++) {
        more |= rows.values.size > LIST_BYTES_MAX;
        if (rows.values.size <= LIST_BYTES_MAX && letter_lists(&facts, held)) row_put(&rows, client, &facts, held);
    }
    for (size_t i = 0; i < countof(buffers); i++) failed |= buffers[i]->failed;
    privacy_shown(search, rows.count);
    const bool fits = letter.size <= LETTER_BYTES_MAX && pack_utf8_valid(bytes_of_buf(&letter));
    if (!failed)
        (void)reply(client, &(struct frame){.tag = client->tag}, KEY("all_groups", limits.all_groups), KEY("found", &rows),
                    KEY("gone_to", bytes_of_buf(&gone)), KEY("label", limits.label == TLP_NONE ? "" : tlp_name(limits.label)),
                    KEY("letter", fits ? bytes_of_buf(&letter) : bytes_of_text("")), KEY("missed", bytes_of_buf(&missed)),
                    KEY("more", more), KEY("neutral", bytes_of_buf(&neutral)), KEY("police", limits.police),
                    KEY("records", limits.records), KEY("siblings", search->siblings), KEY("silent", &search->silent));
    for (size_t i = 0; i < countof(buffers); i++) buf_free(buffers[i]);
    return failed ? ERR_MEMORY : OK;
}
