/* Synchronises DIR/trust, in both directions, with the pins that this agency's nodes share
   (node/engine/sharing/siblings/shared_pins.h). */
#include "node/control/requests_node.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/common_records.h"
#include "node/engine/sharing/siblings/shared_pins.h"
#include "node/engine/sharing/restoring/late_epochs.h"
#include "node/engine/sharing/ingest/logs.h"
#include "node/engine/sharing/trust/trust.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/sharing/publish/publishing.h"
#include "node/engine/sharing/siblings/origins.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/sharing/siblings/standings.h"
#include "node/identity/trust_admission.h"

#include <stdio.h>
#include <string.h>

static const char *name_of(const struct engine *engine, const uint8_t *agency_id) {
    for (size_t i = 0; i < engine->name_count; i++)
        if (memcmp(engine->names[i].agency_id, agency_id, AGENCY_ID_BYTES) == 0) return engine->names[i].name;
    return NULL;
}

/* Chooses the name under which the agency is or can be pinned. The other node's name for it may belong to another agency here.
   False: no name is free. */
static bool name_choose(const struct engine *engine, const struct pin *pin, char out[static TRUST_NAME_BYTES_MAX + 1]) {
    const char *here = name_of(engine, pin->agency_id);
    uint8_t id[AGENCY_ID_BYTES];
    char hex[9];
    snprintf(out, TRUST_NAME_BYTES_MAX + 1, "%.*s", here ? (int)strlen(here) : (int)pin->name.size,
             here ? here : (const char *)pin->name.data);
    if (here || (trust_name_valid(out) && !engine_agency_of_name(engine, bytes_of_text(out), id))) return true;
    hex_encode(hex, bytes_of(pin->agency_id, 4));
    snprintf(out, TRUST_NAME_BYTES_MAX + 1, "agency-%s", hex);
    return !engine_agency_of_name(engine, bytes_of_text(out), id);
}

/* --- label limits of partners that the policy pinned on introduction, shared as ACCESS_LIMIT entries that name the introducers
   --- */

static struct trust_origin limit_read(const struct engine *engine, const uint8_t *agency_id) {
    struct trust_origin origin = {0};
    struct access_line line;
    origin.by_policy = access_said(engine, ACCESS_LIMIT, bytes_of(agency_id, AGENCY_ID_BYTES), &line) && line.text.size > 0;
    for (size_t i = 0; origin.by_policy && i < line.text.size && i + 1 < sizeof origin.introducers; i++) {
        const struct bytes letter = bytes_of(line.text.data + i, 1);
        origin.introducers[i] = (char)(fields_name_valid(letter) || *letter.data == ',' ? *letter.data : ' ');
    }
    return origin;
}

static void limit_heard(struct engine *engine, const struct access_line *line) {
    char name[TRUST_NAME_BYTES_MAX + 1];
    struct trust_origin origin;
    struct card_file file;
    const struct trust_origin limit = limit_read(engine, line->key.data);
    if (!name_of(engine, line->key.data) || engine_agency_by_policy(engine, line->key.data) == limit.by_policy) return;
    snprintf(name, sizeof name, "%s", name_of(engine, line->key.data));
    trust_origin_read(&origin, engine->settings.dir, name);
    origin.by_policy = limit.by_policy;
    enum err err = trust_file_read(&file, engine->settings.dir, name);
    if (err == OK) err = trust_origin_write(engine->settings.dir, name, &file, origin.introducers[0] ? &origin : &limit);
    if (err == OK) err = trust_load_one(engine, name);
    if (err == OK) trust_changed(engine, name);
    if (err != OK) engine_notice(engine, "the label limit of %s cannot be changed here: %s", name, err_text(err));
    engine->facts_changes++;
    card_file_free(&file);
}

/* Tells this agency's other nodes that the policy pinned a partner here with a limit on the labels that it may receive, or that a
   person here has lifted that limit. */
static void limit_note(struct engine *engine, const struct name_of_agency *name) {
    struct trust_origin origin;
    if (limit_read(engine, name->agency_id).by_policy == name->by_policy) return;
    trust_origin_read(&origin, engine->settings.dir, name->name);
    const char *text = !name->by_policy ? "" : origin.introducers[0] ? origin.introducers : "a partner";
    origins_asked(engine, ACCESS_LIMIT, origin_here(engine, ACCESS_PIN).by);
    access_say(engine, ACCESS_LIMIT, bytes_of(name->agency_id, AGENCY_ID_BYTES), bytes_of_text(text), false);
    origins_asked_end(engine, ACCESS_LIMIT);
}

