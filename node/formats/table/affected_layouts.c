#include "node/formats/table/affected_layouts.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/text/fold.h"

#include <ctype.h>
#include <fnmatch.h>

#define REPORT_BYTES 64

/* Lists of keys are separated by spaces. */
struct layout {
    const char *source;
    const char *needs; /* the keys that the header must have; "a|b" is either */
    const char *tells; /* a further key, unless the file has the name of one of the source's reports; may be null */
    enum affected_rows rows;
    const char *parts[AFFECTED_PARTS]; /* in the order of enum affected_part */
};

static const char SHADOWSERVER[] = "Shadowserver", N6[] = "n6", PLAIN[] = "a table";

#define PLAIN_SEEN                                                                                                                 \
    "seen timestamp timestamp_utc time_utc utc datetime date_time seen_at event_time last_seen time first_seen date_utc date "     \
    "zeitstempel zeit"
#define PLAIN_ADDRESS                                                                                                              \
    "victim_ip affected_ip infected_ip ip ip_address ip_addr ipaddress ip_adresse ipv4 ipv6 i_pv4 i_pv6 client_ip host_ip src_ip " \
    "source_ip srcip address"
#define PLAIN_NAME    "hostname host_name fqdn host rdns reverse_dns ptr src_hostname"
#define PLAIN_ACCOUNT "account email e_mail email_address mail username user_name user login"
#define PLAIN_PARTS(name)                                                                                                          \
    {                                                                                                                              \
        PLAIN_SEEN, PLAIN_ADDRESS, name, PLAIN_ACCOUNT, "src_port source_port sport srcport port", "asn as as_number src_asn",     \
            "country cc country_code geo", "type classification_type incident_type classification category"                        \
    }

/* The first that fits counts. */
static const struct layout LAYOUTS[] = {
    {"Comity",
     "seen ip port hostname account taxonomy type",
     NULL,
     AFFECTED_ALL,
     {"seen", "ip", "hostname", "account", "port", "asn", "country", "type"}},
    {SHADOWSERVER,
     "timestamp ip asn geo",
     "naics|md5",
     AFFECTED_ALL,
     {"timestamp", "ip", "http_host hostname host", "account", "port", "asn", "geo"}},
    {SHADOWSERVER,
     "timestamp ip port hostname tag asn geo region city",
     NULL,
     AFFECTED_ALL,
     {"timestamp", "ip", "hostname", NULL, "port", "asn", "geo"}},
    {SHADOWSERVER,
     "timestamp src_ip src_asn src_geo",
     "src_naics",
     AFFECTED_ALL,
     {"timestamp", "src_ip", "src_hostname", NULL, "src_port", "src_asn", "src_geo"}},
    {SHADOWSERVER,
     "timestamp http_referer_ip",
     NULL,
     AFFECTED_ALL,
     {"timestamp", "http_referer_ip", "http_referer_hostname", NULL, "http_referer_port", "http_referer_asn", "http_referer_geo"}},
    {SHADOWSERVER, "timestamp email infection public_source", NULL, AFFECTED_ALL, {"timestamp", NULL, NULL, "email username"}},
    {SHADOWSERVER,
     "timestamp website leak_site_url",
     NULL,
     AFFECTED_ALL,
     {"timestamp", NULL, "website", [AFFECTED_COUNTRY] = "geo"}},
    {"IntelMQ",
     "time_source|time_observation|feed_name|classification_taxonomy|classification_type "
     "source_ip|source_fqdn|source_account|source_url|source_network",
     NULL,
     AFFECTED_UNLESS_HOSTILE,
     {"time_source", "source_ip source_network", "source_fqdn source_reverse_dns source_url", "source_account", "source_port",
      "source_asn", "source_geolocation_cc", "classification_type"}},
    {N6,
     "time source category id|restriction|confidence|address_ip",
     NULL,
     AFFECTED_UNLESS_HOSTILE,
     {"time", "address_ip address_ipv6 ip", "fqdn url", "email username", "sport", "address_asn asn", "address_cc cc", "category"}},
};

/* In a report of DDoS targets, "src" is the control server. */
static const struct layout TARGETS = {
    SHADOWSERVER, NULL, NULL, AFFECTED_ALL, {"timestamp", "dst_ip", "dst_hostname", NULL, "dst_port", "dst_asn", "dst_geo"}};

/* Beside an address, a domain or a URL may be the one that the host has contacted. */
static const struct layout HOSTS = {PLAIN, NULL, NULL, AFFECTED_IF_SAID, PLAIN_PARTS(PLAIN_NAME)},
                           NAMES = {PLAIN, NULL, NULL, AFFECTED_IF_SAID, PLAIN_PARTS(PLAIN_NAME " domain domain_name website url")};

