/* Suricata: rules, one for each value, and datasets for many values (suricata.yaml, "datasets"; Suricata 6 and 7). */
#include "crypto/hash.h"
#include "node/base/hashtable.h"
#include "node/export/export.h"
#include "node/export/export_url.h"
#include "node/export/export_value.h"
#include "node/formats/values/observable.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>

/* Rule numbers: stable ones made from the value, in the upper half of the 32 bits, where nobody distributes rules. A number that is
   taken already moves on by one. */
#define SID_FIRST   0x80000000u
#define SID_SPAN    0x7fff0000u
#define CONTENT_MAX 200 /* octets of one content match */

/* Room for two rules of each value. */
static bool sids_ready(struct hashtable *sids, size_t values) { return hashtable_reserve(sids, sizeof(uint64_t), 2 * values + 2); }

/* `kind` tells apart the rules of one value. */
static uint32_t sid_of(struct hashtable *sids, const struct export_row *row, enum observable_kind kind) {
    uint8_t hash[HASH_BYTES], head[1 + PAIRED_REST_BYTES_MAX] = {(uint8_t)kind};
    if (row->pair.size > 0) memcpy(head + 1, row->pair.data, row->pair.size);
    hash_of(hash, "comity-sid", bytes_of(head, 1 + row->pair.size), row->value.value);
    uint32_t offset = get_be32(hash) % SID_SPAN;
    while (hashtable_note(sids, SID_FIRST + offset) == ERR_EXISTS) offset = (offset + 1) % SID_SPAN;
    return SID_FIRST + offset;
}

/* --- rules --- */

struct state {
    struct hashtable sids;
};

/* Inside content:"..." these stand as hexadecimal (Suricata's rule format, "content"). */
static bool content_plain(uint8_t byte) {
    return byte != '"' && byte != ';' && byte != ':' && byte != '|' && byte != '\\' && byte > ' ' && byte < 0x7f;
}

static void content_put(struct buf *out, struct bytes text) {
    for (size_t i = 0, end; i < text.size; i = end) {
        bool plain = content_plain(text.data[i]);
        for (end = i; end < text.size && content_plain(text.data[end]) == plain; end++) continue;
        if (plain) {
            buf_put(out, bytes_of(text.data + i, end - i));
            continue;
        }
        for (size_t at = i; at < end; at++) buf_put_format(out, at == i ? "|%02x" : " %02x", text.data[at]);
        buf_put_u8(out, '|');
    }
}

static inline uint8_t reference_character(uint8_t byte) {
    uint8_t letter = byte | 0x20;
    return (letter >= 'a' && letter <= 'z') || (byte >= '0' && byte <= '9') || byte == '-' ? byte : '_';
}

static void rule_end(struct buf *out, const struct export_row *row, uint32_t sid) {
    buf_put_text(out, " reference:url,comity/");
    uint8_t *at = buf_grow(out, row->id.size);
    for (size_t i = 0; at && i < row->id.size; i++) at[i] = reference_character(row->id.data[i]);
    buf_put_text(out, "; classtype:trojan-activity; sid:");
    buf_put_decimal(out, sid);
    buf_put_text(out, "; rev:1;)\n");
}

static void rule_message(struct buf *out, const struct export_row *row, const char *what) {
    buf_put_text(out, " (msg:\"Comity ");
    buf_put_text(out, what);
    buf_put_text(out, ", ");
    buf_put_text(out, tlp_name(row->tlp));
    buf_put_text(out, "\";");
}

static void domain_rules(struct buf *out, const struct export_row *row, struct hashtable *sids) {
    /* The name itself and all below it: dotprefix puts a dot in front of what is compared. */
    static const struct {
        const char *protocol, *buffer, *what;
        enum observable_kind salt; /* so that both rules have numbers of their own */
    } rules[] = {{"dns", "dns.query", "a name in a DNS question", OBSERVABLE_DOMAIN},
                 {"tls", "tls.sni", "a name in a TLS handshake", OBSERVABLE_TEXT}};
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++) {
        buf_put_text(out, "alert ");
        buf_put_text(out, rules[i].protocol);
        buf_put_text(out, " $HOME_NET any -> any any");
        rule_message(out, row, rules[i].what);
        buf_put_text(out, " ");
        buf_put_text(out, rules[i].buffer);
        buf_put_text(out, "; dotprefix; content:\".");
        buf_put(out, row->value.value); /* letters, digits, '-', '_' and dots: export_value.h */
        buf_put_text(out, "\"; nocase; endswith;");
        rule_end(out, row, sid_of(sids, row, rules[i].salt));
    }
}

