#include "node/formats/misp/misp_type.h"

#include "node/formats/values/address.h"
#include "node/formats/misp/misp_person.h"

#include <string.h>

/* An IPv4 or IPv6 address: the value tells. */
#define ADDRESS OBSERVABLE_KIND_COUNT
/* A whole number. */
#define NUMBER (OBSERVABLE_KIND_COUNT + 1)

/* In a pattern: $1 and $2 are the parts in quotes, #1 and #2 as bare numbers, %1 and %2 the STIX type of an address. */
struct misp_type {
    const char *name;
    enum misp_use use;
    int kinds[MISP_VALUES_MAX]; /* of the parts, 0: none */
    const char *pattern;        /* or the language of a rule */
};

#define VALUE(name, kind, pattern)                                                                                                 \
    { name, MISP_USE_VALUE, {kind, 0}, pattern }
#define PAIR(name, kind, other, pattern)                                                                                           \
    { name, MISP_USE_VALUE, {kind, other}, pattern }
#define FILE_HASH(name, kind, algorithm)                                                                                           \
    VALUE(name, kind, "[file:hashes." algorithm " = $1]"),                                                                         \
        PAIR("filename|" name, OBSERVABLE_TEXT, kind, "[file:hashes." algorithm " = $2]")
/* A hash that identifies a family and not a file: with a name, both must fit. */
#define LIKE_HASH(name, algorithm)                                                                                                 \
    VALUE(name, OBSERVABLE_TEXT, "[file:hashes." algorithm " = $1]"),                                                              \
        PAIR("filename|" name, OBSERVABLE_TEXT, OBSERVABLE_TEXT, "[file:name = $1 AND file:hashes." algorithm " = $2]")
/* No STIX observable has a place for it: an object of our own in the pattern, so that it can be searched and matched as text. Its property has a name
   as STIX allows it (2.1, 11.1): a to z, 0 to 9 and "_". */
#define OWN(name, property) VALUE(name, OBSERVABLE_TEXT, "[x-misp-attribute:" property " = $1]")
#define RULE(name)                                                                                                                 \
    { name, MISP_USE_RULE, {0, 0}, name }
#define CONTEXT(name)                                                                                                              \
    { name, MISP_USE_CONTEXT, {0, 0}, NULL }
#define PERSONAL(name)                                                                                                             \
    { name, MISP_USE_PRIVATE, {0, 0}, NULL }
#define TRAFFIC(end)                                                                                                               \
    "[network-traffic:" end "_ref.type = '%1' AND network-traffic:" end "_ref.value = $1 AND network-traffic:" end "_port = #2]"

