/* item_keys: keys by which an index can tell where an object cannot be: for its type, the kinds of its values, the networks and
   domains that they lie in, the beginning of its id, and parts of words. An item that matches always has the keys that the question
   asks for; one that has them need not match. They share an index with node/formats/text/text_keys.h. Pure.

   Each function `..._where` returns a bit for each of 64 sets of items that may have a match. */
#ifndef NODE_ITEM_KEYS_H
#define NODE_ITEM_KEYS_H

#include "gossip/records/item.h"
#include "node/formats/text/text_keys.h"

#define ITEM_KEYS_VERSION 1 /* raise it when an item gets other keys */
#define KEYS_EVERYWHERE   UINT64_MAX

struct key_index {
    text_key_places *places;
    void *context;
};

/* Visits the item's keys, perhaps some twice. Those of grams are not among them. */
void item_keys(const struct item *item, text_key_visit *visit, void *context);

uint64_t type_where(struct key_index index, struct bytes type); /* in any case */
uint64_t valueless_where(struct key_index index, struct bytes type);
/* The items whose JSON writes printable ASCII as a Unicode escape, so that substring_where may miss what a string says. */
uint64_t escaped_where(struct key_index index);
uint64_t kind_where(struct key_index index, enum observable_kind kind);
/* The addresses and networks inside a network; or the names below a domain, and the URLs at it or below it. */
uint64_t inside_where(struct key_index index, struct observable outer);
/* The items whose id or UUID begins so, in any case. */
uint64_t id_where(struct key_index index, struct bytes beginning);

/* A *mark* is a number under which the index's maker lists an item, for what this file cannot tell from the item. */
void mark_key(uint64_t mark, text_key_visit *visit, void *context);
uint64_t mark_where(struct key_index index, uint64_t mark);

/* A *gram* is four bytes of a text in lower case, hashed to a number below GRAMS. Hexadecimal digits alone make none: each id has
   other ones, and they would fill the index. */
#define GRAMS          16384
#define GRAM_KEY_BYTES 3
/* Sets `sets` in the element of each gram of the text. `like` is empty, or a text for which that was done: objects of one source
   differ in few bytes. */
void grams_note(uint64_t grams[static GRAMS], struct bytes text, struct bytes like, uint64_t sets);
struct bytes gram_key(uint8_t room[static GRAM_KEY_BYTES], unsigned gram);
bool gram_of_key(unsigned *gram, struct bytes key); /* false: it is a key of another kind */
/* The items whose text has these bytes anywhere, in any case; or one of whose values has them, as observable_text writes it. */
uint64_t substring_where(struct key_index index, struct bytes part);

#endif
