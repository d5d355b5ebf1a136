#define _GNU_SOURCE /* makes the C library declare memmem */
#include "node/formats/values/logurl.h"

#include "node/formats/values/observable.h"
#include "node/formats/values/reading.h"
#include "node/formats/values/search_key.h"
#include "node/formats/values/url_form.h"

#include <ctype.h>
#include <stdio.h>

/* the most bytes of a log line that are examined as one URL: three times a stored URL's limit, because each byte may be escaped as
   %XX */
#define URL_BYTES_MAX (3 * ITEM_VALUE_BYTES_MAX)
#define CUTS_MAX      12 /* the most possible end positions that are tried for one URL */
#define HOSTS_MAX     64 /* the most hosts that are considered in one log record */
#define PATHS_MAX     16
#define PORTS_MAX     16

static const char *const schemes[] = {"http://", "https://"};
#define SCHEME_COUNT countof(schemes)

static const uint8_t *end_of(struct bytes text) { return text.data + text.size; }
static bool among(uint8_t byte, const char *marks) { return byte && strchr(marks, byte); }

static struct bytes capped(struct bytes url) { return bytes_of(url.data, url.size < URL_BYTES_MAX ? url.size : URL_BYTES_MAX); }

/* The text before the first of these characters. */
static struct bytes until(struct bytes text, const char *marks) {
    size_t size = 0;
    while (size < text.size && size < URL_BYTES_MAX && !among(text.data[size], marks)) size++;
    return bytes_of(text.data, size);
}

static bool ends_sentence(struct bytes url) { return url.size > 8 && among(url.data[url.size - 1], ".,;:!?)]}|_*"); }

/* True if the set of indicator values may have a URL with this host. `kind` is VALUESET_URL_HOST for any URL, or VALUESET_URL_PORT
   for a URL with a port. */
static bool host_held(struct logline *line, unsigned kind, struct bytes host) {
    const struct valueset *set = line->scan->set;
    uint64_t hash = valueset_begin(set);
    uint8_t all = 0;
    if (!set->kinds[kind]) return false;
    for (size_t i = host.size; i-- > 0;) {
        hash = valueset_byte(hash, host.data[i] >= 'A' && host.data[i] <= 'Z' ? host.data[i] | 0x20 : host.data[i]);
        all |= host.data[i] == ':' ? 0x80 : host.data[i];
    }
    /* Return true for all international names and IPv6 addresses, because they have several spellings; the whole URL is compared
       later in its normal form. */
    return (all & 0x80) || valueset_has_hash(set, valueset_end(hash, kind));
}

static bool normal(struct logline *line, struct observable *out, struct bytes url) {
    const char *reason;
    return observable_normalise(out, OBSERVABLE_URL, url, &line->scan->arena, &reason) == OK && out->kind == OBSERVABLE_URL;
}

static bool url_tell(struct logline *line, struct bytes url, enum logscan_doubt doubt) {
    struct observable value;
    return normal(line, &value, url) && logline_sought(line, value, doubt);
}

static void beginning_tell(struct logline *line, enum valueset_beginning which, struct bytes url, enum logscan_doubt doubt) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    struct bytes found[URLINDEX_FOUND_MAX];
    struct observable value;
    size_t count = normal(line, &value, url) ? valueset_urls(line->scan->set, which, search_key_of(value, room).value, found) : 0;
    for (size_t i = 0; i < count; i++) logline_tell(line, (struct observable){OBSERVABLE_URL, found[i]}, doubt);
}

/* Helps to find where a URL ends in a log line: true if the byte `mark` can close a field or bracket that was opened by `before`,
   the byte that precedes the URL (0: none). */
static bool closes(uint8_t before, uint8_t mark) { return before == 0 || before == mark || before == '=' || among(mark, "|)]}&"); }

/* Looks up a URL with a scheme among the indicators' URLs, and returns true if it is found. The URL's end in the log line is
   uncertain, so `url` may include text that follows it, and shorter forms are tried too. `before` is the byte before the URL in the
   line. */
