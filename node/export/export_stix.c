/* STIX 2.1: a bundle, or one object a line; objects as their authors gave them, with their labels. Behind them stand the
   definitions that they refer to. Lines have only those of markings other than TLP: their readers know the rest by their ids. */
#include "node/export/export.h"
#include "node/formats/markings/conditions.h"
#include "node/formats/markings/markrefs.h"
#include "node/formats/text/uuid.h"

#define DEFINITIONS_MAX 1024 /* others than those of markdefs.h that are looked for; beyond, they are left to who reads the file */

struct definition {
    struct bytes id;
    bool written;
};

struct state {
    bool any;
    struct markrefs_seen seen;
    unsigned written; /* of markdefs.h, as objects: nodes from before published some */
    struct definition definitions[DEFINITIONS_MAX];
    size_t definition_count;
    struct export *work;
};

/* Null: there are too many. */
static struct definition *definition_of(struct state *state, struct bytes id) {
    for (size_t i = 0; i < state->definition_count; i++)
        if (bytes_equal(state->definitions[i].id, id)) return &state->definitions[i];
    if (state->definition_count == DEFINITIONS_MAX) return NULL;
    struct definition *definition = &state->definitions[state->definition_count];
    definition->id = export_keep(state->work, id);
    if (definition->id.size == id.size) state->definition_count++;
    return definition;
}

static void on_other(void *context, struct bytes id) { (void)definition_of(context, id); }

static struct state *state_of(struct export *work) {
    struct state *state = export_state(work, sizeof *state);
    if (state && !state->work) {
        state->work = work;
        state->seen = (struct markrefs_seen){.context = state, .other = on_other};
    }
    return state;
}

static void object_put(struct export *work, struct state *state, const struct answer *answer) {
    const struct item *item = &answer->item;
    const size_t known = markdefs_find(item->id);
    if (known < MARKDEFS_COUNT) {
        state->written |= 1u << known;
    } else if (bytes_equal_text(item->type, "marking-definition")) {
        struct definition *definition = definition_of(state, item->id);
        if (definition) definition->written = true;
    }
    size_t start = export_out(work)->size;
    answer_object_seen(export_out(work), answer, &state->seen);
    conditions_put(export_out(work), start, item->marks);
    const struct buf *out = export_out(work);
    if (!out->failed) state->seen.known |= markdefs_extensions_in(bytes_of(out->data + start, out->size - start));
}

/* Each definition of markdefs.h that was referred to, and did not come as an object. */
static void definitions_put(struct export *work, struct state *state, bool all, const char *before, const char *behind) {
    const unsigned wanted = markdefs_complete(state->seen.known) & ~state->written;
    for (size_t i = MARKDEFS_COUNT; i-- > 0;) {
        if (!(wanted >> i & 1) || (markdefs[i].pap == PAP_NONE && !all)) continue;
        if (state->any) buf_put_text(export_out(work), before);
        state->any = true;
        buf_put_text(export_out(work), markdefs[i].text);
        buf_put_text(export_out(work), behind);
    }
}

size_t export_definitions_missing(struct export *work, struct bytes *ids, size_t max) {
    const struct export_format *format = export_options_of(work)->format;
    struct state *state = format == &export_stix || format == &export_jsonl ? state_of(work) : NULL;
    size_t count = 0;
    for (size_t i = 0; state && i < state->definition_count && count < max; i++)
        if (!state->definitions[i].written) ids[count++] = state->definitions[i].id;
    return count;
}

/* Bundles have no author and no version: any UUID does (STIX 2.1, 8.1). Made from the moment, under a name space of our own. */
static void bundle_head(struct export *work) {
    static const uint8_t space[UUID_BYTES] = {0x6f, 0x0b, 0x6c, 0x1e, 0x52, 0x0c, 0x4b, 0x0e,
                                              0x9d, 0x51, 0x2a, 0x5c, 0x71, 0x33, 0x1d, 0x0a};
    uint8_t uuid[UUID_BYTES], moment[8];
    char text[UUID_CHARS + 1];
    put_be64(moment, export_options_of(work)->now_ms);
    uuid_v5(uuid, space, bytes_of(moment, sizeof moment));
    uuid_text(text, uuid);
    buf_put_format(export_out(work), "{\"type\":\"bundle\",\"id\":\"bundle--%s\",\"objects\":[\n", text);
}

static void bundle_object(struct export *work, const struct answer *answer) {
    struct state *state = state_of(work);
    if (!state) return;
    if (state->any) buf_put_text(export_out(work), ",\n");
    state->any = true;
    object_put(work, state, answer);
}

static void bundle_tail(struct export *work) {
    struct state *state = state_of(work);
    if (state) definitions_put(work, state, true, ",\n", "");
    buf_put_text(export_out(work), "\n]}\n");
}

const struct export_format export_stix = {
    .name = "stix",
    .dated = true,
    .summary = "one STIX 2.1 bundle, objects as their authors gave them",
    .kinds = EXPORT_ALL_KINDS,
    .head = bundle_head,
    .object = bundle_object,
    .tail = bundle_tail,
};

static void jsonl_object(struct export *work, const struct answer *answer) {
    struct state *state = state_of(work);
    if (!state) return;
    object_put(work, state, answer);
    buf_put_u8(export_out(work), '\n');
}

static void jsonl_tail(struct export *work) {
    struct state *state = state_of(work);
    if (state) definitions_put(work, state, false, "", "\n");
}

const struct export_format export_jsonl = {
    .name = "jsonl",
    .summary = "STIX objects, one per line",
    .kinds = EXPORT_ALL_KINDS,
    .object = jsonl_object,
    .tail = jsonl_tail,
};
