#include "node/base/apps.h"
#include "node/web/web_route.h"
#include "node/web/web_state.h"

#include "crypto/hash.h"
#include "crypto/secret.h"
#include "crypto/selftest.h"
#include "node/control/requests_processes.h"
#include "node/base/clock.h"
#include "node/control/protocol.h"
#include "node/neverblock/suffixes.h"
#include "node/process/sandbox.h"
#include "node/process/unpacker.h"
#include "node/web/web_identity.h"

#include <errno.h>
#include <fcntl.h>
#include <malloc.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define ARENAS  2 /* of malloc: each keeps what its threads have freed */
#define DOOR_MS 5000

/* --- sockets, before the sandbox closes --- */

static bool serves(const struct web *web) { return web->settings.listen[0] != 0 || web->settings.guests[0] != 0; }

static bool listener_open(int *out, const char *setting, const char *endpoint, char why[static 256]) {
    if (endpoint[0]) *out = web_listen(endpoint);
    if (!endpoint[0] || *out >= 0) return true;
    snprintf(why, 256, "%s: cannot listen on %.200s: %s", setting, endpoint, strerror(errno));
    return false;
}

static bool listeners_open(struct web *web, char why[static 256]) {
    return listener_open(&web->listener, "web.listen", web->settings.listen, why) &&
           listener_open(&web->guests_listener, "web.guests", web->settings.guests, why) &&
           listener_open(&web->metrics_listener, "web.metrics", web->settings.metrics, why);
}

/* --- what the engine tells --- */

static void tokens_take(struct web *web, struct bytes file) {
    struct tokens fresh, old;
    size_t line;
    enum err err = tokens_parse(&fresh, file, &line);
    if (err != OK) {
        /* Fail closed: a file that cannot be read admits nobody. */
        log_event(LOG_TOKENS_BAD, LOG_FIELDS(LOG_NUMBER("line", line)),
                  DIR_TOKENS ":%zu: %s: no token is accepted until it is corrected", line, err_text(err));
        tokens_free(&fresh);
    }
    pthread_rwlock_wrlock(&web->tokens_lock);
    old = web->tokens;
    web->tokens = fresh;
    pthread_rwlock_unlock(&web->tokens_lock);
    tokens_free(&old);
    web_feeds_wake(web);
}

static enum err watch_take(void *context, const struct frame *frame) {
    struct web *web = context;
    if (frame->type == FRAME_ANSWER_TOKENS) {
        tokens_take(web, frame->body);
        return link_send(&web->links.watch, QUESTION(HELD, ask_nothing));
    }
    struct told_newest newest;
    if (frame->type != FRAME_ANSWER_WATCH || !told_newest_read(&newest, frame->body)) return ERR_FORMAT;
    atomic_store(&web->newest_cursor, newest.cursor);
    atomic_store(&web->newest_us, newest.added_us);
    atomic_store(&web->newest_gone, newest.gone);
    atomic_fetch_add(&web->news, 1);
    web_feeds_wake(web);
    return OK;
}

/* Tokens, and the newest object, which is told behind them, are known before the first request is answered. */
static bool watch_begin(struct web *web) {
    struct link *watch = &web->links.watch;
    enum err err = link_send(watch, QUESTION(WATCH, ask_watch, CONTROL_WATCH_TOKENS | CONTROL_WATCH_SAYS));
    while (err == OK && atomic_load(&web->news) == 0) err = link_receive(watch, watch_take, web, -1);
    return err == OK;
}

/* --- start, loop, end --- */

static void collections_name(struct web *web) {
    for (unsigned i = 0; i < COLLECTION_COUNT; i++) {
        char name[64];
        snprintf(name, sizeof name, "taxii/collection/%s", collection_alias(i));
        uuid_v5(web->collections[i], web->settings.agency_id, bytes_of_text(name));
    }
}

static bool settings_take(struct web *web) {
    if (!web_settings_read(&web->settings, bytes_of(web->child.settings, web->child.settings_bytes))) return false;
    struct bytes certificate = web->settings.certificate, key = web->settings.key, client_ca = web->settings.client_ca;
    web->certificate_ends_s = web_identity_term(certificate).ends_ms / 1000;
    web->certificate = calloc(1, certificate.size + 1);
    web->key = secret_new(key.size + 1);
    web->clients = calloc(WEB_CLIENTS_MAX, sizeof *web->clients);
    if (client_ca.size > 0) web->client_ca = calloc(1, client_ca.size + 1);
    if (!web->certificate || !web->key || !web->clients || (client_ca.size > 0 && !web->client_ca)) return false;
    if (web->client_ca) memcpy(web->client_ca, client_ca.data, client_ca.size);
    if (certificate.size > 0) memcpy(web->certificate, certificate.data, certificate.size);
    if (key.size > 0) memcpy(web->key, key.data, key.size);
    web->key[key.size] = 0;
    /* The same after a restart, so that who pages goes on. */
    hash_of(web->next_key, "comity-taxii-next", key, bytes_of(NULL, 0));
    web->settings.certificate = web->settings.key = web->settings.client_ca = bytes_of(NULL, 0);
    proc_child_settings_free(&web->child);
    collections_name(web);
    return true;
}

