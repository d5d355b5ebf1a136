#include "node/engine/sharing/publish/holding.h"

#include "node/control/items_body.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/holdings/own_records/tags.h"
#include "node/engine/base/ledger/text_index.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/value_labels.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/fetched_lists.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/sharing/publish/kept_out.h"
#include "node/engine/sharing/publish/notified_hosts.h"
#include "node/engine/sharing/publish/origin.h"
#include "node/engine/sharing/publish/restrictions.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/export/export_value.h"
#include "node/formats/affected/finding_part.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/properties.h"
#include "node/formats/strictest.h"
#include "node/formats/values/item_keys.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/search_key.h"
#include "node/formats/values/url_form.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/values/stixid.h"
#include "node/neverblock/shipped.h"
#include "node/formats/values/cve.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#define HITS_MAX 256

bool holding_known(const struct engine *engine) {
    return value_labels_of(engine)->before <= 1 || (engine->ids.once && engine->ids_at >= engine->ids_end);
}

void holding_ask_open(struct holding_ask *out, struct engine *engine, const struct stricter_question *question) {
    const struct value_labels *held = value_labels_of(engine);
    const unsigned unknown = (holding_known(engine) ? 0 : ~0u) | (restrictions_apply(engine) ? RESTRICTION_LABELS : 0);
    const unsigned hosts = notified_hosts_of(engine)->labels;
    const unsigned readable = (question->user->labels | question->user->group_labels) & (held->labels | unknown);
    const unsigned up_to = (2u << question->item->tlp) - 1;
    *out = (struct holding_ask){.engine = engine, .question = question, .above = readable & ~up_to};
    for (size_t at = 0; at < question->readers.size && out->partners < 2; at += AGENCY_ID_BYTES)
        if (!agency_is_own(engine, question->readers.data + at))
            out->reader = out->partners++ == 0 ? question->readers.data + at : NULL;
    if (question->more_readers) out->reader = NULL;
    out->confining = out->partners > 0 ? readable & up_to & ~((1u << TLP_AMBER) - 1) : 0;
    out->valued = (out->above & (held->valued | hosts | unknown)) | (out->confining & (held->foreign | hosts | unknown));
}

/* --- one stored object --- */

/* What the objects with a value say. Only current versions are counted, but for the cursors. */
struct tally {
    const struct holding_ask *ask;
    struct holding *out;
    bool freed; /* by a partner's object */
    struct holder restricting[HOLDING_MAX];
    size_t restricting_count;
    uint64_t foreign_first, own_first; /* cursors: of the first that restricts, and the first own one */
    struct holder own_stricter;
    bool own_weaker;
    unsigned sourced;                  /* bits of enum tlp: the labels against which a fetched list is a source */
    uint64_t own_cursors[HOLDING_MAX]; /* of the latest ones that were published */
    size_t own_count;
};

/* A guest's label binds this agency as a partner's does, and its values free none. */
static bool is_ours(const struct engine *engine, const uint8_t *author) {
    return agency_is_own(engine, author) || (list_is_author(author) && !guest_is(author));
}

static struct holder holder_of(const struct engine *engine, const struct object_view *view) {
    struct holder holder = {.tlp = view->item.tlp, .own = is_ours(engine, view->author)};
    struct finding_head head;
    struct marks marks;
    holder.notified = holder.own && finding_head_pick(&head, &view->item);
    snprintf(holder.id, sizeof holder.id, "%.*s", (int)view->item.id.size, (const char *)view->item.id.data);
    memcpy(holder.author, holder.notified ? head.to : view->author, AGENCY_ID_BYTES);
    memcpy(holder.via, view->via ? view->via : holder.author, AGENCY_ID_BYTES);
    if (!holder.notified && marks_decode(&marks, view->item.marks) == OK && marks.group.size == HASH_BYTES)
        memcpy(holder.group_id, marks.group.data, HASH_BYTES);
    return holder;
}

static bool is_from(const struct holder *holder, const uint8_t *agency_id) {
    return memcmp(holder->author, agency_id, AGENCY_ID_BYTES) == 0 || memcmp(holder->via, agency_id, AGENCY_ID_BYTES) == 0;
}

