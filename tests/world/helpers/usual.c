#include "tests/world/helpers/usual.h"

#include "node/control/bodies.h"
#include "node/control/fetch_wire.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"
#include "node/engine/base/runtime/runtime.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

bool field_named(const struct schema_field *field, const char *name) { return field->name && strcmp(field->name, name) == 0; }

void field_text_set(uint8_t *member, const struct schema_field *field, const char *word, struct buf *list) {
    const struct bytes text = bytes_of_text(word);
    struct schema_list one = {text.size > 0, {0}};
    if (!field->many) {
        memcpy(member, &text, sizeof text);
        return;
    }
    buf_clear(list);
    if (field->kind == SCHEMA_RECORD)
        (void)observable_write(list, &(struct observable){strstr(word, "--") ? 0 : OBSERVABLE_DOMAIN, text});
    else
        pack_write_str(list, text);
    one.values = one.count ? bytes_of_buf(list) : bytes_of(NULL, 0);
    memcpy(member, &one, sizeof one);
}

bool field_takes_text(const struct schema_field *field) {
    if (field->kind == SCHEMA_RECORD) return field->many && field->of == observable_schema;
    return field->rows == 0 && (field->kind == SCHEMA_STR || field->kind == SCHEMA_NAME || field->kind == SCHEMA_BIN);
}

void field_number_set(uint8_t *member, const struct schema_field *field, uint64_t number) {
    if (field->size == 1) *member = (uint8_t)number;
    if (field->size == 2) memcpy(member, &(uint16_t){(uint16_t)number}, 2);
    if (field->size == 4) memcpy(member, &(uint32_t){(uint32_t)number}, 4);
    if (field->size == 8) memcpy(member, &number, 8);
}

/* Sets a field to the value that asks for as much as the principal may have. `list` holds the values of a list. */
static void usual_set(uint8_t *member, const struct schema_field *field, const struct principal *principal,
                      const struct engine *engine, struct buf *list) {
    if (field_named(field, "exit")) {
        field_number_set(member, field, principal->role == BY_TOKEN ? POLICY_LIVE : 31 - (unsigned)__builtin_clz(principal->exits));
    } else if (field_named(field, "labels") || field_named(field, "limit")) {
        field_number_set(member, field, field_named(field, "limit") ? 1000 : FETCH_LABELS_ALL);
    } else if (field_named(field, "cause") || field_named(field, "dry_run") || field_named(field, "count") ||
               field_named(field, "by_ms") || field_named(field, "inquiry.kind") || field_named(field, "inquiry.urgency")) {
        field_number_set(member, field, 1);
    } else if (field_named(field, "to") || field_named(field, "asked") || field_named(field, "recipients") ||
               field_named(field, "reason")) {
        field_text_set(member, field, "b", list);
    } else if (field_named(field, "at.gone")) {
        /* the latest deletion's number, which a consumer learns from its first reply */
        field_number_set(member, field, tombstones_of(engine)->last);
    } else if (field_named(field, "scope")) {
        ((struct scope *)(void *)member)->any = true;
    } else if (field_named(field, "cursors")) {
        for (uint64_t cursor = 1; cursor <= 1000; cursor++) pack_write_uint(list, cursor);
        memcpy(member, &(struct schema_list){1000, bytes_of_buf(list)}, sizeof(struct schema_list));
    } else if (field->kind == SCHEMA_UINT && !field->many && field->rows == 0) {
        field_number_set(member, field, field->limits[0]);
    }
}

uint8_t *usual_record(struct usual *usual, const struct request *request, const struct principal *principal,
                      const struct engine *engine) {
    const struct schema *table = request->table();
    uint8_t *record = usual->record;
    assert(table->bytes <= sizeof usual->record && table->count <= USUAL_FIELDS_MAX);
    memset(record, 0, table->bytes);
    for (size_t i = 0; i < table->count; i++) {
        buf_clear(&usual->lists[i]);
        usual_set(record + table->fields[i].at, &table->fields[i], principal, engine, &usual->lists[i]);
    }
    if (request->type == FRAME_ASK_LISTED) field_text_set(record + table->fields->at, table->fields, "zeek", usual->lists);
    if (request->verb && table->fields->kind == SCHEMA_STR)
        field_text_set(record + table->fields->at, table->fields, request->verb, usual->lists);
    if (request->verb && table->fields->kind == SCHEMA_UINT)
        field_number_set(record + table->fields->at, table->fields, strtoull(request->verb, NULL, 10));
    return record;
}
