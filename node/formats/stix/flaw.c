#include "node/formats/stix/flaw.h"

#include "node/base/moment.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/text/date.h"

static struct bytes day_text(char room[static MOMENT_TEXT_BYTES], uint64_t ms) {
    moment_text(room, ms);
    return bytes_of(room, strlen("2027-01-31"));
}

/* A reader may follow the link, so it is of the web. */
static bool is_link(struct bytes url) {
    return url.size <= FLAW_TEXT_BYTES_MAX && (bytes_begins(url, "https://") || bytes_begins(url, "http://"));
}

static void fix_put(struct json_out *json, const struct flaw *flaw) {
    char day[MOMENT_TEXT_BYTES];
    uint8_t room[FLAW_TEXT_BYTES_MAX];
    struct bytes text = flaw->fix;
    if (text.size > sizeof room) {
        for (text.size = sizeof room - 3; text.size > 0 && (text.data[text.size] & 0xc0) == 0x80;) text.size--;
        memcpy(room, text.data, text.size);
        memset(room + text.size, '.', 3);
        text = bytes_of(room, text.size + 3);
    }
    json_out_key(json, FLAW_FIX_KEY);
    json_out_map(json, KEY_IF(text.size > 0, KEY("text", text)), KEY_IF(is_link(flaw->url), KEY("url", flaw->url)),
                 KEY_IF(flaw->patched_ms != 0, KEY("since", day_text(day, flaw->patched_ms))),
                 KEY("patch", (bool)(flaw->patch || flaw->patched_ms != 0)));
}

void flaw_members_put(struct buf *out, struct bytes cve, const struct flaw *flaw) {
    struct json_out json = {out, .comma = true};
    char day[MOMENT_TEXT_BYTES];
    json_out_keys(&json, KEY("name", cve));
    json_out_key(&json, "external_references");
    json_out_array(&json);
    json_out_map(&json, KEY("source_name", "cve"), KEY("external_id", cve));
    if (flaw->advisory.size > 0)
        json_out_map(&json, KEY("source_name", "advisory"), KEY("external_id", flaw->advisory),
                     KEY_IF(is_link(flaw->advisory_url), KEY("url", flaw->advisory_url)));
    json_out_array_end(&json);
    if (flaw->exploited_ms != 0) json_out_keys(&json, KEY(FLAW_EXPLOITED_KEY, day_text(day, flaw->exploited_ms)));
    if (flaw->fix.size > 0 || flaw->patched_ms != 0) fix_put(&json, flaw);
}

static uint64_t day_of(struct bytes text, const char *path) {
    uint8_t room[MOMENT_TEXT_BYTES];
    uint64_t ms = 0;
    const struct bytes day = jsonpick_string(text, path, room, sizeof room);
    return day.size > 0 && date_parse(&ms, day, DATE_ORDER_UNKNOWN) == DATE_GOOD ? ms : 0;
}

bool flaw_read(struct flaw_read *out, const struct item *item) {
    const struct bytes text = item->text;
    if (!bytes_equal_text(item->type, "vulnerability") || item->revoked) return false;
    memset(out->cve, 0, sizeof out->cve);
    if (cve_read((uint8_t *)out->cve, jsonpick_string(text, "name", out->rooms[0], sizeof *out->rooms)).size == 0) return false;
    out->flaw = (struct flaw){.exploited_ms = day_of(text, FLAW_EXPLOITED_KEY),
                              .patched_ms = day_of(text, FLAW_FIX_KEY ".since"),
                              .fix = jsonpick_string(text, FLAW_FIX_KEY ".text", out->rooms[0], sizeof *out->rooms),
                              .url = jsonpick_string(text, FLAW_FIX_KEY ".url", out->rooms[1], sizeof *out->rooms),
                              .patch = jsonpick_true(text, FLAW_FIX_KEY ".patch")};
    if (!is_link(out->flaw.url)) out->flaw.url.size = 0;
    out->description = jsonpick_string(text, "description", out->rooms[2], sizeof *out->rooms);
    return true;
}
