/* comity client: who may follow the live feed, and the keys that both sides know each other by. */
#include "crypto/secret.h"
#include "gossip/codec/pack.h"
#include "node/cmd/access/access_change.h"
#include "node/cmd/access/gets_option.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/setup.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/base/moment.h"
#include "node/access/clients.h"
#include "node/live/live_identity.h"
#include "node/base/clock.h"
#include "node/base/dir.h"
#include "node/cmd/cli/terminal.h"
#include "node/cmd/cli/out_option.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define RELOAD_MS 10000

/* DIR/live.clients, as it is, and what stands in it. */
struct held_clients {
    struct live_clients clients;
    struct access_change change;
};

static void clients_end(struct held_clients *held) {
    live_clients_free(&held->clients);
    access_change_end(&held->change);
}

/* Ends with clients_end, also after a failure. */
static enum outcome clients_load(const struct invocation *invocation, struct held_clients *held, bool change) {
    size_t line = 0;
    *held = (struct held_clients){0};
    enum outcome outcome = access_change_open(invocation, &held->change, ACCESS_CLIENTS, change);
    enum err err = outcome == OUTCOME_SUCCESS ? live_clients_parse(&held->clients, bytes_of_buf(&held->change.file), &line) : OK;
    if (err == OK) return outcome;
    if (err == ERR_EXISTS)
        return command_fail(invocation, OUTCOME_INTERNAL,
                            "%s/" DIR_CLIENTS ": a name or a key appears twice; remove one of the lines", invocation->dir);
    return command_fail(invocation, OUTCOME_INTERNAL, "%s/" DIR_CLIENTS ":%zu: %s; remove that line, or the file with all clients",
                        invocation->dir, line, err_text(err));
}

/* Without `without`, and with `added` if not null. The node tells the live process, so that it holds at once, and its ledger keeps that it was done. */
static enum outcome clients_save(const struct invocation *invocation, struct held_clients *held, struct bytes without,
                                 const struct live_client *added) {
    struct buf line = {0};
    const struct bytes name = added ? added->name : without;
    char act[FIELDS_NAME_BYTES_MAX + 16];
    snprintf(act, sizeof act, "%s %.*s",
             !added                                            ? "remove"
             : strcmp(invocation->arguments[0], "change") == 0 ? "change"
                                                               : "add",
             (int)name.size, (const char *)name.data);
    const struct link_question question = {ASK(CLIENTS, ask_name, bytes_of_text(act)), .timeout_ms = RELOAD_MS};
    if (added) live_client_write(&line, added);
    enum outcome outcome = line.failed ? command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY))
                                       : access_change_save(invocation, &held->change, without, bytes_of_buf(&line), &question);
    buf_free(&line);
    return outcome;
}

static void client_json(struct json_out *json, const struct live_client *client) {
    char key[CURVE_KEY_CHARS + 1];
    struct buf subscriptions = {0};
    curve_key_text(key, client->key);
    live_subscriptions_put(&subscriptions, client->subscriptions, 0);
    json_out_object(json);
    json_out_keys(json, KEY("name", client->name), KEY("key", key), KEY("max_label", tlp_name(client->label_max)),
                  KEY("subscriptions", bytes_of_buf(&subscriptions)), KEY_TIME("expires", client->expires_ms));
    gets_member(json, live_client_gets(client));
    json_out_object_end(json);
    buf_free(&subscriptions);
}

/* Applies --gets. The client then points into `field`. */
static enum outcome gets_read(const struct invocation *invocation, struct live_client *client, struct buf *field) {
    unsigned gets = 0;
    if (gets_option(invocation, &gets) != OUTCOME_SUCCESS) return OUTCOME_USAGE;
    live_subscriptions_put(field, client->subscriptions, gets);
    client->subscriptions = bytes_of_buf(field);
    if (field->failed) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (live_subscriptions_valid(client->subscriptions)) return OUTCOME_SUCCESS;
    return command_usage(invocation, "a client has at most %d subscriptions and kinds of --gets together", LIVE_SUBSCRIPTIONS_MAX);
}

/* --- add --- */

