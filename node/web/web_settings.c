#include "node/web/web.h"

#include "gossip/codec/schema_table.h"

/* An HTTPS listener needs a certificate and a key, so that clients can identify the server. */
static bool sound(const void *record) {
    const struct web_settings *settings = record;
    return settings->listen[0] || settings->guests[0] ? settings->certificate.size > 0 && settings->key.size > 0
                                                      : settings->metrics[0] != 0;
}

LAYOUT_WITH(web_settings, 0, sound, IS8(1), U8(log_level), CHARS32(listen), CHARS32(metrics), CHARS32(dir), FIXED32(agency_id),
            CHARS32(agency_name), BIN32(certificate), BIN32(key), BIN32(client_ca), CHARS32(url), CHARS32(guests));
