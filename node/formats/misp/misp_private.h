/* misp_private: what misp.c shares with misp_archive.c and misp_out.c. */
#ifndef NODE_MISP_PRIVATE_H
#define NODE_MISP_PRIVATE_H

#include "node/base/hashtable.h"
#include "node/formats/json/jsontree.h"
#include "node/formats/markings/unknown_markings.h"
#include "node/formats/misp/misp.h"
#include "node/formats/misp/misp_leaving.h"
#include "node/formats/text/left_out.h"

/* The event under way as a tree, if it goes to a kept list (misp_archive.h). */
struct misp_archive {
    bool draft; /* the event is not published, and nobody has said that it counts all the same */
    struct jsontree tree;
    uint32_t event;         /* 0: the input is no whole event */
    struct hashtable nodes; /* of its attributes and objects, by their UUIDs */
    struct hashtable taken; /* the events of all parts of this input, by the parts' UUIDs */
    struct buf reports;     /* the UUIDs of its reports, as text */
    struct buf open, closed, parts, file;
};

struct misp {
    const struct intake_options *options;
    struct intake_options inner; /* of the STIX that is made here: it judges it and reads its markings, as any other STIX */
    struct stix *stix;
    struct json *json;
    struct misp_reader *reader;
    struct arena arena;
    struct buf text;
    struct intake_place place; /* of the attribute under way */
    uint64_t index;
    enum tlp event_tlp; /* what the tags of the event under way say */
    unsigned told;      /* a bit for each label of which a note has said that a distribution asks for it */
    bool refused;       /* the STIX of it was */
    struct marks marks; /* the options', and what tags say that may not leave: `inner` adds them to the object */
    struct unknown_markings unclear;
    struct left_out left, withdrawn; /* of the event under way */
    uint64_t persons;                /* its attributes that are not kept for lack of terms */
    struct misp_archive archive;
};

static inline bool misp_keeps(const struct misp *misp) { return list_kept(misp->options->list); }

/* --- misp.c --- */
void misp_refuse(struct misp *misp, struct bytes uuid, const char *reason);
void misp_withdraw(struct misp *misp, enum misp_form form, struct bytes uuid);
/* Hands the STIX in misp->text on. */
enum err misp_deliver(struct misp *misp);

/* --- misp_labels.c --- */
enum tlp misp_tags_tlp(const struct misp_event *event, struct misp_span tags);
/* Sets put->tlp by its tags and distributions. `given` is a label that it gets in any case. Returns why a distribution bars it, and
   sets *closed, with TLP:AMBER+STRICT, if that is only because MISP keeps it back. */
const char *misp_label_of(struct misp_put *put, enum tlp event_tlp, enum tlp given, bool *closed);
/* The same for this input. Returns why its distribution bars it; null: it does not. */
const char *misp_label_find(const struct misp *misp, struct misp_put *put);
/* Sets the marks of the next object. False: it has a tag that is not understood, and that was told. */
bool misp_marks_find(struct misp *misp, struct misp_put *put) MUST_USE;

/* --- misp_galaxy.c --- */
enum err misp_galaxy_take(struct misp *misp, struct bytes text);

/* --- misp_archive.c --- */
/* Call with each event's text, once the reader has read it. */
enum err misp_archive_open(struct misp *misp, struct bytes text);
/* Hands the attribute on as put->form, with all that MISP says about it. */
enum err misp_archive_attribute(struct misp *misp, struct misp_put *put);
/* The `parts` of the person that these attributes describe: they end with it. */
struct bytes misp_archive_person(struct misp *misp, const struct misp_attribute *first, size_t count);
/* Hands on the event's head, objects and reports. */
enum err misp_archive_event(struct misp *misp, const struct misp_event *event);
void misp_archive_free(struct misp_archive *archive);

#endif
