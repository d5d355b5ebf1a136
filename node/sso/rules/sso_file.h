/* sso_file: DIR/sso.yaml, which names the agency's OpenID Connect provider, and says which of its groups get which role. Pure. */
#ifndef NODE_SSO_FILE_H
#define NODE_SSO_FILE_H

#include "node/access/users.h"
#include "node/formats/yaml/yaml_tree.h"

#define SSO_FILE           "sso.yaml"
#define SSO_FILE_BYTES_MAX (64 * 1024)
#define SSO_TEXT_BYTES     256
#define SSO_ROLES_MAX      32
#define SSO_METHODS_MAX    8

/* What the members of one of the provider's groups get. */
struct sso_role {
    char group[SSO_TEXT_BYTES];
    enum user_role role;
    enum tlp label_max;          /* TLP_NONE: the file's tlp_max */
    char groups[SSO_TEXT_BYTES]; /* the mesh's groups whose objects they see, as for `comity user add --groups`; empty: none */
};

struct sso_file {
    char name[65]; /* on the login page's button */
    char issuer[SSO_TEXT_BYTES];
    char client[SSO_TEXT_BYTES];
    char client_secret_file[SSO_TEXT_BYTES]; /* empty: the client is public */
    /* a PEM file with the certificate authorities to trust for the provider; empty: those of the system */
    char authorities[SSO_TEXT_BYTES];
    char proxy[SSO_TEXT_BYTES];   /* the proxy through which the provider is reached; empty: none */
    char console[SSO_TEXT_BYTES]; /* the address to which the provider sends the browser back */
    char scopes[SSO_TEXT_BYTES];
    char name_claim[65], groups_claim[SSO_TEXT_BYTES];
    bool userinfo;    /* the claim with the groups is read at the provider's userinfo endpoint, not in the ID token */
    bool group_paths; /* the provider's groups are paths, and a member of /soc/night is one of soc */
    char acr_values[SSO_TEXT_BYTES];                     /* the kinds of login to ask for; empty: the provider chooses */
    char second_factor[SSO_METHODS_MAX][SSO_TEXT_BYTES]; /* values of the claims amr and acr that prove a second factor */
    size_t second_factor_count;
    enum user_role role_max;
    enum tlp label_max;
    struct sso_role roles[SSO_ROLES_MAX];
    size_t role_count;
};

/* On an error, `message` has "FILE:LINE:COLUMN: problem and fix". */
enum err sso_file_parse(struct sso_file *out, struct bytes yaml, char message[static YAML_TREE_ERROR_MAX]);

/* Gives the user the role, label and groups of this row, within the file's limits. */
void sso_role_give(struct user *user, const struct sso_file *file, const struct sso_role *row);
/* Could this file have given the user's role, label and groups? If not, the file was changed, or another node has a wider one. */
bool sso_file_allows(const struct sso_file *file, const struct user *user);

/* True for an https:// address of visible ASCII characters, with a host, and without user name or fragment. */
bool sso_address_good(struct bytes text);

#endif
