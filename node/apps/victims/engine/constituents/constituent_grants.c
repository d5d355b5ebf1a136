#include "node/apps/victims/engine/constituents/constituent_grants.h"

#include "gossip/codec/pack.h"
#include "node/apps/victims/engine/routing/route_grants.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/formats/affected/constituent.h"

#include <stdio.h>

static struct constituent row_of(struct bytes text) {
    struct constituent row;
    return constituent_decode(&row, text) ? row : (struct constituent){0};
}

bool constituent_grant_good(struct bytes key, struct bytes text) {
    const uint64_t id = row_of(text).id;
    return key.size == CONSTITUENT_KEY_BYTES && (text.size == 0 || (id != 0 && id == get_be64(key.data)));
}

bool constituent_grant_drops(struct bytes before, struct bytes after) {
    SCOPED struct buf gone = {0};
    route_lines_without(&gone, row_of(before).claims, row_of(after).claims);
    return gone.size > 0 || gone.failed;
}

void constituent_grant_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key) {
    struct access_line line;
    const struct bytes name = access_said(engine, ACCESS_CONSTITUENT, key, &line) ? row_of(line.text).name : bytes_of(NULL, 0);
    constituent_id_text(out, get_be64(key.data));
    if (name.size > 0) snprintf(out, ORIGIN_NAME_BYTES, "%.*s", (int)name.size, (const char *)name.data);
    pack_utf8_mend(out);
}

void constituent_grant_take_back(struct buf *out, const struct grant_change *change, struct bytes now) {
    const struct constituent before = row_of(change->before), after = row_of(change->after);
    struct constituent row = row_of(now);
    SCOPED struct buf claims = {0}, contact = {0};
    if (row.id == 0 || (before.id == 0 && after.id != 0)) return;
    route_grant_take_back(&claims, &(struct grant_change){.before = before.claims, .after = after.claims}, row.claims);
    route_grant_take_back(&contact, &(struct grant_change){.before = before.contact, .after = after.contact}, row.contact);
    row.claims = bytes_of_buf(&claims);
    row.contact = bytes_of_buf(&contact);
    out->failed |= claims.failed || contact.failed || constituent_write(out, &row) != OK;
}

void constituent_grant_describe(struct buf *out, const struct engine *, struct bytes, struct bytes text) {
    const struct constituent row = row_of(text);
    buf_put_format(out, "%.*s: findings about", (int)row.name.size, row.name.size > 0 ? (const char *)row.name.data : "");
    route_lines_describe(out, row.claims);
    if (row.contact.size > 0) buf_put_text(out, "; contact ");
    constituent_contact_text(out, row.contact);
}