/* --- pins --- */

static enum err card_write_here(const struct engine *engine, const struct pin *pin, const char *name) {
    struct card_file file = {0};
    struct trust_admission admission = {.dir = engine->settings.dir,
                                        .name = name,
                                        .file = &file,
                                        .own_id = engine->agency_id,
                                        .by_sibling = true,
                                        .origin = limit_read(engine, pin->agency_id),
                                        .change = TRUST_UPDATE};
    const bool limited = admission.origin.by_policy;
    /* No node lets a roster pin an agency whose removal it knows. If such a pin outranks a removal, a person has accepted it. */
    admission.chosen = !limited || (trust_origin_by_roster(&admission.origin) && pin->generation > 1);
    buf_put(&file.binary, pin->card);
    enum err err = file.binary.failed ? ERR_MEMORY : card_read(&file.card, bytes_of_buf(&file.binary));
    /* Refuse a card of a different agency: once in DIR/trust, it would be mistaken for a pin made at this node. */
    if (err == OK && memcmp(file.card.agency.id, pin->agency_id, AGENCY_ID_BYTES) != 0) err = ERR_FORMAT;
    if (err == OK && !name_of(engine, pin->agency_id)) err = trust_admit(&admission);
    admission.origin.by_policy = limited;
    if (err == OK) err = trust_admitted_write(&admission);
    card_file_free(&file);
    return err;
}

/* Applies a sibling node's pinning or unpinning of a partner here: writes the partner's card to DIR/trust, or removes it. */
static void pin_apply(struct engine *engine, const struct pin *pin) {
    char name[TRUST_NAME_BYTES_MAX + 1];
    const bool here = name_of(engine, pin->agency_id) != NULL;
    if (pin->pinned ? pin->card.size == 0 || !name_choose(engine, pin, name) : !here) return;
    if (!pin->pinned) (void)name_choose(engine, pin, name);
    enum err err = pin->pinned ? card_write_here(engine, pin, name) : trust_file_remove(engine->settings.dir, name);
    if (err == OK) err = trust_load_one(engine, name);
    if (err == OK) trust_changed(engine, name);
    if (err != OK)
        engine_notice(engine, "another node of this agency has %s %s, which cannot be done here: %s",
                      pin->pinned ? "pinned" : "removed", name, err_text(err));
    else if (!here || !pin->pinned)
        engine_notice(engine, "%s was %s at another node of this agency, and now here too", name,
                      pin->pinned ? "pinned" : "removed");
}

static enum err pin_keep(struct engine *engine, struct store_batch *batch, size_t at, const struct pin *pin) {
    return dialogue_keep(engine, batch, &dialogue_pins, at, engine->agency_id, pin);
}

/* Records a local pin that is new, or whose card is newer than the recorded card. Returns whether it did. */
static bool pinned_note(struct engine *engine, struct store_batch *batch, const struct name_of_agency *name, bool first) {
    struct pin pin = {0}, held = {0};
    struct card_file file = {0};
    const struct agency *agency = engine_agency(engine, name->agency_id);
    memcpy(pin.agency_id, name->agency_id, AGENCY_ID_BYTES);
    size_t at = dialogue_find(engine, &dialogue_pins, &pin, &held);
    if (at == SIZE_MAX) held = pin;
    const bool known = held.pinned;
    if (!agency || (known && held.records >= agency->record_count)) return false;
    if (trust_file_read(&file, engine->settings.dir, name->name) != OK) return false;
    const bool changes = !known || file.card.agency.record_count > held.records;
    pin.pinned = true;
    pin.records = file.card.agency.record_count;
    pin.name = bytes_of_text(name->name);
    pin.generation = known ? held.generation : first ? 0 : held.generation + 1;
    if (file.binary.size <= PIN_CARD_BYTES) pin.card = bytes_of_buf(&file.binary);
    if (changes && pin_change(engine, batch, at, &pin) != OK)
        engine_notice(engine, "a partner cannot be shared: too many are kept");
    card_file_free(&file);
    return changes;
}

