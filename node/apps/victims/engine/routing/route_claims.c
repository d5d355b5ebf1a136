#include "node/base/fields.h"
#include "node/engine/sharing/community/profiles.h"
#include "node/engine/base/policy/constituency.h"
#include "node/apps/victims/engine/routing/routing.h"
#include "node/formats/values/route_widths.h"

void route_claims_free(struct route_claims *claims) {
    buf_free(&claims->lines);
    buf_free(&claims->too_wide);
}

enum err route_claims_read(struct route_claims *out, const struct engine *engine, const struct group_known *known,
                           const uint8_t *agency_id) {
    struct route_table table = {0};
    struct profile profile;
    (void)profile_of(engine, known, agency_id, &profile);
    *out = (struct route_claims){.at_ms = profile.at_ms};
    enum err err = constituency_add(&table, &profile);
    if (err == OK) err = route_table_finish(&table);
    const struct route_widths widths = route_widths_of(&table);
    for (size_t i = 0; i < table.count; i++) {
        const struct route_scope *scope = &table.entries[i].scope;
        const bool wide = route_too_wide(&widths, scope);
        route_scope_text(wide ? &out->too_wide : &out->lines, scope);
        buf_put_u8(wide ? &out->too_wide : &out->lines, '\n');
    }
    route_table_free(&table);
    return err == OK && (out->lines.failed || out->too_wide.failed) ? ERR_MEMORY : err;
}

void route_claims_cover(struct buf *out, const struct route_claims *claims, struct bytes lines) {
    SCOPED struct buf changed = {0}, gone = {0};
    struct route_table table = {0};
    struct arena arena = {0};
    struct route_scope scope;
    route_lines_without(&changed, lines, bytes_of_buf(&claims->lines));
    if (changed.size > 0) out->failed |= route_table_add_lines(&table, bytes_of_buf(&claims->lines), 0) != OK;
    for (struct bytes rest = bytes_of_buf(&changed); rest.size > 0;) {
        const struct bytes line = fields_split(&rest, '\n');
        size_t at = route_scope_read(&scope, line, &arena) ? 0 : table.count;
        while (at < table.count && !route_scope_holds(&table.entries[at].scope, &scope)) at++;
        if (at < table.count) continue;
        buf_put(&gone, line);
        buf_put_u8(&gone, '\n');
    }
    route_lines_without(out, lines, bytes_of_buf(&gone));
    out->failed |= changed.failed || gone.failed;
    route_table_free(&table);
    arena_free(&arena);
}

void route_claims_waiting(struct buf *out, const struct route_claims *claims, const struct route_parts *parts,
                          const uint8_t *agency_id) {
    SCOPED struct buf held = {0};
    if (claims->lines.size == 0) return;
    route_parts_lines(&held, parts, agency_id, ROUTE_FROM_CLAIM);
    route_parts_lines(&held, parts, agency_id, ROUTE_FROM_FILE);
    route_lines_without(out, bytes_of_buf(&claims->lines), bytes_of_buf(&held));
    out->failed |= held.failed;
}

uint64_t route_claims_count(const struct engine *engine, const struct group_known *known, const struct route_parts *parts,
                            const uint8_t *agency_id) {
    struct route_claims claims;
    SCOPED struct buf lines = {0};
    if (route_claims_read(&claims, engine, known, agency_id) == OK) route_claims_waiting(&lines, &claims, parts, agency_id);
    const uint64_t count = route_lines_count(bytes_of_buf(&lines));
    route_claims_free(&claims);
    return count;
}
