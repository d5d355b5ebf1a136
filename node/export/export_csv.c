/* CSV (RFC 4180): a table of the stored values, for people and programs. It does not say that a value is to be blocked. */
#include "node/export/export.h"
#include "node/formats/text/csvcell.h"
#include "node/base/moment.h"
#include "node/formats/values/observable.h"

static void csv_moment(struct buf *out, uint64_t ms) {
    char text[MOMENT_TEXT_BYTES];
    buf_put_u8(out, ',');
    if (ms == 0) return;
    moment_text(text, ms);
    buf_put_text(out, text);
}

/* Addresses and hashes never need quoting. */
static void csv_value(struct buf *out, struct observable value) {
    bool text = value.kind == OBSERVABLE_DOMAIN || value.kind == OBSERVABLE_URL || value.kind == OBSERVABLE_EMAIL ||
                value.kind == OBSERVABLE_TEXT;
    if (text)
        csvcell_put(out, value.value);
    else
        observable_text(out, value);
}

static void csv_head(struct export *work) {
    buf_put_text(export_out(work), "value,kind,label,author,id,modified,valid_until,arrived,pap,conditions_of_use\r\n");
}

static void csv_row(struct export *work, const struct export_row *row) {
    struct buf *out = export_out(work);
    csv_value(out, row->value);
    buf_put_u8(out, ',');
    buf_put_text(out, observable_kind_name(row->value.kind));
    buf_put_u8(out, ',');
    buf_put_text(out, tlp_name(row->tlp));
    buf_put_u8(out, ',');
    csvcell_put(out, row->author);
    buf_put_u8(out, ',');
    csvcell_put(out, row->id);
    csv_moment(out, row->modified_ms);
    csv_moment(out, row->valid_until_ms);
    csv_moment(out, row->arrived_ms);
    buf_put_u8(out, ',');
    if (row->pap != PAP_NONE) buf_put_text(out, pap_name(row->pap));
    buf_put_u8(out, ',');
    csvcell_put(out, row->conditions);
    buf_put_text(out, "\r\n");
}

const struct export_format export_csv = {
    .name = "csv",
    .summary = "comma-separated with a header (RFC 4180): value, kind, label, author, id, times, PAP, conditions of use",
    .kinds = EXPORT_ALL_KINDS,
    .conditions = true,
    .head = csv_head,
    .row = csv_row,
};
