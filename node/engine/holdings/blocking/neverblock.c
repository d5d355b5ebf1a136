#include "node/engine/holdings/blocking/neverblock.h"

#include "crypto/units.h"
#include "gossip/codec/pack.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/values/observable.h"
#include "node/neverblock/collect.h"
#include "node/neverblock/front_ends.h"
#include "node/base/dir.h"
#include "node/engine/holdings/recall/recalls.h"

#include <stdio.h>
#include <sys/stat.h>

#define EVERY_MS 1000
/* interval at which the never-block list of partners' hosts, with the time when each was last linked, is saved to the store even if
   no host has changed */
#define KEEP_MS      DAY_MS
#define WHY_MAX      16
#define LOOK_UPS_MAX 256 /* most index lookups spent on checking whether a change of the never-block lists affects a stored value */

/* --- verdicts --- */

static struct lists_verdict judge(const struct engine *engine, struct lists_verdict verdict, struct observable value) {
    /* Do not check whether the value is a partner's address (which must not be blocked) if a never-block list already forbids
       blocking the value, or the operator marked the value "block anyway". */
    if (verdict.word == LISTS_STOPPED || (verdict.word == LISTS_FREE && verdict.list[0])) return verdict;
    struct lists_verdict linked = lists_judge(neverblock_of(engine)->partners.lists, value);
    return linked.word == LISTS_STOPPED ? linked : verdict;
}

struct lists_verdict neverblock_judge(const struct engine *engine, struct observable value) {
    return judge(engine, lists_judge(neverblock_of(engine)->lists, value), value);
}

struct lists_verdict neverblock_explain(const struct engine *engine, struct observable value) {
    return judge(engine, lists_explain(neverblock_of(engine)->lists, value), value);
}

uint32_t neverblock_why(const struct engine *engine, enum policy_exit exit, const struct item *item, struct buf *out,
                        struct verdict *verdict) {
    SCOPED struct buf text = {0};
    uint32_t count = 0;
    size_t stopped = 0;
    for (size_t i = 0; exit == POLICY_BLOCKING && i < item->observable_count; i++) {
        struct lists_verdict found = neverblock_explain(engine, item->observables[i]);
        if (found.word != LISTS_STOPPED || ++stopped > WHY_MAX) continue;
        buf_clear(&text);
        observable_text(&text, item->observables[i]);
        buf_put_format(&text, " by %s", found.list);
        document_map(out, KEY("name", "stopped"), KEY("value", bytes_of_buf(&text)));
        count++;
    }
    if (stopped > 0 && stopped == item->observable_count && verdict->allow) {
        verdict->allow = false;
        verdict->rule = "never-block";
        snprintf(verdict->reason, sizeof verdict->reason, "all its values are on the never-block list: %.*s",
                 (int)(text.size < 200 ? text.size : 200), text.failed ? "" : (const char *)text.data);
    }
    return count;
}

/* --- the lists --- */

static uint64_t stamp_of(const struct engine *engine, const char *name) {
    char path[DIR_PATH_MAX];
    struct stat about;
    if (dir_path(path, engine->settings.dir, name) != OK || stat(path, &about) != 0) return 0;
    uint64_t stamp = (uint64_t)about.st_mtim.tv_sec * 1000000000u + (uint64_t)about.st_mtim.tv_nsec;
    return (stamp ^ (uint64_t)about.st_ino << 40 ^ (uint64_t)about.st_size) | 1;
}

enum err neverblock_file_read(struct lists **out, const struct engine *engine, const char *name) {
    SCOPED struct buf compact = {0};
    *out = NULL;
    enum err err = dir_read(&compact, engine->settings.dir, name, LISTS_BYTES_MAX);
    if (err == OK) err = lists_read(out, bytes_of_buf(&compact));
    return err;
}

