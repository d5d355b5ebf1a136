#include "node/identity/recovery_phrase.h"

#include "crypto/secret.h"

#include <ctype.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>

#define GROUP_CHARS 5

static const char LETTERS[] = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"; /* Crockford's base 32 */

enum err recovery_phrase_draw(struct passphrase *out) {
    *out = (struct passphrase){.text = secret_new(PASSPHRASE_BYTES_MAX + 1), .recovery = true};
    if (!out->text) return ERR_MEMORY;
    while (out->size < RECOVERY_PHRASE_CHARS) out->text[out->size++] = LETTERS[randombytes_uniform(sizeof LETTERS - 1)];
    out->text[out->size] = 0;
    return OK;
}

static bool normalise(struct passphrase *phrase) {
    size_t size = 0;
    for (size_t i = 0; i < phrase->size; i++) {
        const int typed = toupper((unsigned char)phrase->text[i]);
        if (typed == '-' || isspace(typed)) continue;
        phrase->text[size++] = (char)(typed == 'O' ? '0' : typed == 'I' || typed == 'L' ? '1' : typed);
    }
    phrase->text[phrase->size = size] = 0;
    phrase->recovery = true;
    return size == RECOVERY_PHRASE_CHARS && strspn(phrase->text, LETTERS) == size;
}

enum err recovery_phrase_get(struct passphrase *out, const char *file, char problem[static PASSPHRASE_PROBLEM_MAX]) {
    enum err err = file ? passphrase_get(out, file, "", false, problem) : passphrase_ask(out, "Recovery phrase of the root keys: ");
    if (err == OK && !normalise(out)) err = ERR_FORMAT;
    if (err == ERR_FORMAT)
        (void)snprintf(problem, PASSPHRASE_PROBLEM_MAX, "that is no recovery phrase, which has %d letters and digits",
                       RECOVERY_PHRASE_CHARS);
    else if (err != OK && !file)
        (void)snprintf(problem, PASSPHRASE_PROBLEM_MAX,
                       "it needs the recovery phrase: type it at a terminal, or give --recovery-file FILE");
    if (err != OK) passphrase_free(out);
    return err;
}

void recovery_phrase_text(char out[static 2 * RECOVERY_PHRASE_CHARS], const struct passphrase *phrase) {
    for (size_t i = 0; i < RECOVERY_PHRASE_CHARS; i++) {
        if (i > 0 && i % GROUP_CHARS == 0) *out++ = '-';
        *out++ = phrase->text[i];
    }
    *out = 0;
}
