#include "node/engine/publish/stricter.h"

#include "node/control/items_body.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/publish/origin.h"
#include "node/formats/derived.h"
#include "node/formats/values/observable.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/properties.h"
#include "node/formats/values/scoid.h"
#include "node/formats/values/search_key.h"
#include "node/formats/values/stixid.h"
#include "node/engine/objects/versions.h"
#include "node/engine/ownlog/publisher.h"
#include "node/engine/objects/value_labels.h"
#include "node/engine/objects/valueids.h"
#include "node/engine/publish/sender.h"

#include <stdio.h>
#include <string.h>

#define HITS_MAX    256
#define SHOWN_BYTES 100 /* most bytes of a value that a refusal quotes */

/* Details of a stored object with a stricter label, for the text of a refusal. */
struct strict {
    enum tlp tlp;
    bool own; /* the object is this agency's own */
    char id[ITEM_ID_BYTES_MAX + 1];
    char author[TRUST_NAME_BYTES_MAX + 1];
};

/* The state of the check whether one item reveals something that is stored under a stricter label. */
struct look {
    struct engine *engine;
    struct publication *publication;
    const struct item *item;
    /* the item being published was generated from a value in a plain list, so its versions are not separate objects with labels of
       their own */
    bool listed;
    unsigned above; /* labels stricter than the item's that the user may read, as bits of enum tlp */
    char *reason;
    bool early; /* CONTROL_ITEM_EARLY */
};

/* --- stored objects --- */

static bool held_known(const struct engine *engine) {
    return value_labels_of(engine)->before <= 1 || (engine->ids.once && engine->ids_at >= engine->ids_end);
}

/* Returns the labels (as bits of enum tlp) that are stricter than the item's label, occur on stored objects, and may be read by the
   publishing user. */
static unsigned labels_above(const struct engine *engine, const struct publication *publication, const struct item *item) {
    unsigned above = publication->user.labels & ~((2u << item->tlp) - 1);
    return held_known(engine) ? above & value_labels_of(engine)->labels : above;
}

/* Is the stored object's stricter label a reason to refuse the item? Not if a later version replaced it, if it belongs to a public
   catalogue, or if it is this agency's earlier version of the item itself: an author may change the label. */
static bool counts(const struct look *look, const struct object_view *view, struct strict *out) {
    struct engine *engine = look->engine;
    if ((look->above >> view->item.tlp & 1) == 0 || origin_catalogue(engine, &view->item)) return false;
    if (!sender_reads(engine, &look->publication->user, view)) return false;
    out->own = memcmp(view->author, engine->agency_id, AGENCY_ID_BYTES) == 0;
    if (out->own && !look->listed && bytes_equal(view->item.id, look->item->id)) return false;
    out->tlp = view->item.tlp;
    snprintf(out->id, sizeof out->id, "%.*s", (int)view->item.id.size, (const char *)view->item.id.data);
    snprintf(out->author, sizeof out->author, "%s", engine_agency_name(engine, view->author));
    /* an object that a later version has replaced does not count; this is checked last, because the check may evict the page that
       `view` points into */
    return !versions_superseded(engine, view);
}

static bool value_found(const struct look *look, struct observable value, struct strict *out) {
    struct object_view view;
    static uint64_t cursors[HITS_MAX];
    struct engine *engine = look->engine;
    size_t count = store_find_value(engine->store, value, cursors, HITS_MAX);
    for (size_t i = count; i-- > 0;)
        if (object_view_at(look->engine, &view, cursors[i]) == OK && ledger_asked_tells(&view.item, value) &&
            counts(look, &view, out))
            return true;
    return false;
}

/* Is this value, in any spelling, stored under a stricter label? If so, `out` describes the object. */
static bool value_held(const struct look *look, struct observable value, struct strict *out) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    const struct observable same = search_key_for_identity(value, room);
    if (!strictest_distinctive(value)) return false;
    if (held_known(look->engine) && (value_labels_lookup(value_labels_of(look->engine), value) & look->above) == 0) return false;
    return value_found(look, value, out) || (!bytes_equal(same.value, value.value) && value_found(look, same, out));
}

