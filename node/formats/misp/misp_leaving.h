/* misp_leaving: whether a part of a MISP event may leave the agency, as what, and under which label. Every way out asks this:
   `publish` and fetched lists through the reader, `share` and offers through misp_out.h. Pure. */
#ifndef NODE_MISP_LEAVING_H
#define NODE_MISP_LEAVING_H

#include "node/formats/misp/misp_put.h"
#include "node/formats/text/judgement.h"

enum misp_stay {
    MISP_GOES,
    /* MISP restricts it, and a correction releases it: */
    MISP_DRAFT,
    MISP_INTERNAL, /* distribution 0 */
    MISP_GROUP,    /* distribution 4 */
    /* It goes on request: */
    MISP_TEXT,
    MISP_FILE,
    MISP_PERSON,
    /* Its role keeps it home: */
    MISP_VICTIM,
    MISP_RECIPIENT,
    MISP_INTERNAL_REFERENCE,
    MISP_CREDENTIAL,
    /* It cannot go: */
    MISP_EXPIRED,
    MISP_UNSOUND, /* its distribution is not known, or its head or object is missing */
    /* Nothing to tell a user. An object travels in its attributes, with its references; a file goes along with its attribute;
       closed members and sightings stay. */
    MISP_NO_COPY,
    MISP_NO_PART, /* it belongs to no MISP event */
    MISP_STAY_COUNT
};

/* What is asked for beside the attributes that have a value to match. */
struct misp_wanted {
    bool context;      /* the head and links */
    bool texts, files; /* texts and reports; attachments and samples */
    bool persons;      /* only from a file: what is kept about persons is never shared */
    bool drafts;       /* a draft counts as published */
    bool internal;     /* only of stored parts: distribution 0 counts as 1 */
};

/* MISP_GOES, or the role that keeps an attribute home. `object` may be null. */
enum misp_stay misp_role(const struct misp_attribute *attribute, const struct misp_object *object);

/* After misp_put_begin: what its creator says of an attribute, by its flag, relation and sightings. */
enum judgement misp_judgement(const struct misp_put *put);

/* After misp_put_begin: sets what an attribute becomes. One without a value to match is MISP_OTHER; *invalid then says why, if that
   is because its value is none of its type. ERR_MEMORY. */
enum err misp_form_find(struct misp_put *put, bool may_block, struct arena *arena, const char **invalid);

/* Judges a part with its object and head. If MISP restricts it, *holder is MISP_HEAD, MISP_OBJECT or the part's own form. */
enum misp_stay misp_leaving(const struct misp_put *put, const struct misp_wanted *wanted, uint64_t now_ms, enum misp_form *holder);

/* Such as "texts and reports, which go with --texts". Null for MISP_GOES and from MISP_NO_COPY on. */
const char *misp_stay_text(enum misp_stay stay);
/* What `comity correct --set` takes to release such a part, such as "distribution=1"; null: nothing does. */
const char *misp_stay_release(enum misp_stay stay);

#endif
