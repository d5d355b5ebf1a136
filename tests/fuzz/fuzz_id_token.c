/* A provider's answers, and the file that names it. The input's first line is a token, and the rest a key set; each is also
   tried as the token's claims, and the whole as sso.yaml. Whatever is accepted has a subject and stays within the file's roles
   and caps. */
#include "node/sso/rules/id_token.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void accepted_check(const struct id_token *token, const struct id_token_expected *expected) {
    if (!token->subject[0] || !memchr(token->subject, 0, sizeof token->subject) || !memchr(token->name, 0, sizeof token->name))
        abort();
    if ((token->role != SIZE_MAX && token->role >= expected->file->role_count) || token->factor_ms > expected->now_ms) abort();
}

static void file_check(struct bytes text) {
    static struct sso_file file;
    char message[YAML_TREE_ERROR_MAX];
    if (sso_file_parse(&file, text, message) != OK) return;
    for (size_t i = 0; i < file.role_count; i++) {
        struct user user = {0};
        sso_role_give(&user, &file, &file.roles[i]);
        if (user.role > file.role_max || user.label_max > TLP_AMBER_STRICT || !sso_file_allows(&file, &user)) abort();
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    static const struct sso_file file = {.issuer = "https://login.example",
                                         .client = "comity",
                                         .name_claim = "name",
                                         .groups_claim = "groups",
                                         .second_factor = {"mfa"},
                                         .second_factor_count = 1,
                                         .roles = {{.group = "desk"}},
                                         .role_count = 1};
    struct id_token_expected expected = {&file, bytes_of(data, size), "nonce", 1800000000000, 1800000010000, {0}};
    struct id_token token;
    const struct bytes first = fields_split(&expected.keys, '\n');
    if (!id_token_check(&token, first, &expected)) accepted_check(&token, &expected);
    if (!id_token_claims(&token, first, &expected)) accepted_check(&token, &expected);
    if (!id_token_claims(&token, expected.keys, &expected)) accepted_check(&token, &expected);
    file_check(bytes_of(data, size));
    return 0;
}
