#include "node/base/texts.h"
#include "node/cmd/fetch/wish_options.h"

#include "node/cmd/cli/dealing.h"
#include "node/cmd/publish/budget_options.h"
#include "node/cmd/publish/edition.h"
#include "node/cmd/publish/marking_options.h"
#include "node/cmd/publish/table_options.h"
#include "node/fetcher/download.h"
#include "node/fetcher/origin_url.h"
#include "node/formats/text/when.h"

#include <errno.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define EVERY_MS_DEFAULT    3600000
#define TIMEOUT_MS_DEFAULT  600000
#define CSAF_AGE_MS_DEFAULT (365 * DAY_MS)
#define SIZE_DEFAULT        (UINT64_C(256) << 20)
#define SPAN_MS_MAX         (3650 * 24 * 3600 * UINT64_C(1000))

void wish_texts_free(struct wish_texts *texts) {
    buf_free(&texts->words);
    buf_free(&texts->tags);
    buf_free(&texts->organisations);
}

static enum outcome span_read(const struct invocation *invocation, const char *option, uint64_t most_ms, uint64_t *out_ms) {
    const char *text = command_value(invocation, option);
    if (!text || (when_parse(out_ms, bytes_of_text(text), 0) && *out_ms >= 1000 && *out_ms <= most_ms)) return OUTCOME_SUCCESS;
    return command_usage(invocation, "--%s %s: write a time such as 90s, 30m or 4h, up to %" PRIu64 "h", option, text,
                         most_ms / 3600000);
}

/* The node reads the file at each fetch, from another working directory. A link stays one, so that its target can change. */
static enum outcome path_read(const struct invocation *invocation, const char *option, char out[static FETCHER_PATH_BYTES]) {
    const char *path = command_value(invocation, option);
    char here[FETCHER_PATH_BYTES] = "";
    if (!path) return OUTCOME_SUCCESS;
    if (access(path, R_OK) != 0 || (*path != '/' && !getcwd(here, sizeof here)))
        return command_usage(invocation, "--%s %s: %s", option, path, strerror(errno));
    if (snprintf(out, FETCHER_PATH_BYTES, "%s%s%s", here, here[0] ? "/" : "", path) < FETCHER_PATH_BYTES) return OUTCOME_SUCCESS;
    return command_usage(invocation, "--%s: the path is too long", option);
}

static enum outcome files_read(const struct invocation *invocation, struct fetcher_wish *wish) {
    char line[DOWNLOAD_CREDENTIALS_BYTES], why[FETCHER_ERROR_BYTES];
    enum outcome outcome = path_read(invocation, "credentials", wish->credentials);
    if (outcome == OUTCOME_SUCCESS && wish->credentials[0] && !download_credentials(line, wish, why))
        outcome = command_usage(invocation, "%s", why);
    sodium_memzero(line, sizeof line);
    if (outcome == OUTCOME_SUCCESS) outcome = path_read(invocation, "certificate", wish->certificate);
    if (outcome == OUTCOME_SUCCESS) outcome = path_read(invocation, "key", wish->key);
    if (outcome == OUTCOME_SUCCESS && wish->key[0] && !wish->certificate[0])
        outcome = command_usage(invocation, "--key is the key of a client certificate: give --certificate too");
    return outcome == OUTCOME_SUCCESS ? path_read(invocation, "authorities", wish->authorities) : outcome;
}

static enum outcome proxy_read(const struct invocation *invocation, struct fetcher_wish *wish) {
    static const char *const schemes[] = {"http://", "socks5://", "socks5h://"};
    const char *text = command_value(invocation, "proxy");
    for (size_t i = 0; text && i < countof(schemes); i++)
        if (strncmp(text, schemes[i], strlen(schemes[i])) == 0 && strlen(text) < sizeof wish->proxy)
            snprintf(wish->proxy, sizeof wish->proxy, "%s", text);
    if (!text || wish->proxy[0]) return OUTCOME_SUCCESS;
    return command_usage(invocation, "--proxy: write http://HOST:PORT, socks5://HOST:PORT or socks5h://HOST:PORT");
}

static enum outcome hosts_read(const struct invocation *invocation, struct fetcher_wish *wish) {
    const char *host;
    for (size_t at = 0; (host = command_value_at(invocation, "redirect-to", at)) != NULL; at++) {
        const char *problem = origin_url_hosts_add(wish->hosts, sizeof wish->hosts, host);
        if (problem) return command_usage(invocation, "--redirect-to %s: %s", host, problem);
    }
    return OUTCOME_SUCCESS;
}

static enum outcome names_read(const struct invocation *invocation, const char *option, struct buf *packed,
                               struct schema_list *out) {
    const char *name;
    while ((name = command_value_at(invocation, option, out->count)) != NULL) {
        if (!name[name[0] == '!'] || strlen(name) > 255)
            return command_usage(invocation, "--%s: give a name of up to 255 bytes", option);
        pack_write_str(packed, bytes_of_text(name));
        *out = (struct schema_list){out->count + 1, bytes_of_buf(packed)};
    }
    return packed->failed ? command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY)) : OUTCOME_SUCCESS;
}

