/* mentions: what an object says about a person, and whom else it names. Say a provider's answer names a subscriber, and a second
   person who pays the bill. Whoever erases it for the second has to know that the subscriber's data go with it.

   In running text, a name is two or more capitalised words, and a number is a telephone, an account or a wallet. One word is
   enough if the caller knows it as a name. That finds too much and too little, so the text is always shown beside them. Pure. */
#ifndef NODE_MENTIONS_H
#define NODE_MENTIONS_H

#include "gossip/records/item.h"
#include "node/formats/json/document_map.h"
#include "node/formats/text/person.h"

#define MENTIONS_TEXT_BYTES 1500
#define MENTIONS_LISTED_MAX 12 /* in each list; "…" stands for the rest */

struct mentions {
    struct buf text;                  /* the object's running text; ends with "…" if it was cut */
    struct document_rows particulars; /* strings: the names and identifiers, if it is the wanted person's record */
    struct document_rows others;      /* strings: all further names and identifiers */
};

/* What the caller knows beyond the object. */
struct mentions_known {
    struct bytes numbers; /* the person's own, as particular_text writes them, each with a zero byte behind it */
    bool (*is_other)(const void *context, struct bytes word); /* is it part of another person's name? May be null */
    const void *context;
};

/* `words`: the object's JSON, or the wording of a request or a reply. A lack of memory shows in the buffers. */
void mentions_of(struct mentions *out, const struct person_wanted *wanted, struct mentions_known known, const struct item *item,
                 struct bytes words);
void mentions_free(struct mentions *mentions);
/* Appends all running text of an object's JSON, a line for each member. */
void mentions_prose(struct buf *out, struct bytes words);

/* May the running text of this object's JSON name somebody? Always if it is in a script without capitals, or cannot be read. Only
   for what release 0.7.0 stored (node/engine/holdings/objects/old_warnings.h). */
bool mentions_anybody(struct bytes json);

#endif
