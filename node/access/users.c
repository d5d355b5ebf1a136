#include "node/access/users.h"

#include "crypto/bisect.h"
#include "node/access/rights.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FIELDS 9

static const char *const role_names[USER_ROLE_COUNT] = {"reader", "analyst", "officer", "operator"};

const char *user_role_name(enum user_role role) { return role < USER_ROLE_COUNT ? role_names[role] : "unknown"; }

bool user_role_parse(enum user_role *out, struct bytes text) {
    for (int role = 0; role < USER_ROLE_COUNT; role++) {
        if (!bytes_equal_text(text, role_names[role])) continue;
        *out = (enum user_role)role;
        return true;
    }
    return false;
}

/* --- lines --- */

static bool hash_read(bool *there, uint8_t out[static HASH_BYTES], struct bytes text) {
    *there = !bytes_equal_text(text, "-");
    return !*there || hex_decode(out, HASH_BYTES, text);
}

static void hash_write(struct buf *out, bool there, const uint8_t hash[static HASH_BYTES]) {
    char digits[2 * HASH_BYTES + 1] = "-";
    if (there) hex_encode(digits, bytes_of(hash, HASH_BYTES));
    buf_put_format(out, "%s\t", digits);
}

static bool line_read(struct user *out, struct bytes line) {
    struct bytes fields[FIELDS];
    struct token token;
    for (size_t i = 0; i < FIELDS; i++) fields[i] = fields_split(&line, '\t');
    *out = (struct user){0};
    if (!fields_name_valid(fields[0]) || !user_role_parse(&out->role, fields[1])) return false;
    if (!rights_label_parse(&out->label_max, fields[2])) return false;
    if (fields[3].size == 0 || collections_parse(&token, fields[3]) != OK) return false;
    memcpy(out->name, fields[0].data, fields[0].size);
    memcpy(out->scope, fields[3].data, fields[3].size);
    return fields_number(&out->made_ms, fields[4], UINT64_MAX) && hex_decode(out->salt, sizeof out->salt, fields[5]) &&
           hash_read(&out->keyed, out->key, fields[6]) && hash_read(&out->linked, out->link, fields[7]) &&
           fields_number(&out->link_ends_ms, fields[8], UINT64_MAX);
}

enum err users_parse(struct users *out, struct bytes file, size_t *line) {
    struct bytes text;
    *out = (struct users){0};
    *line = 0;
    if (file.size > USERS_FILE_BYTES_MAX) return ERR_LIMIT;
    while (fields_line(&text, &file, line)) {
        struct user user;
        if (!line_read(&user, text)) return ERR_SYNTAX;
        enum err err = users_add(out, &user);
        if (err != OK) return err;
    }
    return OK;
}

void users_write(struct buf *out, const struct users *users) {
    for (size_t i = 0; i < users->count; i++) {
        const struct user *user = &users->items[i];
        char salt[2 * USERS_SALT_BYTES + 1];
        hex_encode(salt, bytes_of(user->salt, sizeof user->salt));
        buf_put_format(out, "%s\t%s\t%s\t%s\t%" PRIu64 "\t%s\t", user->name, user_role_name(user->role), tlp_name(user->label_max),
                       user->scope, user->made_ms, salt);
        hash_write(out, user->keyed, user->key);
        hash_write(out, user->linked, user->link);
        buf_put_format(out, "%" PRIu64 "\n", user->link_ends_ms);
    }
}

void users_free(struct users *users) {
    if (users->items) sodium_memzero(users->items, users->count * sizeof *users->items);
    free(users->items);
    *users = (struct users){0};
}

/* --- looking up, adding, removing --- */

/* Returns the index of the user with this name in the sorted list, or the index at which that user would be inserted. */
static size_t place_of(const struct users *users, struct bytes name) {
    return BISECT(i, 0, users->count, bytes_compare(bytes_of_text(users->items[i].name), name) < 0);
}

struct user *users_of_name(const struct users *users, struct bytes name) {
    size_t at = place_of(users, name);
    return at < users->count && bytes_equal_text(name, users->items[at].name) ? &users->items[at] : NULL;
}

/* Finds the user with this one-time login link. Compares every user's link, each in constant time. */
struct user *users_of_link(const struct users *users, const uint8_t link[static HASH_BYTES], uint64_t now_ms) {
    struct user *found = NULL;
    for (size_t i = 0; i < users->count; i++) {
        struct user *user = &users->items[i];
        if (user->linked && user->link_ends_ms > now_ms && sodium_memcmp(user->link, link, HASH_BYTES) == 0) found = user;
    }
    return found;
}