void trust_changed(struct engine *engine, const char *name) {
    uint8_t id[AGENCY_ID_BYTES];
    bool pinned = !name || engine_agency_of_name(engine, bytes_of_text(name), id);
    store_wait(engine->store); /* data received before an agency was unpinned may not be on disk yet */
    if (pinned) logs_load_known(engine, name ? id : NULL);
    if (name && pinned) late_epochs_pinned(engine, id);
    /* check again which nodes succeed lost nodes, since this change of pins may have confirmed an heir */
    late_epochs_of(engine)->heirs = true;
    outbox_again(engine);
    statement_again(engine);
    /* Publications in progress chose their recipients under the old pins, so their clients have to start again. */
    engine->recipients_changes++;
    engine->recipients_changed = "the list of trusted agencies changed while publishing: publish the rest again";
    if (name && pinned) under_way_pinned(engine, id);
    common_records_again(engine);
}

static bool own_pin(const struct engine *engine, const char *name, uint8_t id[static AGENCY_ID_BYTES]) {
    return name[0] && engine_agency_of_name(engine, bytes_of_text(name), id) && !engine_agency_by_policy(engine, id);
}

enum err trust_reload_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_trust *ask = frame->record;
    const bool all = ask->name.size == 0;
    uint8_t id[AGENCY_ID_BYTES];
    char name[TRUST_NAME_BYTES_MAX + 1];
    enum err err = OK;
    snprintf(name, sizeof name, "%.*s", (int)ask->name.size, all ? "" : (const char *)ask->name.data);
    const bool was_own = own_pin(engine, name, id);
    if (all)
        trust_load_all(engine);
    else
        err = trust_load_one(engine, name);
    trust_changed(engine, all ? NULL : name);
    if (!was_own && own_pin(engine, name, id)) standing_keep(engine, client, id);
    origins_asked_by(engine, ACCESS_PIN, client);
    uint64_t count = gossip_agency_count(engine->gossip) - 1;
    ledger_act(engine, NULL, client, err == OK ? "trust" : "trust refused", name);
    if (err == OK) return server_counts(client, frame->tag, &count, 1);
    return server_refuse_as(client, ERR_DENIED, err == ERR_CHAIN ? "partner.card-conflicts" : "partner.card-rejected",
                            WITH(name, name), WITH(why, err_text(err)));
}

void pins_look(struct engine *engine) {
    struct store_batch *batch = store_batch_new(engine->store);
    struct pin own = {0}, pin;
    /* The table of pins gets a row for this agency itself, although an agency never pins itself. That row only marks that the
       folder of pinned cards, DIR/trust, has been scanned before. */
    memcpy(own.agency_id, engine->agency_id, AGENCY_ID_BYTES);
    bool first = dialogue_find(engine, &dialogue_pins, &own, &pin) == SIZE_MAX, noted = first;
    if (first) (void)!pin_keep(engine, batch, SIZE_MAX, &own);
    for (size_t i = 0; (i = dialogue_next(engine, &dialogue_pins, i, NULL, 0, &pin)) != SIZE_MAX; i++) {
        if (!pin.due) continue;
        pin_apply(engine, &pin);
        pin.due = false;
        noted = true;
        (void)!pin_keep(engine, batch, i, &pin);
    }
    access_do(engine, ACCESS_LIMIT, limit_heard);
    /* A partner that no person has accepted may receive only limited labels. Send these limits to the sibling nodes before the
       pins, so that no sibling has a pin without its limit. */
    for (size_t i = 0; i < engine->name_count; i++) limit_note(engine, &engine->names[i]);
    /* Removals go first, so that a name is free at the siblings when other keys get it. */
    for (size_t i = 0; (i = dialogue_next(engine, &dialogue_pins, i, NULL, 0, &pin)) != SIZE_MAX; i++) {
        if (memcmp(pin.agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0 || name_of(engine, pin.agency_id)) continue;
        enum err err = trust_removal_note(engine->settings.dir, pin.agency_id);
        if (err != OK) engine_notice(engine, "the removal of a partner cannot be noted in the trust folder: %s", err_text(err));
        if (!pin.pinned) continue;
        pin.pinned = false;
        pin.card = bytes_of(NULL, 0);
        noted = true;
        (void)pin_change(engine, batch, i, &pin);
    }
    for (size_t i = 0; i < engine->name_count; i++) noted = pinned_note(engine, batch, &engine->names[i], first) || noted;
    origins_asked_end(engine, ACCESS_PIN);
    if (noted)
        store_commit(engine->store, batch, 0);
    else
        store_batch_free(batch);
}
