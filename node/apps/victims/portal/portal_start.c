/* The portal as a process of the node. */
#include "crypto/secret.h"
#include "node/apps/victims/portal/portal.h"
#include "node/cmd/operate/app_process.h"
#include "node/web/web.h"

#include <stdio.h>

/* Nothing until the configuration has both addresses of the constituents' page. */
static enum outcome portal_settings_make(const struct invocation *invocation, const struct config *config, enum log_level level,
                                         struct buf *out) {
    struct web_settings portal = {.log_level = level};
    SCOPED struct buf certificate = {0}, key = {0};
    char text[CONFIG_TEXT_MAX + 8], problem[WEB_IDENTITY_PROBLEM_MAX];
    if (!config->portal_listen[0] || !config->portal_url[0]) return OUTCOME_SUCCESS;
    snprintf(text, sizeof text, "tcp://%s", config->portal_listen);
    enum outcome outcome = listen_resolve(invocation, "constituents.listen", text, portal.listen);
    if (outcome == OUTCOME_SUCCESS && portal_identity(invocation->dir, config, &certificate, &key, problem) != OK)
        outcome = command_fail(invocation, OUTCOME_REFUSED, "%s", problem);
    portal.certificate = bytes_of_buf(&certificate);
    portal.key = bytes_of_buf(&key);
    buf_reserve(out, sizeof portal + certificate.size + key.size); /* growing would leave a copy of the key */
    if (outcome == OUTCOME_SUCCESS && web_settings_write(out, &portal) != OK)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "settings of the constituents' page: %s", err_text(ERR_MEMORY));
    if (key.data) secret_wipe(key.data, key.capacity);
    return outcome;
}

const struct app_process portal_process = {ROLE_PORTAL, portal_settings_make, portal_main};