/* A group's id in place of an agency's stands for all who are or become its members (outgoing_to_group). */
static_assert(HASH_BYTES == AGENCY_ID_BYTES, "a group's id fits among the readers");

static bool in_audience(const struct engine *engine, const struct holder *holder, const uint8_t *agency_id) {
    const struct group_known *group = groups_find(engine, holder->group_id);
    return agency_is_own(engine, agency_id) || is_from(holder, agency_id) ||
           (group && memcmp(group->id, agency_id, HASH_BYTES) == 0) ||
           (group && group_standing(engine, group, agency_id) == ROSTER_MEMBER) ||
           (!holder->notified && origin_permits(engine, holder->author, bytes_of_text(holder->id), agency_id));
}

static bool restricts(const struct holding_ask *ask, const struct holder *holder) {
    const struct stricter_question *question = ask->question;
    if (holder->tlp > question->item->tlp) return true;
    if (holder->tlp < TLP_AMBER || (question->affected && holder->tlp == TLP_AMBER && !holder->notified)) return false;
    for (size_t at = 0; at < question->readers.size; at += AGENCY_ID_BYTES)
        if (!in_audience(ask->engine, holder, question->readers.data + at)) return true;
    return false;
}

/* An author may change the label of its object. The versions of a value from a list have no labels of their own. */
static bool is_itself(const struct holding_ask *ask, const struct object_view *view) {
    return !(ask->question->flags & CONTROL_ITEM_GENERATED) && agency_is_own(ask->engine, view->author) &&
           bytes_equal(view->item.id, ask->question->item->id);
}

/* The archive keeps what MISP restricts under a label that is not the part's own. A released part has its own again, and so has the
   part in a later state of its event, such as a draft that was published. Views end. */
static bool is_released(const struct holding_ask *ask, const struct object_view *view) {
    const struct stricter_question *question = ask->question;
    if (!list_is_author(view->author) || view->item.tlp != TLP_AMBER_STRICT || question->user->fetches) return false;
    const bool stays = ask->partners == 0 && !question->more_readers && misp_archive_has(question->item);
    if ((stays || !sender_limited(question->user)) && bytes_equal(stixid_uuid(view->item.id), stixid_uuid(question->item->id)) &&
        misp_archive_has(&view->item))
        return true;
    return kept_out_releases(ask->engine, view->cursor, question->item);
}

/* From which label on does the object free a partner's value, as part of a fetched list? TLP_NONE: it frees none. What comes
   from a MISP server is none (keeping.h). Only the fetching node knows which list that is, and it has raised or refused those
   parts. So a part of an event is a source against stricter labels only. */
static enum tlp fetched_frees_from(struct engine *engine, const struct object_view *view) {
    const struct list_row *row = list_row_find(engine, list_of_block(engine, view->head.node_id, view->head.seq));
    if (!row || !row->fetched || fetched_list_is_misp(engine, view->author)) return TLP_NONE;
    if (property_event(view->item.text, (uint8_t[UUID_CHARS]){0}).size == 0) return TLP_CLEAR;
    return view->item.tlp < TLP_RED ? view->item.tlp + 1 : TLP_NONE;
}

static bool counts(const struct holding_ask *ask, const struct object_view *view) {
    return sender_reads(ask->engine, ask->question->user, view) && !origin_catalogue(ask->engine, &view->item) &&
           !tag_made(ask->engine, view) && !partner_suspended_at(ask->engine, view->head.agency_id, view->head.arrived_ms);
}

static void own_note(struct tally *tally, const struct object_view *view, const struct holder *holder, bool part) {
    struct engine *engine = tally->ask->engine;
    /* An own alert about the value does not show that this agency has found it. */
    const bool found = !about_is_notice(view->item.type), itself = is_itself(tally->ask, view);
    tally->out->own = true;
    const enum tlp frees = fetched_frees_from(engine, view);
    if (frees != TLP_NONE) tally->sourced |= ~0u << frees;
    if (found) tally->own_first = MIN(tally->own_first, view->cursor);
    if (versions_superseded(engine, view)) return;
    if (found && !list_is_author(view->author) && tally->own_count < HOLDING_MAX)
        tally->own_cursors[tally->own_count++] = view->cursor;
    const bool stricter = holder->tlp > tally->ask->question->item->tlp && !is_released(tally->ask, view);
    if (stricter && !itself && !part && tally->own_stricter.tlp == TLP_NONE) tally->own_stricter = *holder;
    tally->own_weaker |= found && !stricter;
}

