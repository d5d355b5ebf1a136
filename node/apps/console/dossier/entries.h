/* entries: turns the engine's objects into a dossier's entries, and merges them. */
#ifndef NODE_DOSSIER_ENTRIES_H
#define NODE_DOSSIER_ENTRIES_H

#include "node/control/answer.h"
#include "node/apps/console/requests.h"
#include "node/apps/console/dossier/dossier.h"
#include "node/formats/stix/subject.h"

/* An object from the engine, parsed. */
struct dossier_object {
    const struct answer *answer;
    const struct subject *subject;
    const struct jsontree *tree;
};

#define DOSSIER_TITLE_BYTES 400

/* Copies at most `most` bytes, ending with a whole character and, if the text is longer, an ellipsis. */
struct bytes entries_kept(struct dossier *dossier, struct bytes text, size_t most);
/* Three texts with spaces between, in the dossier's arena. */
struct bytes entries_sentence(struct dossier *dossier, struct bytes from, struct bytes verb, struct bytes to);
/* The key under which an actor, malware or technique is merged with its namesakes. */
struct bytes entries_name_key(struct dossier *dossier, const struct dossier_entry *entry);

enum dossier_section entries_section(const struct dossier_object *object);
enum dossier_section entries_section_of(enum subject_class class);
/* Adds an entry with the object's author, label and time. Null as for entries_add. */
struct dossier_entry *entries_new(struct dossier *dossier, const struct answer *answer, enum dossier_section section);
/* Adds the object as a part of this section, or as a head. Null: the dossier is full (`cut`), or memory ran out. */
struct dossier_entry *entries_add(struct dossier *dossier, const struct dossier_object *object, enum dossier_section section);
/* The tactics of a technique, separated by spaces. */
struct bytes entries_tactics(struct dossier *dossier, const struct dossier_object *object);

/* --- misp.c --- */

/* Where the entries from tags stand in the dossier. */
struct dossier_tags {
    size_t places[DOSSIER_ASKED_MAX], count;
};
/* Adds the actors, malware and techniques that the object's tags name, once for each author. `part`: the id of an attribute of a
   MISP event, which indicates what its own tags name; else empty. */
void entries_tags_add(struct dossier *dossier, struct dossier_tags *tags, const struct dossier_object *object, struct bytes part);

/* The entry of the MISP object that was met last (0: none), and whether it has its final title. */
struct dossier_objects {
    size_t last;
    bool named;
};
/* Adds the MISP object that has the attribute, with its references. The attribute's entry is number `part`. */
void entries_object_add(struct dossier *dossier, struct dossier_objects *objects, const struct dossier_object *object, size_t part);

/* --- merge.c --- */

/* Sorts the entries, numbers the parts, resolves the relationships, and sets the title. False: out of memory. */
bool entries_merge(struct dossier *dossier) MUST_USE;

/* For qsort and bsearch, of struct bytes. */
int entries_bytes_compare(const void *a, const void *b);

#endif
