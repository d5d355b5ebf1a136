#include "node/config/config.h"

#include "gossip/codec/pack.h"
#include "node/base/endpoint_text.h"
#include "node/base/fields.h"
#include "node/base/log.h"
#include "node/config/config_edit.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define CONFIG_BYTES_MAX (64 * 1024)
#define KIB              UINT64_C(1024)
#define SIZE_LEAST       (1024 * KIB)
#define SIZE_MOST        (UINT64_C(1) << 50)

void config_defaults(struct config *out) {
    *out = (struct config){.allowance_entry_bytes = 64 * 1024 * KIB,
                           .allowance_time_ms = 15 * 60 * 1000,
                           .scrub_every_ms = 7 * 24 * 3600 * 1000,
                           .cache_bytes = 64 * 1024 * KIB,
                           .sync = true,
                           .log_level = "info",
                           .log_format = "text",
                           .live_pub_label_max = TLP_CLEAR};
}

const char *config_name_problem(const char *name) {
    struct bytes text = bytes_of_text(name);
    if (text.size == 0) return "it is empty";
    if (text.size > AGENCY_NAME_BYTES_MAX) return "it is longer than 64 bytes";
    if (!pack_utf8_valid(text)) return "it is not UTF-8";
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] < 0x20 || text.data[i] == 0x7f) return "it contains a control character";
    return text.data[0] == ' ' || text.data[text.size - 1] == ' ' ? "it starts or ends with a space" : NULL;
}

const char *config_web_problem(const char *text) {
    char endpoint[CONFIG_TEXT_MAX + 8];
    snprintf(endpoint, sizeof endpoint, "tcp://%s", text);
    return endpoint_text_problem(endpoint);
}

const char *config_loopback_problem(const char *text) {
    const char *problem = config_web_problem(text);
    bool ipv4 = strncmp(text, "127.", 4) == 0 && text[strspn(text, "0123456789.")] == ':';
    if (problem || ipv4 || strncmp(text, "[::1]:", 6) == 0 || strncmp(text, "localhost:", 10) == 0) return problem;
    return "it is not encrypted, so it must be a loopback address";
}

/* --- checks of individual settings --- */

static const char *endpoint_add(char advertise[static CONFIG_ADVERTISE_BYTES], const char *endpoint) {
    const char *problem = endpoint_text_problem(endpoint);
    size_t count = 0;
    if (problem) return problem;
    if (endpoint_text_wildcard(endpoint)) return "nobody can dial a wildcard address; write the one that partners reach";
    for (struct bytes rest = bytes_of_text(advertise); rest.size > 0; count++)
        if (bytes_equal_text(fields_split(&rest, ','), endpoint)) return nullptr;
    if (count == AGENCY_ENDPOINTS_MAX) return "a certificate holds at most four addresses";
    char *end = advertise + strlen(advertise);
    if (count > 0) *end++ = ',';
    memcpy(end, endpoint, strlen(endpoint) + 1);
    return nullptr;
}

const char *config_advertise_add(char advertise[static CONFIG_ADVERTISE_BYTES], const char *text) {
    const char *problem = nullptr;
    struct bytes rest = bytes_of_text(text);
    do {
        char endpoint[CONFIG_TEXT_MAX];
        struct bytes one = fields_split(&rest, ',');
        while (one.size > 0 && one.data[0] == ' ') one = bytes_of(one.data + 1, one.size - 1);
        while (one.size > 0 && one.data[one.size - 1] == ' ') one.size--;
        snprintf(endpoint, sizeof endpoint, "%.*s", (int)MIN(one.size, sizeof endpoint - 1), (const char *)one.data);
        problem = endpoint_add(advertise, endpoint);
    } while (!problem && rest.size > 0);
    return problem;
}

/* One text, or a list of them. */
static bool advertise_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    const bool list = node->kind == YAML_LIST;
    for (const struct yaml_node *each = list ? node->first : node; each; each = list ? each->next : nullptr) {
        if (!yaml_tree_want(tree, each, YAML_VALUE)) return false;
        const char *problem = list || each->text[0] ? config_advertise_add(member, each->text) : nullptr;
        if (problem) return yaml_tree_refuse(tree, each, "%s; for example tcp://node.example:7400", problem);
    }
    return true;
}

static void advertise_write(struct json_out *json, const void *member, bool yaml) {
    (void)yaml;
    json_out_text(json, member);
}

static const char *path_problem(const char *text) { return *text == '/' ? NULL : "this is not an absolute path"; }

