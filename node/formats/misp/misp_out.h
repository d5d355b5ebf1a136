/* misp_out: the one way out of a kept MISP event (misp_archive.h). A stored part, its object and its head give the item that
   partners get, or the reason why it stays home. misp_leaving.h has the rules, by which the reader also judges the parts of a file
   that goes straight to partners. Pure. */
#ifndef NODE_MISP_OUT_H
#define NODE_MISP_OUT_H

#include "node/formats/misp/misp_leaving.h"
#include "node/formats/misp/misp_stored.h"

struct misp_out_ask {
    struct misp_wanted wanted;
    uint64_t now_ms;
    void *context;
    misp_part_find *find;
    bool (*mapped)(void *context, struct bytes sharing_group); /* do the recipients stand for the group with this UUID? Or null. */
    bool (*stale)(void *context, const struct item *part);     /* then it goes as an observation; or null */
};

/* Views are valid until the next call. */
struct misp_outgoing {
    enum misp_stay stay; /* MISP_GOES: the rest is set */
    /* Of MISP_DRAFT, MISP_INTERNAL and MISP_GROUP: the id of the part, object or head that misp_stay_release releases. */
    char holder[MISP_ID_BYTES];
    char id[MISP_ID_BYTES]; /* of the copy: the original's UUID, but an indicator may become an observation, and the reverse */
    bool internal;          /* it, its object or its head has the distribution 0 */
    enum tlp tlp;           /* TLP_NONE: nothing gives it a label, so whoever sends it must */
    /* The copy, with the original's conditions of use in its text and marks, and no list's mark. Null after misp_out_judge. Without
       a label, its `tlp` is TLP_AMBER_STRICT. */
    const struct item *item;
    char file[MISP_ID_BYTES]; /* the id of a file that goes along: give it and its artifacts to misp_out_content; "": none */
};

/* It remembers the last head and object, so free it before the store changes. Copies `ask`; null without memory. */
struct misp_out *misp_out_new(const struct misp_out_ask *ask);
void misp_out_free(struct misp_out *out);

/* `part` is any object of the list, and need not outlast a call of `find`. Fails only with ERR_MEMORY. */
enum err misp_out_make(struct misp_out *out, const struct item *part, struct misp_outgoing *result);
/* The same without making the item, which costs far less. */
enum err misp_out_judge(struct misp_out *out, const struct item *part, struct misp_outgoing *result);
/* The copy of the file, or of one of its artifacts, that went along with the last part that was made. */
enum err misp_out_content(struct misp_out *out, const struct item *content, struct misp_outgoing *result);

/* Does its own role keep the part home, whatever its object and head say? Without memory it counts as such. */
bool misp_out_has_role(const struct item *part);

#endif
