/* entries: turns the engine's objects into a dossier's entries, and merges them. */
#ifndef NODE_DOSSIER_ENTRIES_H
#define NODE_DOSSIER_ENTRIES_H

#include "node/control/answer.h"
#include "node/control/requests_dossiers.h"
#include "node/dossier/dossier.h"
#include "node/formats/stix/subject.h"

/* An object from the engine, parsed. */
struct dossier_object {
    const struct answer *answer;
    const struct subject *subject;
    const struct jsontree *tree;
};

enum dossier_section entries_section(const struct dossier_object *object);
/* Adds the object as a part of this section, or as a head. Null: the dossier is full (`cut`), or memory ran out. */
struct dossier_entry *entries_add(struct dossier *dossier, const struct dossier_object *object, enum dossier_section section);
/* Where the entries from tags stand in the dossier. */
struct dossier_tags {
    size_t places[DOSSIER_ASKED_MAX], count;
};
/* Adds the actors, malware and techniques that the object's tags name, once for each author. */
void entries_tags_add(struct dossier *dossier, struct dossier_tags *tags, const struct dossier_object *object);
/* The tactics of a technique, separated by spaces. */
struct bytes entries_tactics(struct dossier *dossier, const struct dossier_object *object);

/* Sorts the entries, numbers the parts, resolves the relationships, and sets the title. False: out of memory. */
bool entries_merge(struct dossier *dossier) MUST_USE;

/* For qsort and bsearch, of struct bytes. */
int entries_bytes_compare(const void *a, const void *b);

#endif