/* The buffer begins with this text; `whole`: and holds nothing else. */
static void buffer_match(struct buf *out, const char *buffer, struct bytes text, bool whole, bool any_case) {
    buf_put_text(out, buffer);
    for (size_t at = 0; at < text.size; at += CONTENT_MAX) {
        size_t size = text.size - at < CONTENT_MAX ? text.size - at : CONTENT_MAX;
        buf_put_text(out, " content:\"");
        content_put(out, bytes_of(text.data + at, size));
        buf_put_text(out, at > 0 ? "\"; distance:0; within:" : whole && size == text.size ? "\";" : "\"; startswith;");
        if (at > 0) buf_put_decimal(out, size);
        if (at > 0) buf_put_text(out, ";");
        if (any_case) buf_put_text(out, " nocase;");
    }
    if (!whole) return;
    buf_put_text(out, " bsize:");
    buf_put_decimal(out, text.size);
    buf_put_text(out, ";");
}

/* http.host has no port, and http.host.raw is the header as it was sent. A port that is not the usual one has to stand there; of
   the usual one, which may, the size bounds what does. */
static void host_match(struct buf *out, const struct export_url *url) {
    struct bytes host = url->form.host;
    char port[16] = "";
    bool name = url->form.port == 0 && url->form.host.data[0] != '[';
    if (url->form.port != 0) snprintf(port, sizeof port, ":%u", url->form.port);
    if (name) buffer_match(out, " http.host;", host, true, false);
    buf_put_text(out, " http.host.raw;");
    if (!name) { /* here http.host has letters as they were sent */
        buf_put_text(out, " content:\"");
        content_put(out, host);
        content_put(out, bytes_of_text(port));
        buf_put_text(out, "\"; startswith; nocase;");
    }
    buf_put_text(out, url->form.port != 0 ? " bsize:" : " bsize:<");
    buf_put_decimal(out, host.size + (url->form.port != 0 ? strlen(port) : url->secure ? sizeof ":443" : sizeof ":80"));
    buf_put_text(out, ";");
}

/* A path stands for all that is asked for by it: with a query, and below it. The root alone, and a query, stand for themselves.
   http.uri has its escapes undone; where that depends on how Suricata is set up, the request is compared as it was sent,
   and then in any case, for a client sends %2f or %2F as the link has it. */
static enum export_reason url_rule(struct buf *out, const struct export_row *row, struct hashtable *sids) {
    struct export_url url;
    enum export_reason reason = export_url_read(&url, row->value.value);
    if (reason == EXPORT_FITS && url.form.host.size > CONTENT_MAX) reason = EXPORT_NAME;
    if (reason != EXPORT_FITS) return reason;
    bool whole = url.form.request.size == 1 || memchr(url.form.request.data, '?', url.form.request.size);
    buf_put_text(out, "alert http $HOME_NET any -> any any");
    rule_message(out, row, "a URL");
    host_match(out, &url);
    if (url.steady)
        buffer_match(out, " http.uri;", bytes_of(url.decoded, url.decoded_size), whole, false);
    else
        buffer_match(out, " http.uri.raw;", url.form.request, whole,
                     memchr(url.form.request.data, '%', url.form.request.size) != NULL);
    rule_end(out, row, sid_of(sids, row, row->value.kind));
    return EXPORT_FITS;
}

/* Suricata computes only the SHA-1 of a certificate. */
static bool fingerprint_taken(enum tlsprint print, enum observable_kind kind) {
    return tlsprint_kind(print)->suricata && (print != TLSPRINT_CERTIFICATE || kind == OBSERVABLE_SHA1);
}

/* A rule switches the computing of JA3 and JA4 on, unless suricata.yaml says no. A client may be on either side of the network's
   edge. */
static void fingerprint_rule(struct buf *out, const struct export_row *row, struct hashtable *sids) {
    const struct tlsprint_kind *kind = tlsprint_kind(row->print);
    const struct bytes value = row->value.value;
    const bool quic = row->print == TLSPRINT_JA4 && value.data[0] == 'q';
    buf_put_format(out, "alert %s any any -> any any", quic ? "quic" : "tls");
    rule_message(out, row, kind->what);
    buf_put_format(out, " %s; content:\"", kind->suricata);
    if (row->print == TLSPRINT_CERTIFICATE)
        for (size_t i = 0; i < value.size; i++) buf_put_format(out, i == 0 ? "%02x" : ":%02x", value.data[i]);
    else
        export_fingerprint_put(out, row);
    buf_put_text(out, "\";");
    rule_end(out, row, sid_of(sids, row, row->value.kind));
}

