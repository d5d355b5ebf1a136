#include "node/neverblock/collect.h"

#include "node/base/fields.h"
#include "node/formats/values/address.h"
#include "node/formats/values/observable.h"
#include "node/neverblock/front_ends.h"
#include "node/neverblock/misplist.h"
#include "node/neverblock/shipped.h"
#include "node/neverblock/suffixes.h"
#include "node/neverblock/textlist.h"
#include "node/base/endpoint.h"
#include "node/base/dir.h"

#include <arpa/inet.h>
#include <dirent.h>
#include <ifaddrs.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define POPULAR_BYTES_MAX (64 * 1024 * 1024)
#define HOST_BYTES        256

struct work {
    const struct collect_source *source;
    struct lists_writer *writer;
    struct collect_problems *problems;
    struct arena arena;
};

static struct buf *problems_of(struct work *work, bool fault) { return fault ? &work->problems->faults : &work->problems->notes; }

static void unread(struct work *work, bool fault, const char *path, enum err err) {
    buf_put_format(problems_of(work, fault), "%s: %s; this list cannot be used\n", path, err_text(err));
}

/* The date of a file's last modification. */
static void date_of(char out[static LISTS_DATE_BYTES_MAX + 1], const char *path) {
    struct stat about;
    struct tm day;
    out[0] = 0;
    if (stat(path, &about) == 0 && gmtime_r(&about.st_mtime, &day)) strftime(out, LISTS_DATE_BYTES_MAX + 1, "%Y-%m-%d", &day);
}

/* --- this node's own names and addresses --- */

static void own_put(struct work *work, const char *host) {
    struct observable value;
    const char *reason;
    char registered[HOST_BYTES];
    arena_reset(&work->arena);
    if (!strchr(host, '.') && !strchr(host, ':')) return; /* skip hosts without a dot or colon, such as "localhost" and "*" */
    if (observable_of_list(&value, bytes_of_text(host), &work->arena, &reason) != OK) return;
    if (value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6) {
        const uint8_t any[16] = {0};
        if (memcmp(value.value.data, any, value.value.size - 1) == 0) return; /* skip the wildcard addresses 0.0.0.0 and :: */
        lists_write_entry(work->writer, LISTS_EXACT, value);
    }
    if (value.kind != OBSERVABLE_DOMAIN || value.value.size >= sizeof registered) return;
    lists_write_entry(work->writer, LISTS_EXACT, value);
    /* Also protect the registered domain of this node's host (example.org for node.example.org) from blocking, because exports for
       DNS resolvers block all subdomains of a name. */
    memcpy(registered, value.value.data, value.value.size);
    registered[value.value.size] = 0;
    const char *domain = suffixes() ? psl_registrable_domain(suffixes(), registered) : NULL;
    if (domain && strchr(domain, '.') && strcmp(domain, registered) != 0)
        lists_write_entry(work->writer, LISTS_EXACT, (struct observable){OBSERVABLE_DOMAIN, bytes_of_text(domain)});
}

static void endpoint_put(struct work *work, const char *scheme, struct bytes endpoint) {
    char text[ENDPOINT_BYTES_MAX], host[ENDPOINT_HOST_MAX];
    uint16_t port;
    int size = snprintf(text, sizeof text, "%s%.*s", scheme, (int)endpoint.size, (const char *)endpoint.data);
    if (endpoint.size > 0 && size > 0 && (size_t)size < sizeof text && endpoint_split(bytes_of_text(text), host, &port) == OK)
        own_put(work, host);
}

static void interfaces_put(struct work *work) {
    struct ifaddrs *first;
    char text[INET6_ADDRSTRLEN];
    if (getifaddrs(&first) != 0) return;
    for (const struct ifaddrs *at = first; at; at = at->ifa_next) {
        if (!at->ifa_addr) continue;
        int family = at->ifa_addr->sa_family;
        size_t from = family == AF_INET ? offsetof(struct sockaddr_in, sin_addr) : offsetof(struct sockaddr_in6, sin6_addr);
        if (family != AF_INET && family != AF_INET6) continue;
        if (inet_ntop(family, (const char *)at->ifa_addr + from, text, sizeof text)) own_put(work, text);
    }
    freeifaddrs(first);
}

