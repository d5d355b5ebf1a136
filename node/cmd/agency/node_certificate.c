/* comity node certificate: replaces the web process's own authority with one for the names of the agency's nodes. */
#include "node/base/dir.h"
#include "node/cmd/agency/cmd_node.h"
#include "node/cmd/cli/setup.h"
#include "node/formats/json/document_map.h"
#include "node/web/web_identity.h"

#include <arpa/inet.h>
#include <string.h>

#define MORE_MAX 32

static bool host_good(const char *host) {
    uint8_t address[16];
    const size_t size = strlen(host);
    if (inet_pton(AF_INET6, host, address) == 1) return true;
    return size > 0 && size < 254 && host[0] != '.' && host[size - 1] != '.' && !strstr(host, "..") &&
           strspn(host, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-") == size;
}

static void made_print(const struct invocation *invocation, struct bytes names) {
    SCOPED struct buf out = {0};
    struct json_out json = json_out_of(&out);
    if (invocation->json) {
        json_out_map(&json, KEY("change", "certificate"), KEY("names", names));
        json_out_line(&json);
    } else {
        buf_put_format(&out,
                       "%s/" DIR_WEB_CERT " is new, and only for %.*s.\n"
                       "The node shows it after its next start. Give it to browsers and tools, and remove the old one there.\n"
                       "Copy " DIR_WEB_CERT " and " DIR_WEB_KEY " to the agency's other nodes.\n",
                       invocation->dir, (int)names.size, (const char *)names.data);
    }
    command_print_buf(&out);
}

enum outcome node_certificate(const struct invocation *invocation) {
    struct web_names more = {0};
    struct config config;
    struct card_file own = {0};
    struct buf names = {0};
    for (const char *host; (host = command_value_at(invocation, "name", more.count)); more.list[more.count++] = host)
        if (!host_good(host) || more.count == MORE_MAX)
            return command_usage(invocation, "--name %s: give at most %d host names or addresses, without a port or a star", host,
                                 MORE_MAX);
    enum outcome outcome = setup_own_card(invocation, &own);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_config(invocation, &config);
    if (outcome == OUTCOME_SUCCESS && config.web_certificate[0])
        outcome = command_fail(invocation, OUTCOME_REFUSED,
                               "web.certificate in " DIR_CONFIG " names a certificate of your own: replace that file");
    const enum err err =
        outcome == OUTCOME_SUCCESS ? web_identity_make(invocation->dir, &config, &own.card.agency, &more, &names) : OK;
    if (err != OK)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "writing %s/" DIR_WEB_CERT ": %s", invocation->dir, err_text(err));
    if (outcome == OUTCOME_SUCCESS) made_print(invocation, bytes_of_buf(&names));
    card_file_free(&own);
    buf_free(&names);
    return outcome;
}