static enum outcome client_read(const struct invocation *invocation, struct live_client *client) {
    const char *label = command_value(invocation, "tlp-max");
    const char *subscriptions = command_value(invocation, "subscription");
    client->name = bytes_of_text(invocation->arguments[1]);
    client->label_max = TLP_AMBER;
    client->subscriptions = bytes_of_text(subscriptions ? subscriptions : "*");
    if (!fields_name_valid(client->name))
        return command_usage(invocation, "%s: a name is 1 to 64 of letters, digits, dot, dash and underscore",
                             invocation->arguments[1]);
    if (!curve_key_parse(client->key, bytes_of_text(invocation->arguments[2])))
        return command_usage(invocation, "%s: a key is the 40 characters that `comity client keygen` prints (Z85)",
                             invocation->arguments[2]);
    if (label && (!tlp_parse(&client->label_max, bytes_of_text(label)) || client->label_max < TLP_CLEAR ||
                  client->label_max > TLP_AMBER_STRICT))
        return command_usage(
            invocation, "--tlp-max %s: give TLP:CLEAR, TLP:GREEN, TLP:AMBER or TLP:AMBER+STRICT; no feed carries TLP:RED", label);
    if (!live_subscriptions_valid(client->subscriptions))
        return command_usage(invocation, "--subscription %s: give at most %d names of subscriptions with commas between",
                             subscriptions, LIVE_SUBSCRIPTIONS_MAX);
    if (dealing_moment(invocation, "until", true, &client->expires_ms) != OUTCOME_SUCCESS) return OUTCOME_USAGE;
    return OUTCOME_SUCCESS;
}

/* Adding the same client at each node of the agency is not an error: *again is set. */
static enum outcome client_free_place(const struct invocation *invocation, const struct held_clients *held,
                                      const struct live_client *client, bool *again) {
    const struct live_clients *clients = &held->clients;
    const struct live_client *other = live_clients_of_key(clients, client->key);
    const char *name = invocation->arguments[1];
    *again = other && bytes_equal(other->name, client->name) && access_is_elsewhere(bytes_of_buf(&held->change.file), client->name);
    if (*again) return OUTCOME_SUCCESS;
    if (live_clients_of_name(clients, client->name))
        return command_fail(invocation, OUTCOME_REFUSED, "there is a client %s already: `comity client remove %s` removes it", name,
                            name);
    if (other)
        return command_fail(invocation, OUTCOME_REFUSED, "the client %.*s has this key: each needs keys of its own",
                            (int)other->name.size, (const char *)other->name.data);
    if (clients->count == LIVE_CLIENTS_MAX)
        return command_fail(invocation, OUTCOME_REFUSED, "there are %d clients already; remove some", LIVE_CLIENTS_MAX);
    return OUTCOME_SUCCESS;
}

static enum outcome add(const struct invocation *invocation) {
    struct live_client client = {0};
    struct held_clients held;
    struct buf out = {0}, field = {0};
    bool again = false;
    enum outcome outcome = client_read(invocation, &client);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    outcome = clients_load(invocation, &held, true);
    if (outcome == OUTCOME_SUCCESS) outcome = gets_read(invocation, &client, &field);
    if (outcome == OUTCOME_SUCCESS) outcome = client_free_place(invocation, &held, &client, &again);
    if (outcome == OUTCOME_SUCCESS) outcome = clients_save(invocation, &held, again ? client.name : bytes_of(NULL, 0), &client);
    if (outcome == OUTCOME_SUCCESS) {
        struct json_out json = json_out_of(&out);
        if (invocation->json) {
            client_json(&json, &client);
            json_out_line(&json);
        } else {
            buf_put_format(&out, "%s is admitted, up to %s. It needs this node's address and key: comity client show\n",
                           invocation->arguments[1], tlp_name(client.label_max));
        }
        command_print_buf(&out);
    }
    buf_free(&out);
    buf_free(&field);
    clients_end(&held);
    return outcome;
}

/* --- list, change, remove --- */