static const struct misp_type types[] = {
    VALUE("ip-dst", ADDRESS, "[%1:value = $1]"),
    VALUE("ip-src", ADDRESS, "[%1:value = $1]"),
    PAIR("ip-dst|port", ADDRESS, NUMBER, TRAFFIC("dst")),
    PAIR("ip-src|port", ADDRESS, NUMBER, TRAFFIC("src")),
    VALUE("domain", OBSERVABLE_DOMAIN, "[domain-name:value = $1]"),
    VALUE("hostname", OBSERVABLE_DOMAIN, "[domain-name:value = $1]"),
    PAIR("domain|ip", OBSERVABLE_DOMAIN, ADDRESS, "[domain-name:value = $1 AND domain-name:resolves_to_refs[*].value = $2]"),
    PAIR("hostname|port", OBSERVABLE_DOMAIN, NUMBER, "[domain-name:value = $1 AND network-traffic:dst_port = #2]"),
    VALUE("url", OBSERVABLE_URL, "[url:value = $1]"),
    VALUE("uri", OBSERVABLE_URL, "[url:value = $1]"),
    VALUE("email", OBSERVABLE_EMAIL, "[email-addr:value = $1]"),
    VALUE("email-src", OBSERVABLE_EMAIL, "[email-message:from_ref.value = $1]"),
    VALUE("email-dst", OBSERVABLE_EMAIL, "[email-message:to_refs[*].value = $1]"),
    VALUE("email-reply-to", OBSERVABLE_TEXT, "[email-message:additional_header_fields.reply_to = $1]"),
    VALUE("email-x-mailer", OBSERVABLE_TEXT, "[email-message:additional_header_fields.x_mailer = $1]"),
    VALUE("email-subject", OBSERVABLE_TEXT, "[email-message:subject = $1]"),
    VALUE("email-body", OBSERVABLE_TEXT, "[email-message:body = $1]"),
    VALUE("email-header", OBSERVABLE_TEXT, "[email-message:received_lines = $1]"),
    VALUE("email-message-id", OBSERVABLE_TEXT, "[email-message:message_id = $1]"),
    VALUE("email-attachment", OBSERVABLE_TEXT, "[email-message:body_multipart[*].body_raw_ref.name = $1]"),
    VALUE("filename", OBSERVABLE_TEXT, "[file:name = $1]"),
    FILE_HASH("md5", OBSERVABLE_MD5, "MD5"),
    FILE_HASH("sha1", OBSERVABLE_SHA1, "'SHA-1'"),
    FILE_HASH("sha256", OBSERVABLE_SHA256, "'SHA-256'"),
    FILE_HASH("sha512", OBSERVABLE_SHA512, "'SHA-512'"),
    FILE_HASH("sha224", OBSERVABLE_TEXT, "'SHA-224'"),
    FILE_HASH("sha384", OBSERVABLE_TEXT, "'SHA-384'"),
    FILE_HASH("sha512/224", OBSERVABLE_TEXT, "'SHA-512/224'"),
    FILE_HASH("sha512/256", OBSERVABLE_TEXT, "'SHA-512/256'"),
    FILE_HASH("sha3-224", OBSERVABLE_TEXT, "'SHA3-224'"),
    FILE_HASH("sha3-256", OBSERVABLE_TEXT, "'SHA3-256'"),
    FILE_HASH("sha3-384", OBSERVABLE_TEXT, "'SHA3-384'"),
    FILE_HASH("sha3-512", OBSERVABLE_TEXT, "'SHA3-512'"),
    PAIR("malware-sample", OBSERVABLE_TEXT, OBSERVABLE_MD5, "[file:hashes.MD5 = $2]"),
    LIKE_HASH("authentihash", "AUTHENTIHASH"),
    LIKE_HASH("imphash", "IMPHASH"),
    LIKE_HASH("impfuzzy", "IMPFUZZY"),
    LIKE_HASH("pehash", "PEHASH"),
    LIKE_HASH("ssdeep", "SSDEEP"),
    LIKE_HASH("tlsh", "TLSH"),
    LIKE_HASH("vhash", "VHASH"),
    VALUE("telfhash", OBSERVABLE_TEXT, "[file:hashes.TELFHASH = $1]"),
    VALUE("cdhash", OBSERVABLE_TEXT, "[file:hashes.CDHASH = $1]"),
    VALUE("mutex", OBSERVABLE_TEXT, "[mutex:name = $1]"),
    VALUE("regkey", OBSERVABLE_TEXT, "[windows-registry-key:key = $1]"),
    PAIR("regkey|value", OBSERVABLE_TEXT, OBSERVABLE_TEXT,
         "[windows-registry-key:key = $1 AND windows-registry-key:values[*].data = $2]"),
    VALUE("AS", NUMBER, "[autonomous-system:number = #1]"),
    VALUE("mac-address", OBSERVABLE_TEXT, "[mac-addr:value = $1]"),
    VALUE("user-agent", OBSERVABLE_TEXT, "[network-traffic:extensions.'http-request-ext'.request_header.'User-Agent' = $1]"),
    VALUE("x509-fingerprint-md5", OBSERVABLE_MD5, "[x509-certificate:hashes.MD5 = $1]"),
    VALUE("x509-fingerprint-sha1", OBSERVABLE_SHA1, "[x509-certificate:hashes.'SHA-1' = $1]"),
    VALUE("x509-fingerprint-sha256", OBSERVABLE_SHA256, "[x509-certificate:hashes.'SHA-256' = $1]"),
    VALUE("github-username", OBSERVABLE_TEXT, "[user-account:account_type = 'github' AND user-account:account_login = $1]"),
    OWN("aba-rtn", "aba_rtn"),
    OWN("azure-application-id", "azure_application_id"),
    OWN("bic", "bic"),
    OWN("btc", "btc"),
    OWN("chrome-extension-id", "chrome_extension_id"),
    OWN("community-id", "community_id"),
    OWN("cookie", "cookie"),
    OWN("dash", "dash"),
    OWN("dkim", "dkim"),
    OWN("dkim-signature", "dkim_signature"),
    OWN("dom-hash", "dom_hash"),
    OWN("favicon-mmh3", "favicon_mmh3"),
    OWN("filename-pattern", "filename_pattern"),
    OWN("github-repository", "github_repository"),
    OWN("hassh-md5", "hassh_md5"),
    OWN("hasshserver-md5", "hasshserver_md5"),
    OWN("ja3-fingerprint-md5", "ja3_fingerprint_md5"),
    OWN("jarm-fingerprint", "jarm_fingerprint"),
    OWN("mac-eui-64", "mac_eui_64"),
    OWN("mobile-application-id", "mobile_application_id"),
    OWN("named pipe", "named_pipe"),
    OWN("onion-address", "onion_address"),
    OWN("pdb", "pdb"),
    OWN("ssh-fingerprint", "ssh_fingerprint"),
    OWN("windows-scheduled-task", "windows_scheduled_task"),
    OWN("windows-service-displayname", "windows_service_displayname"),
    OWN("windows-service-name", "windows_service_name"),
    OWN("xmr", "xmr"),
    RULE("yara"),
    RULE("sigma"),
    RULE("snort"),
    RULE("suricata"),
    {"stix2-pattern", MISP_USE_RULE, {0, 0}, "stix"},
    CONTEXT("anonymised"),
    CONTEXT("attachment"),
    CONTEXT("boolean"),
    CONTEXT("campaign-id"),
    CONTEXT("campaign-name"),
    CONTEXT("comment"),
    CONTEXT("counter"),
    CONTEXT("cpe"),
    CONTEXT("datetime"),
    CONTEXT("float"),
    CONTEXT("hex"),
    CONTEXT("http-method"),
    CONTEXT("integer"),
    CONTEXT("link"),
    CONTEXT("malware-type"),
    CONTEXT("mime-type"),
    CONTEXT("other"),
    CONTEXT("port"),
    CONTEXT("process-state"),
    CONTEXT("size-in-bytes"),
    CONTEXT("text"),
    CONTEXT("threat-actor"),
    CONTEXT("uuid"),
    CONTEXT("vulnerability"),
    CONTEXT("weakness"),
    PERSONAL("bank-account-nr"),
    PERSONAL("bin"),
    PERSONAL("cc-number"),
    PERSONAL("country-of-residence"),
    PERSONAL("date-of-birth"),
    PERSONAL("first-name"),
    PERSONAL("frequent-flyer-number"),
    PERSONAL("full-name"),
    PERSONAL("gender"),
    PERSONAL("iban"),
    PERSONAL("identity-card-number"),
    PERSONAL("last-name"),
    PERSONAL("middle-name"),
    PERSONAL("nationality"),
    PERSONAL("passenger-name-record-locator-number"),
    PERSONAL("passport-country"),
    PERSONAL("passport-expiration"),
    PERSONAL("passport-number"),
    PERSONAL("payment-details"),
    PERSONAL("phone-number"),
    PERSONAL("place-of-birth"),
    PERSONAL("primary-residence"),
    PERSONAL("prtn"),
    PERSONAL("redress-number"),
    PERSONAL("target-email"),
    PERSONAL("target-external"),
    PERSONAL("target-location"),
    PERSONAL("target-machine"),
    PERSONAL("target-org"),
    PERSONAL("target-user"),
    PERSONAL("travel-details"),
    PERSONAL("visa-number"),
    PERSONAL("whois-registrant-email"),
    PERSONAL("whois-registrant-name"),
    PERSONAL("whois-registrant-org"),
    PERSONAL("whois-registrant-phone"),
};

