/* What an erasure leaves in the ledger: who asked, and counts. The value stands there only as a commitment. */
#include "node/engine/law/erasure/erasing.h"

#include "node/engine/law/erasure/erase_holds.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_open.h"
#include "node/formats/json/document_put.h"

void erasing_record(struct erasing *erasing) {
    uint8_t salt[DISCLOSURE_SALT_BYTES], asked[DISCLOSURE_ASKED_BYTES];
    const struct client *client = erasing->client;
    bool held = false;
    const enum err err =
        erase_holds_keep(erasing->engine, erasing->candidates, erasing->candidate_count, bytes_of_buf(&erasing->ids), &held);
    if (err != OK)
        engine_notice(erasing->engine, "an erasure has left the ledger's searches: legal holds cannot be read: %s", err_text(err));
    if (err != OK || held) erasing->asked.rows = (struct schema_list){0};
    const struct schema_list numbers = erasing->asked.rows;
    SCOPED struct buf details = {0}, commitments = {0};
    struct pack_reader rows = pack_reader_of(numbers.values);
    random_bytes(&erasing->engine->random, salt, sizeof salt);
    for (size_t i = 0; i < erasing->candidate_count; i++) {
        disclosure_asked(asked, salt, (uint8_t)erasing->candidates[i].kind, erasing->candidates[i].value);
        buf_put_raw(&commitments, asked, sizeof asked);
    }
    for (uint32_t i = 0; i < numbers.count; i++) store_batch_disclosure_unsalt(erasing->batch, pack_read_uint(&rows));
    const size_t map = document_open(&details);
    document_put_bins(&details, "asked", bytes_of_buf(&commitments), sizeof asked);
    ledger_by_put(&details, &client->principal);
    document_keys(&details, KEY("others", erasing->others), KEY("own", erasing->own), KEY("pid", client->pid),
                  KEY("reason", erasing->asked.reason), KEY_IF(erasing->records > 0, KEY("records", erasing->records)),
                  KEY("rows", numbers), KEY("statuses", erasing->statuses), KEY("uid", client->uid),
                  KEY("waited", erasing->waited));
    document_close(&details, map);
    if (details.failed || commitments.failed) erasing->err = ERR_MEMORY;
    store_batch_disclosure(erasing->batch, DISCLOSURE_ERASE, engine_wall_ms(erasing->engine), salt, bytes_of_buf(&details));
    log_event(LOG_ADMIN_ACT, LOG_FIELDS(LOG_TEXT("act", "erase"), LOG_NUMBER("uid", client->uid), LOG_NUMBER("pid", client->pid)),
              "user %u: erase", (unsigned)client->uid);
}
