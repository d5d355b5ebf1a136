/* users: the users of the console: names, roles, read permissions and credentials, as the lines of DIR/web.users. Pure.
   The web process derives a key from a user's passphrase with Argon2id; only a hash of that key is stored. A user without a
   passphrase has a one-time link instead. A line has these tab-separated fields: name, role, label, collections ("*", or
   "all,group:nightfall": node/access/tokens.h), creation time (milliseconds), salt, hash of the key, hash of the link (hexadecimal;
   "-": none), expiry of the link (milliseconds, 0: none). */
#ifndef NODE_USERS_H
#define NODE_USERS_H

#include "crypto/units.h"
#include "node/access/tokens.h"
#include "node/access/user_rights.h"

#define USERS_MAX            1024
#define USERS_FILE_BYTES_MAX (2 * 1024 * 1024)
#define USERS_SALT_BYTES     16
/* size of the secret in a one-time login link, of a session secret, and of the key derived from a passphrase */
#define USERS_SECRET_BYTES 32
#define USERS_LINK_MS      (3 * DAY_MS)                    /* an unused one-time login link expires after this time */
#define USERS_DEVICE_BYTES (USERS_SALT_BYTES + HASH_BYTES) /* size of the cookie by which a browser is recognised */

/* Each role includes the rights of the roles before it. */
enum user_role {
    USER_READER,   /* may see objects, within the user's label and groups */
    USER_ANALYST,  /* a reader who also sees the mesh, open matters, and why an agency may read an object */
    USER_OFFICER,  /* an analyst who also sees the ledger */
    USER_OPERATOR, /* a console role with the same rights as USER_OFFICER */
    USER_ROLE_COUNT
};
const char *user_role_name(enum user_role role);
bool user_role_parse(enum user_role *out, struct bytes text);

struct user {
    char name[FIELDS_NAME_BYTES_MAX + 1];
    enum user_role role;
    enum tlp label_max;               /* the highest label that the user may read: CLEAR to AMBER_STRICT */
    char scope[TOKENS_SCOPE_MAX + 1]; /* the collections that the user may read, in a token's syntax: "*", "all,group:NAME" */
    uint64_t made_ms;
    uint8_t salt[USERS_SALT_BYTES];
    bool keyed, linked;       /* keyed: the user has set a passphrase. linked: the user has a one-time login link. */
    uint8_t key[HASH_BYTES];  /* hash (user_key_hash) of the key that is derived from the passphrase */
    uint8_t link[HASH_BYTES]; /* hash (user_link_hash) of the one-time login link */
    uint64_t link_ends_ms;
    unsigned rights;                      /* bits of enum user_right */
    char set_up_by[USER_SET_UP_BY_BYTES]; /* the persons who created the account or reset its credentials (user_set_up_note) */
};

/* All console users, sorted by name. Zero-initialise. */
struct users {
    struct user *items;
    size_t count, capacity;
};

/* Parses the file of console users. Fails with ERR_SYNTAX (*line is the bad line's number), ERR_EXISTS (a name appears twice),
   ERR_LIMIT or ERR_MEMORY. Release with users_free, also after an error. */
enum err users_parse(struct users *out, struct bytes file, size_t *line);
void users_free(struct users *users);
void users_write(struct buf *out, const struct users *users);

struct user *users_of_name(const struct users *users, struct bytes name); /* null if no user has this name */
struct user *users_of_link(const struct users *users, const uint8_t link[static HASH_BYTES], uint64_t now_ms);
/* Adds a user to the console's users. Fails with ERR_EXISTS (the name is taken), ERR_LIMIT (too many users) or ERR_MEMORY. */
enum err users_add(struct users *users, const struct user *user);
void users_remove(struct users *users, struct bytes name);

/* Sets the user's collections from a list of groups: "*" for all, "-" or nothing for none, or names with commas between. False: it
   is no such list. */
bool user_groups_set(struct user *user, struct bytes groups) MUST_USE;

/* An account from single sign-on is its issuer and subject. Their hash is its salt, and its key is one that no passphrase gives. */
void user_provided_make(struct user *user, const char *issuer, const char *subject);
bool user_is_provided(const struct user *user);

/* The user's read permissions, expressed as a token (see node/access/tokens.h). Views point into `user`. */
struct token user_token(const struct user *user);

void user_key_hash(uint8_t out[static HASH_BYTES], const uint8_t key[static USERS_SECRET_BYTES]);
void user_link_hash(uint8_t out[static HASH_BYTES], const uint8_t link[static USERS_SECRET_BYTES]);
/* The hash of the link of a user who has one-time codes. A node of a release without codes does not recognise it. */
void user_coded_link_hash(uint8_t out[static HASH_BYTES], const uint8_t link[static USERS_SECRET_BYTES]);
/* The hash by which the web process identifies a session to the engine (TOKEN_PROOF_SESSION). The browser's secret cannot be
   derived from it. */
void user_session_hash(uint8_t out[static HASH_BYTES], const uint8_t session[static USERS_SECRET_BYTES]);

/* Makes a device cookie, which marks a browser in which this user has logged in with the current passphrase. `random` is fresh
   random bytes, which make each cookie different. */
void user_device_make(uint8_t out[static USERS_DEVICE_BYTES], const struct user *user,
                      const uint8_t random[static USERS_SALT_BYTES]);
bool user_device_good(const struct user *user, struct bytes device);

#endif