/* Shadowserver's reports, with the types of its report_schema. The first that fits counts. */
static const struct report {
    const char *names; /* patterns of fnmatch(3) */
    const char *type;
    const char *tells; /* keys that show the report if the file was renamed; null: its header is also another type's */
} REPORTS[] = {
    {"compromised_account", "data-leak", "email"},
    {"compromised_* ransomware_victim", "system-compromise", "malpubkey_sha256|redirect_target|leak_site_url"},
    {"*_honeypot_ddos* *_ddos_participant", "ddos", "attack|avg_pps"},
    {"*_honeypot_brute_force", "brute-force", "client_version password"},
    {"*_honeypot_*_scan", "scanner", "threat_framework|slave_id"},
    {"*_ip_spoofer", "masquerade", "routedspoof"},
    {"*_sinkhole_dns", "other", "query_type"}, /* the host is a resolver, which is not itself infected */
    {"*_sinkhole* scan_post_exploitation_framework", "infected-system", "infection ssl_cipher|http_referer"},
    {"spam_url", "spam", "url sender"},
    {"phish_url", "phishing", NULL},
    {"malware_url", "malware-distribution", "url source sha256"},
    {"sandbox_conn sandbox_url", "malware-distribution", "md5 bytes_in|user_agent"},
    {"device_id*", "undetermined", NULL},
    {"scan*_badsecrets scan*_ssl_freak scan*_ssl_poodle", "weak-crypto", "badsecret_type"},
    {"scan*_gtp scan*_msrpc", "potentially-unwanted-accessible", NULL},
    {"blocklist *_honeypot_darknet population*_http_proxy population*_isakmp population*_ntrip scan*_http scan*_imap scan*_pop3 "
     "scan*_quic scan*_smtp scan*_ssh scan*_ssl scan*_stun",
     "other", NULL},
    {"scan_* scan6_* population* special", "vulnerable-system", NULL},
};

/* n6's categories, and the types that IntelMQ adds to the taxonomy or had earlier. */
static const struct word {
    const char *word, *type;
    enum { VICTIM, CONTACTED, HOSTILE } side; /* CONTACTED: a victim, whose row has the name that it asked for */
} N6_WORDS[] = {{"amplifier", "ddos-amplifier", VICTIM},
                {"backdoor", "system-compromise", VICTIM},
                {"bots", "infected-system", CONTACTED},
                {"cnc", "c2-server", HOSTILE},
                {"deface", "unauthorised-information-modification", VICTIM},
                {"dns-query", "other", CONTACTED},
                {"dos-attacker", "ddos", HOSTILE},
                {"dos-victim", "ddos", VICTIM},
                {"flow", "other", VICTIM},
                {"flow-anomaly", "other", VICTIM},
                {"fraud", "other", HOSTILE},
                {"leak", "data-leak", VICTIM},
                {"malurl", "malware-distribution", HOSTILE},
                {"malware-action", "malware-configuration", HOSTILE},
                {"phish", "phishing", HOSTILE},
                {"proxy", "other", HOSTILE},
                {"sandbox-url", "malware-distribution", HOSTILE},
                {"scam", "phishing", HOSTILE},
                {"scanning", "scanner", HOSTILE},
                {"server-exploit", "exploit", HOSTILE},
                {"spam", "spam", HOSTILE},
                {"spam-url", "spam", HOSTILE},
                {"tor", "other", HOSTILE},
                {"vulnerable", "vulnerable-system", VICTIM},
                {"webinject", "malware-configuration", HOSTILE},
                {NULL}},
  INTELMQ_WORDS[] = {{"blacklist", "other", HOSTILE},
                     {"dga-domain", "other", HOSTILE},
                     {"malware", "other", HOSTILE},
                     {"proxy", "other", HOSTILE},
                     {"tor", "other", HOSTILE},
                     {"botnet-drone", "infected-system", VICTIM},
                     {"compromised", "system-compromise", VICTIM},
                     {"vulnerable-service", "vulnerable-system", VICTIM},
                     {NULL}};

static const char HOSTILE_TYPES[] = "spam harmful-speech violence c2-server malware-distribution malware-configuration scanner "
                                    "sniffing social-engineering ids-alert brute-force exploit copyright masquerade phishing";

const char *affected_word_text(size_t word) {
    static const char *const words[] = {"seen", "ip",    "hostname", "account", "port", "asn",  "country",
                                        "type", "clock", "reverse",  "zone",    "site", "none", "send"};
    return words[word];
}

size_t affected_word(struct bytes word) {
    size_t at = 0;
    if (bytes_equal_text(word, "domain")) return AFFECTED_NAME;
    if (bytes_equal_text(word, "time")) return AFFECTED_SEEN;
    while (at < AFFECTED_NO_WORD && !bytes_equal_text(word, affected_word_text(at))) at++;
    return at;
}

void affected_header_add(struct affected_header *header, struct bytes name) {
    if (header->count == CSV_COLUMNS_MAX) return;
    char *key = header->keys[header->count++];
    if (!fold(key, AFFECTED_KEY_BYTES, name, true)) key[0] = 0;
    for (char *space = key; (space = strchr(space, ' '));) *space = '_';
}

/* header->count if it has no such key. */
static size_t key_find(const struct affected_header *header, struct bytes key) {
    size_t at = 0;
    while (at < header->count && !((uint8_t)header->keys[at][0] == key.data[0] && bytes_equal_text(key, header->keys[at]))) at++;
    return at;
}