const char *config_folder_problem(const char *text) {
    for (const char *at = text; *at; at++)
        if ((uint8_t)*at < 0x20) return "it contains a control character";
    return strlen(text) >= CONFIG_TEXT_MAX || !pack_utf8_valid(bytes_of_text(text)) ? "it is too long, or not UTF-8"
                                                                                    : path_problem(text);
}

static const char *proxy_problem(const char *text) {
    if (strstr(text, "://")) return "the address takes no scheme";
    return strchr(text, '@') ? "a user and password belong in the file that proxy.login names" : config_web_problem(text);
}

static const char *except_problem(const char *text) {
    static const char allowed[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_:[], ";
    return text[strspn(text, allowed)] == 0 ? NULL : "it takes names and addresses, but no ranges or wildcards";
}

static const char *url_problem(const char *text) {
    static const char allowed[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_~:/[]";
    const char *host = text + strlen("https://");
    bool good = strncmp(text, "https://", strlen("https://")) == 0 && *host && *host != '/' && text[strspn(text, allowed)] == 0 &&
                !strstr(host, "//") && strlen(text) < 240;
    return good ? NULL : "this is not a plain https address";
}

/* Reads the setting web.url and removes trailing slashes. The web process copies the rest unchanged into its responses. */
static bool url_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    char *url = member;
    (void)tree;
    for (size_t size = strlen(node->text); url[size - 1] == '/';) url[--size] = 0;
    return true;
}

static const char *const units[] = {"", "KiB", "MiB", "GiB", "TiB"};
#define UNIT_COUNT countof(units)

static bool size_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    size_t digits = strspn(node->text, "0123456789"), unit = 0;
    const char *name = node->text + digits + strspn(node->text + digits, " ");
    uint64_t number = strtoull(node->text, NULL, 10), *out = member;
    while (unit < UNIT_COUNT && strcmp(name, units[unit]) != 0) unit++;
    if (digits == 0 || unit == UNIT_COUNT || number > SIZE_MOST >> (10 * unit) || number << (10 * unit) < SIZE_LEAST)
        return yaml_tree_refuse(
            tree, node,
            "invalid size; write a number of bytes or of KiB, MiB, GiB or TiB, from 1 MiB to 1024 TiB, such as \"64 MiB\"");
    *out = number << (10 * unit);
    return true;
}

static void size_write(struct json_out *json, const void *member, bool yaml) {
    char text[40];
    uint64_t bytes = *(const uint64_t *)member;
    size_t unit = 0;
    (void)yaml;
    for (; bytes > 0 && bytes % 1024 == 0 && unit + 1 < UNIT_COUNT; unit++) bytes /= 1024;
    snprintf(text, sizeof text, "%" PRIu64 "%s%s", bytes, unit ? " " : "", units[unit]);
    json_out_text(json, text);
}

/* A partner's share of the disk: a size, or 0 for "auto". */
static bool share_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    *(uint64_t *)member = 0;
    return strcmp(node->text, "auto") == 0 || size_read(tree, node, member);
}

static void share_write(struct json_out *json, const void *member, bool yaml) {
    if (*(const uint64_t *)member == 0)
        json_out_text(json, "auto");
    else
        size_write(json, member, yaml);
}

bool config_carries_for(const struct config_carrying *carrying, const char *name) {
    for (struct bytes rest = bytes_of_text(carrying->names); rest.size > 0;)
        if (bytes_equal_text(fields_split(&rest, ' '), name)) return true;
    return !carrying->listed;
}

/* `comity config set` gives a list as one text, with or without its brackets. */
static bool carried_add(struct yaml_tree *tree, const struct yaml_node *node, struct config_carrying *out) {
    for (const char *at = node->text; *(at += strspn(at, "[], "));) {
        const size_t size = strcspn(at, "[], "), used = strlen(out->names);
        if (!fields_name_valid(bytes_of(at, size)))
            return yaml_tree_refuse(tree, node, "write partners, or a list of partners' names such as [a, b], or [] for nobody");
        if (used + size + 1 >= sizeof out->names) return yaml_tree_refuse(tree, node, "the list is too long; write partners");
        (void)snprintf(out->names + used, sizeof out->names - used, "%.*s ", (int)size, at);
        at += size;
    }
    return true;
}

static bool carrying_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    struct config_carrying *out = member;
    *out = (struct config_carrying){.listed = strcmp(node->text, "partners") != 0};
    if (node->kind == YAML_VALUE) return !out->listed || carried_add(tree, node, out);
    if (!yaml_tree_want(tree, node, YAML_LIST)) return false;
    for (const struct yaml_node *name = node->first; name; name = name->next)
        if (!yaml_tree_want(tree, name, YAML_VALUE) || !carried_add(tree, name, out)) return false;
    return true;
}

