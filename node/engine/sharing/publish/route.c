#include "node/engine/sharing/publish/route.h"

#include "node/control/items_body.h"
#include "node/engine/base/ownlog/slots.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/sharing/publish/publishing.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

/* the longest that a client's query waits for the outbox to drain; then it is answered from what is stored */
#define QUESTION_WAIT_MS 2000
#define KEY_WAIT_MS      4000
#define KEY_LOOK_MS      50

/* What an accepted item of a whole does to other versions. The encoded item follows it. */
struct effect {
    struct item_verdict verdict;
    unsigned flags;
    size_t bytes;
};

enum err publishing_open(struct client *client) {
    const struct publishing *publishing = publishing_of(client);
    char by[PRINCIPAL_TEXT_BYTES];
    principal_text(by, &client->principal);
    if (publishing->publication.open && strcmp(by, publishing->publication.user.by) == 0) return OK;
    return server_refuse_as(client, publishing->over ? ERR_CLOSED : ERR_FORMAT,
                            publishing->over ? "publish.over" : "publish.not-open",
                            WITH(why, publishing->over ? publishing->over : ""));
}

void route_forget(struct client *client) {
    struct route *route = &publishing_of(client)->route;
    buf_free(&route->effects);
    inflight_free(&route->held);
    route->torn = false;
}

void route_open(struct engine *engine, struct client *client) {
    struct publishing *publishing = publishing_of(client);
    /* All items go through the outbox if the audience is empty, as it is while even this node's own key is due for renewal, or if
       the outbox takes items that it cannot write to the log yet. */
    publishing->route.queued = publishing->publication.audience.count == 0 || (outbox_takes(engine) && !outbox_flows(engine));
    publishing->route.bytes = 0;
    publishing->route.whole = false;
}

enum err route_ask_whole(struct engine *engine, struct client *client, const struct frame *frame) {
    struct publishing *publishing = publishing_of(client);
    (void)engine;
    if (!publishing->publication.open || publishing->route.bytes > 0)
        return server_refuse_as(client, ERR_FORMAT, "publish.not-fresh");
    publishing->route.whole = true;
    return server_counts(client, frame->tag, NULL, 0);
}

enum err route_ask_torn(struct engine *engine, struct client *client, const struct frame *frame) {
    const enum err err = publishing_open(client);
    (void)engine;
    if (err == OK) publishing_of(client)->route.torn = true;
    return err == OK ? server_counts(client, frame->tag, NULL, 0) : err;
}

void route_frame(struct engine *engine, struct client *client, size_t bytes) {
    struct route *route = &publishing_of(client)->route;
    route->decided = false;
    route->bytes += bytes;
    route->before = outbox_of(engine)->next;
    memcpy(route->label_ends, outbox_of(engine)->recent.label_ends, sizeof route->label_ends);
}

static bool block_begun(const struct publication *publication) {
    return publication->builders[CARRIAGE_RELAY].block || publication->builders[CARRIAGE_DIRECT].block;
}

bool route_ready(struct engine *engine, struct client *client) {
    struct publication *publication = &publishing_of(client)->publication;
    struct route *route = &publishing_of(client)->route;
    const struct outbox *outbox = outbox_of(engine);
    if (route->decided) return true;
    if (publication->lint || block_begun(publication)) {
        publication->boxed = false;
    } else if (route->queued || route->whole) {
        publication->boxed = true;
    } else if (route->bytes > OUTBOX_BULK_BYTES && outbox_flows(engine)) {
        /* A large publication fills blocks of its own, after those that were acknowledged before it. */
        if (outbox_awaits(engine, route->before)) return false;
        publication->boxed = false;
    } else {
        publication->boxed = outbox->first < outbox->next || !pace_allows(&outbox->pace, engine_monotonic_ms(engine));
    }
    route->decided = !publication->boxed || !outbox_crowded(engine);
    return route->decided;
}

enum err route_item(struct engine *engine, struct client *client, struct bytes encoded) {
    struct publication *publication = &publishing_of(client)->publication;
    const struct route *route = &publishing_of(client)->route;
    const struct outbox *outbox = outbox_of(engine);
    struct item item;
    uint8_t key[HASH_BYTES];
    if (outbox->recent.queue.size == 0 || item_decode(&item, encoded) != OK) return OK;
    publisher_key(key, publication);
    const enum outbox_match match = outbox_recent_find(&outbox->recent, &item, encoded, key);
    if (match == OUTBOX_SAME_ITEM) {
        /* the same item already waits in the outbox but may not be on disk yet, so the reply must wait for that write */
        publication->box_ticket = outbox->tickets;
        return ERR_EXISTS;
    }
    if (match == OUTBOX_SAME_ID && outbox_flows(engine)) return ERR_BUSY;
    /* The item may mention what an earlier one marks more strictly (stricter.h). */
    for (unsigned tlp = item.tlp + 1; tlp <= TLP_RED; tlp++)
        if ((publication->user.labels >> tlp & 1) && outbox_awaits(engine, route->label_ends[tlp])) return ERR_BUSY;
    return OK;
}

