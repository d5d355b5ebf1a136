/* stricter: the one judge of all that a person or a tool sends to partners. Does it give away, by a value or a reference, something
   that is stored here under a stricter label, or that a partner did not mean for these readers? The judge reads the whole item
   itself: every field, and a file's text (node/formats/stix/named.h). holding.h says which stored objects stand against a value.

   Say B has sent evil.example under TLP:RED. An indicator, a title or a request that names it is refused for C, under any label,
   unless B has permitted that or the user names an own source. A message to B alone passes under any label, for B knows it. A
   TLP:GREEN indicator to B alone does not: this agency's own tools and lists would get it under the weaker label.

   An own source frees a TLP:RED value only if its text names that value. It was given for another value, perhaps, and the user
   does not know that this one is in the file.

   Objects that the user may not read are ignored (sender.h): the result is the same as if they were not stored, and the user cannot
   have derived anything from them.

   Objects come here through items_look.c, and statements and the reasons of recalls through outgoing.h. */
#ifndef NODE_STRICTER_H
#define NODE_STRICTER_H

#include "gossip/records/item.h"

struct client;
struct engine;
struct sender;
struct store_batch;

#define STRICTER_REASON_BYTES 512
#define STRICTER_FREED_BYTES  8192

/* The type of an item that has no text, and only gives `words` their label. */
#define STRICTER_WORDS_TYPE "comity-words"

struct stricter_question {
    struct sender *user;
    const struct item *item; /* an object, or a message (node/formats/stix/message.h) */
    struct bytes readers;    /* the ids of the agencies that get it; this agency's may be among them */
    bool more_readers;       /* others may get it later, as new members of a group do */
    unsigned flags;          /* CONTROL_ITEM_ bits */
    struct bytes references; /* the data after the item in ASK_ITEMS, or empty */
    struct bytes words;      /* judged with the item, although they are not in it: the text of its file */
    /* It is for a constituent, whom a partner's TLP:AMBER may reach. The item's values are its hosts, and need no source. */
    bool affected;
    bool own_free;  /* this agency's own objects restrict nothing: their author keeps a value under any label (keeping.h) */
    bool unsourced; /* that a value has gone out before shows no source of its own */
};

struct stricter_answer {
    /* ERR_DENIED: `rule` (node/formats/derived.h) refuses it. ERR_BUSY: ask again in the next round of the engine's loop. Any other
       error: the question is open, so nothing may be sent. */
    enum err err;
    const char *rule;
    enum tlp needs;                     /* the stricter label of the object that stands against it; TLP_NONE: none does */
    bool relies;                        /* it passes only by the user's own source, which sender.relied then names */
    char reason[STRICTER_REASON_BYTES]; /* of the refusal */
    char freed[STRICTER_FREED_BYTES];   /* if it `relies`: a line for each value that the source frees, with label and author */
};

void stricter_judge(struct engine *engine, const struct stricter_question *question, struct stricter_answer *out);

/* Writes the ledger's row for the own source that was relied on since the last call, into `batch` unless that is null. */
void stricter_record(struct engine *engine, struct store_batch *batch, const struct client *client, struct sender *user);

#endif