static int start(struct web *web, char why[static 256]) {
    const char *what = "libsodium";
    snprintf(why, 256, "its settings are not understood");
    if (!settings_take(web)) return PROC_EXIT_INTERNAL;
    log_open("web", web->settings.log_level);
    if (selftest_run(&what) != OK) return snprintf(why, 256, "the cryptographic self-test '%s' failed", what), PROC_EXIT_INTERNAL;
    pthread_rwlock_init(&web->tokens_lock, NULL);
    pthread_mutex_init(&web->clients_lock, NULL);
    web->started_ms = clock_monotonic_ms();
    if (!listeners_open(web, why)) return PROC_EXIT_REFUSED;
    snprintf(why, 256, "the engine does not answer at the control socket");
    if (link_pool_open(&web->links, &web->child) != OK) return PROC_EXIT_INTERNAL;
    if (web->metrics_listener >= 0 && web_figures_open(web) != OK) return PROC_EXIT_INTERNAL;
    suffixes_open();
    EACH_APP_ROW (route, routes, takes)
        if (serves(web) && route->prepare) route->prepare();
    if (sandbox_enter(ROLE_WEB, NULL, why) != OK) return PROC_EXIT_INTERNAL;
    if (!serves(web)) return web_health_start(web, why) ? 0 : PROC_EXIT_REFUSED;
    if (!watch_begin(web)) return PROC_EXIT_INTERNAL;
    if (web_publisher_start(web) != OK || web_feeds_start(web) != OK)
        return snprintf(why, 256, "out of memory"), PROC_EXIT_INTERNAL;
    if (web->listener >= 0 && !web_http_start(web, why)) return PROC_EXIT_REFUSED;
    return (web->guests_listener < 0 || web_guests_start(web, why)) && web_health_start(web, why) ? 0 : PROC_EXIT_REFUSED;
}

static bool parent_read(struct web *web) {
    struct frame frame;
    if (channel_fill(&web->child.parent) != OK) return false;
    while (channel_next(&web->child.parent, &frame) == OK)
        if (frame.type == FRAME_STOP) return false;
    return true;
}

static int loop(struct web *web) {
    for (;;) {
        struct pollfd fds[] = {{.fd = web->child.parent.fd, .events = POLLIN},
                               {.fd = web->links.watch.channel.fd, .events = POLLIN},
                               {.fd = unpacker_fd(), .events = POLLIN}};
        if (poll(fds, 3, serves(web) ? DOOR_MS : -1) < 0) continue;
        if (web->door) web_limiter_step(web->door, clock_monotonic_ms());
        web_guests_step(web);
        if (fds[0].revents != 0 && !parent_read(web)) return 0;
        if (fds[1].revents != 0) link_pool_receive(&web->links, watch_take, web);
        if (fds[2].revents != 0) unpacker_lost();
        if (atomic_load(&web->links.broken)) return PROC_EXIT_FAILED;
    }
}

static void end(struct web *web) {
    if (atomic_load(&web->links.broken)) link_pool_end(&web->links);
    web_feeds_stop(web);
    web_health_stop(web);
    web_http_stop(web);
    web_guests_stop(web);
    web_feeds_free(web);
    web_publisher_stop(web);
    link_pool_close(&web->links);
    web_figures_close(web);
    tokens_free(&web->tokens);
    free(web->clients);
    free(web->certificate);
    free(web->client_ca);
    secret_free(web->key);
    proc_child_end(&web->child);
}

int web_main(int parent_fd) {
    struct web *web = calloc(1, sizeof *web);
    char why[256] = "";
    if (!web) return PROC_EXIT_INTERNAL;
    mallopt(M_ARENA_MAX, ARENAS);
    /* A busy engine is waited for, and one that dies closes the links. A call that gave up could not say whether it took effect. */
    link_pool_init(&web->links, -1, LOG_WEB_LOST);
    web->listener = web->metrics_listener = web->guests_listener = -1;
    if (proc_child_start(&web->child, ROLE_WEB, parent_fd) != OK) {
        free(web);
        return PROC_EXIT_FAILED;
    }
    int code = start(web, why);
    if (code != 0)
        code = proc_child_fatal(&web->child, code, "the web process cannot start: %s", why);
    else if (proc_child_ready(&web->child) == OK)
        code = loop(web);
    end(web);
    free(web);
    return code;
}
