/* The quarter's anonymous table (Directive 2022/2555, Article 23(9)). It counts by one property at a time: two together, such as a
   sector and a country, could point to one victim. */
#include "node/apps/casework/engine/incidents/incident_show.h"
#include "node/apps/casework/engine/incidents/sector.h"
#include "node/apps/casework/requests.h"
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/formats/affected/constituent.h"
#include "node/formats/affected/finding.h"

#include <stdlib.h>

enum { OF_ALL, OF_SECTOR, OF_CLASS, OF_CAUSE, OF_BORDER };

struct counted {
    unsigned by;
    char value[CONSTITUENT_NAME_BYTES_MAX + 1];
    enum incident_kind kind; /* 0: it only makes its row */
};

static void count(struct buf *all, unsigned by, struct bytes value, enum incident_kind kind) {
    struct counted one = {.by = by, .kind = kind};
    text_cut_copy(one.value, sizeof one.value, value.size > 0 ? value : bytes_of_text("unknown"));
    for (char *at = one.value; *at; at++) *at = (char)ascii_lower((uint8_t)*at);
    buf_put_raw(all, &one, sizeof one);
}

static int counted_compare(const void *one, const void *other) {
    const struct counted *a = one, *b = other;
    return a->by != b->by ? (a->by < b->by ? -1 : 1) : strcmp(a->value, b->value);
}

static void incident_count(struct buf *all, const struct engine *engine, const struct course *course) {
    const struct incident *incident = &course->incident;
    const struct finding_type *type = finding_type_named(incident->type);
    count(all, OF_ALL, bytes_of_text("all"), incident->kind);
    count(all, OF_SECTOR, sector_anonymous(engine, incident), incident->kind);
    count(all, OF_CLASS, bytes_of_text(type ? type->class_name : ""), incident->kind);
    count(all, OF_CAUSE, incident->cause, incident->kind);
    count(all, OF_BORDER, bytes_of_text(incident_abroad_name(incident->abroad)), incident->kind);
}

static void table_put(struct document_rows *rows, struct buf *all) {
    static const char *const names[] = {"total", "sector", "class", "cause", "border"};
    const struct counted *list = (const void *)all->data;
    const size_t size = all->size / sizeof *list;
    qsort(all->data, size, sizeof *list, counted_compare);
    for (size_t first = 0, at = 0; first < size; first = at) {
        uint64_t sums[INCIDENT_KIND_END] = {};
        for (; at < size && counted_compare(&list[first], &list[at]) == 0; at++) sums[list[at].kind]++;
        document_row(rows, KEY("by", names[list[first].by]), KEY("value", (const char *)list[first].value),
                     KEY("significant", sums[INCIDENT_SIGNIFICANT]), KEY("incident", sums[INCIDENT_PLAIN]),
                     KEY("threat", sums[INCIDENT_THREAT]), KEY("near_miss", sums[INCIDENT_NEAR_MISS]));
    }
}

enum err incident_ask_quarter(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct bytes name = ((const struct ask_named *)frame->record)->name;
    struct document_rows rows = {};
    SCOPED struct buf all = {};
    struct course course;
    struct case_file file;
    uint64_t year, quarter;
    enum tlp limit = TLP_CLEAR;
    if (name.size != 7 || !fields_number(&year, bytes_of(name.data, 4), 9999) || year < 1970 || name.data[4] != '-' ||
        ascii_lower(name.data[5]) != 'q' || !fields_number(&quarter, bytes_of(name.data + 6, 1), 4) || quarter == 0)
        return server_refuse_as(client, ERR_FORMAT, "incident.quarter");
    char wanted[QUARTER_TEXT_BYTES];
    text_cut_copy(wanted, sizeof wanted, name);
    wanted[5] = 'Q';
    count(&all, OF_ALL, bytes_of_text("all"), 0);
    for (size_t at = 0; case_next(engine, &at, &file);) {
        if (!incident_shown(engine, client, &file) || !course_of(&course, engine, &file)) continue;
        if (bytes_equal_text(QUARTER_OF(&course), wanted)) incident_count(&all, engine, &course);
    }
    if (all.failed) return ERR_MEMORY;
    table_put(&rows, &all);
    /* Whether a label hides an incident is itself hidden, so the reply names the limit. */
    while (limit < TLP_RED && secrecy_shown(engine, &client->principal, &(struct secrecy){.tlp = limit + 1})) limit++;
    const enum err err =
        reply(client, frame, KEY_IF(limit < TLP_RED, KEY("limit", tlp_name(limit))), KEY("quarter", name), KEY("rows", &rows));
    buf_free(&rows.values);
    return err;
}
