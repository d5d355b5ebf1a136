/* The plain formats: one value a line, pfSense's table, a hosts file, Zeek's intelligence framework. */
#include "gossip/codec/pack.h"
#include "node/export/export.h"
#include "node/export/export_url.h"
#include "node/export/export_value.h"
#include "node/formats/values/observable.h"

#include <string.h>

/* A reader of the file would take a line that starts with '#' for a comment. */
static bool remark_like(struct export *work, const struct export_row *row) {
    if (row->value.kind < OBSERVABLE_DOMAIN || row->value.value.size == 0 || row->value.value.data[0] != '#') return false;
    if (row->value.kind >= OBSERVABLE_MD5 && row->value.kind <= OBSERVABLE_SHA512) return false;
    export_leave_out(work, EXPORT_CHARACTERS, row->id);
    return true;
}

static void list_row(struct export *work, const struct export_row *row) {
    if (remark_like(work, row)) return;
    observable_text(export_out(work), row->value);
    buf_put_u8(export_out(work), '\n');
}

const struct export_format export_list = {
    .name = "list",
    .summary = "one value per line",
    .kinds = EXPORT_ALL_KINDS & ~EXPORT_KIND(OBSERVABLE_TEXT),
    .blocking = true,
    .unique = true,
    .row = list_row,
};

/* --- pfSense takes an empty file for a failed download, and goes on blocking what it had --- */

static void pfsense_head(struct export *work) { buf_put_text(export_out(work), "# URL table, made by comity export\n"); }

const struct export_format export_pfsense = {
    .name = "pfsense",
    .summary = "addresses for a URL table of pfSense",
    .kinds = EXPORT_ADDRESSES,
    .blocking = true,
    .unique = true,
    .remark = "# ",
    .head = pfsense_head,
    .row = list_row,
};

/* --- hosts --- */

static void hosts_head(struct export *work) { buf_put_text(export_out(work), "# hosts file, made by comity export\n"); }

static void hosts_row(struct export *work, const struct export_row *row) {
    buf_put_text(export_out(work), "0.0.0.0 ");
    buf_put(export_out(work), row->value.value);
    buf_put_u8(export_out(work), '\n');
}

const struct export_format export_hosts = {
    .name = "hosts",
    .summary = "a hosts file that maps names to 0.0.0.0",
    .kinds = EXPORT_KIND(OBSERVABLE_DOMAIN),
    .blocking = true,
    .unique = true,
    .remark = "# ",
    .head = hosts_head,
    .row = hosts_row,
};

/* --- Zeek intelligence framework: tab-separated, "-" for nothing --- */

static const char *zeek_type(const struct export_row *row) {
    const struct observable value = row->value;
    if (row->print != TLSPRINT_NONE) return tlsprint_kind(row->print)->zeek;
    switch (value.kind) {
    case OBSERVABLE_IPV4: return value.value.data[4] == 32 ? "Intel::ADDR" : "Intel::SUBNET";
    case OBSERVABLE_IPV6: return value.value.data[16] == 128 ? "Intel::ADDR" : "Intel::SUBNET";
    case OBSERVABLE_DOMAIN: return "Intel::DOMAIN";
    case OBSERVABLE_URL: return "Intel::URL";
    case OBSERVABLE_EMAIL: return "Intel::EMAIL";
    default: return "Intel::FILE_HASH";
    }
}

/* Intel::JA3 comes with Zeek's package ja3. */
static bool zeek_takes(enum tlsprint print, enum observable_kind kind) {
    (void)kind;
    return tlsprint_kind(print)->zeek != NULL;
}

static void zeek_head(struct export *work) {
    buf_put_text(export_out(work), "#fields\tindicator\tindicator_type\tmeta.source\tmeta.desc\n");
}

/* A tab or a line end would make a column or a row of its own. */
static void zeek_text(struct buf *out, struct bytes text) {
    for (size_t i = 0; i < text.size; i++) buf_put_u8(out, text.data[i] < ' ' || text.data[i] == 0x7f ? ' ' : text.data[i]);
}

/* As Zeek reads a field: \x and two digits stand for a byte. So do those that would end it, and what is no UTF-8. */
static void zeek_indicator(struct buf *out, struct bytes text) {
    bool utf8 = pack_utf8_valid(text);
    for (size_t i = 0; i < text.size; i++) {
        uint8_t c = text.data[i];
        if (c < ' ' || c == 0x7f || c == '\\' || (c >= 0x80 && !utf8))
            buf_put_format(out, "\\x%02x", c);
        else
            buf_put_u8(out, c);
    }
}

/* Intel::URL is what HTTP::build_url makes of a request: the host, a port other than 80, and the path with its escapes undone. */
static bool zeek_url(struct export *work, const struct export_row *row) {
    struct export_url url;
    struct buf *out = export_out(work);
    enum export_reason reason = export_url_read(&url, row->value.value);
    if (reason != EXPORT_FITS) {
        export_leave_out(work, reason, row->id);
        return false;
    }
    buf_put(out, url.form.host);
    if (url.form.port != 0 && url.form.port != 80) buf_put_format(out, ":%u", url.form.port);
    zeek_indicator(out, bytes_of(url.decoded, url.decoded_size));
    return true;
}

/* Zeek shows neither the scheme nor port 80, so https://HOST:80/ would be the host's front page. */
static enum export_reason zeek_judge(struct observable value) {
    struct url_comparable url;
    const bool read = value.kind == OBSERVABLE_URL && url_comparable(&url, value.value);
    return read && url.port == 80 && url.front ? EXPORT_PORT : EXPORT_FITS;
}

static void zeek_row(struct export *work, const struct export_row *row) {
    struct buf *out = export_out(work);
    if (remark_like(work, row)) return;
    if (row->print != TLSPRINT_NONE)
        export_fingerprint_put(out, row);
    else if (row->value.kind != OBSERVABLE_URL)
        observable_text(out, row->value);
    else if (!zeek_url(work, row))
        return;
    buf_put_format(out, "\t%s\t", zeek_type(row));
    zeek_text(out, row->author);
    buf_put_format(out, "\t%s ", tlp_name(row->tlp));
    zeek_text(out, row->id);
    buf_put_u8(out, '\n');
}

const struct export_format export_zeek = {
    .name = "zeek",
    .summary = "Zeek intelligence framework",
    .kinds = EXPORT_ALL_KINDS & ~EXPORT_KIND(OBSERVABLE_TEXT),
    .blocking = true,
    .unique = true,
    .takes = zeek_takes,
    .judge = zeek_judge,
    .head = zeek_head,
    .row = zeek_row,
};
