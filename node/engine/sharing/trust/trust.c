#include "node/control/bodies.h"
#include "node/base/fields.h"
#include "node/engine/sharing/trust/introductions.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/identity/trust_origin.h"
#include "node/net/address_kind.h"
#include "node/engine/sharing/trust/trust.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/chains.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Loads DIR/trust into the core: all cards at the start, and a single card when a command has changed it, so that a change takes
   effect at once however many agencies are pinned. */

static struct name_of_agency *name_find(struct engine *engine, const char *name) {
    for (size_t i = 0; i < engine->name_count; i++)
        if (strcmp(engine->names[i].name, name) == 0) return &engine->names[i];
    return NULL;
}

static bool agency_named(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    for (size_t i = 0; i < engine->name_count; i++)
        if (memcmp(engine->names[i].agency_id, agency_id, AGENCY_ID_BYTES) == 0) return true;
    return false;
}

static unsigned address_kinds(const struct agency *agency) {
    unsigned kinds = 0;
    for (size_t i = 0; i < agency->node_count; i++)
        for (size_t k = 0; k < agency->nodes[i].endpoint_count; k++)
            kinds |= address_kind(bytes_of_text(agency->nodes[i].endpoints[k].text));
    return kinds;
}

unsigned trust_address_kinds(const struct engine *engine, const uint8_t curve_public[static CURVE_KEY_BYTES]) {
    unsigned kinds = 0;
    for (struct bytes rest = bytes_of_text(engine->settings.advertise); rest.size > 0;)
        kinds |= address_kind(fields_split(&rest, ','));
    for (size_t i = 0; i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        bool found = false;
        for (size_t k = 0; k < agency->node_count; k++)
            found = found || memcmp(agency->nodes[k].curve_public, curve_public, CURVE_KEY_BYTES) == 0;
        if (found && i == 0) kinds |= address_kinds(agency); /* this agency's operators certified the addresses */
        for (size_t k = 0; found && k < engine->name_count; k++)
            if (memcmp(engine->names[k].agency_id, agency->id, AGENCY_ID_BYTES) == 0) kinds |= engine->names[k].address_kinds;
    }
    return kinds;
}

/* Passes the card to the core, and adds its name to the list. */
static enum err card_take(struct engine *engine, const char *name, const struct card_file *file) {
    struct event event = {.kind = EVENT_TRUST};
    struct name_of_agency *entry = name_find(engine, name);
    if (!entry && engine->name_count == TRUST_FILES_MAX) return ERR_LIMIT;
    event.trust.chain = file->card.chain;
    event.trust.prekeys = file->card.prekeys;
    enum err err = engine_step(engine, &event);
    if (!entry) *(entry = &engine->names[engine->name_count++]) = (struct name_of_agency){0};
    memcpy(entry->agency_id, file->card.agency.id, AGENCY_ID_BYTES);
    snprintf(entry->name, sizeof entry->name, "%s", name);
    entry->address_kinds = address_kinds(&file->card.agency);
    struct trust_origin origin;
    trust_origin_read(&origin, engine->settings.dir, name);
    entry->by_policy = origin.by_policy;
    entry->by_roster = trust_origin_by_roster(&origin);
    introductions_pinned(engine, entry->agency_id);
    return err;
}

/* Forgets an agency that is no longer pinned under any name. Its links are closed in the same step. */
static void distrust(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    uint8_t id[AGENCY_ID_BYTES];
    struct event event = {.kind = EVENT_DISTRUST};
    memcpy(id, agency_id, sizeof id);
    event.distrust.agency_id = id;
    if (agency_named(engine, id)) return;
    engine_must_step(engine, &event);
    chains_forget(engine, id);
}

/* --- all cards --- */

