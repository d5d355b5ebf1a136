#include "node/engine/sharing/trust/dials.h"

#include "crypto/secret.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/trust/trust.h"
#include "node/identity/guest.h"
#include "node/net/proxy.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define STARTS_MAX 2048 /* a full table is cleared, which also gets rid of names that nobody has any more */

/* --- where a name's next dial begins --- */

static struct dial_start *start_find(const struct dials *dials, const char *endpoint) {
    for (size_t i = 0; i < dials->start_count; i++)
        if (strcmp(dials->starts[i].endpoint, endpoint) == 0) return &dials->starts[i];
    return NULL;
}

static void start_note(struct dials *dials, const struct dial *dial, const char *address) {
    if (dial->walk.count < 2) return;
    struct dial_start *start = start_find(dials, dial->endpoint);
    if (!start) {
        if (dials->start_count == STARTS_MAX) dials->start_count = 0;
        struct dial_start *grown = array_room(dials->starts, dials->start_count, &dials->start_capacity, sizeof *grown);
        if (!grown) return;
        dials->starts = grown;
        start = &grown[dials->start_count++];
        memcpy(start->endpoint, dial->endpoint, sizeof start->endpoint);
    }
    memcpy(start->address, address, sizeof start->address);
}

/* --- the dials under way --- */

static struct dial **dial_find(const struct dials *dials, uint64_t tag) {
    for (size_t i = 0; i < dials->count; i++)
        if (dials->list[i]->tag == tag) return &dials->list[i];
    return NULL;
}

static void dial_remove(struct dials *dials, struct dial **place) {
    secret_wipe(*place, sizeof **place);
    free(*place);
    *place = dials->list[--dials->count];
}

void dials_drop(struct engine *engine) {
    struct dials *dials = dials_of(engine);
    while (dials->count > 0) dial_remove(dials, dials->list);
}

void dials_free(struct engine *engine) {
    struct dials *dials = dials_of(engine);
    dials_drop(engine);
    free(dials->list);
    free(dials->starts);
    *dials = (struct dials){0};
}

/* Without memory nothing is dialled, and the owner's own deadline ends the dial. */
void dials_begin(struct engine *engine, uint64_t tag, const struct dial_target *target) {
    const struct engine_settings *settings = &engine->settings;
    struct dials *dials = dials_of(engine);
    struct dial **grown = array_room(dials->list, dials->count, &dials->capacity, sizeof(struct dial *));
    if (grown) dials->list = grown;
    struct dial *dial = grown ? calloc(1, sizeof *dial) : NULL;
    if (!dial) return;
    dials->list[dials->count++] = dial;
    dial->tag = tag;
    dial->walk.proxied = settings->proxy[0] && !proxy_bypassed(settings->proxy_except, target->endpoint);
    dial->walk.repeats = target->invited ? GUEST_TRIES_MAX - 1 : 0;
    (void)snprintf(dial->endpoint, sizeof dial->endpoint, "%s", target->endpoint);
    memcpy(dial->key, target->key, CURVE_KEY_BYTES);
    dial->invited = target->invited;
    dial->guest = target->guest_secret != NULL;
    if (dial->guest) {
        memcpy(dial->guest_keys, target->guest_public, CURVE_KEY_BYTES);
        memcpy(dial->guest_keys + CURVE_KEY_BYTES, target->guest_secret, CURVE_KEY_BYTES);
    }
    const struct bytes first_hop = bytes_of_text(dial->walk.proxied ? settings->proxy : dial->endpoint);
    if (channel_send(&engine->child.parent, FRAME_RESOLVE, tag, first_hop) != OK) engine->stopping = true;
}

void dials_close(struct engine *engine, uint64_t tag) {
    struct dials *dials = dials_of(engine);
    struct dial **place = dial_find(dials, tag);
    if (place && (*place)->walk.count > 0) start_note(dials, *place, address_walk_resume(&(*place)->walk));
    if (place) dial_remove(dials, place);
    engine_to_net(engine, FRAME_NET_CLOSE, tag, bytes_of(NULL, 0));
}

static void address_dial(struct engine *engine, struct dial *dial) {
    SCOPED struct buf body = {0};
    dial->again_ms = 0;
    buf_reserve(&body, sizeof *dial); /* so that no copy of a secret key is left behind */
    if (dial->guest) buf_put_raw(&body, dial->guest_keys, sizeof dial->guest_keys);
    buf_put_raw(&body, dial->key, CURVE_KEY_BYTES);
    buf_put_u8(&body, dial->invited ? 0 : (uint8_t)trust_address_kinds(engine, dial->key));
    buf_put_text(&body, address_walk_present(&dial->walk));
    if (dial->walk.proxied) buf_put_format(&body, " %s", dial->endpoint);
    if (!body.failed) engine_to_net(engine, dial->guest ? FRAME_NET_JOIN : FRAME_NET_DIAL, dial->tag, bytes_of_buf(&body));
    if (body.data) secret_wipe(body.data, body.capacity);
}

static enum address_step step_of(const struct dials *dials, struct dial *dial, const struct frame *frame) {
    if (frame->type == FRAME_NET_UP) return ADDRESS_OVER;
    if (frame->type == FRAME_NET_DOWN) return address_walk_failed(&dial->walk, reach_of(frame->body));
    const struct dial_start *start = start_find(dials, dial->endpoint);
    return address_walk_begin(&dial->walk, frame->body, start ? start->address : "") ? ADDRESS_NEXT : ADDRESS_OVER;
}

bool dials_on_frame(struct engine *engine, struct frame *frame) {
    struct dials *dials = dials_of(engine);
    const bool resolved = frame->type == FRAME_RESOLVED, up = frame->type == FRAME_NET_UP;
    struct dial **place = resolved || up || frame->type == FRAME_NET_DOWN ? dial_find(dials, frame->tag) : NULL;
    if (!place || resolved != ((*place)->walk.count == 0)) return !resolved;
    struct dial *dial = *place;
    if (!dial->guest && !gossip_dial_key(engine->gossip, (uint32_t)dial->tag)) { /* its node is no longer trusted */
        dial_remove(dials, place);
        return !resolved;
    }
    const enum address_step step = step_of(dials, dial, frame);
    if (step == ADDRESS_NEXT) address_dial(engine, dial);
    if (step == ADDRESS_AGAIN) {
        dial->again_ms = engine_monotonic_ms(engine) + GUEST_TRY_PAUSE_MS;
        engine_wake_at(engine, dial->again_ms);
    }
    if (step != ADDRESS_OVER) return false;
    if (up || dial->walk.closest == REACH_NOT_ADMITTED) start_note(dials, dial, address_walk_present(&dial->walk));
    if (!up && dial->walk.closest != REACH_UNKNOWN) {
        frame->type = FRAME_NET_DOWN;
        frame->body = bytes_of_text(reach_text(dial->walk.closest));
    }
    dial_remove(dials, place);
    return true;
}

void dials_work(struct engine *engine) {
    const struct dials *dials = dials_of(engine);
    for (size_t i = 0; i < dials->count; i++) {
        struct dial *dial = dials->list[i];
        if (dial->again_ms != 0 && engine_monotonic_ms(engine) >= dial->again_ms) address_dial(engine, dial);
        if (dial->again_ms != 0) engine_wake_at(engine, dial->again_ms);
    }
}