const struct misp_type *misp_type_find(struct bytes name) {
    for (size_t i = 0; i < sizeof types / sizeof *types; i++)
        if (bytes_equal_text(name, types[i].name)) return &types[i];
    return NULL;
}

const struct misp_type *misp_type_identifier(struct bytes name, struct bytes relation) {
    static const struct misp_type identifiers[] = {
        [IDENTIFIER_PHONE] = OWN("phone-number", "phone_number"),
        [IDENTIFIER_IBAN] = OWN("iban", "iban"),
        [IDENTIFIER_WALLET] = OWN("wallet", "wallet_address"),
        [IDENTIFIER_PLATE] = OWN("plate", "license_plate_number"),
        [IDENTIFIER_VIN] = OWN("vin", "vin"),
        [IDENTIFIER_DOCUMENT] = OWN("identity-card-number", "identity_card_number"),
        [PERSON_PASSPORT] = OWN("passport-number", "passport_number"),
    };
    const struct misp_type *type = misp_type_find(name);
    const bool valued = type && type->use == MISP_USE_VALUE; /* btc, dash and xmr have patterns of their own */
    const enum person_field field = misp_person_field(name, valued ? bytes_of(NULL, 0) : relation);
    if (!type || type->use == MISP_USE_RULE || person_field_identifier(field) == IDENTIFIER_NONE) return NULL;
    return valued ? type : &identifiers[field];
}

