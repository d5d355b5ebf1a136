/* group_word: how a command that the node offers names a group. Any partner can make a second group called "network", and a remedy
   must not hit the wrong one. So the word is the group's id as soon as its name fits another group too. Until then it is the name,
   because released siblings know an acknowledged matter by its command. An act refuses a name that has become ambiguous since
   (group_to_change). */
#ifndef NODE_GROUP_WORD_H
#define NODE_GROUP_WORD_H

#include "node/engine/base/policy/groups.h"

#define GROUP_WORD_BYTES (2 * HASH_BYTES + 1)

/* Returns the group's name, or its id in `room`. */
const char *group_word(const struct engine *engine, const struct group_known *known, char room[static GROUP_WORD_BYTES]);
/* The word, valid until the end of the enclosing block. */
#define GROUP_WORD(engine, known) group_word(engine, known, (char[GROUP_WORD_BYTES]){0})

#endif
