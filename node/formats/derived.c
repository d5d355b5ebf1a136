#include "node/formats/derived.h"

#include "gossip/codec/pack.h"
#include "node/formats/text/intake_quiet.h"
#include "node/formats/markings/answers.h"
#include "node/formats/values/observable.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/stix.h"
#include "node/formats/sheets.h"
#include "node/formats/table/survey.h"
#include "node/formats/table/table.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SHOWN_BYTES 100         /* the most bytes of a value that a refusal's message shows */
#define HEAD_BYTES  (80 * 1024) /* bytes of the input that are enough to detect its format and a table's layout */

void derived_free(struct derived *derived) {
    intake_free(derived->intake);
    strictest_free(&derived->strictest);
    buf_free(&derived->packed);
    *derived = (struct derived){0};
}

/* --- the extra pass over the input --- */

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct derived *derived = context;
    (void)place;
    if (derived->probe && intake_format(derived->probe) == INTAKE_MISP) return ERR_EXISTS; /* the probe has its answer */
    enum err err = strictest_note(&derived->strictest, item, derived->values);
    if (err == ERR_LIMIT) derived->full = true;
    return err;
}

static struct intake *reader_new(struct derived *derived, void (*layout)(void *context, const struct table *table)) {
    struct intake_options options = {.format = derived->options.format,
                                     .now_ms = derived->options.now_ms,
                                     .tlp = derived->options.tlp,
                                     .object_bytes_max = derived->options.object_bytes_max,
                                     .answers = derived->options.answers,
                                     .source = derived->options.source,
                                     .columns = derived->options.columns,
                                     .survey = derived->options.survey,
                                     .budget = derived->options.budget,
                                     .context = derived,
                                     .accept = on_accept,
                                     .refuse = intake_refusal_pass,
                                     .layout = layout};
    memcpy(options.agency_id, derived->options.agency_id, sizeof options.agency_id);
    return intake_new(&options);
}

/* Notes whether the table lacks a column for labels. Such a table can have labels only in its comments, like a plain list of
   values. */
static void on_layout(void *context, const struct table *table) {
    struct derived *derived = context;
    derived->unlabelled = !table->json && !table->refused; /* a nested label has too many forms */
    for (size_t i = 0; i < table->count; i++) {
        enum column_use use = table->columns[i].column.use;
        if (use == COLUMN_MARKING || use == COLUMN_LABELS) derived->unlabelled = false;
    }
}

/* Detects the input's format from its first bytes, in the same way as the later conversion into objects will. */
static enum err format_find(struct derived *derived, struct bytes head) {
    if (sheets_likely(head)) { /* each sheet has a format of its own */
        derived->sheets = true;
        return OK;
    }
    if (derived->options.survey && derived->options.survey->format == INTAKE_LIST) {
        derived->options.format = INTAKE_LIST;
        return OK;
    }
    struct intake *probe = derived->probe = reader_new(derived, on_layout);
    if (!probe) return ERR_MEMORY;
    if (head.size > HEAD_BYTES) head.size = HEAD_BYTES;
    enum err err = intake_feed(probe, head);
    if (err == OK && intake_format(probe) == INTAKE_AUTO) err = intake_finish(probe);
    if (intake_format(probe) != INTAKE_AUTO) derived->options.format = intake_format(probe);
    intake_free(probe);
    derived->probe = NULL;
    strictest_free(&derived->strictest);
    return err == ERR_MEMORY ? err : OK; /* ignore errors in the input here: they are reported later, when the input is published */
}

enum err derived_begin(struct derived *derived, const struct intake_options *options, struct bytes head) {
    strictest_free(&derived->strictest);
    intake_free(derived->intake);
    derived->intake = NULL;
    derived->options = *options;
    derived->prescan = (struct prescan){0};
    derived->active = derived->values = derived->full = derived->put_off = derived->unlabelled = derived->sheets = false;
    derived->bare = false;
    randombytes_buf(derived->strictest.key, sizeof derived->strictest.key);
    return format_find(derived, head);
}

bool derived_wants_prescan(const struct derived *derived) {
    if (derived->sheets) return false;
    return derived->options.format == INTAKE_STIX || derived->options.format == INTAKE_LIST ||
           (derived->options.format == INTAKE_CSV && derived->unlabelled);
}

size_t derived_prescan(struct derived *derived, struct bytes window, bool last) {
    return prescan_feed(&derived->prescan, window, last);
}

static bool answered(const struct answers *answers) { return answers && answers->count > 0; }

/* The quick scan for labels (prescan.h) is not enough for tables and MISP events, whose labels have too many forms. Nor is it
   enough if the operator has defined markings, which can be any text. The whole input is then parsed before it is published. */
bool derived_wants_full_pass(struct derived *derived) {
    enum intake_format format = derived->options.format;
    derived->values = !derived_wants_prescan(derived) || answered(derived->options.answers) ||
                      prescan_mixed(&derived->prescan, derived->options.tlp);
    derived->active = derived->values || (format == INTAKE_STIX && derived->prescan.refers);
    return derived->active;
}

bool derived_put_off(struct derived *derived) { return derived->put_off = !derived->values; }