static bool object_held(const struct look *look, struct bytes id, struct strict *out) {
    struct object_view view;
    static uint64_t cursors[HITS_MAX];
    size_t count = store_find_id(look->engine->store, id, cursors, HITS_MAX);
    for (size_t i = count; i-- > 0;)
        if (object_view_at(look->engine, &view, cursors[i]) == OK && bytes_equal(view.item.id, id) && counts(look, &view, out))
            return true;
    return false;
}

/* --- the user's statement of an independent source for a value --- */

static const char *policy_source(const struct policy_settings *settings, struct bytes name) {
    for (size_t i = 0; name.size > 0 && i < settings->own_sources.count; i++)
        if (bytes_equal_text(name, settings->own_sources.names[i])) return settings->own_source_texts.names[i];
    return NULL;
}

/* Has someone declared that the item's values came from a source other than the stored objects with a stricter label? The
   declaration is made on the command line or, for this token or the item's creator, in the policy file. */
static bool source_said(const struct look *look) {
    struct sender *user = &look->publication->user;
    const struct policy_settings *settings = &look->engine->policy;
    const char *text = user->own_source[0] ? user->own_source : policy_source(settings, bytes_of_text(user->who));
    uint8_t room[UUID_CHARS];
    struct bytes uuid = property_creator(look->item->text, room);
    if (!text && uuid.size > 0) {
        char creator[sizeof "identity--" + UUID_CHARS];
        snprintf(creator, sizeof creator, "identity--%.*s", (int)uuid.size, (const char *)uuid.data);
        text = policy_source(settings, bytes_of_text(creator));
    }
    if (text) user->relied = text;
    return text != NULL;
}

/* --- refusing values and references that have a stricter label --- */

static const char *value_refuse(const struct look *look, struct bytes what, const struct strict *strict) {
    bool local = look->publication->user.exit == POLICY_LOCAL;
    if (source_said(look)) return NULL;
    snprintf(look->reason, STRICTER_REASON_BYTES, "%.*s is stored here under %s (%s of %s): %s",
             (int)(what.size < SHOWN_BYTES ? what.size : SHOWN_BYTES), what.size > 0 ? (const char *)what.data : "",
             tlp_name(strict->tlp), strict->id, strict->author,
             local ? "if you have it from a source of your own, name it with --own-source TEXT"
                   : "if it comes from a source of its own, the node's operator names that under own_sources in policy.yaml");
    return DERIVED_HELD;
}

static const char *value_judge(const struct look *look, struct observable value) {
    struct strict strict;
    struct buf text = {0};
    if (!value_held(look, value, &strict)) return NULL;
    observable_text(&text, value);
    const char *rule = value_refuse(look, bytes_of_buf(&text), &strict);
    buf_free(&text);
    return rule;
}

/* Checks a reference to an observable's STIX id. The id is derived from the value, so it reveals the value even if no object with
   that id is stored. */
static const char *valueid_judge(const struct look *look, struct bytes id, bool *busy) {
    struct object_view view;
    static uint8_t copy[ITEM_VALUE_BYTES_MAX];
    uint64_t cursor;
    char made[SCOID_BYTES_MAX];
    enum err err = valueids_find(look->engine, id, &cursor);
    *busy = err == ERR_BUSY;
    if (err == ERR_BUSY || err == ERR_NOT_FOUND) return NULL;
    if (err == OK && object_view_at(look->engine, &view, cursor) != OK) {
        valueids_again(valueids_of(look->engine));
        *busy = true;
        return NULL;
    }
    for (size_t i = 0; err == OK && i < view.item.observable_count; i++) {
        struct observable value = view.item.observables[i];
        if (!scoid_of(made, value) || !bytes_equal_text(id, made)) continue;
        memcpy(copy, value.value.data, value.value.size); /* copy the value, because its page may leave the cache */
        value.value.data = copy;
        return value_judge(look, value);
    }
    if (err == OK || source_said(look)) return NULL;
    snprintf(look->reason, STRICTER_REASON_BYTES,
             "cannot determine whether %.*s stands for a value that is stored under a stricter label: %s", (int)id.size,
             (const char *)id.data, err_text(err));
    return DERIVED_HELD;
}

