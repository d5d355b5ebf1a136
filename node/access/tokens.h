/* tokens: the clients that may use the web process: names, token hashes and permissions, as the lines of DIR/web.tokens. Pure. A
   token is 32 random bytes as text. Only its hash is stored, so the token is shown once. A line has these tab-separated fields:
   name, hash, label, rights (letters: r read, w write, p --misp-published, s --sightings; capitals for --may and --gets), expiry
   (milliseconds, 0: none), requests per second, collections ("all,green,group:nightfall" or "*"), recipients (names, "*" for all
   pinned agencies, "-" for none) and, if the token is bound to a client certificate, the certificate's fingerprint (SHA-256,
   hexadecimal). Every release passes over letters that it does not know, so a letter only ever gives something. A token for one
   tool has the letters of its routes in place of r, and reads nothing at a node that does not know them.

   A *constituent's* token gets the findings about some networks and domains, and nothing else. Its only letter is C, and those stand
   in the place of the recipients. Its line is in a file of its own, which nodes of earlier releases neither take nor read. */
#ifndef NODE_TOKENS_H
#define NODE_TOKENS_H

#include "crypto/hash.h"
#include "gossip/records/label.h"
#include "node/access/gets.h"
#include "node/access/user_rights.h"
#include "node/base/fields.h"

#define TOKENS_MAX            1024
#define TOKENS_FILE_BYTES_MAX (1024 * 1024)
#define TOKENS_NAME_BYTES_MAX FIELDS_NAME_BYTES_MAX
#define TOKENS_TEXT_BYTES     48 /* a token's text with its zero */
#define TOKENS_RATE_DEFAULT   50
#define TOKENS_RATE_MAX       1000000
#define TOKENS_RECIPIENTS_MAX 64
#define TOKENS_GROUPS_MAX     16   /* named by one token */
#define TOKENS_SCOPE_MAX      1400 /* bytes of its collections, as a text */
#define TOKENS_FINGERPRINT    32   /* bytes */
#define TOKENS_ABOUT_MAX      200  /* networks and domains of one constituent */

#define TOKENS_CONSTITUENTS_FILE "web.constituents"

/* Collections, by number: everything that may be seen, or the objects of one label. TLP:RED has none. */
#define COLLECTION_ALL   0
#define COLLECTION_COUNT 5                         /* else the number of enum tlp */
const char *collection_alias(unsigned collection); /* "all", "clear", "green", "amber", "amber-strict" */

/* The ways by which a token reads. /api/v1 is none of them: `rights` open it. */
enum token_route {
    TOKEN_TAXII = 1,
    TOKEN_LISTS = 2,
    TOKEN_MISP_FEED = 4,
    TOKEN_MISP_API = 8,
    TOKEN_CROWDSEC = 16,
    TOKEN_FEED = 32
};
#define TOKEN_ROUTES_COUNT 6

struct token {
    struct bytes name; /* 1 to 64 of [A-Za-z0-9._-] */
    uint8_t hash[HASH_BYTES];
    enum tlp label_max; /* CLEAR to AMBER_STRICT */
    bool read, write;
    unsigned routes;      /* the only ones by which it reads, as bits of enum token_route; 0: all */
    unsigned gets;        /* bits of enum gets */
    bool misp_published;  /* its MISP feed marks events above TLP:CLEAR as published too */
    bool sightings;       /* it may report sightings */
    bool plain_pages;     /* its TAXII pages have no definitions; only in what the engine tells the web process, as the letter n */
    unsigned rights;      /* at /api/v1: some of RIGHTS_TOKEN */
    uint64_t expires_ms;  /* 0: no end */
    unsigned rate;        /* requests a second, from 1 */
    unsigned collections; /* a bit for each of labels, and COLLECTION_ALL */
    struct bytes scope;   /* as it was written: "all,green,group:nightfall", or "*": all, those of groups too */
    struct bytes recipients; /* names with commas between; "*" or "-" */
    bool bound;              /* good only together with the client certificate of this fingerprint, which also is enough alone: */
    uint8_t fingerprint[TOKENS_FINGERPRINT];
    struct bytes about; /* a constituent's networks and domains, with commas between; empty: it is no constituent's token */
};

/* Sorted by name. Views point into `text`, which is owned. */
struct tokens {
    struct token *items;
    size_t count;
    struct buf text;
};