enum misp_use misp_type_use(const struct misp_type *type) { return type->use; }
const char *misp_type_language(const struct misp_type *type) { return type->pattern; }

/* --- values --- */

static bool number_valid(struct bytes text) {
    if (text.size == 0 || text.size > 10) return false;
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] < '0' || text.data[i] > '9') return false;
    return text.size == 1 || text.data[0] != '0';
}

static enum err part_read(struct misp_value *out, size_t at, int kind, struct bytes text, struct arena *arena,
                          const char **reason) {
    struct observable observable;
    uint8_t address[ADDRESS_IPV6_BYTES];
    struct buf plain = {0};
    out->parts[at] = text;
    out->kinds[at] = OBSERVABLE_TEXT;
    if (kind == NUMBER) {
        *reason = "a whole number is expected";
        return number_valid(text) ? OK : ERR_SYNTAX;
    }
    if (kind == (int)OBSERVABLE_TEXT) return observable_written(&observable, OBSERVABLE_TEXT, text, arena, reason);
    text = observable_refang(text, arena);
    if (kind == (int)ADDRESS) kind = address_ipv6(address, text) ? OBSERVABLE_IPV6 : OBSERVABLE_IPV4;
    /* A value declared as a URL often has no scheme. It is then searchable as written. */
    enum err err = observable_written(&observable, (enum observable_kind)kind, text, arena, reason);
    if (err == ERR_SYNTAX && kind == OBSERVABLE_URL) err = observable_written(&observable, OBSERVABLE_TEXT, text, arena, reason);
    if (err != OK) return err;
    out->kinds[at] = observable.kind;
    observable_text(&plain, observable);
    out->parts[at] = arena_copy(arena, bytes_of_buf(&plain));
    bool lost = plain.failed || out->parts[at].size != plain.size;
    buf_free(&plain);
    return lost ? ERR_MEMORY : OK;
}

/* "AS 174" is 174. */
static struct bytes as_number(struct bytes text) {
    if (text.size > 2 && (text.data[0] | 0x20) == 'a' && (text.data[1] | 0x20) == 's')
        text = bytes_of(text.data + 2, text.size - 2);
    while (text.size > 0 && text.data[0] == ' ') text = bytes_of(text.data + 1, text.size - 1);
    return text;
}

