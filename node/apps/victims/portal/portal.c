#include "node/apps/victims/portal/portal.h"

#include "crypto/secret.h"
#include "crypto/selftest.h"
#include "node/base/clock.h"
#include "node/process/sandbox.h"
#include "node/web/web.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define DOOR_MS 2000

/* --- in the parent --- */

static enum err identity_own(const char *dir, const struct config *config, struct buf *certificate, struct buf *key,
                             char problem[static WEB_IDENTITY_PROBLEM_MAX]) {
    static const struct web_files files = {"constituents.crt", "constituents.key", "the portal process"};
    const char *begin = config->portal_url + strlen("https://");
    const bool ipv6 = *begin == '[';
    char host[CONFIG_TEXT_MAX];
    snprintf(host, sizeof host, "%s", begin + ipv6);
    host[strcspn(host, ipv6 ? "]" : ":/")] = 0;
    const enum err err = web_identity_keep(dir, &files, &(struct web_names){{host}, 1}, certificate, key, problem);
    if (err == OK)
        log_info("constituents: the page has a self-signed certificate; browsers need constituents.certificate, or a proxy");
    return err;
}

enum err portal_identity(const char *dir, const struct config *config, struct buf *certificate, struct buf *key,
                         char problem[static WEB_IDENTITY_PROBLEM_MAX]) {
    const char *path = config->portal_certificate;
    if (!path[0] != !config->portal_key[0]) {
        snprintf(problem, WEB_IDENTITY_PROBLEM_MAX, "set both constituents.certificate and constituents.key, or neither");
        return ERR_FORMAT;
    }
    if (!path[0]) return identity_own(dir, config, certificate, key, problem);
    enum err err = dir_read_path(certificate, path, WEB_PEM_BYTES_MAX);
    if (err == OK && web_identity_term(bytes_of_buf(certificate)).ends_ms == 0) err = ERR_FORMAT;
    if (err == OK) err = dir_read_path(key, path = config->portal_key, WEB_PEM_BYTES_MAX);
    if (err == OK && key->size == 0) err = ERR_FORMAT;
    if (err != OK)
        snprintf(problem, WEB_IDENTITY_PROBLEM_MAX, "%s: %s; the constituents' page needs its certificate and key as PEM files",
                 path, err_text(err));
    return err;
}

/* --- the process --- */

static bool settings_take(struct portal *portal, struct web_settings *settings) {
    if (!web_settings_read(settings, bytes_of(portal->child.settings, portal->child.settings_bytes)) || !settings->listen[0])
        return false;
    portal->certificate = calloc(1, settings->certificate.size + 1);
    portal->key = secret_new(settings->key.size + 1);
    if (!portal->certificate || !portal->key) return false;
    memcpy(portal->certificate, settings->certificate.data, settings->certificate.size);
    memcpy(portal->key, settings->key.data, settings->key.size);
    portal->key[settings->key.size] = 0;
    proc_child_settings_free(&portal->child);
    return true;
}

static int start(struct portal *portal, char why[static 256]) {
    const char *what = "libsodium";
    struct web_settings settings;
    snprintf(why, 256, "its settings are not understood");
    if (!settings_take(portal, &settings)) return PROC_EXIT_INTERNAL;
    log_open("portal", settings.log_level);
    if (selftest_run(&what) != OK) {
        snprintf(why, 256, "the cryptographic self-test '%s' failed", what);
        return PROC_EXIT_INTERNAL;
    }
    const int listener = web_listen(settings.listen);
    if (listener < 0) {
        snprintf(why, 256, "constituents.listen: cannot listen on %.150s: %s", settings.listen, strerror(errno));
        return PROC_EXIT_REFUSED;
    }
    snprintf(why, 256, "the engine does not answer at the control socket");
    if (link_pool_open(&portal->links, &portal->child) != OK || sandbox_enter(ROLE_PORTAL, NULL, why) != OK)
        return PROC_EXIT_INTERNAL;
    snprintf(why, 256, "the HTTPS server does not start: are constituents.certificate and constituents.key a pair?");
    portal->daemon = portal_http_start(portal, listener);
    return portal->daemon ? 0 : PROC_EXIT_REFUSED;
}

static int loop(struct portal *portal) {
    struct frame frame;
    while (!atomic_load(&portal->links.broken)) {
        struct pollfd fds[] = {{.fd = portal->child.parent.fd, .events = POLLIN},
                               {.fd = portal->links.watch.channel.fd, .events = POLLIN}};
        if (poll(fds, 2, DOOR_MS) < 0) continue;
        web_limiter_step(portal->door, clock_monotonic_ms());
        if (fds[0].revents != 0 && channel_fill(&portal->child.parent) != OK) return 0;
        while (channel_next(&portal->child.parent, &frame) == OK)
            if (frame.type == FRAME_STOP) return 0;
        if (fds[1].revents != 0) break; /* the engine says nothing unasked, so it has gone */
    }
    return PROC_EXIT_FAILED;
}

int portal_main(int parent_fd) {
    struct portal *portal = calloc(1, sizeof *portal);
    char why[256] = "";
    if (!portal) return PROC_EXIT_INTERNAL;
    link_pool_init(&portal->links, -1, LOG_EVENT_NONE);
    if (proc_child_start(&portal->child, ROLE_PORTAL, parent_fd) != OK) {
        free(portal);
        return PROC_EXIT_FAILED;
    }
    int code = start(portal, why);
    if (code != 0)
        code = proc_child_fatal(&portal->child, code, "the constituents' page cannot start: %s", why);
    else if (proc_child_ready(&portal->child) == OK)
        code = loop(portal);
    link_pool_end(&portal->links);
    if (portal->daemon) MHD_stop_daemon(portal->daemon);
    web_limiter_free(portal->door);
    link_pool_close(&portal->links);
    free(portal->certificate);
    secret_free(portal->key);
    proc_child_end(&portal->child);
    free(portal);
    return code;
}