static bool has_all(const struct affected_header *header, const char *needs) {
    for (struct bytes rest = bytes_of_text(needs); rest.size > 0;) {
        bool has = false;
        for (struct bytes keys = fields_split(&rest, ' '); keys.size > 0 && !has;)
            has = key_find(header, fields_split(&keys, '|')) < header->count;
        if (!has) return false;
    }
    return true;
}

static bool matches(const char *patterns, const char *text) {
    char pattern[REPORT_BYTES];
    for (struct bytes rest = bytes_of_text(patterns); rest.size > 0;) {
        text_cut_copy(pattern, sizeof pattern, fields_split(&rest, ' '));
        if (fnmatch(pattern, text, 0) == 0) return true;
    }
    return false;
}

/* "scan_ssh" of "reports/2026-12-01-scan_ssh-example-asn.csv". */
static void report_name(char out[static REPORT_BYTES], const char *file) {
    static const char dated[] = "[12][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]-*";
    const char *base = !file ? "" : strrchr(file, '/') ? strrchr(file, '/') + 1 : file, *date = base;
    while (*date && !(isdigit((unsigned char)*date) && fnmatch(dated, date, 0) == 0)) date++;
    if (*date) base = date + strlen("2026-12-01-");
    text_cut_copy(out, REPORT_BYTES, bytes_of(base, strcspn(base, "-. (")));
    for (char *letter = out; *letter; letter++) *letter = (char)tolower((unsigned char)*letter);
}

static const struct report *report_named(const char *name) {
    for (size_t i = 0; name[0] && i < sizeof REPORTS / sizeof *REPORTS; i++)
        if (matches(REPORTS[i].names, name)) return &REPORTS[i];
    return NULL;
}

static const struct report *report_told(const struct affected_header *header) {
    for (size_t i = 0; i < sizeof REPORTS / sizeof *REPORTS; i++)
        if (REPORTS[i].tells && has_all(header, REPORTS[i].tells)) return &REPORTS[i];
    return NULL;
}

/* A renamed report of targets differs from that of control servers in the order of its columns only. */
static bool of_targets(const struct affected_header *header, const char *name, bool named) {
    if (!has_all(header, "src_ip dst_ip")) return false;
    if (named) return text_ends(name, "_ddos_target");
    return has_all(header, "attack") && key_find(header, bytes_of_text("dst_ip")) < key_find(header, bytes_of_text("src_ip"));
}

static void parts_find(struct affected_fit *out, const struct layout *layout, const struct affected_header *header) {
    *out = (struct affected_fit){.source = layout->source, .rows = layout->rows, .n6 = layout->source == N6};
    out->utc = out->known = layout->source != PLAIN;
    for (size_t part = 0; part < AFFECTED_PARTS; part++) {
        struct affected_fields *fields = &out->parts[part];
        struct bytes keys = bytes_of_text(layout->parts[part] ? layout->parts[part] : "");
        while (keys.size > 0 && fields->count < AFFECTED_FIELDS) {
            const size_t at = key_find(header, fields_split(&keys, ' '));
            if (at < header->count) fields->list[fields->count++] = at;
        }
    }
}

void affected_fit(struct affected_fit *out, const struct affected_header *header, const char *file) {
    const struct layout *layout = LAYOUTS, *const end = LAYOUTS + sizeof LAYOUTS / sizeof *LAYOUTS;
    char name[REPORT_BYTES];
    report_name(name, file);
    const struct report *named = has_all(header, "timestamp") ? report_named(name) : NULL;
    while (layout < end && !(has_all(header, layout->needs) && (!layout->tells || named || has_all(header, layout->tells))))
        layout++;
    parts_find(out, layout < end ? layout : &HOSTS, header);
    if (layout == end && out->parts[AFFECTED_ADDRESS].count == 0) parts_find(out, &NAMES, header);
    if (layout == end || layout->source != SHADOWSERVER) return;
    const struct report *report = named ? named : report_told(header);
    if (of_targets(header, name, named != NULL)) parts_find(out, &TARGETS, header);
    if (report) out->type = finding_type_named(bytes_of_text(report->type));
    if (report && matches("phish_url malware_url", report->names) && has_all(header, "url")) out->rows = AFFECTED_BESIDE_URL;
}

struct affected_said affected_said(const struct affected_fit *fit, struct bytes cell) {
    char text[REPORT_BYTES];
    if (cell.size == 0 || cell.size >= sizeof text) return (struct affected_said){0};
    for (size_t i = 0; i < cell.size; i++) text[i] = cell.data[i] == ' ' || cell.data[i] == '_' ? '-' : (char)tolower(cell.data[i]);
    text[cell.size] = 0;
    for (const struct word *word = fit->n6 ? N6_WORDS : INTELMQ_WORDS; word->word; word++)
        if (strcmp(word->word, text) == 0)
            return (struct affected_said){finding_type_named(bytes_of_text(word->type)), word->side == HOSTILE,
                                          word->side == CONTACTED};
    const struct finding_type *type = finding_type_named(bytes_of_text(text));
    return (struct affected_said){.type = type, .hostile = type && fold_find(HOSTILE_TYPES, type->name)};
}