static void client_line(struct buf *out, const struct live_client *client) {
    char moment[MOMENT_TEXT_BYTES] = "never", key[CURVE_KEY_CHARS + 1];
    if (client->expires_ms) moment_text(moment, client->expires_ms);
    curve_key_text(key, client->key);
    buf_put(out, client->name);
    buf_put_format(out, "\t%s\t%s\texpires %s\tsubscriptions ", key, tlp_name(client->label_max), moment);
    live_subscriptions_put(out, client->subscriptions, 0);
    gets_column(out, live_client_gets(client));
    buf_put_text(out, "\n");
}

static enum outcome list(const struct invocation *invocation) {
    struct held_clients held;
    const struct live_clients *clients = &held.clients;
    struct buf out = {0};
    struct json_out json = json_out_of(&out);
    enum outcome outcome = clients_load(invocation, &held, false);
    if (outcome == OUTCOME_SUCCESS) {
        terminal_table("name 16, key 40, labels up to 16, validity 32, may follow");
        const char *only = command_shown(invocation);
        if (invocation->json && !only) json_out_array(&json);
        for (size_t i = 0; i < clients->count; i++) {
            if (only && !bytes_equal_text(clients->items[i].name, only)) continue;
            invocation->json ? client_json(&json, &clients->items[i]) : client_line(&out, &clients->items[i]);
        }
        if (invocation->json && !only) json_out_array_end(&json);
        if (out.size > 0 && invocation->json) json_out_line(&json);
        if (out.size == 0 && only) outcome = command_not_listed(invocation);
        if (out.size == 0 && !only) buf_put_text(&out, "There is no client: comity client add NAME KEY\n");
        command_print_buf(&out);
    }
    buf_free(&out);
    clients_end(&held);
    return outcome;
}

static enum outcome change_one(const struct invocation *invocation) {
    struct held_clients held;
    struct buf out = {0}, field = {0};
    struct json_out json = json_out_of(&out);
    if (!command_has(invocation, "gets")) return command_usage(invocation, "say what changes, such as --gets tasks or --gets none");
    enum outcome outcome = clients_load(invocation, &held, true);
    const struct live_client *found = live_clients_of_name(&held.clients, bytes_of_text(invocation->arguments[1]));
    struct live_client client = found ? *found : (struct live_client){0};
    if (outcome == OUTCOME_SUCCESS && !found)
        outcome = command_fail(invocation, OUTCOME_NOT_FOUND, "there is no client %s; `comity client list` shows them",
                               invocation->arguments[1]);
    if (outcome == OUTCOME_SUCCESS) outcome = gets_read(invocation, &client, &field);
    if (outcome == OUTCOME_SUCCESS) outcome = clients_save(invocation, &held, client.name, &client);
    if (outcome == OUTCOME_SUCCESS) {
        invocation->json ? client_json(&json, &client) : client_line(&out, &client);
        if (invocation->json) json_out_line(&json);
        command_print_buf(&out);
    }
    buf_free(&out);
    buf_free(&field);
    clients_end(&held);
    return outcome;
}

static enum outcome remove_one(const struct invocation *invocation) {
    struct held_clients held;
    struct buf out = {0};
    struct bytes name = bytes_of_text(invocation->arguments[1]);
    enum outcome outcome = clients_load(invocation, &held, true);
    if (outcome == OUTCOME_SUCCESS && !live_clients_of_name(&held.clients, name))
        outcome = command_fail(invocation, OUTCOME_NOT_FOUND, "there is no client %s; `comity client list` shows them",
                               invocation->arguments[1]);
    if (outcome == OUTCOME_SUCCESS) outcome = clients_save(invocation, &held, name, NULL);
    if (outcome == OUTCOME_SUCCESS && !invocation->json) {
        buf_put_format(&out, "%s is removed: its connections end now, and its key is refused.\n", invocation->arguments[1]);
        command_print_buf(&out);
    }
    buf_free(&out);
    clients_end(&held);
    return outcome;
}

/* --- keys --- */

static enum outcome certificate_write(const struct invocation *invocation, const char *path, struct bytes content) {
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd < 0)
        return command_fail(invocation, OUTCOME_REFUSED, "%s: %s", path,
                            errno == EEXIST ? "it already exists; name another file, or remove this one with its keys"
                                            : strerror(errno));
    bool good = write(fd, content.data, content.size) == (ssize_t)content.size && fsync(fd) == 0;
    good = close(fd) == 0 && good;
    if (good) return OUTCOME_SUCCESS;
    unlink(path);
    return command_fail(invocation, OUTCOME_INTERNAL, "%s: it cannot be written: %s", path, strerror(errno));
}