/* True if any stored object has this name or address, or its front page. */
static bool host_held(struct engine *engine, struct observable value) {
    uint64_t cursor;
    SCOPED struct buf url = {0};
    const bool six = value.kind == OBSERVABLE_IPV6;
    bool found = store_find_value(engine->store, value, &cursor, 1) > 0 || store_find_result(engine->store) != OK;
    for (int secure = 0; secure < 2 && !found; secure++) {
        buf_clear(&url);
        buf_put_format(&url, "%s://%s", secure ? "https" : "http", six ? "[" : "");
        observable_text(&url, value);
        buf_put_text(&url, six ? "]/" : "/");
        found =
            url.failed || store_find_value(engine->store, (struct observable){OBSERVABLE_URL, bytes_of_buf(&url)}, &cursor, 1) > 0;
    }
    return found;
}

/* True if any stored object has a value that an entry for this one stops. */
static bool held(struct engine *engine, struct observable value) {
    uint8_t www[4 + PARTNERS_VALUE_BYTES] = "www.";
    if (host_held(engine, value)) return true;
    for (size_t at = 0; value.kind == OBSERVABLE_DOMAIN && at < value.value.size; at++) {
        const struct observable parent = {value.kind, bytes_of(value.value.data + at + 1, value.value.size - at - 1)};
        if (value.value.data[at] == '.' && memchr(parent.value.data, '.', parent.value.size) && host_held(engine, parent))
            return true;
    }
    if (value.kind != OBSERVABLE_DOMAIN || value.value.size > PARTNERS_VALUE_BYTES - 4) return false;
    memcpy(www + 4, value.value.data, value.value.size);
    value.value = bytes_of(www, 4 + value.value.size);
    return host_held(engine, value);
}

struct look {
    struct engine *engine;
    unsigned left;
};

static bool on_difference(void *context, struct observable value) {
    struct look *look = context;
    return look->left-- > 0 && !held(look->engine, value);
}

/* Called after the never-block lists have changed from `before`. Schedules a reset of the consumers of blocking exports if the
   change may affect a stored value. */
static void lists_changed(struct engine *engine, const struct lists *before) {
    struct look look = {engine, LOOK_UPS_MAX};
    neverblock_of(engine)->untold = true;
    if (last_cursor(engine) > 0 && !lists_compare(before, neverblock_of(engine)->lists, on_difference, &look))
        neverblock_of(engine)->anew = true;
}

/* Reloads the compiled never-block lists if one of their files has changed. */
static enum err refresh(struct engine *engine) {
    struct neverblock *neverblock = neverblock_of(engine);
    struct lists *fresh = NULL;
    const uint64_t made = stamp_of(engine, COLLECT_MADE);
    const uint64_t stamp = made + 3 * stamp_of(engine, COLLECT_SHARED) + 5 * stamp_of(engine, COLLECT_FETCHED);
    if (neverblock->lists && (stamp == neverblock->stamp || (made == 0 && neverblock->made))) return OK;
    enum err err = collect_made(&fresh, engine->settings.dir);
    neverblock->made = made != 0;
    neverblock->stamp = stamp;
    buf_clear(&neverblock->skipped);
    if (dir_read(&neverblock->skipped, engine->settings.dir, COLLECT_SKIPPED, COLLECT_SKIPPED_BYTES) != OK)
        buf_free(&neverblock->skipped);
    if (err != OK && err != ERR_NOT_FOUND)
        engine_notice(engine, "DIR/" COLLECT_MADE " cannot be used (%s); %s: `comity never-block reload` rebuilds it",
                      err_text(err),
                      neverblock->lists ? "the list stays as it was" : "only the lists that come with the program are in force");
    if (err != OK && err != ERR_NOT_FOUND && neverblock->lists) return OK;
    if (err != OK) err = collect_shipped(&fresh, engine->settings.dir);
    if (err != OK) return err;
    struct lists *before = neverblock->lists;
    neverblock->lists = fresh;
    if (neverblock->opened) lists_changed(engine, before);
    lists_free(before);
    return OK;
}

enum err neverblock_load(struct engine *engine) { return refresh(engine); }

