/* What an erasure leaves in the ledger: who asked, and counts. The value stands there only as a commitment. */
#include "node/engine/law/erasure/erasing.h"

#include "node/engine/law/erasure/erase_holds.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_open.h"
#include "node/formats/json/document_put.h"

#include <sys/param.h>

#define NUMBERS_MAX 4096 /* in one row; a value that a script asks for again and again is in more looks */

/* Only the first row has the value and the counts. */
static void row_put(struct erasing *erasing, struct schema_list numbers, bool first) {
    uint8_t salt[DISCLOSURE_SALT_BYTES], asked[DISCLOSURE_ASKED_BYTES];
    const struct client *client = erasing->client;
    SCOPED struct buf details = {0}, commitments = {0};
    random_bytes(&erasing->engine->random, salt, sizeof salt);
    for (size_t i = 0; first && i < erasing->candidate_count; i++) {
        disclosure_asked(asked, salt, (uint8_t)erasing->candidates[i].kind, erasing->candidates[i].value);
        buf_put_raw(&commitments, asked, sizeof asked);
    }
    const size_t map = document_open(&details);
    document_put_bins(&details, "asked", bytes_of_buf(&commitments), sizeof asked);
    ledger_by_put(&details, &client->principal);
    document_keys(&details, KEY("others", first ? erasing->others : 0), KEY("own", first ? erasing->own : 0),
                  KEY("pid", client->pid), KEY("reason", erasing->asked.reason),
                  KEY_IF(first && erasing->records > 0, KEY("records", erasing->records)), KEY("rows", numbers),
                  KEY("statuses", first ? erasing->statuses : 0), KEY("uid", client->uid),
                  KEY("waited", first ? erasing->waited : 0));
    document_close(&details, map);
    if (details.failed || commitments.failed) erasing->err = ERR_MEMORY;
    store_batch_disclosure(erasing->batch, DISCLOSURE_ERASE, engine_wall_ms(erasing->engine), salt, bytes_of_buf(&details));
}

void erasing_record(struct erasing *erasing) {
    const struct client *client = erasing->client;
    bool held = false;
    const enum err err =
        erase_holds_keep(erasing->engine, erasing->candidates, erasing->candidate_count, bytes_of_buf(&erasing->ids), &held);
    if (err != OK)
        engine_notice(erasing->engine, "an erasure has left the ledger's searches: legal holds cannot be read: %s", err_text(err));
    if (err != OK || held) erasing->asked.rows = (struct schema_list){0};
    const struct schema_list numbers = erasing->asked.rows;
    struct pack_reader rows = pack_reader_of(numbers.values);
    for (uint32_t at = 0; at == 0 || at < numbers.count; at += NUMBERS_MAX) {
        SCOPED struct buf some = {};
        const uint32_t count = MIN(numbers.count - at, NUMBERS_MAX);
        for (uint32_t i = 0; i < count; i++) {
            const uint64_t number = pack_read_uint(&rows);
            store_batch_disclosure_unsalt(erasing->batch, number);
            pack_write_uint(&some, number);
        }
        if (some.failed) erasing->err = ERR_MEMORY;
        row_put(erasing, (struct schema_list){count, bytes_of_buf(&some)}, at == 0);
    }
    log_event(LOG_ADMIN_ACT, LOG_FIELDS(LOG_TEXT("act", "erase"), LOG_NUMBER("uid", client->uid), LOG_NUMBER("pid", client->pid)),
              "user %u: erase", (unsigned)client->uid);
}