static void own_take(struct work *work) {
    const struct config *config = work->source->config;
    const struct agency *own = work->source->own;
    char host[HOST_BYTES] = "";
    lists_write_list(work->writer, &(struct lists_about){.name = "this-node", .refuses = true, .own = true});
    if (config) {
        own_put(work, config->agency_name);
        endpoint_put(work, "", bytes_of_text(config->listen));
        for (struct bytes rest = bytes_of_text(config->advertise); rest.size > 0;) endpoint_put(work, "", fields_split(&rest, ','));
        endpoint_put(work, "tcp://", bytes_of_text(config->web_listen));
        endpoint_put(work, "tcp://", bytes_of_text(config->web_guests));
        endpoint_put(work, "tcp://", bytes_of_text(config->live_listen));
    }
    for (size_t i = 0; own && i < own->node_count; i++)
        for (size_t j = 0; !own->nodes[i].revoked && j < own->nodes[i].endpoint_count; j++)
            endpoint_put(work, "", bytes_of_text(own->nodes[i].endpoints[j].text));
    if (gethostname(host, sizeof host - 1) == 0) own_put(work, host);
    interfaces_put(work);
}

/* --- files --- */

/* Reads a list in text form. False if the file does not exist or cannot be read. */
static bool text_take(struct work *work, const char *path, const struct textlist_options *given, size_t bytes_max) {
    char date[LISTS_DATE_BYTES_MAX + 1];
    struct textlist_options options = *given;
    struct textlist_result result = {0};
    SCOPED struct buf text = {0};
    enum err err = dir_read_path(&text, path, bytes_max);
    bool found = err != ERR_NOT_FOUND;
    if (found && err != OK) unread(work, true, path, err);
    if (err == OK) {
        date_of(date, path);
        options.file = path;
        options.date = date;
        textlist_write(work->writer, bytes_of_buf(&text), &options, &result);
        if (result.refused > 0) {
            char more[64] = "";
            if (result.refused > 1) snprintf(more, sizeof more, " (and %u more)", result.refused - 1);
            buf_put_format(problems_of(work, options.own), "%s%s\n", result.problem, more);
        }
    }
    return found && err == OK;
}

static void suffixes_take(struct work *work) {
    const char *path = suffixes_path();
    char date[LISTS_DATE_BYTES_MAX + 1];
    SCOPED struct buf text = {0};
    if (!path) {
        buf_put_text(&work->problems->notes, "no public suffix list is installed: install the package publicsuffix\n");
        return;
    }
    enum err err = dir_read_path(&text, path, SUFFIXES_BYTES_MAX);
    date_of(date, path);
    if (err == OK) err = suffixes_write(work->writer, bytes_of_buf(&text), date);
    if (err != OK) unread(work, false, path, err);
}

/* Adds one MISP warninglist to the never-block lists. Reads it from FOLDER/NAME/list.json, as in misp-warninglists/lists, or from
   FOLDER/NAME.json. */
static void warninglist_take(struct work *work, const char *name, bool refuses, bool named) {
    char path[DIR_PATH_MAX];
    struct misplist_result result = {0};
    SCOPED struct buf json = {0};
    const char *folder = work->source->warninglists->folder;
    snprintf(path, sizeof path, "%s/%s/list.json", folder, name);
    enum err err = dir_read_path(&json, path, MISPLIST_BYTES_MAX);
    if (err == ERR_NOT_FOUND) {
        char other[DIR_PATH_MAX];
        snprintf(other, sizeof other, "%s/%s.json", folder, name);
        err = dir_read_path(&json, other, MISPLIST_BYTES_MAX);
        if (err != ERR_NOT_FOUND) memcpy(path, other, sizeof path);
    }
    if (err == OK) err = misplist_write(work->writer, bytes_of_buf(&json), path, name, refuses, &result);
    if (err != OK && err != ERR_SYNTAX) unread(work, named, path, err);
    if (err == ERR_SYNTAX || result.refused > 0) buf_put_format(problems_of(work, named && err != OK), "%s\n", result.problem);
    if (result.silent && named)
        buf_put_format(&work->problems->notes, "%s: contains neither names nor addresses, so it has no effect\n", path);
}

static int names_compare(const void *a, const void *b) { return strcmp(*(char *const *)a, *(char *const *)b); }

static bool named(const struct policy_warninglists *warninglists, const char *name) {
    for (size_t i = 0; i < warninglists->count; i++)
        if (strcmp(warninglists->lists[i].name, name) == 0) return true;
    return false;
}