/* Removes all white space: a hash has none, but one that was copied from a report may be wrapped. */
static struct bytes unwrapped(struct bytes hash, struct arena *arena) {
    struct buf plain = {0};
    for (size_t i = 0; i < hash.size; i++) {
        const bool no_break_space = hash.data[i] == 0xc2 && i + 1 < hash.size && hash.data[i + 1] == 0xa0;
        if (no_break_space)
            i++;
        else if (hash.data[i] > ' ')
            buf_put_u8(&plain, hash.data[i]);
    }
    if (!plain.failed && plain.size != hash.size) hash = arena_copy(arena, bytes_of_buf(&plain));
    buf_free(&plain);
    return hash;
}

/* Reads the last part of a value, which is the hash of the types that have one. */
static enum err last_read(struct misp_value *out, const struct misp_type *type, struct bytes text, struct arena *arena,
                          const char **reason) {
    const size_t at = out->count - 1;
    if (strstr(type->pattern, ":hashes.")) text = unwrapped(text, arena);
    *reason = "the value is empty";
    if (text.size == 0) return ERR_SYNTAX;
    return part_read(out, at, type->kinds[at], at == 0 && type->kinds[0] == NUMBER ? as_number(text) : text, arena, reason);
}

enum err misp_type_value(struct misp_value *out, const struct misp_type *type, struct bytes text, struct arena *arena,
                         const char **reason) {
    *out = (struct misp_value){.count = type->kinds[1] ? 2 : 1};
    *reason = "the value is empty";
    if (text.size == 0) return ERR_SYNTAX;
    for (size_t i = 0; i < text.size; i++) {
        *reason = "the value has a control character in it";
        if (text.data[i] < ' ' && text.data[i] != '\n' && text.data[i] != '\t' && text.data[i] != '\r') return ERR_SYNTAX;
    }
    if (out->count == 1) return last_read(out, type, text, arena, reason);
    /* The bar that counts is the last one: names may hold some, hashes and ports none. Registry keys hold none, their data may. */
    const uint8_t *bar = memchr(text.data, '|', text.size);
    for (const uint8_t *more = bar; more && type->kinds[1] != OBSERVABLE_TEXT;
         more = memchr(more + 1, '|', (size_t)(text.data + text.size - more - 1)))
        bar = more;
    *reason = "two values with a bar between them are expected";
    if (!bar || bar == text.data || bar + 1 == text.data + text.size) return ERR_SYNTAX;
    enum err err = part_read(out, 0, type->kinds[0], bytes_of(text.data, (size_t)(bar - text.data)), arena, reason);
    if (err != OK) return err;
    return last_read(out, type, bytes_of(bar + 1, (size_t)(text.data + text.size - bar - 1)), arena, reason);
}

/* --- STIX --- */

static void put_quoted(struct buf *out, struct bytes value) {
    buf_put_u8(out, '\'');
    for (size_t i = 0; i < value.size; i++) {
        if (value.data[i] == '\'' || value.data[i] == '\\') buf_put_u8(out, '\\');
        buf_put_u8(out, value.data[i]);
    }
    buf_put_u8(out, '\'');
}

static const char *address_type(enum observable_kind kind) { return kind == OBSERVABLE_IPV6 ? "ipv6-addr" : "ipv4-addr"; }

void misp_type_pattern(struct buf *out, const struct misp_type *type, const struct misp_value *value) {
    for (const char *at = type->pattern; *at; at++) {
        bool slot = (*at == '$' || *at == '#' || *at == '%') && (at[1] == '1' || at[1] == '2');
        if (!slot) {
            buf_put_u8(out, (uint8_t)*at);
            continue;
        }
        size_t part = (size_t)(at[1] - '1');
        if (*at == '$') put_quoted(out, value->parts[part]);
        if (*at == '#') buf_put(out, value->parts[part]);
        if (*at == '%') buf_put_text(out, address_type(value->kinds[part]));
        at++;
    }
}

struct bytes misp_type_hash(const struct misp_type *type) {
    static const char before[] = "file:hashes.";
    const char *name = type->use == MISP_USE_VALUE ? strstr(type->pattern, before) : NULL;
    if (!name) return bytes_of(NULL, 0);
    name += sizeof before - 1;
    name += *name == '\'';
    return bytes_of((const uint8_t *)name, strcspn(name, "' "));
}

const char *misp_type_name(const struct misp_type *type) { return type->name; }
