/* pkcs11_token: a hardware token or HSM that a PKCS#11 URL names (RFC 7512), and the login at it. p11-kit finds the modules: those
   that the machine has registered, or the one that the URL names with module-path. */
#ifndef NODE_PKCS11_TOKEN_H
#define NODE_PKCS11_TOKEN_H

#include "crypto/bytes.h"

#include <p11-kit/pkcs11.h>
#include <p11-kit/uri.h>

#define PKCS11_URL_BYTES_MAX 1024
#define PKCS11_LABEL_BYTES   33 /* buffer size for a PKCS#11 token's label, without its padding */
#define PKCS11_PROBLEM_MAX   512

/* An open session. Zero-initialise it; pkcs11_close releases it, also after a failure. */
struct pkcs11_token {
    /* the PKCS#11 modules registered on this machine; null if the URL names a module by path, which is then in `named` */
    CK_FUNCTION_LIST **modules;
    /* the PKCS#11 module (the token's driver library) that the key's URL names in its attribute module-path */
    CK_FUNCTION_LIST *named;
    CK_FUNCTION_LIST *module; /* the PKCS#11 module (driver library) through which the hardware token was found */
    CK_SLOT_ID slot;
    CK_SESSION_HANDLE session;
    bool opened; /* a PKCS#11 session with the token is open */
    P11KitUri *url;
    char label[PKCS11_LABEL_BYTES];
    /* the PIN used to log in to the PKCS#11 token, in guarded memory; kept until it is known that using the key does not need the
       PIN again; null: none */
    uint8_t *pin;
    size_t pin_bytes;
};

/* The state of a token's PIN before a login. PKCS#11 does not tell how many tries are left, only coarse states such as "last
   try". */
enum pkcs11_pin { PKCS11_PIN_UNNEEDED, PKCS11_PIN_WANTED, PKCS11_PIN_PAD, PKCS11_PIN_MISSED, PKCS11_PIN_LAST, PKCS11_PIN_LOCKED };

/* Returns null if the URL names a single key and may be stored in a file. Otherwise returns the reason: it contains a PIN, or names
   no token or no key. */
const char *pkcs11_url_problem(const char *url);

/* The token label in a URL; empty if the URL identifies the token in another way. */
void pkcs11_url_label(char out[static PKCS11_LABEL_BYTES], const char *url);

/* Finds the single token that the URL matches. After an error, `problem` has the cause and the remedy. ERR_SYNTAX: invalid URL;
   ERR_NOT_FOUND: no such module or token, or several; ERR_MEMORY, ERR_IO. */
enum err pkcs11_open(struct pkcs11_token *out, const char *url, char problem[static PKCS11_PROBLEM_MAX]);
enum pkcs11_pin pkcs11_pin_state(const struct pkcs11_token *token);
/* Logs in to the PKCS#11 token. ERR_PASSPHRASE: the PIN is wrong or locked. `pin` is ignored if the token has its own PIN pad. */
enum err pkcs11_login(struct pkcs11_token *token, struct bytes pin, char problem[static PKCS11_PROBLEM_MAX]);
/* True if pkcs11_login_again can supply a PIN: a kept one, or one from the token's PIN pad. */
bool pkcs11_pin_at_hand(const struct pkcs11_token *token);
/* Gives the PIN once more, for the signature that was just begun. A PIN that is refused is forgotten, so that it cannot lock the
   token. Errors as pkcs11_login. */
enum err pkcs11_login_again(struct pkcs11_token *token, char problem[static PKCS11_PROBLEM_MAX]);
void pkcs11_pin_forget(struct pkcs11_token *token);
void pkcs11_close(struct pkcs11_token *token);

/* Describes a token's error code in `problem`. ERR_CLOSED: the token was removed or its session ended; a new pkcs11_open may
   help. */
enum err pkcs11_failed(const struct pkcs11_token *token, const char *what, CK_RV answer, char problem[static PKCS11_PROBLEM_MAX]);

#endif
