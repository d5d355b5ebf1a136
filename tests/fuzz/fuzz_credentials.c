/* Fuzzes the parsers of the console's user file, of references to PKCS#11 keys, and of invitation codes. Whatever parses must
   survive being written and parsed again. */
#include "gossip/statements/invitation.h"
#include "node/access/rights.h"
#include "node/access/users.h"
#include "node/identity/agency_secret.h"
#include "node/identity/keyref.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

static void users_try(struct bytes text) {
    struct users users = {0}, again = {0};
    struct buf written = {0};
    size_t line;
    if (users_parse(&users, text, &line) == OK) {
        users_write(&written, &users);
        assert(users_parse(&again, bytes_of_buf(&written), &line) == OK && again.count == users.count);
    }
    users_free(&users);
    users_free(&again);
    buf_free(&written);
}

static void preshared_try(struct bytes text) {
    uint8_t key[PRESHARED_BYTES], again[PRESHARED_BYTES];
    struct buf written = {0};
    if (!preshared_file_read(key, text)) return;
    preshared_file_write(&written, key);
    assert(preshared_file_read(again, bytes_of_buf(&written)) && memcmp(key, again, sizeof key) == 0);
    buf_free(&written);
}

/* The input's first half is a line before a change, and its second half the line after it. */
static void rights_try(struct bytes text) {
    const struct bytes before = bytes_of(text.data, text.size / 2),
                       after = bytes_of(text.data + before.size, text.size - before.size);
    struct buf left = {0};
    for (enum access_file file = ACCESS_TOKENS; file <= ACCESS_USERS; file++) rights_take_back(&left, file, after, before, after);
    buf_free(&left);
}

static void keyref_try(struct bytes text) {
    struct keyref keyref, again;
    struct buf written = {0};
    if (keyref_read(&keyref, text) != OK) return;
    assert(keyref_write(&written, &keyref) == OK && keyref_read(&again, bytes_of_buf(&written)) == OK);
    assert(strcmp(keyref.url, again.url) == 0);
    buf_free(&written);
}

static void code_try(struct bytes text) {
    struct invitation_code code, again;
    char problem[INVITATION_PROBLEM_BYTES], written[INVITATION_CODE_BYTES];
    if (invitation_code_read(&code, text, problem) != OK) return;
    invitation_code_write(written, &code);
    assert(invitation_code_read(&again, bytes_of_text(written), problem) == OK);
    assert(again.port == code.port && memcmp(again.secret, code.secret, sizeof code.secret) == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    users_try(bytes_of(data, size));
    preshared_try(bytes_of(data, size));
    rights_try(bytes_of(data, size));
    keyref_try(bytes_of(data, size));
    code_try(bytes_of(data, size));
    return 0;
}
