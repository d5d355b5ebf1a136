/* privacy_answers: the step of a person's search that adds the answers to the requests that it has found. Say A asks B about Anna
   Berg, and B replies "Lives at Example Street 4". The reply has neither her name nor a number, and is data about her all the same.
   An erasure takes these answers with their request (erasure/erase.c). */
#include "node/engine/law/privacy/privacy_find.h"

#include "gossip/statements/inquiry.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/request_object.h"
#include "node/formats/text/uuid.h"

#include <string.h>

#define TURN_REQUESTS 32

/* `term` is the id that all replies have, or else a text: the id of the request's copy, which notes and files refer to. */
static enum err answers_add(struct privacy_search *search, size_t request, struct observable term) {
    struct walk walk = {.engine = search->engine, .depth = term.kind == 0 ? WALK_STORED : WALK_CURRENT};
    SCOPED struct buf scratch = {0};
    uint8_t room[ITEM_ID_BYTES_MAX];
    struct object_view view;
    walk_find(&walk, term);
    while (walk_next(&walk, &view)) {
        const bool answers =
            term.kind == 0 ? bytes_equal(view.item.id, term.value) && ledger_words(&view.item, &scratch).size > 0
                           : bytes_equal(jsonpick_string(view.item.text, REQUEST_ANSWERED_KEY, room, sizeof room), term.value);
        if (!answers || !privacy_sees_object(search, &view.item, view.author)) continue;
        buf_clear(&scratch);
        search->person.memory_failed |= item_encode(&scratch, &view.item) != OK;
        struct told_held told = {.cursor = view.cursor,
                                 .seq = view.head.seq,
                                 .author = bytes_of_text(engine_agency_name(search->engine, view.author)),
                                 .arrived_ms = view.head.arrived_ms,
                                 .encoded = bytes_of_buf(&scratch)};
        memcpy(told.node_id, view.head.node_id, NODE_ID_BYTES);
        findings_answer(&search->person, request, &told);
    }
    return walk_end(&walk);
}

enum err privacy_answers_turn(struct privacy_search *search) {
    char reply[sizeof INQUIRY_STATE_TYPE "--" + UUID_CHARS] = INQUIRY_STATE_TYPE "--", room[REQUEST_OBJECT_ID_BYTES];
    enum err err = OK;
    struct item item;
    for (size_t requests = 0; err == OK && requests < TURN_REQUESTS && search->next < search->person.count; search->next++) {
        const struct subject_object *held = &search->person.held[search->next];
        if (!held->named || item_decode(&item, bytes_of_buf(&held->encoded)) != OK) continue;
        const struct bytes copy = request_object_id(room, item.id);
        if (!bytes_equal_text(item.type, INQUIRY_TYPE) || copy.size == 0) continue;
        requests++;
        memcpy(reply + strlen(INQUIRY_STATE_TYPE "--"), item.id.data + item.id.size - UUID_CHARS, UUID_CHARS);
        err = answers_add(search, search->next, (struct observable){0, bytes_of_text(reply)});
        if (err == OK) err = answers_add(search, search->next, (struct observable){OBSERVABLE_TEXT, copy});
    }
    if (search->next == search->person.count) search->step = PRIVACY_FOUND;
    return err;
}
