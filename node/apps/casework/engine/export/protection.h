/* protection: decides which exhibits go. Say a case has a victim with a telephone number, and the user does not tick her. Her
   record stays out, and so does the note with her surname, the request about her number, its answer, and a file linked to her.

   A *protected* exhibit has the role of a witness, victim or minor, and was not ticked. Its id, names and identifiers are looked
   for in all other exhibits, in any spelling that a search would find, and in the texts of files (files/file_texts.h). One word of
   a name is enough, unless a person who is not protected has that word too. A photograph or an unread file may be her statement,
   and stays out. So does a text with a number that may be hers, because no record or published object that goes has it
   (stray_numbers.h). Her date of birth counts too, and so does the name of a protected person of another case (telltales.h). This
   leaves out too much rather than too little: the user sees why, and can tick each exhibit. */
#ifndef NODE_PROTECTION_H
#define NODE_PROTECTION_H

#include "node/apps/casework/engine/export/exhibit_finding.h"
#include "node/apps/casework/engine/export/stray_numbers.h"
#include "node/apps/casework/engine/export/telltales.h"
#include "node/engine/holdings/own_records/name_owners.h"
#include "node/engine/sharing/exchange/whole.h"

/* Zero it, and set the first four members. */
struct protection {
    const struct exhibit_finding *finding;
    struct whole_ids with, without; /* the keys that the user has ticked, and those that the user has left out */
    bool earlier;

    struct buf values;        /* struct sought */
    struct multimap ids;      /* from the hash of an id to the protected exhibit that has it, or to which it is linked */
    struct name_owners names; /* the same for the words of names */
    struct stray_numbers numbers;
    struct telltales telltales;
    uint64_t row;                  /* the records of other cases are noted up to this number; UINT64_MAX: all */
    uint64_t patience_ms, wake_ms; /* monotonic: until when it waits for files to be read; of its next turn */
    bool again;                    /* a record that explained numbers stays out, so the numbers are judged anew */
    unsigned pass;
    size_t at;
};

/* Does one turn. True: every exhibit has its `reason`. A lack of memory shows in the list. */
bool protection_turn(struct protection *protection);
void protection_free(struct protection *protection);

#endif