void config_carrying_write(struct json_out *json, const void *carrying, bool yaml) {
    const struct config_carrying *given = carrying;
    char name[FIELDS_NAME_BYTES_MAX + 1];
    (void)yaml;
    if (!given->listed) {
        json_out_text(json, "partners");
        return;
    }
    json_out_array(json);
    for (struct bytes rest = bytes_of_text(given->names); rest.size > 0;) {
        const struct bytes each = fields_split(&rest, ' ');
        (void)snprintf(name, sizeof name, "%.*s", (int)each.size, (const char *)each.data);
        json_out_text(json, name);
    }
    json_out_array_end(json);
}

/* --- the file --- */

/* Checks the rules that span several settings of comity.yaml. If the setting `advertise` is missing, it gets the value of
   `listen`. */
static bool config_whole(struct yaml_tree *tree, const struct yaml_node *map, void *record) {
    struct config *config = record;
    if (!config->web_certificate[0] != !config->web_key[0])
        return yaml_tree_refuse(tree, map, "%s is set alone; write both web.certificate and web.key, or neither",
                                config->web_key[0] ? "web.key" : "web.certificate");
    if (!config->proxy_socks5[0] && (config->proxy_login[0] || config->proxy_except[0]))
        return yaml_tree_refuse(tree, map, "proxy.socks5 is missing, so all links would be direct; write the proxy's HOST:PORT");
    if (config->advertise[0] || !config->listen[0]) return true;
    memcpy(config->advertise, config->listen, sizeof config->listen);
    return !endpoint_text_wildcard(config->listen) ||
           yaml_tree_refuse(
               tree, map,
               "advertise is missing, and listen names all addresses; write the name or address by which partners reach "
               "this node");
}

