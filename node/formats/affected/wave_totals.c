#include "node/formats/affected/wave_totals.h"

#include "node/base/fields.h"
#include "node/base/moment.h"
#include "node/formats/json/document_map.h"
#include "node/formats/stix/request_object.h"

#define SMALL     5
#define BLURRED   "under 5"
#define COUNT_MAX 1000000000

static const char *const KEYS[FIGURE_COUNT] = {"organisations", "organisations_earlier", "organisations_fixed", "hosts"};

struct totals_count totals_blurred(uint64_t count) {
    return count > 0 && count < SMALL ? (struct totals_count){1, SMALL - 1} : (struct totals_count){count, count};
}

void wave_totals_id(char out[static TOTALS_ID_BYTES], const uint8_t agency_id[static AGENCY_ID_BYTES],
                    const uint8_t group_id[static HASH_BYTES], const struct problem_name *problem) {
    uint8_t ids[AGENCY_ID_BYTES + HASH_BYTES], hash[HASH_BYTES];
    memcpy(ids, agency_id, AGENCY_ID_BYTES);
    memcpy(ids + AGENCY_ID_BYTES, group_id, HASH_BYTES);
    hash_of(hash, "comity wave totals", bytes_of(ids, sizeof ids), bytes_of_text(problem->text));
    memcpy(out, TOTALS_TYPE "--", sizeof TOTALS_TYPE "--");
    request_object_uuid(out + strlen(out), hash);
}

void wave_totals_write(struct buf *out, const struct wave_totals *totals, const char *id, uint64_t created_ms,
                       uint64_t modified_ms) {
    struct json_out json = json_out_of(out);
    json_out_object(&json);
    json_out_keys(&json, KEY("type", TOTALS_TYPE), KEY("spec_version", "2.1"), KEY("id", id), KEY_MOMENT("created", created_ms),
                  KEY_MOMENT("modified", modified_ms), KEY_MOMENT("valid_until", modified_ms + TOTALS_KEPT_MS),
                  KEY("problem", (const char *)totals->problem.text), KEY_MOMENT("last_scan", totals->scan_ms));
    for (size_t i = 0; i < FIGURE_COUNT; i++) {
        const struct totals_count count = totals_blurred(totals->figures[i].most);
        json_out_key(&json, KEYS[i]);
        if (count.least == count.most)
            json_out_digits(&json, count.most);
        else
            json_out_text(&json, BLURRED);
    }
    json_out_object_end(&json);
}

bool wave_totals_read(struct wave_totals *out, const struct item *item) {
    uint8_t room[64];
    if (!totals_are(item) || item->revoked) return false;
    out->problem = problem_name_of(jsonpick_string(item->text, "problem", room, sizeof room));
    for (size_t i = 0; i < FIGURE_COUNT; i++) {
        const struct bytes text = jsonpick_string(item->text, KEYS[i], room, sizeof room);
        uint64_t count = 1;
        if (!bytes_equal_text(text, BLURRED) && !fields_number(&count, text, COUNT_MAX)) return false;
        out->figures[i] = totals_blurred(count);
    }
    return out->problem.text[0] && moment_parse(&out->scan_ms, jsonpick_string(item->text, "last_scan", room, sizeof room));
}