static bool url_look(struct logline *line, struct bytes url, uint8_t before, enum logscan_doubt doubt) {
    struct bytes whole = url;
    bool held = url_tell(line, whole, doubt);
    for (size_t tries = 0; !held && tries < CUTS_MAX && ends_sentence(whole); tries++) {
        whole.size--;
        held = url_tell(line, whole, doubt);
    }
    for (size_t i = 8, cuts = 0; i < whole.size && cuts < CUTS_MAX; i++) {
        if (!among(url.data[i], "?,;|&)]}'")) continue;
        /* Proofpoint's link rewriting ends the original URL with "__;" */
        const bool wrapped = url.data[i] == ';' && memcmp(url.data + i - 2, "__", 2) == 0;
        const bool sure = url.data[i] == '?' || wrapped || closes(before, url.data[i]);
        held |= url_tell(line, bytes_of(url.data, wrapped ? i - 2 : i), sure ? doubt : LOGSCAN_AMBIGUOUS);
        cuts++;
    }
    if (held) return true;
    const struct bytes path = until(url, "?#,;|");
    const bool query = path.size + 1 < url.size && url.data[path.size] == '?' && !among(url.data[path.size + 1], ",;|");
    beginning_tell(line, VALUESET_PATH, path, query ? LOGSCAN_OTHER_QUERY : LOGSCAN_NO_QUERY);
    return false;
}

/* Builds a URL from its parts in the arena, which is reset first. An empty `port` is left out; spaces are escaped. */
static struct bytes url_make(struct logline *line, const char *scheme, struct bytes host, struct bytes port, struct bytes path) {
    const bool ipv6 = memchr(host.data, ':', host.size) != NULL;
    const struct bytes parts[] = {
        bytes_of_text(scheme), bytes_of("[", ipv6), host, bytes_of("]", ipv6), bytes_of(":", port.size > 0), port, capped(path)};
    size_t size = 0;
    for (size_t i = 0; i < countof(parts); i++) size += parts[i].size;
    arena_reset(&line->scan->arena);
    uint8_t *url = arena_take(&line->scan->arena, 3 * size), *at = url;
    line->scan->failed |= !url;
    for (size_t i = 0; url && i < countof(parts); i++)
        for (size_t k = 0; k < parts[i].size; k++) {
            if (parts[i].data[k] == ' ')
                at = mempcpy(at, "%20", 3);
            else
                *at++ = parts[i].data[k];
        }
    return url ? bytes_of(url, (size_t)(at - url)) : bytes_of_text(scheme);
}

static uint8_t byte_before(const struct logline *line, struct bytes text) {
    return text.data > line->text.data ? text.data[-1] : 0;
}

/* --- URLs in one piece --- */

static void url_meet(struct logline *line, struct bytes url, uint8_t before) {
    struct observable value;
    url = until(url, before == ',' ? ",|" : before == ';' ? ";|" : "|");
    while (ends_sentence(url) && url.data[url.size - 1] != '_') url.size--;
    if (normal(line, &value, url)) line->scan->met(line->scan->context, value);
}

/* Looks up the address that a host such as 3325256711 or 0xc6.51.100.7 hides. False: the host is no such number. */
static bool numeric_host_look(struct logline *line, struct bytes host) {
    uint8_t bytes[ADDRESS_IPV4_BYTES] = {0};
    const struct observable address = {OBSERVABLE_IPV4, bytes_of(bytes, sizeof bytes)};
    if (!isdigit(host.data[0]) || address_ipv4(bytes, host) || !url_numeric_host(bytes, host)) return false;
    if (valueset_has_address(line->scan->set, address)) logline_tell(line, address, LOGSCAN_SURE);
    return true;
}

void logurl_whole(struct logline *line, const struct valuescan_token *url) {
    const bool bare = url->host.data == url->text.data;
    const bool held = (!bare && numeric_host_look(line, url->host)) || host_held(line, VALUESET_URL_HOST, url->host);
    const bool meets = line->scan->met && (!bare || reading_top_known(url->host));
    if (!held && !meets) return;
    const uint8_t before = byte_before(line, url->text);
    const struct bytes rest = bytes_of(end_of(url->host), (size_t)(end_of(url->text) - end_of(url->host)));
    for (size_t i = 0; i < (bare ? SCHEME_COUNT : 1); i++) {
        arena_reset(&line->scan->arena);
        struct bytes text = bare ? url_make(line, schemes[i], url->host, bytes_of(NULL, 0), rest) : capped(url->text);
        if (text.size > 4 && memcmp(text.data, "hxxp", 4) == 0) text = observable_refang(text, &line->scan->arena);
        if (meets) url_meet(line, text, before);
        if (held) (void)url_look(line, text, before, LOGSCAN_SURE);
    }
}

/* --- proxy tunnels (CONNECT) --- */

static struct bytes digits_at(const uint8_t *at, const uint8_t *end) {
    size_t size = 0;
    while (at + size < end && isdigit(at[size])) size++;
    return bytes_of(at, size);
}

