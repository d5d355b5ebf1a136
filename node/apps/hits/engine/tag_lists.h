/* tag_lists: a holder's lists, for listed cases (hit_lists.h) and for offers to a community (offers.h) alike. A list has a secret
   key and a signed filter for each kind of value, and follows a *source* of comparison keys. All of it is in memory only.

   A tag costs 0.1 ms, so a list remembers the tag of each key. When its source may have lost something, a *pass* reads the source
   again and withdraws the tags that it has not met. A dishonest asker can ignore a withdrawal, so a strict one also gets the list
   new secret keys, as each new week does. The *edition* under the new keys is built in the background while the old one answers.
   The lists take turns, so none holds up another. */
#ifndef NODE_TAG_LISTS_H
#define NODE_TAG_LISTS_H

#include "gossip/statements/hit.h"
#include "node/base/hashtable.h"
#include "node/engine/base/runtime/state.h"
#include "node/formats/stix/comparison_keys.h"

/* How far a source has been read; zeros at its beginning. */
struct tag_place {
    uint64_t row, cursor;
};

/* Comparison keys, each as its kind (1 byte), its size (2 bytes) and its bytes. */
void tag_keys_add(struct buf *keys, const struct particular *particular, const struct country *home, bool with_host);
/* Takes the next key off such bytes. False: none is left. */
bool tag_keys_next(struct bytes *keys, enum comparison_kind *kind, struct bytes *key);

/* Appends the keys of a few milliseconds' worth of what follows `place`, and sets *ended if nothing else does. After an error the
   list answers nothing until the rest could be read. */
typedef enum err tag_source(struct engine *engine, void *owner, struct tag_place *place, struct buf *keys, bool *ended);

/* Changes reach `tags` only when the filter is sealed, so that many of them share one padding. */
struct tag_filter {
    struct hit_filter head; /* describes `tags` */
    struct buf tags;
    struct hashtable listed; /* the tag of each key that is in the list now */
    struct buf gone;         /* withdrawals that `tags` lacks */
    bool grown;              /* `listed` has tags that `tags` lacks */
    bool withdraws;          /* a tag has been withdrawn under this key */
    bool head_signed;
    uint64_t sign_request; /* names the request to the key process; 0: none is under way */
    uint64_t sign_ms;      /* monotonic time of that request */
};

/* Something that an edition has yet to take into account. */
struct tag_debt {
    bool open, strict;
    uint64_t since_ms; /* monotonic */
};

struct tag_edition {
    struct voprf_key *keys; /* one for each kind of value; in guarded memory */
    struct tag_filter filters[COMPARISON_KIND_COUNT];
    uint64_t week;
    struct tag_place place;
    struct buf waiting; /* keys that were read, and wait for their tags from `waiting_at` on */
    size_t waiting_at;
    bool reading, ended; /* the source is being read; `waiting` has its last keys */
    bool passing;        /* since its beginning */
    bool whole;          /* it has been read to its end once */
    bool mark;           /* of the keys that the current or last pass has met */
    bool review;         /* a pass is due, for which no question waits */
    /* Additions and losses that were announced, and those that the current reading will cover. */
    struct tag_debt added, lost, covering;
    bool failed;
    uint64_t retry_ms;
};

struct tag_list {
    tag_source *source;
    void *owner;
    uint64_t grace_ms;              /* from a strict withdrawal to new keys */
    struct tag_edition *now, *next; /* `next` is null unless new keys are being prepared */
    uint64_t renew_ms;              /* monotonic time at which that begins; UINT64_MAX: with the new week */
    uint32_t grown;                 /* the kinds that have gained values; the owner clears them */
};

struct tag_lists {
    struct tag_list **lists;
    size_t count, capacity, turn;
    uint64_t sign_requests;
    uint64_t progress; /* rises whenever a question that waits may have become answerable */
};
MODULE_STATE(tag_lists);

struct tag_list *tag_list_new(struct engine *engine, tag_source *source, void *owner, uint64_t grace_ms); /* null: no memory */
void tag_list_free(struct engine *engine, struct tag_list *list);

/* The source has more behind the place to which it was read. */
void tag_list_added(struct engine *engine, struct tag_list *list);
/* The source may have lost keys, or gained some anywhere. */
void tag_list_lost(struct engine *engine, struct tag_list *list, bool strict);
/* Has the source read again, without making questions wait. */
void tag_list_review(struct tag_list *list);
/* Makes the withdrawals so far strict ones. */
void tag_list_forget(struct engine *engine, struct tag_list *list);

/* Does the list reflect all that was announced up to this monotonic time? */
bool tag_list_ready(const struct tag_list *list, uint64_t at_ms);
/* False only if the list certainly lacks the key. */
bool tag_list_may_have(const struct tag_list *list, enum comparison_kind kind, struct bytes key);
/* Completes and signs the filter of one kind. ERR_BUSY: the key process has not answered yet. ERR_FULL, ERR_MEMORY. */
enum err tag_list_seal(struct engine *engine, struct tag_list *list, enum comparison_kind kind);
/* The kind whose filter has this key; 0: none. */
enum comparison_kind tag_list_kind_of(const struct tag_list *list, const uint8_t public_key[static VOPRF_POINT_BYTES]);

void tag_lists_work(struct engine *engine);
/* Takes the key process's answer; null: it refused. */
void tag_lists_signed(struct engine *engine, uint64_t request, const uint8_t *signature);

#endif