enum err route_hold(struct engine *engine, struct client *client, struct bytes encoded, unsigned flags,
                    struct item_verdict *verdict) {
    static const uint8_t one_audience[HASH_BYTES];
    struct publication *publication = &publishing_of(client)->publication;
    struct route *route = &publishing_of(client)->route;
    struct item item;
    items_lint(engine, publication, encoded, flags, verdict);
    if (verdict->err == OK && !verdict->ends && item_decode(&item, encoded) == OK &&
        !inflight_add(&route->held, inflight_mark(&publisher_of(engine)->inflight, &item, flags, one_audience)))
        *verdict = ITEMS_KNOWN;
    if (publication->lint || (verdict->err != OK && !publication->unmarked)) return items_undecided(verdict);
    if (verdict->ends || verdict->lifts) {
        buf_put_raw(&route->effects, &(struct effect){*verdict, flags, encoded.size}, sizeof(struct effect));
        buf_put(&route->effects, encoded);
    }
    if (!verdict->ends) outbox_record_item(&publication->box, flags & ~(unsigned)CONTROL_ITEM_AGAIN, encoded);
    publication->box_items += !verdict->ends;
    return route->effects.failed ? ERR_MEMORY : buf_result(&publication->box);
}

static void effects_apply(struct engine *engine, struct publishing *publishing) {
    struct effect effect;
    for (struct cursor rest = cursor_of(bytes_of_buf(&publishing->route.effects)); rest.left > 0;) {
        memcpy(&effect, cursor_take(&rest, sizeof effect).data, sizeof effect);
        items_act(engine, &publishing->publication, cursor_take(&rest, effect.bytes), effect.flags, &effect.verdict);
    }
}

enum err route_frame_end(struct engine *engine, struct client *client) {
    struct publication *publication = &publishing_of(client)->publication;
    if (publishing_of(client)->route.whole) return outbox_fits(engine, publication) ? OK : ERR_FULL;
    return publication->boxed ? outbox_put(engine, publication) : owed_keep(engine, publication);
}

enum err route_commit(struct engine *engine, struct client *client) {
    struct publication *publication = &publishing_of(client)->publication;
    struct route *route = &publishing_of(client)->route;
    route->bytes = route->whole_end = 0;
    if (!route->whole) return OK;
    if (!outbox_fits(engine, publication)) return ERR_FULL;
    /* The commit waits for the block where a publication that is no whole would have got one at once. */
    struct outbox *outbox = outbox_of(engine);
    const bool prompt = publication->box.size >= OUTBOX_BULK_BYTES ||
                        (outbox->first == outbox->next && pace_allows(&outbox->pace, engine_monotonic_ms(engine)));
    effects_apply(engine, publishing_of(client));
    route_forget(client);
    const enum err err = outbox_put(engine, publication);
    if (prompt) route->whole_end = outbox->urgent_end = outbox->next;
    route->whole = err != OK;
    return err;
}

/* A new partner's ML-KEM key follows its first link within moments. Without it, each object would be sealed a second time. */
static bool key_is_near(struct engine *engine, struct route *route) {
    const uint64_t now_ms = engine_monotonic_ms(engine);
    bool near = false;
    for (size_t i = 0; engine->gossip && !near && i < gossip_link_count(engine->gossip); i++) {
        struct gossip_link_view link;
        gossip_link_view(engine->gossip, i, &link);
        near = link.open && now_ms < link.since_ms + KEY_WAIT_MS && slots_await_first_kem(engine, link.agency_id);
    }
    if (near && route->key_until_ms == 0) route->key_until_ms = now_ms + KEY_WAIT_MS;
    if (!near || now_ms >= route->key_until_ms) route->key_until_ms = 0;
    if (route->key_until_ms != 0) engine_wake_at(engine, now_ms + KEY_LOOK_MS);
    return route->key_until_ms != 0;
}

bool route_holds(struct engine *engine, struct client *client, const struct request *request) {
    if (request->type == FRAME_ASK_PUBLISH && key_is_near(engine, &publishing_of(client)->route)) return true;
    struct route *route = &publishing_of(client)->route;
    struct outbox *outbox = outbox_of(engine);
    const bool recalls = request->type == FRAME_ASK_RECALL || request->type == FRAME_ASK_WHOLE_RECALL ||
                         request->type == FRAME_ASK_EDITION_END ||
                         (request->type == FRAME_ASK_PUBLICATION && (request->flags & REQUEST_CORRECTS));
    if (!recalls && (route->asked || client->process != 0 || !(request->flags & REQUEST_SHOWS))) return false;
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (route->awaited == 0) {
        route->awaited = outbox->next;
        route->awaited_until_ms = recalls ? UINT64_MAX : now_ms + QUESTION_WAIT_MS;
        if (recalls && outbox_awaits(engine, route->awaited)) {
            outbox->urgent_end = route->awaited;
            outbox_wake_at(engine, now_ms);
        }
    }
    if (now_ms < route->awaited_until_ms && outbox_awaits(engine, route->awaited)) {
        outbox_wake_at(engine, route->awaited_until_ms);
        return true;
    }
    route->awaited = 0;
    route->asked = true;
    return false;
}