void neverblock_free(struct engine *engine) {
    lists_free(neverblock_of(engine)->lists);
    buf_free(&neverblock_of(engine)->skipped);
    partners_free(&neverblock_of(engine)->partners);
}

/* --- partners --- */

void neverblock_link(struct engine *engine, uint32_t link, struct bytes address) {
    struct neverblock *neverblock = neverblock_of(engine);
    size_t at = 0;
    while (at < NEVERBLOCK_LINKS_MAX && neverblock->links[at].link != (address.data ? 0 : link)) at++;
    if (at == NEVERBLOCK_LINKS_MAX) return;
    neverblock->links[at].link = 0;
    if (!address.data || address.size >= sizeof neverblock->links[at].address) return;
    memcpy(neverblock->links[at].address, address.data, address.size);
    neverblock->links[at].address[address.size] = 0;
    neverblock->links[at].link = link;
}

static void partner_address_note(struct engine *engine, const char *endpoint, uint64_t now_ms) {
    struct partners *partners = &neverblock_of(engine)->partners;
    if (partners_note(partners, endpoint, now_ms) && held(engine, partners_value(partners, partners->count - 1)))
        neverblock_of(engine)->anew = true;
}

static void on_gone(void *context, struct observable value) {
    struct engine *engine = context;
    if (held(engine, value)) neverblock_of(engine)->anew = true;
}

static void partners_keep(struct engine *engine, uint64_t now_ms) {
    SCOPED struct buf value = {0};
    struct store_batch *batch = store_batch_new(engine->store);
    partners_write(&value, &neverblock_of(engine)->partners);
    if (!value.failed) {
        rows_put(batch, ROW_KEY(ROW_PARTNER_ADDRESSES), bytes_of_buf(&value));
        store_commit(engine->store, batch, 0);
        neverblock_of(engine)->kept_ms = now_ms;
    } else {
        store_batch_free(batch);
    }
}

/* Records the addresses of the currently linked partners, so that they are never blocked: the addresses of the links, and the
   endpoints of their nodes in the partners' cards. */
static void partners_look(struct engine *engine) {
    struct neverblock *neverblock = neverblock_of(engine);
    uint64_t now_ms = engine_wall_ms(engine);
    struct gossip_link_view view;
    for (size_t i = 0; i < gossip_link_count(engine->gossip); i++) {
        gossip_link_view(engine->gossip, i, &view);
        const struct agency *agency = view.open ? engine_agency(engine, view.agency_id) : NULL;
        size_t at = 0;
        while (at < NEVERBLOCK_LINKS_MAX && neverblock->links[at].link != view.link) at++;
        if (agency && at < NEVERBLOCK_LINKS_MAX) partner_address_note(engine, neverblock->links[at].address, now_ms);
        const struct agency_node *node = agency ? agency_node_find(agency, view.node_id) : NULL;
        for (size_t j = 0; node && j < node->endpoint_count; j++) partner_address_note(engine, node->endpoints[j].text, now_ms);
    }
    partners_expire(&neverblock->partners, now_ms, on_gone, engine);
    bool keep = neverblock->partners.changed || (neverblock->partners.count > 0 && now_ms - neverblock->kept_ms > KEEP_MS);
    if (partners_finish(&neverblock->partners) != OK) engine_fail(engine, "out of memory for the addresses of partners");
    if (keep) partners_keep(engine, now_ms);
}

/* --- periodic work --- */

static void open_kept(struct engine *engine) {
    struct neverblock *neverblock = neverblock_of(engine);
    SCOPED struct buf kept = {0};
    struct lists *told;
    bool found;
    if (rows_get(engine->store, ROW_KEY(ROW_PARTNER_ADDRESSES), &kept, &found) != OK ||
        (found && partners_read(&neverblock->partners, bytes_of_buf(&kept)) != OK))
        engine_notice(engine, "the partner addresses stored for the never-block list are damaged: the current addresses are used");
    enum err err = neverblock_file_read(&told, engine, NEVERBLOCK_TOLD);
    if (err != OK || !bytes_equal(lists_compact(told), lists_compact(neverblock->lists))) lists_changed(engine, told);
    lists_free(told);
    neverblock->opened = true;
}