/* Cisco's ASA logs a request as "192.0.2.1:/path". `rest` is the line from behind the host. */
static void colon_path_look(struct logline *line, struct bytes host, struct bytes rest) {
    if (rest.size < 2 || memcmp(rest.data, ":/", 2) != 0 || (rest.size > 2 && rest.data[2] == '/')) return;
    const struct bytes path = until(bytes_of(rest.data + 1, rest.size - 1), " \t\"<>");
    for (size_t i = 0; i < SCHEME_COUNT; i++)
        if (url_look(line, url_make(line, schemes[i], host, bytes_of(NULL, 0), path), byte_before(line, host), LOGSCAN_SURE))
            return;
}

void logurl_host(struct logline *line, struct bytes host) {
    char key[VALUESCAN_KEY_BYTES];
    if (!host_held(line, VALUESET_URL_HOST, host)) return;
    line->url_host = true;
    (void)valuescan_key(key, line->text, host.data);
    const uint8_t *behind = end_of(host), *end = end_of(line->text);
    if (behind < end && *behind == ']') behind++;
    colon_path_look(line, host, bytes_of(behind, (size_t)(end - behind)));
    const struct bytes port = behind < end && *behind == ':' ? digits_at(behind + 1, end) : bytes_of(NULL, 0);
    /* Look for the HTTP method CONNECT within 256 bytes of the host, because a log may have the method in another field. */
    const size_t near = (size_t)(host.data - line->text.data) < 256 ? (size_t)(host.data - line->text.data) : 256;
    const size_t after = (size_t)(end - behind) < 256 ? (size_t)(end - behind) : 256;
    bool connect = strcmp(key, "connect") == 0 || (port.size > 0 && !isdigit(host.data[host.size - 1]));
    connect = connect && memmem(host.data - near, near + host.size + after, "CONNECT", 7);
    if (!connect && strcmp(key, "sni") != 0 && strcmp(key, "tls.sni") != 0) return;
    const struct bytes origin = url_make(line, "https://", host, port, bytes_of_text("/"));
    if (!url_tell(line, origin, LOGSCAN_NO_PATH)) beginning_tell(line, VALUESET_ORIGIN, origin, LOGSCAN_NO_PATH);
}

/* --- host and path in separate fields --- */

/* What the name (key) of a log field says about the host in that field. NO_KEY: the field has no name. REQUESTED: it is the host
   that was requested. OTHER_KEY: the name does not tell. UNRELATED: the host is not the request's target. */
enum role { NO_KEY, REQUESTED, OTHER_KEY, UNRELATED };

struct record {
    struct logline *line;
    struct bytes text;
    const uint8_t *covered; /* end of the last URL, path or e-mail address; nothing inside it is a separate field */
    struct host {
        struct bytes text;
        enum role role;
        bool name;
    } hosts[HOSTS_MAX];
    struct bytes paths[PATHS_MAX];
    size_t host_count, path_count;
    bool keyed; /* some field of the log record has a key, such as "host", that identifies its value as the requested host */
};

static bool key_has(const char *key, const char *const *words) {
    while (*words && !strstr(key, *words)) words++;
    return *words != NULL;
}

static enum role role_of(struct bytes text, const uint8_t *at) {
    static const char *const unrelated[] = {"refer",  "origin", "redirect", "location", "forwarded", "xff", "src",
                                            "source", "shost",  "client",   "remote",   "user",      NULL};
    static const char *const requested[] = {"host", "domain", "authority", "server_name", NULL};
    char key[VALUESCAN_KEY_BYTES];
    if (!valuescan_key(key, text, at)) return NO_KEY;
    /* do not treat a key such as url.original as unrelated to the request because it contains "origin": that field holds the
       request itself */
    if (strstr(key, "original")) return OTHER_KEY;
    return key_has(key, unrelated) ? UNRELATED : key_has(key, requested) ? REQUESTED : OTHER_KEY;
}

/* Zeek decodes a path, so between tabs it may have spaces. Returns the whole field then. */
static struct bytes path_whole(const struct record *record, struct bytes path) {
    const struct bytes field = until(bytes_of(path.data, (size_t)(end_of(record->text) - path.data)), "\t");
    const bool tabbed = byte_before(record->line, path) == '\t' && end_of(field) < end_of(record->text);
    return tabbed && field.size > path.size ? field : path;
}

