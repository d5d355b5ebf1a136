/* recovery_phrase: what seals root keys that stay on a node and in its backups. The service's passphrase lies on the same disk, so
   it protects nothing from a thief. The phrase is drawn at random, shown once and stored nowhere. */
#ifndef NODE_RECOVERY_PHRASE_H
#define NODE_RECOVERY_PHRASE_H

#include "node/identity/passphrase.h"

#define RECOVERY_PHRASE_CHARS 30 /* of 5 bits each */
#define RECOVERY_OPTION                                                                                                            \
    { "recovery-file", "FILE", "take the root keys' recovery phrase from FILE instead of the terminal" }

enum err recovery_phrase_draw(struct passphrase *out); /* ERR_MEMORY */
/* From `file`, or else from the terminal. Case, blanks and hyphens do not count. ERR_NOT_FOUND: there is no terminal, or nothing
   was typed. ERR_FORMAT: it is no such phrase. `problem` is as for passphrase_get. */
enum err recovery_phrase_get(struct passphrase *out, const char *file, char problem[static PASSPHRASE_PROBLEM_MAX]);
/* In groups, for a person to write down. */
void recovery_phrase_text(char out[static 2 * RECOVERY_PHRASE_CHARS], const struct passphrase *phrase);

#endif