static void folder_take(struct work *work) {
    const struct policy_warninglists *warninglists = work->source->warninglists;
    char *names[LISTS_MAX];
    size_t count = 0;
    DIR *folder = opendir(warninglists->folder);
    if (!folder) unread(work, true, warninglists->folder, ERR_NOT_FOUND);
    for (struct dirent *entry; folder && count < LISTS_MAX / 2 && (entry = readdir(folder));) {
        size_t size = strlen(entry->d_name);
        if (entry->d_name[0] == '.' || size > LISTS_NAME_BYTES_MAX) continue;
        char *name = strdup(entry->d_name);
        if (!name) break;
        if (size > 5 && strcmp(name + size - 5, ".json") == 0) name[size - 5] = 0;
        names[count++] = name;
    }
    if (folder) closedir(folder);
    qsort(names, count, sizeof *names, names_compare);
    for (size_t i = 0; i < count; i++) {
        if (!named(warninglists, names[i])) warninglist_take(work, names[i], false, false);
        free(names[i]);
    }
}

static void warninglists_take(struct work *work) {
    const struct policy_warninglists *warninglists = work->source->warninglists;
    if (!warninglists || !warninglists->folder[0]) return;
    for (size_t i = 0; i < warninglists->count; i++)
        warninglist_take(work, warninglists->lists[i].name, warninglists->lists[i].refuses, true);
    if (warninglists->all) folder_take(work);
}

static enum err made_read(struct lists **out, const char *dir, bool joined) {
    SCOPED struct buf compact = {0};
    const enum err err = dir_read(&compact, dir, COLLECT_MADE, LISTS_BYTES_MAX);
    return err != OK ? err : joined ? collect_join(out, bytes_of_buf(&compact), dir) : lists_read(out, bytes_of_buf(&compact));
}

static void front_ends_take(struct work *work) {
    struct lists *earlier = nullptr;
    (void)made_read(&earlier, work->source->dir, false);
    front_ends_write(work->writer, earlier, &work->problems->notes);
    lists_free(earlier);
}

enum err collect(struct buf *compact, const struct collect_source *source, struct collect_problems *problems) {
    char popular_path[DIR_PATH_MAX];
    if (dir_path(popular_path, source->dir, COLLECT_POPULAR) != OK) return ERR_TOO_BIG;
    struct lists_writer writer = {0};
    struct work work = {.source = source, .writer = &writer, .problems = problems};
    const struct textlist_options own = {.list = "never-block.txt", .exceptions = true, .own = true};
    const struct textlist_options popular = {.list = "popular-names", .entries_max = COLLECT_POPULAR_NAMES, .rows = true};
    suffixes_open();
    own_take(&work);
    text_take(&work, source->own_path, &own, COLLECT_OWN_BYTES_MAX);
    shipped_write(&writer, !text_take(&work, popular_path, &popular, POPULAR_BYTES_MAX));
    front_ends_take(&work);
    suffixes_take(&work);
    warninglists_take(&work);
    arena_free(&work.arena);
    enum err err = lists_write_end(&writer);
    if (err == OK) buf_put(compact, bytes_of_buf(&writer.out));
    buf_free(&writer.out);
    return err == OK ? buf_result(compact) : err;
}

enum err collect_join(struct lists **out, struct bytes compact, const char *dir) {
    const struct textlist_options options = {.file = COLLECT_SHARED, .list = COLLECT_SHARED, .own = true};
    struct textlist_result result;
    struct lists_writer shared = {0};
    SCOPED struct buf all = {0}, file = {0};
    buf_put(&all, compact);
    if (dir_read(&file, dir, COLLECT_SHARED, COLLECT_OWN_BYTES_MAX) == OK)
        textlist_write(&shared, bytes_of_buf(&file), &options, &result);
    if (lists_write_end(&shared) == OK) lists_append(&all, bytes_of_buf(&shared.out));
    const size_t size = all.size;
    buf_clear(&file);
    if (dir_read(&file, dir, COLLECT_FETCHED, LISTS_BYTES_MAX) == OK) lists_append(&all, bytes_of_buf(&file));
    enum err err = all.failed ? ERR_MEMORY : lists_read(out, bytes_of_buf(&all));
    if (err != OK && !all.failed && all.size > size) { /* a damaged download takes no other protection with it */
        all.data[size - 1] = 0;
        err = lists_read(out, bytes_of(all.data, size));
    }
    buf_free(&shared.out);
    if (err == OK) (void)front_ends_renew(out); /* after a failure both editions protect */
    return err;
}

enum err collect_made(struct lists **out, const char *dir) { return made_read(out, dir, true); }

enum err collect_shipped(struct lists **out, const char *dir) {
    struct lists_writer writer = {0};
    shipped_write(&writer, true);
    enum err err = lists_write_end(&writer);
    if (err == OK) err = collect_join(out, bytes_of_buf(&writer.out), dir);
    buf_free(&writer.out);
    return err;
}
