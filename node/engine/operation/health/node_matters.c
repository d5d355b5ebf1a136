#include "node/base/fields.h"
#include "node/base/hashtable.h"
#include "node/formats/json/document.h"
#include "node/engine/operation/health/node_matters.h"

#include "node/engine/operation/health/certificate_matters.h"
#include "node/engine/operation/health/expiries.h"
#include "node/engine/operation/health/missing.h"
#include "node/engine/sharing/delivery/forked.h"
#include "node/engine/base/policy/sealing.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/delivery/delivery.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/base/moment.h"
#include "node/identity/newnode.h"
#include "node/engine/serving/tools/hooks.h"
#include "node/engine/sharing/ingest/reader.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/policy/secrecy_of.h"

#include <stdio.h>
#include <string.h>

static void tell(const struct matter_visitor *visitor, const struct matter *matter) { visitor->visit(visitor->context, matter); }

/* --- clocks --- */

static void clocks(struct engine *engine, const struct matter_visitor *visitor) {
    const struct clock_check *check = clock_check(engine);
    struct matter matter = {.source = secrecy_of_agency()};
    char wrong[MATTER_CAUSE_BYTES];
    matter_command(&matter, "comity node clock");
    if (!check->clocks.confirmed && check->clocks.differ > 0) {
        matter_id(&matter, MATTER_CLOCK, "here");
        matter_cause(
            &matter, check->clocks.why == CLOCKS_APART ? "clock.apart" : "clock.unconfirmed",
            "this node's clock may be wrong: %s. Nothing expired is erased until the wrong clock is corrected, here or there",
            check->reason);
        matter_value(&matter, "%u", check->clocks.differ);
        matter_value(&matter, "%u", check->clocks.told);
        tell(visitor, &matter);
    }
    clock_wrong_text(engine, wrong, sizeof wrong);
    if (!wrong[0]) return;
    matter_id(&matter, MATTER_CLOCK, "partners");
    matter_cause(&matter, "clock.partners", "by this node's clock, which is confirmed, a partner's clock is wrong: %s. Tell them",
                 wrong);
    tell(visitor, &matter);
}

/* --- problems --- */

static void hook_set_aside(void *context, struct bytes hook) {
    const struct bytes name = document_string(hook, "name");
    struct matter matter = {.source = secrecy_of_agency()};
    char text[FIELDS_NAME_BYTES_MAX + 1];
    if (document_number(hook, "set_aside") == 0) return;
    snprintf(text, sizeof text, "%.*s", (int)name.size, (const char *)name.data);
    matter_id(&matter, MATTER_PROBLEM, "hook-%08x", (unsigned)fnv_add(FNV_START, name));
    matter_cause(
        &matter, "hooks.set-aside",
        "the receiver of the hook %s has refused %llu lines for good, and lacks them; the log names them. Raise its limit, "
        "and give it those objects by hand",
        text, (unsigned long long)document_number(hook, "set_aside"));
    matter_command(&matter, "comity hook run %s", text);
    tell(*(const struct matter_visitor **)context, &matter);
}

static void hooks(struct engine *engine, const struct matter_visitor *visitor) {
    const struct hook_desk *desk = hook_desk_of(engine);
    struct matter matter = {.source = secrecy_of_agency()};
    if (desk->document.size > 0) document_each(bytes_of_buf(&desk->document), "hooks", hook_set_aside, &visitor);
    if (desk->failing == 0) return;
    matter_id(&matter, MATTER_PROBLEM, "hooks");
    matter_cause(&matter, "hooks.failed", "%llu of %llu hooks failed in their last run", (unsigned long long)desk->failing,
                 (unsigned long long)desk->count);
    matter_command(&matter, "comity hook list");
    tell(visitor, &matter);
}

/* Reports an open matter if this node published objects after its log forked, since partners accept none of them. Only readers who
   may see all labels are told how many objects. */
static void forked(struct engine *engine, const struct matter_visitor *visitor) {
    const uint64_t count = forked_count(engine);
    struct matter matter = {.source = secrecy_of_agency()};
    char number[24] = "some";
    if (count == 0) return;
    if (matter_sees(visitor, secrecy_unknown())) snprintf(number, sizeof number, "%llu", (unsigned long long)count);
    matter_id(&matter, MATTER_PROBLEM, "forked");
    matter_cause(&matter, matter_sees(visitor, secrecy_unknown()) ? "log.forked" : "log.forked.some",
                 "%s objects that this node acknowledged are after the fork of its earlier log, and partners accept none of them",
                 number);
    matter_command(&matter, "comity publish --again-forked");
    tell(visitor, &matter);
}

static void recalls_overdue(struct engine *engine, const struct matter_visitor *visitor) {
    const struct recalls *recalls = recalls_of(engine);
    struct matter matter = {0};
    uint64_t count = 0;
    for (size_t i = 0; i < recalls->due_count; i++)
        if (recall_overdue(&recalls->due[i], visitor->now_ms)) count += matter_count(visitor, &matter, recalls->due[i].source, 1);
    if (count == 0) return;
    matter_id(&matter, MATTER_PROBLEM, "recalls");
    matter_cause(&matter, "recall.unerased", "%llu recalled batches are not erased by all readers after a day",
                 (unsigned long long)count);
    matter_command(&matter, "comity recall status");
    tell(visitor, &matter);
}