/* `part`: the object has the whole value of which the judged one is a part, so it can only free that. */
static void object_note(struct tally *tally, const struct object_view *view, bool part) {
    const struct holding_ask *ask = tally->ask;
    if (!counts(ask, view)) return;
    const struct holder holder = holder_of(ask->engine, view);
    if (holder.own && !holder.notified) {
        own_note(tally, view, &holder, part);
        return;
    }
    const bool restricting = restricts(ask, &holder);
    tally->out->readers_own |= ask->reader && is_from(&holder, ask->reader);
    if (restricting) tally->foreign_first = MIN(tally->foreign_first, view->cursor);
    if ((restricting && (part || tally->restricting_count == HOLDING_MAX)) || versions_superseded(ask->engine, view)) return;
    if (restricting) tally->restricting[tally->restricting_count++] = holder;
    tally->freed |= !restricting;
}

/* --- all objects with a value --- */

static void spelling_note(struct tally *tally, struct observable value, bool part) {
    static uint64_t cursors[HITS_MAX];
    struct object_view view;
    size_t count = store_find_value(tally->ask->engine->store, value, cursors, HITS_MAX);
    while (count-- > 0 && !tally->freed)
        if (object_view_at(tally->ask->engine, &view, cursors[count]) == OK && ledger_asked_tells(&view.item, value))
            object_note(tally, &view, part);
}

static void value_note(struct tally *tally, struct observable value, bool part) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    const struct observable same = search_key_for_identity(value, room);
    spelling_note(tally, value, part);
    if (!bytes_equal(same.value, value.value)) spelling_note(tally, same, part);
}

static void host_note(struct tally *tally, const struct notified_host *host) {
    struct object_view view;
    if (object_view_at(tally->ask->engine, &view, host->cursor) == OK ||
        (host->earlier != 0 && object_view_at(tally->ask->engine, &view, host->earlier) == OK))
        object_note(tally, &view, false);
}

/* --- partners' URLs at a host --- */

struct hosted {
    struct text_index_scan scan;
    struct observable name; /* the host as text, under which the index has its URLs */
    unsigned labels;
};

static uint64_t hosted_where(void *hosted, struct text_index_stretch *stretch) {
    return inside_where((struct key_index){text_index_places, stretch}, ((const struct hosted *)hosted)->name);
}

static uint64_t hosted_skip(void *context, uint64_t cursor) {
    struct hosted *hosted = context;
    const uint64_t end = store_cursor_end(hosted->scan.engine->store);
    return text_index_skip(&hosted->scan, labelmap_skip(&hosted->scan.engine->labels, cursor, end, hosted->labels), end);
}

static bool has_url_at(const struct item *item, struct observable host) {
    struct url_comparable url;
    for (const struct observable *each = item->observables; each < item->observables + item->observable_count; each++)
        if (each->kind == OBSERVABLE_URL && url_comparable(&url, each->value) && url.site.kind == host.kind &&
            bytes_equal(url.site.value, host.value))
            return true;
    return false;
}

static enum err urls_note(struct tally *tally, struct observable host, unsigned labels) {
    struct engine *engine = tally->ask->engine;
    SCOPED struct buf text = {0};
    observable_text(&text, host);
    struct hosted hosted = {
        {.engine = engine, .where = hosted_where, .wanted = &hosted}, {OBSERVABLE_DOMAIN, bytes_of_buf(&text)}, labels};
    struct walk walk = {.engine = engine, .depth = WALK_OBJECTS, .skip = hosted_skip, .context = &hosted};
    struct object_view view;
    while (!text.failed && !tally->freed && tally->restricting_count < HOLDING_MAX && walk_next(&walk, &view))
        if ((labels >> view.item.tlp & 1) && has_url_at(&view.item, host) && !holder_of(engine, &view).own)
            object_note(tally, &view, false);
    const enum err err = walk_end(&walk), written = buf_result(&text);
    return err != OK ? err : written;
}