/* An address with its port: traffic to it, or from it. */
static void port_rule(struct buf *out, const struct export_row *row, struct hashtable *sids) {
    const bool from = paired_form_of(row->pair) == PAIRED_FROM_PORT;
    buf_put_text(out, from ? "alert ip " : "alert ip $HOME_NET any -> ");
    observable_text(out, row->value);
    buf_put_format(out, " %u%s", paired_port(row->pair), from ? " -> $HOME_NET any" : "");
    rule_message(out, row, "an address and its port");
    rule_end(out, row, sid_of(sids, row, row->value.kind));
}

/* With a port in the header, http.host keeps capitals, and takes no `nocase`. */
static void name_match(struct buf *out, struct bytes name, bool http, unsigned port) {
    char suffix[16] = "";
    if (http && port != 80) snprintf(suffix, sizeof suffix, ":%u", port);
    buf_put_format(out, " %s; content:\"", !http ? "tls.sni" : suffix[0] ? "http.host.raw" : "http.host");
    buf_put(out, name);
    content_put(out, bytes_of_text(suffix));
    buf_put_format(out, "\";%s bsize:%zu;", http && !suffix[0] ? "" : " nocase;", name.size + strlen(suffix));
}

/* Exactly this name, asked for at its port or its address. A DNS question shows neither. */
static void server_rules(struct buf *out, const struct export_row *row, struct hashtable *sids) {
    const bool port = paired_form_of(row->pair) == PAIRED_NAME_PORT;
    for (int http = 0; http < 2; http++) {
        buf_put_format(out, "alert %s $HOME_NET any -> ", http ? "http" : "tls");
        if (port) buf_put_format(out, "any %u", paired_port(row->pair));
        if (!port) observable_text(out, paired_address(row->pair));
        if (!port) buf_put_text(out, " any");
        rule_message(out, row, port ? "a name and its port" : "a name and its address");
        name_match(out, row->value.value, http, port ? paired_port(row->pair) : 80);
        rule_end(out, row, sid_of(sids, row, http ? OBSERVABLE_URL : OBSERVABLE_TEXT));
    }
}

/* tcp://HOST:PORT and its like get the rules of HOST:PORT. False: the URL is none of these. */
static bool server_url_rules(struct buf *out, const struct export_row *row, struct hashtable *sids) {
    struct url_comparable url;
    if (!url_comparable(&url, row->value.value) || !url.server || url.port == 0 || export_value_judge(url.site) != EXPORT_FITS)
        return false;
    const bool named = url.site.kind == OBSERVABLE_DOMAIN;
    const uint8_t pair[] = {named ? PAIRED_NAME_PORT : PAIRED_TO_PORT, (uint8_t)(url.port >> 8), (uint8_t)url.port};
    struct export_row server = *row;
    server.value = url.site;
    server.pair = bytes_of(pair, sizeof pair);
    (named ? server_rules : port_rule)(out, &server, sids);
    return true;
}

static void rules_row(struct export *work, const struct export_row *row) {
    struct state *state = export_state(work, sizeof *state);
    struct buf *out = export_out(work);
    if (!state) return;
    if (!sids_ready(&state->sids, export_row_count(work))) {
        out->failed = out->memory_failed = true;
        return;
    }
    if (row->pair.size > 0) {
        (row->value.kind == OBSERVABLE_DOMAIN ? server_rules : port_rule)(out, row, &state->sids);
    } else if (row->print != TLSPRINT_NONE) {
        fingerprint_rule(out, row, &state->sids);
    } else if (row->value.kind == OBSERVABLE_DOMAIN) {
        domain_rules(out, row, &state->sids);
    } else if (row->value.kind == OBSERVABLE_URL) {
        enum export_reason reason = server_url_rules(out, row, &state->sids) ? EXPORT_FITS : url_rule(out, row, &state->sids);
        if (reason != EXPORT_FITS) export_leave_out(work, reason, row->id);
    } else {
        buf_put_text(out, "alert ip $HOME_NET any -> ");
        observable_text(out, row->value);
        buf_put_text(out, " any");
        rule_message(out, row, "an address");
        rule_end(out, row, sid_of(&state->sids, row, row->value.kind));
    }
}

static void rules_head(struct export *work) { buf_put_text(export_out(work), "# Suricata rules, made by comity export\n"); }

static void rules_release(void *memory) {
    struct state *state = memory;
    hashtable_free(&state->sids);
}

const struct export_format export_suricata = {
    .name = "suricata",
    .summary = "Suricata rules, one for each value",
    .kinds = EXPORT_ADDRESSES | EXPORT_KIND(OBSERVABLE_DOMAIN) | EXPORT_KIND(OBSERVABLE_URL),
    .blocking = true,
    .unique = true,
    .below = true,
    .remark = "# ",
    .takes = fingerprint_taken,
    .pairs = true,
    .head = rules_head,
    .row = rules_row,
    .release = rules_release,
};

