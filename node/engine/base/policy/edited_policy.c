#include "node/engine/base/policy/edited_policy.h"

#include "crypto/units.h"
#include "node/base/dir.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/engine/base/policy/policy_gain.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>

void edited_policy_free(struct engine *engine) {
    buf_free(&edited_policy_of(engine)->text);
    policy_file_free(&edited_policy_of(engine)->settings);
}

/* Takes over `text`. */
static void text_take(struct engine *engine, struct edited_policy *edited, struct buf *text) {
    struct policy_settings *settings = text->size > 0 ? policy_text_parse(bytes_of_buf(text)) : NULL;
    buf_free(&edited->text);
    edited->text = *text;
    *text = (struct buf){0};
    if (!settings && !edited->valid) return;
    edited->valid = settings != NULL;
    edited->changed = true;
    engine->facts_changes++;
    if (!settings) return;
    policy_file_free(&edited->settings);
    edited->settings = *settings;
    free(settings);
}

const struct policy_settings *edited_policy_look(struct engine *engine) {
    struct edited_policy *edited = edited_policy_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (edited->questions != engine->counters.questions || edited->looked_ms == 0 || now_ms >= edited->looked_ms + SECOND_MS) {
        struct buf text = {0};
        edited->questions = engine->counters.questions;
        edited->looked_ms = now_ms;
        if (ledger_policy_changed(engine) && dir_read(&text, engine->settings.dir, DIR_POLICY, YAML_TREE_BYTES_MAX) != OK)
            buf_clear(&text);
        if (!bytes_equal(bytes_of_buf(&text), bytes_of_buf(&edited->text))) text_take(engine, edited, &text);
        buf_free(&text);
    }
    return edited->valid ? &edited->settings : NULL;
}
