/* Asks the engine for a proof. Its names for versions and ends are also the model's, so this stands in a file of its own. */
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/prove.h"
#include "tests/world/histories/week.h"

bool week_proved(struct engine *engine, const char *id) {
    struct object_view view;
    struct proof_facts facts;
    struct buf proof = {0};
    enum err err = object_view_newest(engine, &view, bytes_of_text(id), NULL);
    if (err == OK && !view.via) err = prove_item(engine, view.cursor, &proof, &facts); /* a share comes with its proof */
    buf_free(&proof);
    return err == OK;
}