/* --- findings, and what older nodes hold --- */

/* A victim that this agency has notified stays one, whatever a partner's findings say. */
static void received_note(struct tally *tally, const struct notified_host *host, bool notified) {
    const uint64_t cursors[] = {host->cursor, host->earlier};
    const bool freed = tally->freed;
    struct object_view view;
    for (size_t i = 0; i < 2 && cursors[i] != 0; i++)
        if (object_view_at(tally->ask->engine, &view, cursors[i]) == OK) object_note(tally, &view, false);
    if (notified) tally->freed = freed;
}

/* An object that only an older node has counts as the first. */
static void restriction_note(void *context, const struct restriction *restriction) {
    struct tally *tally = context;
    const struct holding_ask *ask = tally->ask;
    const struct sender *user = ask->question->user;
    const struct secrecy *secrecy = &restriction->secrecy;
    struct holder holder = {.tlp = secrecy->tlp, .id = "an object at another of your nodes"};
    if (!((user->labels | user->group_labels) >> holder.tlp & 1)) return;
    if (user->exit != POLICY_LOCAL && ((secrecy->closed >> user->exit & 1) || !scope_takes(&user->scope, secrecy_group(secrecy))))
        return;
    holder.own = is_ours(ask->engine, restriction->author);
    memcpy(holder.author, restriction->author, AGENCY_ID_BYTES);
    memcpy(holder.via, restriction->via, AGENCY_ID_BYTES);
    memcpy(holder.group_id, secrecy->group_id, HASH_BYTES);
    if (holder.own) {
        tally->own_first = 0;
        if (holder.tlp > ask->question->item->tlp) tally->own_stricter = holder;
        return;
    }
    const bool restricting = restricts(ask, &holder);
    tally->out->readers_own |= ask->reader && is_from(&holder, ask->reader);
    tally->freed |= !restricting;
    if (restricting) tally->foreign_first = 0;
    if (restricting && tally->restricting_count < HOLDING_MAX) tally->restricting[tally->restricting_count++] = holder;
}

/* --- the result --- */

/* Could the own object go where it has gone only with a source of its own? */
static bool needed_source(const struct tally *tally, uint64_t cursor) {
    struct engine *engine = tally->ask->engine;
    struct object_view view;
    struct holders holders = {0};
    if (object_view_at(engine, &view, cursor) != OK) return false;
    const struct holder own = holder_of(engine, &view);
    const uint64_t modified_ms = view.item.modified_ms;
    holders_of(engine, stored_versions(engine, bytes_of_text(own.id)), modified_ms, NULL, &holders);
    bool beyond = true;
    for (const struct holder *each = tally->restricting; beyond && each < tally->restricting + tally->restricting_count; each++) {
        beyond = own.tlp < each->tlp;
        for (size_t i = 0; !beyond && i < addressee_count(engine); i++)
            beyond = holders_agency(&holders, addressee_at(engine, i)->agency_id) &&
                     !in_audience(engine, each, addressee_at(engine, i)->agency_id);
    }
    holders_free(&holders);
    return beyond;
}

static struct holder tally_against(const struct tally *tally) {
    if (tally->freed) return (struct holder){0};
    const struct stricter_question *question = tally->ask->question;
    bool sourced = tally->restricting_count == 0 || (tally->sourced >> tally->restricting[0].tlp & 1) ||
                   tally->own_first < tally->foreign_first;
    for (size_t i = 0; !sourced && !question->unsourced && i < tally->own_count; i++)
        sourced = needed_source(tally, tally->own_cursors[i]);
    if (!sourced) return tally->restricting[0];
    return tally->own_weaker || question->own_free ? (struct holder){0} : tally->own_stricter;
}

