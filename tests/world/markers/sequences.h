/* sequences: two acts, one after the other, on each kind of subject.

   A *cell* is a kind of subject, a first act and a second one. It has a *marker* of its own: a domain, an address or a URL. Agency
   a acts. b is a partner that has sent some of the subjects, c is the recipient of whatever a sends under TLP:GREEN, and d only
   asks the community "net". A *carrier* is an object of a that has the marker: the subject, or what an act has made. The model is
   the carriers' flags, and shares no code with the engine. */
#ifndef TESTS_WORLD_SEQUENCES_H
#define TESTS_WORLD_SEQUENCES_H

#include "tests/world/markers/markers.h"

enum marker_form { DOMAIN_MARKER, ADDRESS_MARKER, URL_MARKER, MARKER_FORMS };

struct carrier {
    char id[80];   /* by which an act names it; empty: it has none */
    bool ours;     /* a may correct, raise and recall it */
    bool passable; /* `share` takes it */
    bool open;     /* its label is TLP:GREEN */
    bool sent;     /* c has got it */
    bool blocks;
    bool archived; /* it is in the list `own`, and so offered to the community */
    bool in_event; /* the archive's export has it */
    bool victim;   /* the marker is the victim's, and stays home whatever the label is */
    bool ended;
};

struct cell {
    const struct sequence_kind *kind;
    const struct act *acts[2];
    enum marker_form form;
    char marker[48];
    struct carrier carriers[3];
    size_t count;
    bool skipped; /* the subject does not offer one of the acts */
    bool unsure;  /* a user has typed a value again that was the agency's own secret: it may leave, and need not */
};

struct sequence_kind {
    const char *name;
    void (*make)(struct cell *cell);
    bool secret; /* the marker is a partner's, and not for c: no act of a changes that */
};
extern const struct sequence_kind sequence_kinds[];
extern const size_t sequence_kind_count;

struct act {
    const char *name;
    bool first, second; /* where it stands in a pair */
    void (*make)(struct cell *cell);
};
extern const struct act sequence_acts[];
extern const size_t sequence_act_count;

extern struct cell cells[];
/* Completes the subjects that arrive together: the fetched list, and b's notification. */
void sequence_subjects_finish(size_t cell_count);
/* Counts a fault of the cell. Cells that differ only in their marker's form count once. */
void cell_fault(const struct cell *cell, const char *what, const char *detail);

#endif