enum err users_add(struct users *users, const struct user *user) {
    size_t at = place_of(users, bytes_of_text(user->name));
    if (at < users->count && strcmp(users->items[at].name, user->name) == 0) return ERR_EXISTS;
    if (users->count == USERS_MAX) return ERR_LIMIT;
    struct user *grown = array_room(users->items, users->count, &users->capacity, sizeof *grown);
    if (!grown) return ERR_MEMORY;
    users->items = grown;
    memmove(&users->items[at + 1], &users->items[at], (users->count - at) * sizeof *users->items);
    users->items[at] = *user;
    users->count++;
    return OK;
}

void users_remove(struct users *users, struct bytes name) {
    struct user *user = users_of_name(users, name);
    if (!user) return;
    size_t behind = users->count - (size_t)(user - users->items) - 1;
    memmove(user, user + 1, behind * sizeof *user);
    users->count--;
}

/* --- permissions, and hashes of credentials --- */

bool user_groups_set(struct user *user, struct bytes groups) {
    struct token token;
    SCOPED struct buf scope = {0};
    const bool all = bytes_equal_text(groups, "*");
    buf_put_text(&scope, all ? "*" : "all");
    while (!all && groups.size > 0 && !bytes_equal_text(groups, "-")) {
        buf_put_text(&scope, ",group:");
        buf_put(&scope, fields_split(&groups, ','));
    }
    const bool good = !scope.failed && collections_parse(&token, bytes_of_buf(&scope)) == OK;
    if (good) snprintf(user->scope, sizeof user->scope, "%.*s", (int)scope.size, (const char *)scope.data);
    return good;
}

static void provided_key(uint8_t out[static HASH_BYTES], const struct user *user) {
    hash_of(out, "comity-user-provider", bytes_of(user->salt, sizeof user->salt), bytes_of(NULL, 0));
}

void user_provided_make(struct user *user, const char *issuer, const char *subject) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-user-subject", bytes_of(issuer, strlen(issuer) + 1), bytes_of_text(subject));
    memcpy(user->salt, hash, sizeof user->salt);
    provided_key(user->key, user);
    user->keyed = true;
}

bool user_is_provided(const struct user *user) {
    uint8_t key[HASH_BYTES];
    provided_key(key, user);
    return user->keyed && memcmp(key, user->key, sizeof key) == 0;
}

struct token user_token(const struct user *user) {
    struct token token = {
        .name = bytes_of_text(user->name), .label_max = user->label_max, .read = true, .rate = TOKENS_RATE_DEFAULT};
    /* This hash identifies the user to the engine. Under it, the engine records which groups the group names in the user's rights
       meant when the user was created. The hash includes the salt, so that a later user of the same name does not inherit those
       groups. */
    hash_of(token.hash, "comity-user", bytes_of(user->salt, sizeof user->salt), bytes_of_text(user->name));
    if (collections_parse(&token, bytes_of_text(user->scope)) != OK) token.read = false;
    return token;
}

void user_key_hash(uint8_t out[static HASH_BYTES], const uint8_t key[static USERS_SECRET_BYTES]) {
    hash_of(out, "comity-user-key", bytes_of(key, USERS_SECRET_BYTES), bytes_of(NULL, 0));
}

void user_link_hash(uint8_t out[static HASH_BYTES], const uint8_t link[static USERS_SECRET_BYTES]) {
    hash_of(out, "comity-user-link", bytes_of(link, USERS_SECRET_BYTES), bytes_of(NULL, 0));
}

void user_coded_link_hash(uint8_t out[static HASH_BYTES], const uint8_t link[static USERS_SECRET_BYTES]) {
    hash_of(out, "comity-user-coded-link", bytes_of(link, USERS_SECRET_BYTES), bytes_of(NULL, 0));
}

void user_session_hash(uint8_t out[static HASH_BYTES], const uint8_t session[static USERS_SECRET_BYTES]) {
    hash_of(out, "comity-user-session", bytes_of(session, USERS_SECRET_BYTES), bytes_of(NULL, 0));
}

void user_device_make(uint8_t out[static USERS_DEVICE_BYTES], const struct user *user,
                      const uint8_t random[static USERS_SALT_BYTES]) {
    memcpy(out, random, USERS_SALT_BYTES);
    hash_derive(out + USERS_SALT_BYTES, user->key, "comity-user-device", bytes_of(random, USERS_SALT_BYTES));
}

bool user_device_good(const struct user *user, struct bytes device) {
    uint8_t made[USERS_DEVICE_BYTES];
    if (!user->keyed || device.size != sizeof made) return false;
    user_device_make(made, user, device.data);
    return sodium_memcmp(made, device.data, sizeof made) == 0;
}