/* Whoever marks one of these could stop all that mentions it. */
static bool is_everybodys(const struct engine *engine, struct observable value) {
    if (value.kind == OBSERVABLE_TEXT) return cve_only(value.value);
    for (size_t i = 0; value.kind == OBSERVABLE_DOMAIN && i < addressee_count(engine); i++)
        if (bytes_equal_text(value.value, engine_agency_name(engine, addressee_at(engine, i)->agency_id))) return true;
    if ((value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6) && export_value_judge(value) == EXPORT_LOCAL) return true;
    if (value.kind == OBSERVABLE_DOMAIN && shipped_service(value.value)) return true;
    return neverblock_explain(engine, value).word == LISTS_STOPPED;
}

enum err holding_of_value(struct holding *out, const struct holding_ask *ask, struct observable value,
                          const struct observable *whole) {
    struct engine *engine = ask->engine;
    const struct notified_hosts *hosts = notified_hosts_of(engine);
    out->against.tlp = TLP_NONE;
    out->own = out->readers_own = false;
    if (ask->valued == 0 || !strictest_distinctive(value)) return OK;
    if ((hosts->labels & ask->valued) && hosts->unread != 0) return ERR_BUSY;
    const bool findings = hosts->labels & ask->valued, older = restrictions_apply(engine);
    struct notified_host sent = {0}, got = {0};
    enum err err = findings ? notified_host_find(engine, value, false, &sent) : OK;
    if (err == OK && findings) err = notified_host_find(engine, value, true, &got);
    if (err == OK && findings && sent.cursor == 0) err = hosts->domain_find(engine, value, &sent);
    if (err != OK) return err;
    const struct notified_host *host = sent.cursor != 0 ? &sent : NULL, *received = got.cursor != 0 ? &got : NULL;
    const unsigned labels = holding_known(engine) ? value_labels_lookup(value_labels_of(engine), value) : ~0u;
    const bool site = value.kind == OBSERVABLE_DOMAIN || value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6;
    const unsigned hosting = site ? value_labels_of_host(value_labels_of(engine), value) & ask->valued : 0;
    const bool held = ((labels & ask->valued) != 0 || hosting != 0 || received || older) && !is_everybodys(engine, value);
    if (!held && !host) return OK;
    struct tally tally = {.ask = ask, .out = out, .foreign_first = UINT64_MAX, .own_first = UINT64_MAX};
    if (host) host_note(&tally, host);
    if (held && received) received_note(&tally, received, host != NULL);
    const struct bytes itself = ask->question->flags & CONTROL_ITEM_GENERATED ? bytes_of(NULL, 0) : ask->question->item->id;
    err = held && older ? restrictions_each(engine, value, itself, restriction_note, &tally) : OK;
    if (err == OK && held && hosting != 0) err = urls_note(&tally, value, hosting);
    if (err != OK) return err;
    if ((held && (labels & ask->valued)) || tally.restricting_count > 0 || tally.own_stricter.tlp != TLP_NONE)
        value_note(&tally, value, false);
    if (whole && (tally.restricting_count > 0 || tally.own_stricter.tlp != TLP_NONE)) value_note(&tally, *whole, true);
    out->against = tally_against(&tally);
    return OK;
}

void holding_of_id(struct holding *out, const struct holding_ask *ask, struct bytes id) {
    static uint64_t cursors[HITS_MAX];
    struct object_view view;
    *out = (struct holding){0};
    for (size_t count = store_find_id(ask->engine->store, id, cursors, HITS_MAX); count-- > 0;) {
        if (out->against.tlp != TLP_NONE && !ask->reader) return;
        if (object_view_at(ask->engine, &view, cursors[count]) != OK || !bytes_equal(view.item.id, id) || !counts(ask, &view))
            continue;
        const struct holder holder = holder_of(ask->engine, &view);
        out->own |= holder.own;
        out->readers_own |= ask->reader && is_from(&holder, ask->reader);
        if (out->against.tlp == TLP_NONE && (ask->above >> holder.tlp & 1) && !is_itself(ask, &view) &&
            !(holder.own && ask->question->own_free) && !versions_superseded(ask->engine, &view) &&
            !(holder.own && holder.tlp == TLP_AMBER_STRICT && kept_out_releases(ask->engine, view.cursor, ask->question->item)))
            out->against = holder;
    }
}
