/* letter: the answer to a person who asked which data is stored about them (Directive (EU) 2016/680, article 14), as an HTML page
   that an officer finishes: what may have to be withheld (article 15) is marked, with the reason. Pure. */
#ifndef NODE_LETTER_H
#define NODE_LETTER_H

#include "node/engine/base/ledger/ledger_details.h"
#include "node/engine/law/privacy/findings.h"
#include "node/formats/stix/mentions.h"

struct letter_facts {
    const struct findings *findings;
    const char *own_name;
    ledger_name *name; /* of a recipient */
    void *names;
    /* Finds whom an object names, with what the caller's search knows of the person. Null: by the object alone. */
    void (*mentions)(struct mentions *out, const void *search, const struct item *item);
    const void *search;
    struct bytes permissions; /* the node's list of permissions to pass objects on, as a document */
    uint64_t now_ms;
    struct bytes scope;        /* how far a console user may see, which limits the search; empty: no limit */
    struct bytes searched;     /* for the officer: what was searched, */
    struct bytes not_searched; /* and what not */
    bool template;             /* the letter stays a template (letter_words.h), which the console fills in its language */
};

void letter_write(struct buf *out, const struct letter_facts *facts);
/* A letter that neither confirms nor denies. */
void letter_write_neutral(struct buf *out, const struct letter_facts *facts);

/* Is this the entry under which the letter lists its object? */
bool letter_lists(const struct letter_facts *facts, const struct subject_object *held);
/* Does the entry `held` also stand for `other`: a version or copy of it, or this agency's message that passed it on? */
bool letter_lists_with(const struct letter_facts *facts, const struct subject_object *held, const struct subject_object *other);
/* When the first of the versions came that the entry stands for. */
uint64_t letter_since_ms(const struct letter_facts *facts, const struct subject_object *held);
/* Appends the names of the agencies that got the object from this agency, with commas between them; to `earlier`, if they got only
   an earlier version. The template {letter.value.former} stands for a former partner. */
void letter_readers(struct buf *out, struct buf *earlier, const struct letter_facts *facts, const struct subject_object *held);
/* The same for the agencies that got only such data as this agency no longer holds. */
void letter_gone_to(struct buf *out, const struct letter_facts *facts);

#endif
