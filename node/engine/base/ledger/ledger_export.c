#include "node/engine/base/ledger/ledger_export.h"

#include "crypto/agency_choice.h"
#include "gossip/codec/pack.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"

void ledger_put_details(struct json_out *json, const struct disclosure_record *record) {
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&record->details));
    size_t before = json->out->size;
    if (record->details_state == DISCLOSURE_GOOD && document_json(json, &reader) == OK && pack_done(&reader) == OK) return;
    json->out->size = before;
    json->comma = false;
    json_out_null(json);
}

void ledger_export_begin(struct buf *out, const struct ledger_export *export, const struct card *own, uint64_t now_ms) {
    struct json_out json = json_out_of(out);
    SCOPED struct buf released = {0}; /* the agency's chain in the form that every release of the auditor's tool can read */
    const struct bytes chain = agency_released(&released, own->chain) ? bytes_of_buf(&released) : own->chain;
    json_out_map(&json, KEY("comity_ledger", 1u), KEY_HEX("agency", own->agency.id, AGENCY_ID_BYTES), KEY("name", own->agency.name),
                 KEY_MOMENT("exported", now_ms), KEY_TIME("since", export->since_ms),
                 export->until_ms != UINT64_MAX ? KEY_MOMENT("until", export->until_ms) : KEY_NIL("until"),
                 KEY_HEX("chain", chain.data, chain.size));
    json_out_line(&json);
}

void ledger_export_row(struct buf *out, struct ledger_export *export, uint64_t number, const struct disclosure_record *record,
                       bool withhold) {
    struct disclosure_row row;
    struct json_out json = json_out_of(out);
    bool good = record->row_state == DISCLOSURE_GOOD && disclosure_row_read(&row, bytes_of(record->row, sizeof record->row)) == OK;
    if (good && export->rows == 0 && row.time_ms < export->since_ms) return;
    bool told = good && row.time_ms >= export->since_ms && row.time_ms < export->until_ms &&
                record->details_state == DISCLOSURE_GOOD && !disclosure_unsalted(record);
    const bool withheld = told && withhold;
    told &= !withheld;
    json_out_object(&json);
    json_out_keys(&json, KEY("number", number),
                  record->row_state == DISCLOSURE_GOOD ? KEY_HEX("row", record->row, sizeof record->row) : KEY_NIL("row"));
    if (good) json_out_keys(&json, KEY("kind", disclosure_kind_name(row.kind)), KEY_MOMENT("time", row.time_ms));
    json_out_keys(&json, told ? KEY_HEX("salt", record->salt, sizeof record->salt) : KEY_NIL("salt"),
                  told ? KEY_HEX("packed", record->details.data, record->details.size) : KEY_NIL("packed"));
    json_out_key(&json, "details");
    if (told)
        ledger_put_details(&json, record);
    else
        json_out_null(&json);
    if (withheld) json_out_keys(&json, KEY("withheld", withheld));
    json_out_object_end(&json);
    json_out_line(&json);
    export->rows++;
    export->told += told;
}

void ledger_export_end(struct buf *out, const struct disclosure_head *head) {
    struct json_out json = json_out_of(out);
    json_out_map(&json, KEY("signed", head->number), KEY("time_ms", head->time_ms), KEY_HEX("row_hash", head->row_hash, HASH_BYTES),
                 KEY_HEX("node", head->node_id, NODE_ID_BYTES), KEY_HEX("signature", head->signature, SIGN_BYTES));
    json_out_line(&json);
}
