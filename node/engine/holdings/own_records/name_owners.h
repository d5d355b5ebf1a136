/* name_owners: whom does a case's text mean by one word of a name? Say a case has Anna Berg, who is looked for, and Otto Berg. Then
   "Anna called" and "Annas Bruder" mean her, and "Berg called" does not. Zero-initialise. */
#ifndef NODE_NAME_OWNERS_H
#define NODE_NAME_OWNERS_H

#include "node/engine/base/runtime/multimap.h"

#define NAME_OWNER_NONE SIZE_MAX

struct name_owners {
    struct multimap sought; /* from a word to the first owner who has it */
    struct multimap others;
    bool failed; /* memory ran out */
};
void name_owners_free(struct name_owners *owners);

/* Notes a person's name. `owner` is the caller's number for a person who is looked for, and NAME_OWNER_NONE for any other. `scope`
   is a hash that keeps the names of several cases apart. */
void name_owners_note(struct name_owners *owners, uint64_t scope, struct bytes name, size_t owner);
/* The first owner whom a capitalised word of the text means, or NAME_OWNER_NONE. `text` is left behind that word. */
size_t name_owners_find(const struct name_owners *owners, uint64_t scope, struct bytes *text);
/* Is the word part of the name of a person who is not looked for? */
bool name_owners_other(const struct name_owners *owners, uint64_t scope, struct bytes word);

#endif
