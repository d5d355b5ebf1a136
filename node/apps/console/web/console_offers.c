#include "node/apps/console/web/console_offers.h"

#include "node/formats/json/document_map.h"
#include "node/formats/stix/value_kind.h"

#include <string.h>

#define OFFERS_MAX 200 /* more than anybody ticks by hand */

struct offering {
    struct json_out *json;
    char named[OFFERS_MAX][IDENTIFIER_BYTES];
    size_t named_count, count;
};

static void offer(struct offering *offering, struct bytes value, const char *kind) {
    if (offering->count++ < OFFERS_MAX) json_out_map(offering->json, KEY("value", value), KEY("kind", kind));
}

static void on_named(void *context, enum untaken_kind untaken, struct bytes text) {
    struct offering *offering = context;
    char value[IDENTIFIER_BYTES];
    const char *kind = value_kind_read(value, text);
    (void)untaken;
    if (!kind) return;
    for (size_t i = 0; i < offering->named_count; i++)
        if (strcmp(offering->named[i], value) == 0) return;
    if (offering->named_count < OFFERS_MAX) memcpy(offering->named[offering->named_count++], value, sizeof value);
    offer(offering, bytes_of_text(value), kind);
}

void console_offers_put(struct json_out *json, const struct report *report, struct bytes text) {
    struct offering offering = {.json = json};
    json_out_key(json, "offers");
    json_out_array(json);
    untaken_each(text, on_named, &offering);
    for (const struct report_row *row = report->rows; row && row < report->rows + report->count; row++) {
        struct buf value = {0};
        if (row->print != TLSPRINT_NONE) buf_put_format(&value, "%s:", tlsprint_label(row->print));
        buf_put(&value, report_value(report, row));
        offer(&offering, bytes_of_buf(&value), row->print != TLSPRINT_NONE ? "text" : observable_kind_name(row->kind));
        json->out->failed |= value.failed;
        buf_free(&value);
    }
    json_out_array_end(json);
    json_out_keys(json, KEY("offers_more", (bool)(offering.count > OFFERS_MAX)));
}