enum err derived_feed(struct derived *derived, struct bytes chunk) {
    if (!derived->intake && !(derived->intake = reader_new(derived, NULL))) return ERR_MEMORY;
    return intake_feed(derived->intake, chunk);
}

enum err derived_finish(struct derived *derived) {
    enum err err = derived->intake ? intake_finish(derived->intake) : OK;
    intake_free(derived->intake);
    derived->intake = NULL;
    derived->put_off = false;
    return err;
}

/* --- what containers hand on --- */

static enum err on_container(void *context, const struct item *item, const struct intake_place *place) {
    struct derived *derived = context;
    (void)place;
    if (item->tlp != TLP_NONE || item->marks.size > 0) derived->bare = false;
    return OK;
}

/* A container that is refused still hands its marking on. */
static void on_container_refused(void *context, const struct intake_place *place, const char *id, const char *reason) {
    struct derived *derived = context;
    (void)place;
    (void)id;
    (void)reason;
    derived->bare = false;
}

void derived_containers_look(struct derived *derived, struct intake_input input) {
    const struct intake_options options = {.now_ms = derived->options.now_ms,
                                           .object_bytes_max = derived->options.object_bytes_max,
                                           .context = derived,
                                           .accept = on_container,
                                           .refuse = on_container_refused};
    if (derived->options.format != INTAKE_STIX || derived->prescan.labels != 0 || derived->values) return;
    uint8_t *piece = malloc(HEAD_BYTES);
    struct stix *stix = stix_new(&options, 0);
    derived->bare = piece && stix;
    if (stix) stix_containers_only(stix);
    ssize_t got = 1;
    for (uint64_t at = 0; derived->bare && got > 0; at += (uint64_t)got) {
        got = input.read_at(input.context, at, piece, HEAD_BYTES);
        const enum err err = got < 0 ? ERR_IO : got > 0 ? stix_feed(stix, bytes_of(piece, (size_t)got)) : stix_finish(stix);
        if (err != OK) derived->bare = false; /* publishing reports it */
    }
    stix_free(stix);
    free(piece);
}

bool derived_containers(const struct derived *derived) {
    if (derived->bare || derived->options.format == INTAKE_LIST) return false;
    return !derived_wants_prescan(derived) || derived->prescan.refers;
}

/* --- checking one object --- */

/* The references to other objects that were found in the object that is being checked. */
struct found {
    struct derived *derived;
    const struct item *item;
    uint32_t count;
    /* if the object being checked refers to objects with a stricter label than its own: the label of the first of them; otherwise
       TLP_NONE */
    enum tlp stricter;
    char id[ITEM_ID_BYTES_MAX + 1];
};

static void on_reference(void *context, struct bytes id, enum reference_kind kind) {
    struct found *found = context;
    if (kind == REFERENCE_OTHER) return;
    enum tlp tlp = strictest_id(&found->derived->strictest, id);
    if (id.size > ITEM_ID_BYTES_MAX || bytes_equal(id, found->item->id)) return;
    if (tlp > found->item->tlp && found->stricter == TLP_NONE) {
        found->stricter = tlp;
        memcpy(found->id, id.data, id.size);
        found->id[id.size] = 0;
    }
    if (kind == REFERENCE_CREATOR || found->count == REFERENCES_MAX) return;
    (void)reference_write(&found->derived->packed, &(struct reference){id, tlp != TLP_NONE});
    found->count++;
}

static const char *reference_refuses(struct found *found, char *reason) {
    if (found->stricter == TLP_NONE) return NULL;
    snprintf(reason, DERIVED_REASON_BYTES,
             "it refers to %s, which this input marks %s: give both the same label, or leave the reference out", found->id,
             tlp_name(found->stricter));
    return DERIVED_REFERENCE;
}

static const char *value_refuses(const struct derived *derived, const struct item *item, char *reason) {
    for (size_t i = 0; derived->values && i < item->observable_count; i++) {
        enum tlp tlp = strictest_value(&derived->strictest, item->observables[i]);
        struct buf text = {0};
        if (tlp <= item->tlp) continue;
        observable_text(&text, item->observables[i]);
        snprintf(
            reason, DERIVED_REASON_BYTES, "it mentions %.*s, which another object of this input marks %s: give both the same label",
            (int)(text.size < SHOWN_BYTES ? text.size : SHOWN_BYTES), text.size > 0 ? (const char *)text.data : "", tlp_name(tlp));
        buf_free(&text);
        return DERIVED_VALUE;
    }
    return NULL;
}

const char *derived_refuses(struct derived *derived, const struct item *item, const struct intake_place *place, struct buf *out,
                            char reason[static DERIVED_REASON_BYTES]) {
    struct found found = {.derived = derived, .item = item};
    if (!derived->active || item->tlp == TLP_NONE) return NULL;
    const char *rule = value_refuses(derived, item, reason);
    buf_clear(&derived->packed);
    if (!rule && place->listed) references_list_each(place->references, on_reference, &found);
    if (!rule && (place->listed || references_each(item->text, on_reference, &found) == OK)) {
        rule = reference_refuses(&found, reason);
        if (!rule && found.count > 0) {
            pack_write_array(out, found.count);
            buf_put(out, bytes_of_buf(&derived->packed));
        }
    }
    if (derived->packed.failed) out->failed = out->memory_failed = true;
    return rule;
}