static void field_add(void *context, const struct valuescan_token *token) {
    struct record *record = context;
    if (token->text.data < record->covered || token->kind == VALUESCAN_HASH || token->kind == VALUESCAN_FINGERPRINT) return;
    const bool name = token->kind == VALUESCAN_NAME, host = name || token->kind == VALUESCAN_ADDRESS;
    if (!host) record->covered = end_of(until(token->text, ",;|"));
    const enum role role = role_of(record->text, token->text.data);
    if (role == UNRELATED) return;
    if (token->kind == VALUESCAN_PATH && record->path_count < PATHS_MAX)
        record->paths[record->path_count++] = path_whole(record, token->text);
    if (!host || record->host_count == HOSTS_MAX) return;
    if (name && !reading_top_known(token->text) && !host_held(record->line, VALUESET_URL_HOST, token->text)) return;
    record->hosts[record->host_count++] = (struct host){token->text, role, name};
    record->keyed |= role == REQUESTED;
}

/* True if, judging by position, this host and this path are parts of one request in a log without keys. The request's host is the
   last name before the path. If there is none, it is an address before the path (but not the client's, which begins a web server's
   line), or the first name after the path. */
static bool placed_for(const struct record *record, const struct host *host, struct bytes path) {
    const struct host *before = NULL, *behind = NULL;
    for (const struct host *other = record->hosts; other < record->hosts + record->host_count; other++) {
        if (other->name && other->text.data < path.data) before = other;
        if (other->name && other->text.data > path.data && !behind) behind = other;
    }
    if (before && (host->name || host->text.data < before->text.data)) return host == before;
    if (host->name) return host == behind;
    if (before && !among(byte_before(record->line, host->text), "\t")) return false;
    return host->text.data < path.data &&
           (host->text.data > record->text.data || record->host_count == 1 || *end_of(host->text) == ':');
}

/* Collects the numbers in a log record that may be a port. Returns how many. */
static size_t ports_find(struct bytes out[static PORTS_MAX], struct bytes text) {
    size_t count = 0;
    for (const uint8_t *at = text.data, *end = end_of(text); at < end && count < PORTS_MAX;) {
        const struct bytes number = digits_at(at, end);
        size_t same = 0;
        bool whole = at == text.data || !(isalnum(at[-1]) || among(at[-1], ".-_+%@"));
        at += number.size > 0 ? number.size : 1;
        whole = whole && (at == end || !(isalnum(*at) || among(*at, ".:-_+%@")));
        while (same < count && !bytes_equal(out[same], number)) same++;
        if (whole && number.size > 1 && number.size < 6 && number.data[0] != '0' && same == count) out[count++] = number;
    }
    return count;
}

static void request_look(const struct record *record, const struct host *host, struct bytes path) {
    struct logline *line = record->line;
    struct bytes ports[1 + PORTS_MAX] = {{0}};
    enum logscan_doubt doubt = LOGSCAN_SURE;
    if (record->keyed && host->role != REQUESTED) {
        if (host->role == NO_KEY || !host->name) return;
        /* This name is in another field of the log line than the one taken for the requested host. But that field's key, such as
           "host", could also mean the machine that wrote the log. So build a URL from this name and the path too, and report a
           match as doubtful. */
        doubt = LOGSCAN_AMBIGUOUS;
    }
    if (host->role == NO_KEY && !placed_for(record, host, path)) return;
    size_t count = 1 + (host_held(line, VALUESET_URL_PORT, host->text) ? ports_find(ports + 1, record->text) : 0);
    for (size_t i = 0; i < count * SCHEME_COUNT; i++) {
        const struct bytes url = url_make(line, schemes[i % SCHEME_COUNT], host->text, ports[i / SCHEME_COUNT], path);
        if (url_look(line, url, byte_before(line, path), doubt)) return;
    }
}

/* Takes one log record off *rest: the text up to the next object of a JSON array. */
static struct bytes record_take(struct bytes *rest) {
    size_t size = 0;
    for (; size < rest->size; size++) {
        const uint8_t *at = rest->data + size;
        if (*at == '}' && rest->size - size > 3 && at[1] == ',' && (at[2] == '{' || (at[2] == ' ' && at[3] == '{'))) break;
    }
    size += size < rest->size;
    *rest = bytes_of(rest->data + size, rest->size - size);
    return bytes_of(rest->data - size, size);
}

void logurl_parts(struct logline *line) {
    for (struct bytes rest = line->text; line->url_host && line->path && rest.size > 0;) {
        struct record record = {.line = line, .text = record_take(&rest)};
        record.covered = record.text.data;
        valuescan_text(record.text, field_add, &record);
        for (size_t h = 0; h < record.host_count; h++)
            for (size_t p = 0; p < record.path_count && host_held(line, VALUESET_URL_HOST, record.hosts[h].text); p++)
                request_look(&record, &record.hosts[h], record.paths[p]);
    }
}
