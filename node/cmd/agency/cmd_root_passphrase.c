/* comity root passphrase: changes the passphrase of one key file, wherever it is kept. */
#include "node/cmd/agency/cmd_root.h"
#include "node/cmd/agency/signer.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"

enum outcome root_passphrase(const struct invocation *invocation) {
    struct signer signer = {0};
    SCOPED struct buf out = {0};
    char problem[PASSPHRASE_PROBLEM_MAX] = "";
    const char *path = invocation->arguments[1];
    enum outcome outcome = signer_open_file(&signer, invocation, path, 0);
    if (outcome == OUTCOME_SUCCESS && signer.ref.kind != 0)
        outcome = command_fail(invocation, OUTCOME_REFUSED,
                               "%s: this key lives in a PKCS#11 token, which has a PIN: change it with the token's own tool", path);
    if (outcome == OUTCOME_SUCCESS) {
        passphrase_free(&signer.passphrase);
        enum err err = passphrase_get(&signer.passphrase, command_value(invocation, "new-passphrase-file"),
                                      "New passphrase for this key: ", true, problem);
        if (err == OK) err = signer_write(&signer, path, "", signer.keys);
        if (err != OK)
            outcome = command_fail(invocation, problem[0] ? OUTCOME_REFUSED : OUTCOME_INTERNAL, "%s: %s", path,
                                   problem[0] ? problem : err_text(err));
    }
    if (outcome == OUTCOME_SUCCESS) {
        struct json_out json = json_out_of(&out);
        if (invocation->json) {
            json_out_map(&json, KEY("change", "passphrase"), KEY("file", path));
            json_out_line(&json);
        } else {
            buf_put_format(&out, "%s is sealed with the new passphrase. Copies of the old file open with the old one.\n", path);
        }
        command_print_buf(&out);
    }
    signer_close(&signer);
    return outcome;
}