/* Reads a file. ERR_SYNTAX with the number of the bad line, ERR_LIMIT, ERR_MEMORY; release with tokens_free, also after an
   error. */
enum err tokens_parse(struct tokens *out, struct bytes file, size_t *line) MUST_USE;
void tokens_free(struct tokens *tokens);
void token_write(struct buf *out, const struct token *token); /* one line */

/* Null when nobody has it. */
const struct token *tokens_of_name(const struct tokens *tokens, struct bytes name);
const struct token *tokens_of_hash(const struct tokens *tokens, const uint8_t hash[static HASH_BYTES]);
/* The one that is bound to this certificate. Null also when several are: a certificate alone does not say which. */
const struct token *tokens_of_certificate(const struct tokens *tokens, const uint8_t fingerprint[static TOKENS_FINGERPRINT]);

void token_hash(uint8_t out[static HASH_BYTES], struct bytes text);
/* The web process holds marks in place of the hashes, and shows the engine the hash of the token that it was sent: from a mark
   nobody makes one. */
void token_mark(uint8_t out[static HASH_BYTES], const uint8_t hash[static HASH_BYTES]);
/* The web process identifies a request's sender to the engine by one of these bytes, followed by a token's hash, the fingerprint of
   a client certificate, or the hash of a user's session. */
#define TOKEN_PROOF_HASH            'h'
#define TOKEN_PROOF_CERTIFICATE     'c'
#define TOKEN_PROOF_API_HASH        'H' /* the same two, for an operation of /api/v1 */
#define TOKEN_PROOF_API_CERTIFICATE 'C'
#define TOKEN_PROOF_SESSION         's' /* then user_session_hash (node/access/users.h) */
#define TOKEN_PROOF_GLANCE          'g' /* the same, for a request that no person has made: the session stays idle */
#define TOKEN_PROOF_GUEST           'G' /* then guest_key_hash (node/access/guests.h) */
#define TOKEN_PROOF_BYTES           (1 + HASH_BYTES)
/* The text of 32 random bytes. */
void token_text(char out[static TOKENS_TEXT_BYTES], const uint8_t random[static 32]);

/* Makes a new token's text, and sets token->hash to its hash. */
struct random;
void token_issue(struct token *token, char text[static TOKENS_TEXT_BYTES], struct random *random);
/* "*", or at most TOKENS_RECIPIENTS_MAX names with commas between. */
bool token_recipients_good(struct bytes text);

/* The name of the token's right number `index`, from 0; null past the last that it has. */
const char *token_right_name(const struct token *token, size_t index);
/* Returns null, or why its rights make no sense together. */
const char *token_rights_fault(const struct token *token);
static inline bool token_reads_by(const struct token *token, enum token_route route) {
    return token->read && (token->routes == 0 || (token->routes & route) != 0);
}
const char *token_route_name(unsigned index); /* of the route 1 << index */
/* Can it send anything to a partner? Only such a token has recipients. */
static inline bool token_sends(const struct token *token) {
    return token->write || (token->rights & (RIGHT_SHARE | RIGHT_REQUESTS));
}

/* Into token->collections and token->scope, a view: "all,green,group:nightfall". ERR_NOT_FOUND for a name that no collection
   has; ERR_LIMIT. Whether there is such a group the node knows, when the token is used. */
enum err collections_parse(struct token *token, struct bytes text) MUST_USE;
/* 64 hexadecimal digits, with or without colons between each two. */
bool fingerprint_parse(uint8_t out[static TOKENS_FINGERPRINT], struct bytes text);

/* The labels that a collection shows to this token, as bits of enum tlp; 0: it may not see the collection. */
unsigned token_labels(const struct token *token, unsigned collection);

/* Of all collections that it may see; where it names groups only, of their objects. */
unsigned token_labels_any(const struct token *token);

/* The labels of a group's objects that it may see. */
unsigned token_labels_group(const struct token *token);
/* May it see the objects of all groups; does it name any? */
bool token_groups_all(const struct token *token);
bool token_groups_some(const struct token *token);
/* The next name or id of a group in a scope; false: there is no other. `rest` begins as token->scope. */
bool token_group_next(struct bytes *rest, struct bytes *group);
/* ... of this one, going by its name now (node/engine/base/policy/group_names.h says which group the name means)? A token names a
   group by its name, or by at least 8 digits of its id. */
bool token_group(const struct token *token, struct bytes name, const uint8_t id[static HASH_BYTES]);

#endif
