#include "node/apps/console/engine/dossiers/leads.h"

#include "node/engine/base/runtime/runtime.h"

#include <string.h>

#define REFERRERS_MAX 256
#define VERSIONS_MAX  64

void leads_begin(struct leads *leads, size_t most) {
    buf_clear(&leads->rows.values);
    leads->rows.count = 0;
    leads->most = most < LEADS_MAX ? most : LEADS_MAX;
}

static void lead_read(struct lead *out, struct reading *reading) {
    const struct subject *subject = &reading->subject;
    if (!reading_parse(reading)) return;
    excerpt(out->id, ITEM_ID_BYTES_MAX, subject->id);
    if (subject->class != SUBJECT_NONE) {
        out->kind = LEAD_SUBJECT;
        excerpt(out->type, ITEM_TYPE_BYTES_MAX, subject->type);
        excerpt(out->title, READING_TITLE_BYTES, subject->title);
    } else if (bytes_equal_text(subject->type, "observed-data")) {
        out->kind = LEAD_OBSERVATION;
    } else if (bytes_equal_text(subject->type, "relationship") && !reading->view.item.revoked) {
        out->kind = LEAD_RELATIONSHIP;
        excerpt(out->id, ITEM_ID_BYTES_MAX, jsontree_string(&reading->tree, subject->root, "source_ref"));
        excerpt(out->target, ITEM_ID_BYTES_MAX, jsontree_string(&reading->tree, subject->root, "target_ref"));
    }
}

static struct lead lead_at(struct leads *leads, struct reading *reading, uint64_t cursor) {
    struct lead *lead = &leads->cache[cursor % LEADS_CACHED];
    if (lead->cursor == cursor) return *lead;
    *lead = (struct lead){.cursor = cursor};
    if (reading_at(reading, cursor)) lead_read(lead, reading);
    return *lead;
}

static void row_add(struct leads *leads, const struct reading *reading, const struct lead *lead) {
    if (lead->kind != LEAD_SUBJECT || leads->rows.count == leads->most) return;
    const uint64_t mark = store_id_mark(reading->engine->store, bytes_of_text(lead->id));
    for (size_t i = 0; i < leads->rows.count; i++)
        if (leads->marks[i] == mark) return;
    leads->marks[leads->rows.count] = mark;
    document_row(&leads->rows, KEY("id", lead->id), KEY("title", lead->title), KEY("type", lead->type));
}

static void end_add(struct leads *leads, struct reading *reading, const char *id) {
    uint64_t cursors[VERSIONS_MAX];
    size_t count = reading_find(reading, (struct observable){0, bytes_of_text(id)}, cursors, VERSIONS_MAX);
    while (count-- > 0) {
        const struct lead end = lead_at(leads, reading, cursors[count]);
        row_add(leads, reading, &end);
    }
}

/* Adds the dossiers that are reached through the objects that refer to `id`. If one of those objects is an observation, it is
   returned in `observation` (may be null), so that the caller can follow it further. */
static void referrers_add(struct leads *leads, struct reading *reading, const char *id, struct lead *observation) {
    uint64_t cursors[REFERRERS_MAX];
    size_t count = reading_find(reading, reading_text(bytes_of_text(id)), cursors, REFERRERS_MAX);
    while (count-- > 0 && leads->rows.count < leads->most) {
        const struct lead lead = lead_at(leads, reading, cursors[count]);
        row_add(leads, reading, &lead);
        if (lead.kind == LEAD_OBSERVATION && observation) *observation = lead;
        if (lead.kind == LEAD_RELATIONSHIP && strcmp(lead.id, id) == 0) end_add(leads, reading, lead.target);
        if (lead.kind == LEAD_RELATIONSHIP && strcmp(lead.target, id) == 0) end_add(leads, reading, lead.id);
    }
}

void leads_add(struct leads *leads, struct reading *reading) {
    struct lead own = {0}, observation = {0};
    char id[EXCERPT_BYTES(ITEM_ID_BYTES_MAX)];
    if (leads->rows.count == leads->most) return;
    excerpt(id, ITEM_ID_BYTES_MAX, reading->view.item.id);
    lead_read(&own, reading);
    row_add(leads, reading, &own);
    referrers_add(leads, reading, id, &observation);
    if (observation.kind == LEAD_OBSERVATION) referrers_add(leads, reading, observation.id, NULL);
}