static enum outcome selection_read(const struct invocation *invocation, struct fetcher_wish *wish, struct wish_texts *texts) {
    enum outcome outcome = names_read(invocation, "tag", &texts->tags, &wish->tags);
    if (outcome == OUTCOME_SUCCESS) outcome = names_read(invocation, "org", &texts->organisations, &wish->organisations);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (wish->kind != FETCHER_MISP_SERVER && wish->tags.count + wish->organisations.count > 0)
        return command_usage(invocation, "--tag and --org select the events of a MISP server, and this is none");
    if (wish->kind == FETCHER_MISP_SERVER && !command_has(invocation, "credentials"))
        return command_usage(invocation, "a MISP server needs its API key: write it into a file, and give --credentials FILE");
    return OUTCOME_SUCCESS;
}

static void word_add(struct fetcher_wish *wish, struct buf *words, const char *option, const char *value) {
    char word[FETCHER_PATH_BYTES];
    words->failed |= snprintf(word, sizeof word, "--%s%s%s", option, *value ? "=" : "", value) >= (int)sizeof word;
    pack_write_str(words, bytes_of_text(word));
    wish->words = (struct schema_list){wish->words.count + 1, bytes_of_buf(words)};
}

/* Without --format, the address tells a MISP feed, a CSAF folder and a TAXII collection from a file. */
static const char *format_of(const struct invocation *invocation, const char *url, const struct origin_url *address) {
    static const char manifest[] = "/manifest.json", collections[] = "/collections/";
    const size_t end = address->query_at;
    const char *collection = strstr(url + address->path_at, collections);
    if (end >= strlen(manifest) && strncmp(url + end - strlen(manifest), manifest, strlen(manifest)) == 0) return "misp-feed";
    if (bytes_ends(bytes_of(url, end), "/changes.csv")) return "csaf-folder";
    if (command_has(invocation, "tag") || command_has(invocation, "org")) return "misp-server";
    if (!collection || collection >= url + end) return "auto";
    const char *id = collection + strlen(collections), *rest = id + strcspn(id, "/?");
    const size_t left = (size_t)(url + end - rest);
    const bool file = memchr(id, '.', (size_t)(rest - id)) && strncmp(id, "group", 5) != 0;
    return !file && (left <= 1 || (left >= 8 && left <= 9 && strncmp(rest, "/objects/", left) == 0)) ? "taxii" : "auto";
}

/* What `comity notify` is to be told. */
static enum outcome report_read(const struct invocation *invocation, struct fetcher_wish *wish, struct buf *words) {
    static const char *const passed[] = {"column",  "dates",       "member",   "type",     "zone",   "text", "valid-for",
                                         "purpose", "legal-basis", "personal", "encoding", "layout", "rows"};
    static const char *const foreign[] = {"format",  "max-age",      "tag",    "org",         "marking", "pap",
                                          "made-by", "retain-until", "strict", "max-objects", "grading", "max-work"};
    const char *value;
    struct marks marks;
    wish->kind = FETCHER_REPORT;
    for (size_t i = 0; i < countof(foreign); i++)
        if (command_has(invocation, foreign[i])) return command_usage(invocation, "--%s does not apply with --notify", foreign[i]);
    for (size_t i = 0; i < countof(passed); i++)
        for (size_t at = 0; (value = command_value_at(invocation, passed[i], at)) != NULL; at++)
            word_add(wish, words, passed[i], value);
    return words->failed ? command_usage(invocation, "an option is too long") : marking_options(invocation, &marks);
}

/* Nothing is published, so only the options of the download apply. */
static enum outcome never_block_read(const struct invocation *invocation, struct fetcher_wish *wish) {
    static const char *const foreign[] = {"notify", "to",     "format",  "column",    "layout",
                                          "rows",   "member", "max-age", "valid-for", "encoding"};
    wish->kind = FETCHER_NEVER_BLOCK;
    for (size_t i = 0; i < countof(foreign); i++)
        if (command_has(invocation, foreign[i]))
            return command_usage(invocation, "--%s does not apply with --never-block", foreign[i]);
    return OUTCOME_SUCCESS;
}