static bool trust_visit_card(void *context, const char *name, enum err error, const struct card_file *file) {
    struct engine *engine = context;
    if (error != OK) {
        engine_notice(engine, "the trusted card of '%s' cannot be used: %s", name, err_text(error));
        return true;
    }
    enum err err = card_take(engine, name, file);
    /* A card may be shorter than the chain received from the mesh meanwhile, but must not contradict that chain. */
    if (err != OK) engine_notice(engine, "the trusted card of '%s' was rejected: %s", name, err_text(err));
    return err != ERR_LIMIT;
}

size_t trust_load_all(struct engine *engine) {
    if (!engine->names) return 0;
    engine->name_count = 0;
    enum err err = trust_files_each(engine->settings.dir, trust_visit_card, engine);
    if (err != OK) {
        engine_notice(engine, "the trust folder cannot be read: %s", err_text(err));
        return engine->name_count;
    }
    for (size_t i = gossip_agency_count(engine->gossip); i-- > 1;) distrust(engine, gossip_agency(engine->gossip, i)->id);
    return engine->name_count;
}

/* --- one card --- */

static int names_order(const void *one, const void *other) {
    return strcmp(((const struct name_of_agency *)one)->name, ((const struct name_of_agency *)other)->name);
}

/* Every list of partners is made in this order. */
static void names_sort(struct engine *engine) { qsort(engine->names, engine->name_count, sizeof *engine->names, names_order); }

enum err trust_load_one(struct engine *engine, const char *name) {
    struct card_file file;
    uint8_t before[AGENCY_ID_BYTES] = {0};
    struct name_of_agency *entry = name_find(engine, name);
    bool named = entry != NULL;
    if (named) memcpy(before, entry->agency_id, sizeof before);
    enum err err = trust_file_read(&file, engine->settings.dir, name);
    if (err == OK) {
        err = card_take(engine, name, &file);
        if (!named && (entry = name_find(engine, name)) != NULL) entry->pinned_ms = engine_monotonic_ms(engine);
        names_sort(engine);
    } else if (err == ERR_NOT_FOUND) {
        if (entry) *entry = engine->names[--engine->name_count];
        names_sort(engine);
        err = OK;
    }
    if (named) distrust(engine, before);
    card_file_free(&file);
    return err;
}

/* --- chains received from the mesh --- */

enum err trust_card_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct bytes name = ((const struct ask_name *)frame->record)->name;
    struct bytes chain = {0};
    for (size_t i = 0; i < engine->name_count; i++) {
        if (!bytes_equal_text(name, engine->names[i].name)) continue;
        for (size_t k = 0; k < gossip_agency_count(engine->gossip); k++)
            if (memcmp(gossip_agency(engine->gossip, k)->id, engine->names[i].agency_id, AGENCY_ID_BYTES) == 0)
                chain = gossip_agency_chain(engine->gossip, k);
    }
    if (chain.size > 0) return server_bytes(client, FRAME_ANSWER_CARD, frame->tag, chain);
    return server_refuse_as(client, ERR_NOT_FOUND, "partner.not-running");
}

enum err trust_prekeys_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct bytes name = ((const struct ask_name *)frame->record)->name;
    const struct agency *agency = NULL;
    uint8_t rows[AGENCY_NODES_MAX][NODE_ID_BYTES + PREKEY_BODY_BYTES];
    size_t count = 0;
    for (size_t i = 0; i < engine->name_count; i++)
        if (bytes_equal_text(name, engine->names[i].name)) agency = engine_agency(engine, engine->names[i].agency_id);
    if (!agency) return server_refuse_as(client, ERR_NOT_FOUND, "partner.not-running");
    for (size_t i = 0; i < agency->node_count; i++) {
        const struct prekey *newest = gossip_prekey(engine->gossip, agency->nodes[i].id);
        if (!newest) continue;
        memcpy(rows[count], agency->nodes[i].id, NODE_ID_BYTES);
        prekey_write(rows[count++] + NODE_ID_BYTES, newest);
    }
    return server_bytes(client, FRAME_ANSWER_CARD, frame->tag, bytes_of(rows, count * sizeof *rows));
}