void neverblock_fresh(struct engine *engine) {
    if (!neverblock_of(engine)->opened) open_kept(engine);
    if (refresh(engine) != OK) engine_fail(engine, "out of memory for the never-block list");
    partners_look(engine);
}

/* Makes consumers of blocking exports start over: they may hold values that are now on the never-block list, or lack values that no
   longer are. */
static void anew_tell(struct engine *engine) {
    tombstones_fence(engine, store_batch_new(engine->store), 1u << POLICY_BLOCKING);
    engine_settle(engine);
    neverblock_of(engine)->anew = false;
    engine_event(engine, LOG_CONSUMERS_ANEW, LOG_FIELDS(LOG_TEXT("exits", policy_exit_name(POLICY_BLOCKING))),
                 "the never-block list has changed for stored values: subscribers that block get all objects again");
}

void neverblock_pump(struct engine *engine) {
    struct neverblock *neverblock = neverblock_of(engine);
    uint64_t now_ms = engine_monotonic_ms(engine);
    if (now_ms < neverblock->due_ms) return;
    neverblock->due_ms = now_ms + EVERY_MS;
    neverblock_fresh(engine);
    if (neverblock->anew && !recalls_of(engine)->writing) anew_tell(engine);
    if (neverblock->anew || !neverblock->untold) return;
    enum err err = dir_write(engine->settings.dir, NEVERBLOCK_TOLD, lists_compact(neverblock->lists), 0600);
    if (err != OK) engine_notice(engine, "DIR/" NEVERBLOCK_TOLD " cannot be written: %s", err_text(err));
    neverblock->untold = false;
}

static void front_ends_tell(struct engine *engine, const struct matter_visitor *visitor) {
    struct matter matter = {.source = secrecy_of_agency(), .urgent = true};
    if (!neverblock_of(engine)->made || front_ends_find(neverblock_of(engine)->lists)) return;
    matter_id(&matter, MATTER_PROBLEM, "front-ends");
    matter_cause(&matter, "never-block.front-ends",
                 "the never-block list lacks the shared front ends, so a report can block an address that many sites share. "
                 "If a reload does not find their list, install Comity again");
    matter_command(&matter, "comity never-block reload");
    visitor->visit(visitor->context, &matter);
}

void neverblock_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct buf *skipped = &neverblock_of(engine)->skipped;
    struct matter matter = {.source = secrecy_of_agency()};
    front_ends_tell(engine, visitor);
    if (skipped->size == 0) return;
    matter_id(&matter, MATTER_PROBLEM, "never-block");
    matter_cause(&matter, "never-block.skipped",
                 "a part of the never-block list was skipped, and protects nothing until you correct it: %.*s", (int)skipped->size,
                 (const char *)skipped->data);
    matter_command(&matter, "comity never-block reload");
    visitor->visit(visitor->context, &matter);
}

void neverblock_status(const struct engine *engine, struct buf *out) {
    const struct lists *sources[] = {neverblock_of(engine)->lists, neverblock_of(engine)->partners.lists};
    const struct lists_about *front_ends = front_ends_find(sources[0]);
    pack_write_array(out, (uint32_t)(lists_count(sources[0]) + lists_count(sources[1])));
    for (size_t i = 0; i < 2; i++)
        for (size_t j = 0; j < lists_count(sources[i]); j++) {
            const struct lists_about *about = lists_about(sources[i], j);
            document_map(out, KEY("action", about->refuses ? "refuse" : "flag"), KEY_TIME("date", lists_date_ms(about)),
                         KEY("entries", about->entries), KEY("name", about->name),
                         KEY("old", (bool)(about == front_ends && front_ends_old(about, engine_wall_ms(engine)))));
        }
}
