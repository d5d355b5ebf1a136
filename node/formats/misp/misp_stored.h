/* misp_stored: reads the stored parts of a kept MISP event (misp_archive.h) again, with their closed members and files. Pure. */
#ifndef NODE_MISP_STORED_H
#define NODE_MISP_STORED_H

#include "node/formats/json/jsontree_out.h"
#include "node/formats/stix/file_object.h"

/* Gets the newest version of an object of the same list; it stays valid until the next call. False: there is none. */
typedef bool misp_part_find(void *context, struct bytes id, struct item *out);

struct misp_stored {
    struct jsontree tree; /* the caller's to begin, clear and free */
    misp_part_find *find;
    void *context;
    bool failed; /* memory ran out */
};

/* A part in the tree; 0: it has no such node. */
struct misp_thing {
    uint32_t root, extension;
    uint32_t open, closed; /* its members as MISP wrote them */
    struct bytes file;     /* the id of its attachment, or of a report's large text */
    bool lacking;          /* it has closed members, which cannot be read */
};

/* The member of a node that may be 0, or no object. */
uint32_t misp_member(const struct jsontree *tree, uint32_t object, const char *key);
/* Its text, or its number as written. */
struct bytes misp_scalar(const struct jsontree *tree, uint32_t object, const char *key);

/* The label that a tag such as "tlp:green" names; TLP_NONE for any other tag. */
enum tlp misp_tag_tlp(struct bytes name);
const char *misp_label_tag(enum tlp tlp); /* the reverse */

/* 0: it is no JSON. */
uint32_t misp_stored_parse(struct misp_stored *stored, struct bytes text);
/* Reads a part without its closed members, and calls no `find`. */
struct misp_thing misp_stored_part(struct misp_stored *stored, struct bytes text);
void misp_stored_closed(struct misp_stored *stored, struct misp_thing *thing);

/* Puts a file together; the caller frees it. False: it is not there, or not whole. */
bool misp_stored_file(misp_part_find *find, void *context, struct bytes id, struct file_content *file) MUST_USE;

#endif