static void told_key(const struct invocation *invocation, const uint8_t key[static CURVE_KEY_BYTES], const char *where,
                     const char *value) {
    terminal_data();
    struct buf out = {0};
    char text[CURVE_KEY_CHARS + 1];
    curve_key_text(text, key);
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_map(&json, KEY(where, value), KEY("key", text));
        json_out_line(&json);
    } else if (strcmp(where, "file") == 0) {
        buf_put_format(&out, "%s\n", text);
    } else {
        buf_put_format(&out, "listen      %s\npublic key  %s\n", value[0] ? value : "nowhere: set live.listen and restart the node",
                       text);
    }
    command_print_buf(&out);
    buf_free(&out);
}

static enum outcome keygen(const struct invocation *invocation) {
    uint8_t *keys = secret_new(2 * CURVE_KEY_BYTES);
    struct buf file = {0};
    if (!keys) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    curve_keys_make(keys);
    curve_certificate_write(&file, keys,
                            "Keys of a client of Comity's live feed. Anybody with this file can pretend to be that client.");
    enum outcome outcome = buf_result(&file) == OK ? certificate_write(invocation, invocation->arguments[1], bytes_of_buf(&file))
                                                   : command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (outcome == OUTCOME_SUCCESS) told_key(invocation, keys, "file", invocation->arguments[1]);
    if (file.data) secret_wipe(file.data, file.capacity);
    buf_free(&file);
    secret_free(keys);
    return outcome;
}

/* The address and public key of this node's feed, for its clients. */
static enum outcome show(const struct invocation *invocation) {
    struct config config;
    char problem[LIVE_IDENTITY_PROBLEM_MAX];
    enum outcome outcome = setup_config(invocation, &config);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    uint8_t *keys = secret_new(2 * CURVE_KEY_BYTES);
    if (!keys) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    enum err err = live_identity_get(invocation->dir, keys, problem);
    if (err == OK)
        told_key(invocation, keys, "listen", config.live_listen);
    else
        outcome = command_fail(invocation, OUTCOME_REFUSED, "%s", problem);
    secret_free(keys);
    return outcome;
}

static enum outcome keygen_out(const struct invocation *invocation) { return out_as_argument(invocation, 1, true, keygen); }

static const struct command_form forms[] = {
    {"add", "NAME KEY", "[--tlp-max LABEL] [--subscription S,...] [--gets KIND,...] [--until TIME]", add},
    {"change", "NAME", "--gets KIND,...", change_one},
    {"list", "", "", list},
    {"remove", "NAME", "", remove_one, .means = "revoke"},
    {"show", "", "", show},
    {"show", "NAME", "", list},
    {"keygen", "[FILE]", "[--out FILE]", keygen_out},
    {0},
};

static const struct command_option options[] = {
    {"tlp-max", "LABEL", "the most restrictive TLP label that the client sees (default: TLP:AMBER); never TLP:RED", "add"},
    {"subscription", "S[,S...]", "the client may follow only these subscriptions", "add"},
    GETS_OPTION,
    {"until", "TIME", "30d, 12h, or a date (default: the client has access until it is removed)", "add"},
    {"out", "FILE", "another way to name the FILE to write", "keygen"},
    {0},
};

static const struct example examples[] = {
    {"At the client, make a key; the command prints the public half", "client keygen soc.key"},
    {"Admit the client with that key", "client add soc 'KEY' --tlp-max amber --until 365d"},
    {},
};

const struct command cmd_client = {
    .name = "client",
    .examples = examples,
    .forms = forms,
    .summary = "add, change and remove the clients of the live feed (ZeroMQ)",
    .details =
        "A client creates its keys with `client keygen FILE`, which prints the public key: use that as KEY. The client needs\n"
        "this node's address and public key, which `client show` prints. A removed client is disconnected at once.",
    .prints_json = true,
    .options = options,
};