static void splits(const struct engine *engine, const struct matter_visitor *visitor) {
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        const uint8_t *id = gossip_agency(engine->gossip, i)->id;
        struct matter matter = {.source = secrecy_of_agency(), .urgent = true};
        char hex[17];
        if (!gossip_agency_split(engine->gossip, i)) continue;
        hex_encode(hex, bytes_of(id, 8));
        memcpy(matter.agency_id, id, AGENCY_ID_BYTES);
        matter_id(&matter, MATTER_TRUST, "split-%s", hex);
        matter_cause(&matter, "trust.two-chains",
                     "the root keys of %s signed two chains that contradict each other: nothing is sealed to it. Call its "
                     "operators. Once they know which chain is theirs, remove it here, and trust that card with `comity trust add`",
                     engine_agency_name(engine, id));
        matter_command(&matter, "comity trust remove %s", engine_agency_name(engine, id));
        tell(visitor, &matter);
    }
}

/* Reports open matters about partner nodes whose log has forked: it has two different entries with the same number. */
static void forks(const struct engine *engine, const struct matter_visitor *visitor) {
    for (size_t i = 0; i < gossip_log_count(engine->gossip); i++) {
        struct matter matter = {.source = secrecy_of_agency(), .urgent = true};
        struct gossip_log_view log;
        char hex[2 * NODE_ID_BYTES + 1];
        gossip_log_view(engine->gossip, i, &log);
        if (!log.frozen || log.own) continue;
        hex_encode(hex, bytes_of(log.node_id, NODE_ID_BYTES));
        memcpy(matter.agency_id, log.agency_id, AGENCY_ID_BYTES);
        matter_id(&matter, MATTER_TRUST, "fork-%.16s", hex);
        matter_cause(
            &matter, "trust.two-histories",
            "node %.8s of %s wrote two histories: nothing new from it is accepted until its agency revokes it. Call its operators",
            hex, engine_agency_name(engine, log.agency_id));
        matter_command(&matter, "comity peers");
        tell(visitor, &matter);
    }
}

static void disk(const struct engine *engine, const struct matter_visitor *visitor) {
    const struct room *room = &engine->room;
    struct matter matter = {.source = secrecy_of_agency(), .urgent = room->full};
    if (!room->full && !room->low) return;
    matter_id(&matter, MATTER_PROBLEM, "disk");
    matter_cause(&matter, room->full ? "disk.full" : "disk.low", "only %llu MiB are free on the store's file system: %s",
                 (unsigned long long)(room->free_bytes >> 20),
                 room->full ? "publications are refused, and payloads wait" : "free some space, or publications will be refused");
    matter_command(&matter, "comity status");
    tell(visitor, &matter);
}

void node_matters(struct engine *engine, const struct matter_visitor *visitor) {
    expiries_matters(engine, visitor);
    certificate_matters(engine, visitor);
    clocks(engine, visitor);
    splits(engine, visitor);
    forks(engine, visitor);
    disk(engine, visitor);
    missing_matters(engine, visitor);
    forked(engine, visitor);
    recalls_overdue(engine, visitor);
    hooks(engine, visitor);
}

/* --- delivery --- */

#define OWED_EXAMINED_MAX 1024

/* Counts the objects that one agency has yet to receive and that the reader of the matter may see. At most OWED_EXAMINED_MAX
   objects are examined; the rest count only for readers who may see everything. */
static uint64_t owed_count(struct engine *engine, const struct matter_visitor *visitor, const struct spans *spans,
                           struct matter *matter) {
    uint64_t count = 0, examined = 0;
    for (size_t i = 0; i < spans->count && examined < OWED_EXAMINED_MAX; i++)
        for (uint64_t cursor = spans->list[i].from; cursor < spans->list[i].until && examined < OWED_EXAMINED_MAX; cursor++) {
            struct page_head head;
            struct item item;
            struct bytes encoded;
            const bool stored = store_item(engine->store, cursor, &head, &item, &encoded) == OK;
            count += matter_count(visitor, matter,
                                  stored ? secrecy_of_item(engine, &item, engine->agency_id, NULL) : secrecy_unknown(), 1);
            examined++;
        }
    return count + matter_count(visitor, matter, secrecy_unknown(), spans->total - examined);
}

static void away(struct engine *engine, const struct matter_visitor *visitor, const struct owed_list *list) {
    struct matter matter = {0};
    const char *why = owed_hindrance(engine, list), *name = engine_agency_name(engine, list->agency_id);
    char hex[17];
    if (!why) return; /* the agency is reachable, so the objects that it lacks are being sent and no matter is needed */
    const uint64_t count = owed_count(engine, visitor, &list->spans, &matter);
    if (count == 0) return;
    hex_encode(hex, bytes_of(list->agency_id, 8));
    memcpy(matter.agency_id, list->agency_id, AGENCY_ID_BYTES);
    matter_id(&matter, MATTER_DELIVERY, "%s", hex);
    matter_cause(&matter, matter_sees(visitor, secrecy_unknown()) ? "delivery.waits" : "delivery.waits.least",
                 "%s%llu objects wait for %s, and nothing can be sealed to it now: %s",
                 matter_sees(visitor, secrecy_unknown()) ? "" : "at least ", (unsigned long long)count, name, why);
    matter_command(&matter, "comity peers");
    tell(visitor, &matter);
}

void delivery_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct owed *owed = owed_of(engine);
    for (size_t i = 0; i < owed->count; i++)
        if (!owed_is_set(&owed->lists[i]) && owed->lists[i].rows > 0 && owed->lists[i].other)
            away(engine, visitor, &owed->lists[i]);
    struct matter matter = {.source = secrecy_of_agency()};
    if (engine->counters.blocks_bad == 0) return;
    matter_id(&matter, MATTER_DELIVERY, "unread");
    matter_cause(&matter, "delivery.unreadable", "%llu payloads addressed to this node cannot be read",
                 (unsigned long long)engine->counters.blocks_bad);
    matter_command(&matter, "comity verify --with NAME");
    tell(visitor, &matter);
}