static const char *reference_judge(const struct look *look, struct bytes id, bool inside, bool *busy) {
    struct strict strict;
    bool value = stixid_named(id) && stixid_observable(stixid_type(id));
    if (object_held(look, id, &strict)) {
        if (value) return value_refuse(look, id, &strict);
        /* The item may refer to this agency's object with a stricter label in two cases: that object is published in the same
           input, so the label given there applies; or the user declared that the information also came from a source other than
           that object. */
        if (strict.own && !inside && look->early) {
            snprintf(look->reason, STRICTER_REASON_BYTES, "send it again when the whole input is read");
            return CONTROL_RULE_EARLY;
        }
        if (strict.own && (inside || source_said(look))) return NULL;
        snprintf(look->reason, STRICTER_REASON_BYTES, "it refers to %s of %s, which is stored here under %s: %s", strict.id,
                 strict.author, tlp_name(strict.tlp),
                 strict.own ? "publish that under this label, too, or say with --own-source TEXT why it may be named"
                            : "give it that label, or leave the reference out");
        return strict.own ? DERIVED_HELD : DERIVED_REFERENCE;
    }
    return value ? valueid_judge(look, id, busy) : NULL;
}

/* State for checking the references in an item's text, when the client sent no list of them. Each is treated as pointing outside
   the input that is being published. */
struct unlisted {
    const struct look *look;
    const char *rule;
    bool busy;
};

static void on_unlisted(void *context, struct bytes id, enum reference_kind kind) {
    struct unlisted *unlisted = context;
    if (unlisted->rule || unlisted->busy || kind != REFERENCE_PROPERTY || id.size > ITEM_ID_BYTES_MAX) return;
    if (!bytes_equal(id, unlisted->look->item->id)) unlisted->rule = reference_judge(unlisted->look, id, false, &unlisted->busy);
}

const char *stricter_refuses(struct engine *engine, struct publication *publication, const struct item *item, unsigned flags,
                             struct bytes references, char reason[static STRICTER_REASON_BYTES], bool *busy) {
    struct look look = {engine,
                        publication,
                        item,
                        flags & CONTROL_ITEM_GENERATED,
                        labels_above(engine, publication, item),
                        NULL,
                        flags & CONTROL_ITEM_EARLY};
    look.reason = reason;
    struct pack_reader reader = pack_reader_of(references);
    const char *rule = NULL;
    /* A user with limited read access must wait until the in-memory filter of stored values with their labels is built. Without the
       filter, the lookup's timing would reveal whether a value is stored. */
    *busy = publication->user.exit != POLICY_LOCAL && !held_known(engine) && versions_busy(engine);
    if (look.above == 0 || *busy) return NULL;
    for (size_t i = 0; !rule && i < item->observable_count; i++) rule = value_judge(&look, item->observables[i]);
    if (!rule && (flags & CONTROL_ITEM_UNLISTED)) {
        struct unlisted unlisted = {.look = &look};
        *busy = references_each(item->text, on_unlisted, &unlisted) == ERR_MEMORY || unlisted.busy;
        return unlisted.rule;
    }
    uint32_t count = references.size > 0 ? pack_read_array(&reader) : 0;
    struct reference reference;
    for (; !rule && !*busy && count > 0 && schema_next(&reference, reference_schema(), &reader); count--)
        rule = reference_judge(&look, reference.id, reference.inside, busy);
    return rule;
}