/* --- datasets --- */

struct dataset {
    enum observable_kind kind;
    const char *file, *rule;
};
static const struct dataset datasets[] = {
    {OBSERVABLE_DOMAIN, "comity-domains.lst",
     "alert dns $HOME_NET any -> any any (msg:\"Comity: a name in a DNS question\"; dns.query; to_lowercase; "
     "dataset:isset,comity-domains,type string,load comity-domains.lst; classtype:trojan-activity; sid:4294901761; rev:1;)\n"
     "alert tls $HOME_NET any -> any any (msg:\"Comity: a name in a TLS handshake\"; tls.sni; to_lowercase; "
     "dataset:isset,comity-domains,type string,load comity-domains.lst; classtype:trojan-activity; sid:4294901762; rev:1;)\n"},
    {OBSERVABLE_MD5, "comity-md5.lst",
     "alert http any any -> any any (msg:\"Comity: a file\"; file.data; to_md5; "
     "dataset:isset,comity-md5,type md5,load comity-md5.lst; classtype:trojan-activity; sid:4294901763; rev:1;)\n"},
    {OBSERVABLE_SHA256, "comity-sha256.lst",
     "alert http any any -> any any (msg:\"Comity: a file\"; file.data; to_sha256; "
     "dataset:isset,comity-sha256,type sha256,load comity-sha256.lst; classtype:trojan-activity; sid:4294901764; rev:1;)\n"},
};

struct dataset_state {
    enum observable_kind open;
    bool made[OBSERVABLE_KIND_COUNT];
    struct hashtable sids;
    struct buf rules; /* one for each fingerprint: they are few, and a sensor that has no JA4 must load the datasets all the same */
};

static void dataset_open(struct export *work, struct dataset_state *state, enum observable_kind kind) {
    if (state->open == kind) return;
    for (size_t i = 0; i < sizeof datasets / sizeof *datasets; i++)
        if (datasets[i].kind == kind) export_file(work, datasets[i].file);
    state->open = kind;
    state->made[kind] = true;
}

static void dataset_row(struct export *work, const struct export_row *row) {
    struct dataset_state *state = export_state(work, sizeof *state);
    char text[sodium_base64_ENCODED_LEN(256, sodium_base64_VARIANT_ORIGINAL)];
    if (!state) return;
    if (row->print != TLSPRINT_NONE) {
        if (sids_ready(&state->sids, export_row_count(work)))
            fingerprint_rule(&state->rules, row, &state->sids);
        else
            state->rules.failed = true;
        return;
    }
    dataset_open(work, state, row->value.kind);
    if (row->value.kind == OBSERVABLE_DOMAIN) {
        /* Strings of a dataset stand in base64; a name has at most 253 octets. */
        sodium_bin2base64(text, sizeof text, row->value.value.data, row->value.value.size, sodium_base64_VARIANT_ORIGINAL);
        buf_put_text(export_out(work), text);
    } else {
        observable_text(export_out(work), row->value);
    }
    buf_put_u8(export_out(work), '\n');
}

/* The rules are written last, so the datasets that they load already exist. Kinds without values get an empty file, so that the
   rules load. */
static void dataset_tail(struct export *work) {
    struct dataset_state *state = export_state(work, sizeof *state);
    if (!state) return;
    for (size_t i = 0; i < sizeof datasets / sizeof *datasets; i++)
        if (!state->made[datasets[i].kind]) dataset_open(work, state, datasets[i].kind);
    export_file(work, "comity.rules");
    for (size_t i = 0; i < sizeof datasets / sizeof *datasets; i++) buf_put_text(export_out(work), datasets[i].rule);
    buf_put(export_out(work), bytes_of_buf(&state->rules));
    export_out(work)->failed |= state->rules.failed;
}

static void dataset_release(void *memory) {
    struct dataset_state *state = memory;
    hashtable_free(&state->sids);
    buf_free(&state->rules);
}

const struct export_format export_suricata_datasets = {
    .name = "suricata-datasets",
    .summary = "Suricata datasets with their rules, for many values",
    .kinds = EXPORT_KIND(OBSERVABLE_DOMAIN) | EXPORT_KIND(OBSERVABLE_MD5) | EXPORT_KIND(OBSERVABLE_SHA256),
    .blocking = true,
    .unique = true,
    .folder = true,
    .takes = fingerprint_taken,
    .row = dataset_row,
    .tail = dataset_tail,
    .release = dataset_release,
};