#define ENDPOINT(key, m, why, ...) TEXT(key, m, .empty = true, .problem = why, .such = "tcp://node.example:7400", __VA_ARGS__)
#define HOST(key, m, why, ...)     TEXT(key, m, .empty = true, .problem = why, .such = "127.0.0.1:8443", __VA_ARGS__)
#define PATH(key, m, ...)          TEXT(key, m, .empty = true, .problem = path_problem, .such = "/etc/comity/web.pem", __VA_ARGS__)
YAML_TABLE(
    config_table, config, "setting", config_whole,
    {
        TEXT("agency", agency_name, .problem = config_name_problem, .needed = "NAME",
             .about = "The agency's name, as in its card."),
        ENDPOINT("listen", listen, endpoint_text_problem,
                 .about = "Where partners' nodes connect to: tcp://HOST:PORT, or \"\" for a node that only dials out."),
        OWN("advertise", advertise, .any = true, .read = advertise_read, .write = advertise_write,
            .about = "Up to four endpoints that cards tell partners to dial, with commas between; \"\" means the same as listen."),
        OWN("payload_quota", payload_quota_bytes, .read = share_read, .write = share_write,
            .about = "Disk quota for the sealed payloads of each other agency; new ones beyond it are refused.\n"
                     "# A size, or auto for a sixteenth of the disk."),
        OWN("cache", cache_bytes, .read = size_read, .write = size_write, .about = "Memory for the store's cache."),
        FLAG("sync", sync, "false", "true",
             .about = "Wait for the disk before anything is acknowledged. With false, a power cut loses what was acknowledged."),
        TEXT("log_level", log_level, .words = {"debug", "info", "warn"}, .about = "The log level: warn, info or debug."),
        TEXT("log.format", log_format, .words = {"json", "text"},
             .about = "How the log is written: text, or json for programs that collect it."),
        HOST("web.listen", web_listen, config_web_problem,
             .about = "Where response teams' tools connect to (TAXII 2.1, feeds; HTTPS): HOST:PORT, or \"\" for no web process."),
        HOST("web.guests", web_guests, config_web_problem,
             .about = "Where guests connect to (`comity guest`; HTTPS, without the console): HOST:PORT, or \"\" for none."),
        HOST("web.metrics", web_metrics, config_web_problem,
             .about = "Where a Prometheus finds /metrics, /healthz and /readyz, without TLS: HOST:PORT, or \"\"."),
        PATH("web.certificate", web_certificate, .about = "Certificate and key, PEM files; \"\" for a self-signed one."),
        PATH("web.key", web_key),
        PATH("web.client_ca", web_client_ca,
             .about = "Certificate authorities of clients, a PEM file: clients are asked for certificates, and tokens may be bound "
                      "to them; \"\" for none."),
        TEXT("web.url", web_url, .empty = true, .problem = url_problem, .such = "https://taxii.agency.example", .read = url_read,
             .about =
                 "Behind a proxy: the address by which clients reach it, such as https://taxii.agency.example; \"\" without one."),
        FLAG("web.second_factor", web_factor_optional, "required", "optional",
             .about = "Whether users of the console need a second factor in order to act: required or optional."),
        HOST("constituents.listen", portal_listen, config_web_problem,
             .about = "Where constituents open their page (HTTPS, without a login): HOST:PORT, or \"\" for no page."),
        TEXT("constituents.url", portal_url, .empty = true, .problem = url_problem, .such = "https://hosts.cert.example:8444",
             .read = url_read, .about = "The address that their links begin with. The page is off until both are set."),
        TEXT("constituents.report", portal_report, .empty = true,
             .about = "Where constituents report an incident: your portal's address and a telephone number, for their page."),
        PATH("constituents.certificate", portal_certificate,
             .about = "That page's certificate and key, PEM files; \"\" for a self-signed one, which only suits a proxy."),
        PATH("constituents.key", portal_key),
        HOST("live.listen", live_listen, config_web_problem,
             .about = "Where the live feed's clients connect to (ZeroMQ with CURVE; `comity client add` admits them): HOST:PORT, "
                      "or \"\"."),
        HOST("live.pub", live_pub, config_loopback_problem,
             .about = "LOSSY and not encrypted: publishes as MISP's ZeroMQ plugin does, to any program of this machine. "
                      "127.0.0.1:PORT, or \"\";\n# disconnected clients miss objects, and recalls are not sent."),
        LABEL("live.pub_max_label", live_pub_label_max, .most = TLP_AMBER_STRICT),
        OWN("allowance.disk", allowance_disk_bytes, .read = share_read, .write = share_write,
            .about =
                "Disk for all data of one other agency: entries, payloads, objects and index. New payloads beyond it are refused.\n"
                "# A size, or auto for a quarter of the disk."),
        OWN("allowance.entries", allowance_entry_bytes, .read = size_read, .write = size_write,
            .about = "New log entries of one other agency in a day. Beyond it, its objects and recalls arrive slowly."),
        DURATION("allowance.time", allowance_time_ms, 1000, 24 * 3600 * 1000,
                 .about = "Processor time for the data of one other agency in a day, with the same effect."),
        DURATION("scrub.every", scrub_every_ms, 3600 * 1000, 365ull * 24 * 3600 * 1000,
                 .about = "How often the node reads all files of its store in the background, to find damage."),
        TEXT("backup.folder", backup_folder, .empty = true, .problem = config_folder_problem, .such = "/mnt/backup",
             .about = "Where the node backs itself up, best on another disk or machine; \"\" for nowhere."),
        FLAG("backup.other_means", backup_other_means, "false", "true",
             .about = "True if you back the node up in another way, so that it does not ask for a backup."),
        TEXT("proxy.socks5", proxy_socks5, .empty = true, .problem = proxy_problem, .such = "proxy.example:1080",
             .about = "A SOCKS5 proxy through which this node dials others: HOST:PORT, or \"\". It resolves their names."),
        TEXT("proxy.login", proxy_login, .empty = true, .problem = path_problem, .such = "/etc/comity/proxy.login",
             .about = "A file with USER:PASSWORD for the proxy; \"\" if it asks for none."),
        TEXT("proxy.except", proxy_except, .empty = true, .problem = except_problem, .such = "node2.example .inner.example",
             .about = "Hosts that are dialled without the proxy, with spaces between them; .example stands for all names below."),
        OWN("carry_for", carry_for, .read = carrying_read, .write = config_carrying_write, .any = true,
            .about = "For whom a listening node passes links on, and keeps sealed payloads: partners, a list of them, or []."),
    });

enum err config_parse(struct config *out, struct bytes yaml, const char *file_name, char message[static CONFIG_ERROR_TEXT_MAX]) {
    config_defaults(out);
    if (yaml.size <= CONFIG_BYTES_MAX) return yaml_table_parse(out, config_table(), yaml, file_name, message);
    snprintf(message, CONFIG_ERROR_TEXT_MAX, "%s:1:1: the file is larger than 64 KiB; it cannot be a configuration file",
             file_name);
    return ERR_SYNTAX;
}

enum err config_write(struct buf *out, const struct config *config) {
    struct config shown = *config;
    if (strcmp(shown.advertise, shown.listen) == 0) shown.advertise[0] = 0;
    buf_put_text(out,
                 "# Comity, the configuration of one node. `comity config` shows and sets it; a node reads it when it starts.\n");
    yaml_table_print(out, config_table(), &shown);
    return buf_result(out);
}