/* What `comity publish` is to be told. */
static enum outcome reading_read(const struct invocation *invocation, const struct origin_url *address, struct fetcher_wish *wish,
                                 struct buf *words) {
    static const char *const passed[] = {"column",  "dates",       "strict",       "max-objects", "max-work", "rows",
                                         "member",  "valid-for",   "marking",      "made-by",     "pap",      "grading",
                                         "purpose", "legal-basis", "retain-until", "personal",    "layout",   "encoding"};
    const char *format = command_has(invocation, "format") ? command_value(invocation, "format")
                                                           : format_of(invocation, wish->url, address),
               *value;
    struct column_choices columns;
    struct layouts layouts = {0};
    struct budget budget;
    struct marks marks;
    if (command_has(invocation, "type") || command_has(invocation, "zone") || command_has(invocation, "text"))
        return command_usage(invocation, "--type, --zone and --text are for a report about affected hosts: give --notify");
    wish->kind = strcmp(format, "misp-feed") == 0 ? FETCHER_MISP_FEED : strcmp(format, "taxii") == 0 ? FETCHER_TAXII : FETCHER_FILE;
    if (strcmp(format, "misp-server") == 0) wish->kind = FETCHER_MISP_SERVER;
    if (strcmp(format, "csaf-folder") == 0) wish->kind = FETCHER_CSAF_FOLDER;
    if (wish->kind == FETCHER_CSAF_FOLDER && wish->age_max_ms == 0) wish->age_max_ms = CSAF_AGE_MS_DEFAULT;
    if (wish->kind != FETCHER_FILE)
        format = wish->kind == FETCHER_TAXII ? "stix" : wish->kind == FETCHER_CSAF_FOLDER ? "csaf" : "misp";
    for (int known = INTAKE_AUTO; known <= INTAKE_FORMAT_LAST; known++)
        if (strcmp(format, known == INTAKE_AUTO ? "auto" : intake_format_name((enum intake_format)known)) == 0)
            word_add(wish, words, "format", format);
    if (wish->words.count == 0)
        return command_usage(
            invocation,
            "--format %s: unknown; valid values: those of `comity publish`, misp-feed, misp-server, csaf-folder and taxii", format);
    for (size_t i = 0; i < countof(passed); i++)
        for (size_t at = 0; (value = command_value_at(invocation, passed[i], at)) != NULL; at++)
            word_add(wish, words, passed[i], value);
    /* Old events are not even downloaded. */
    if (wish->age_max_ms > 0 && (wish->kind == FETCHER_FILE || wish->kind == FETCHER_TAXII))
        word_add(wish, words, "max-age", command_value(invocation, "max-age"));
    if (words->failed) return command_usage(invocation, "an option is too long");
    enum outcome outcome = budget_options(invocation, &budget);
    if (outcome == OUTCOME_SUCCESS) outcome = marking_options(invocation, &marks);
    if (outcome == OUTCOME_SUCCESS) outcome = table_options(invocation, &columns, &layouts);
    layouts_free(&layouts);
    return outcome;
}

enum outcome wish_options(const struct invocation *invocation, const char *to, struct fetcher_wish *wish,
                          struct wish_texts *texts) {
    const char *url = invocation->arguments[2];
    const bool notifies = command_has(invocation, "notify");
    struct origin_url address;
    const char *problem = strlen(url) < sizeof wish->url ? origin_url_read(&address, url) : "it is too long";
    if (problem) return command_usage(invocation, "the address: %s", problem);
    const char *layout = command_value(invocation, "layout");
    if (layout && !layout_name_good(bytes_of_text(layout)))
        return command_usage(
            invocation, "--layout %s: a fetch reads only DIR/" LAYOUTS_FOLDER "; copy the file there, and give its name", layout);
    *wish = (struct fetcher_wish){.tlp = notifies ? TLP_AMBER : TLP_GREEN,
                                  .every_ms = EVERY_MS_DEFAULT,
                                  .timeout_ms = TIMEOUT_MS_DEFAULT,
                                  .bytes_max = SIZE_DEFAULT};
    snprintf(wish->url, sizeof wish->url, "%s", url);
    if (!command_has(invocation, "tlp") && !notifies &&
        (strcmp(to, LIST_SELF) != 0 || command_has(invocation, "credentials") || command_has(invocation, "certificate")))
        return command_usage(invocation, "give --tlp for a list that needs credentials or goes to partners");
    enum outcome outcome = dealing_label(invocation, "tlp", &wish->tlp);
    if (outcome == OUTCOME_SUCCESS) outcome = span_read(invocation, "every", FETCHER_EVERY_MS_MAX, &wish->every_ms);
    if (outcome == OUTCOME_SUCCESS) outcome = span_read(invocation, "timeout", FETCHER_TIMEOUT_MS_MAX, &wish->timeout_ms);
    if (outcome == OUTCOME_SUCCESS) outcome = source_size_option(invocation, &wish->bytes_max);
    if (outcome == OUTCOME_SUCCESS) outcome = span_read(invocation, "max-age", SPAN_MS_MAX, &wish->age_max_ms);
    if (outcome == OUTCOME_SUCCESS && !notifies) outcome = span_read(invocation, "valid-for", SPAN_MS_MAX, &wish->valid_for_ms);
    if (outcome == OUTCOME_SUCCESS && wish->valid_for_ms > 0 && wish->valid_for_ms < 3 * wish->every_ms)
        outcome = command_usage(invocation, "--valid-for: give at least three times --every, or values end between two fetches");
    if (outcome == OUTCOME_SUCCESS)
        outcome = command_has(invocation, "never-block") ? never_block_read(invocation, wish)
                  : notifies                             ? report_read(invocation, wish, &texts->words)
                                                         : reading_read(invocation, &address, wish, &texts->words);
    if (outcome == OUTCOME_SUCCESS) outcome = selection_read(invocation, wish, texts);
    if (outcome == OUTCOME_SUCCESS) outcome = files_read(invocation, wish);
    if (outcome == OUTCOME_SUCCESS) outcome = proxy_read(invocation, wish);
    return outcome == OUTCOME_SUCCESS ? hosts_read(invocation, wish) : outcome;
}
