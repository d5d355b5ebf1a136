#include "node/apps/discussions/engine/objections/objection_matters.h"

#include "node/apps/discussions/engine/objections/objection.h"
#include "node/engine/base/runtime/commonplace.h"

#include <stdio.h>
#include <stdlib.h>

#define KEPT_MS     MINUTE_MS
#define SETTLED_MS  (5 * SECOND_MS)
#define TITLE_BYTES 100

struct open_objection {
    uint64_t publication, at_ms;
    char about[ITEM_ID_BYTES_MAX + 1], title[TITLE_BYTES + 1];
    uint8_t agency_id[AGENCY_ID_BYTES]; /* zeros: a hidden group conceals it */
    enum objection_effect effect;
    struct secrecy secrecy;
    bool claims, former;
    uint8_t claim_group[HASH_BYTES];
};

void open_objections_free(struct engine *engine) {
    buf_free(&open_objections_of(engine)->list);
    inflight_free(&open_objections_of(engine)->objects);
}

/* --- the list --- */

static void touch(struct engine *engine, const struct item *item) {
    struct open_objections *open = open_objections_of(engine);
    if (open->digest == 0 || !inflight_has(&open->objects, remarks_mark(engine, item->id))) return;
    open->until_ms = 0;
    open->changed_ms = engine_monotonic_ms(engine);
}

void open_objections_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    (void)batch;
    touch(engine, object->item);
}

void open_objections_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    (void)batch;
    touch(engine, object->item);
}

static void open_add(void *context, const struct objection *objection) {
    struct engine *engine = context;
    struct open_objections *open = open_objections_of(engine);
    const struct bytes id = objection->subject->item.id;
    const struct bytes title = said_cut(bytes_of_text(objection->subject->title.text), TITLE_BYTES);
    struct open_objection row = {objection->publication.id, objection->at_ms, .effect = objection->effect, objection->secrecy};
    struct profile_claim claim;
    (void)inflight_add(&open->objects, remarks_mark(engine, id));
    (void)inflight_add(&open->objects, remarks_mark(engine, objection->comment));
    if (objection->state != OBJECTION_OPEN) return;
    memcpy(row.about, id.data, id.size);
    memcpy(row.title, title.data, title.size);
    if (!objection->concealed) memcpy(row.agency_id, objection->agency_id, AGENCY_ID_BYTES);
    row.former = objection->former;
    row.claims = objection_claimed(engine, NULL, objection, &claim);
    if (row.claims) memcpy(row.claim_group, claim.group_id, HASH_BYTES);
    buf_put_raw(&open->list, &row, sizeof row);
}

/* By publication, and then the newest first. */
static int open_compare(const void *one, const void *other) {
    const struct open_objection *a = one, *b = other;
    if (a->publication != b->publication) return a->publication < b->publication ? -1 : 1;
    return a->at_ms != b->at_ms ? (a->at_ms > b->at_ms ? -1 : 1) : memcmp(a->agency_id, b->agency_id, AGENCY_ID_BYTES);
}

static void list_freshen(struct engine *engine) {
    struct open_objections *open = open_objections_of(engine);
    const uint64_t digest = objections_digest(engine), now_ms = engine_monotonic_ms(engine);
    if (digest == open->digest && now_ms < open->until_ms) return;
    struct objection_search search = {.ours = true, .no_proposals = true, .visit = open_add, .context = engine};
    buf_clear(&open->list);
    inflight_clear(&open->objects);
    if (digest != open->digest) open->changed_ms = now_ms;
    const struct read_mark reads = store_read_mark(engine->store);
    const enum err err = digest != 0 ? objections_find(engine, &search) : OK;
    const bool whole = err == OK && !open->list.failed && store_read_since(engine->store, reads) == OK;
    open->digest = digest;
    open->until_ms = whole && now_ms >= open->changed_ms + SETTLED_MS ? now_ms + KEPT_MS : 0;
    if (open->list.size > 0)
        qsort(open->list.data, open->list.size / sizeof(struct open_objection), sizeof(struct open_objection), open_compare);
}

/* --- a publication's matter --- */

struct tally {
    const struct open_objection *first; /* the newest with a claim, or else the newest */
    bool claims;
    bool one_step; /* all are about one object, ask for the same, and none is a former member's */
    uint64_t count;
};

static void matter_tell(struct engine *engine, const struct matter_visitor *visitor, struct matter *matter, struct tally tally) {
    static const uint8_t nobody[AGENCY_ID_BYTES];
    const struct open_objection *first = tally.first;
    const bool named = memcmp(first->agency_id, nobody, sizeof nobody) != 0;
    const char *who = named ? engine_agency_name(engine, first->agency_id) : GROUP_MEMBER_NAMELESS;
    const unsigned long long others = tally.count - 1;
    char id[REGISTER_ID_CHARS + 1];
    register_id_text(id, first->publication);
    matter_id(matter, MATTER_OBJECTION, "%s", id);
    matter->urgent = tally.claims;
    memcpy(matter->agency_id, first->agency_id, AGENCY_ID_BYTES);
    if (others == 0 && first->former)
        matter_cause(matter, "objection.former", "%s objects to %s, and is no longer a member of the group", who, first->title);
    else if (others == 0 && tally.claims)
        matter_cause(matter, "objection.claimed", "%s objects to %s, and claims it in its profile", who, first->title);
    else if (others == 0)
        matter_cause(matter, "objection.one", "%s objects to %s", who, first->title);
    else if (tally.claims)
        matter_cause(matter, "objection.claimed.more",
                     "%s objects to %s, and claims it in its profile; further objections to this publication: %llu", who,
                     first->title, others);
    else
        matter_cause(matter, "objection.more", "%s objects to %s; further objections to this publication: %llu", who, first->title,
                     others);
    /* A recall must take only what the cause has named. */
    if (tally.one_step && matter_word_good(bytes_of_text(first->about)))
        matter_command(matter, "comity objection accept %s", first->about);
    else
        matter_command(matter, "comity objection list %s", id);
    matter_subject(matter, ABOUT_OBJECTIONS, bytes_of_text(id), CAN(ACCEPT) | CAN(DECLINE));
    visitor->visit(visitor->context, matter);
}

static void publication_tell(struct engine *engine, const struct matter_visitor *visitor, const struct open_objection *list,
                             size_t count) {
    struct matter matter = {0};
    struct tally tally = {.one_step = true};
    for (const struct open_objection *each = list; each < list + count; each++) {
        if (matter_count(visitor, &matter, each->secrecy, 1) == 0) continue;
        tally.one_step &= each->effect == EFFECT_RECALLS && (!tally.first || strcmp(each->about, tally.first->about) == 0);
        tally.one_step &= !each->former;
        if (!tally.first) tally.first = each;
        struct secrecy profile = secrecy_of_group(each->claim_group);
        profile.tlp = each->secrecy.tlp; /* a profile has no label of its own */
        if (!tally.claims && each->claims && matter_sees(visitor, profile)) {
            tally.first = each;
            tally.claims = true;
        }
        matter.since_ms = each->at_ms;
        tally.count++;
    }
    if (tally.first) matter_tell(engine, visitor, &matter, tally);
}

void objection_matters(struct engine *engine, const struct matter_visitor *visitor) {
    list_freshen(engine);
    const struct open_objections *open = open_objections_of(engine);
    const struct open_objection *list = (const void *)open->list.data;
    const size_t count = open->list.size / sizeof *list;
    for (size_t at = 0, end; at < count; at = end) {
        for (end = at; end < count && list[end].publication == list[at].publication;) end++;
        publication_tell(engine, visitor, list + at, end - at);
    }
}
