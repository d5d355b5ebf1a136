/* "publication linked": the conditions that a new file takes from the persons whom it is linked to. It shows no record, so it is no
   look-up that needs a reason. */
#include "node/control/requests_publications.h"
#include "node/engine/holdings/objects/personal.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"

struct deriving {
    struct bytes id;
    struct marks marks; /* its texts point into `first` */
    struct buf first;   /* the marks of the first record that is marked as personal or police data */
};

static void subject_take(struct deriving *deriving, const struct item *item) {
    struct marks subject, *marks = &deriving->marks;
    if (!bytes_equal(item->id, deriving->id) || !personal_itself(item) || marks_decode(&subject, item->marks) != OK) return;
    if (subject.retain_until_ms > marks->retain_until_ms) marks->retain_until_ms = subject.retain_until_ms;
    marks->personal |= subject.personal;
    marks->police |= subject.police;
    if (deriving->first.size > 0 || (!subject.personal && !subject.police)) return;
    buf_put(&deriving->first, item->marks);
    if (marks_decode(&subject, bytes_of_buf(&deriving->first)) != OK) return;
    marks->purposes = subject.purposes;
    marks->legal_basis = subject.legal_basis;
}

static bool on_waiting(void *deriving, const struct item *item, const struct outbox_record *record) {
    (void)record;
    subject_take(deriving, item);
    return false;
}

/* The record may have been published a moment ago, and still wait in the outbox. */
static enum err subjects_take(struct deriving *deriving, struct engine *engine) {
    struct walk walk = {.engine = engine, .depth = WALK_CURRENT};
    struct object_view view;
    uint64_t none;
    walk_find(&walk, found_id(deriving->id));
    while (walk_next(&walk, &view)) subject_take(deriving, &view.item);
    const enum err err = walk_end(&walk);
    return err == OK && outbox_has(engine, deriving->id) ? outbox_take_back(engine, NULL, on_waiting, deriving, &none) : err;
}

enum err linked_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_linked *ask = frame->record;
    struct pack_reader ids = pack_reader_of(ask->ids.values);
    struct deriving deriving = {0};
    struct buf encoded = {0}, document = {0};
    enum err err = OK;
    for (uint32_t i = 0; err == OK && i < ask->ids.count; i++) {
        deriving.id = pack_read_str(&ids);
        err = subjects_take(&deriving, engine);
    }
    if (err == OK) err = buf_result(&deriving.first);
    if (err == OK && !marks_empty(&deriving.marks)) err = marks_write(&encoded, &deriving.marks);
    if (err == OK) document_map(&document, KEY_HEX("marks", encoded.data, encoded.size));
    buf_free(&deriving.first);
    buf_free(&encoded);
    return err == OK ? server_document(client, frame->tag, &document) : err;
}
