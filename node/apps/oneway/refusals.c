/* This application's refusals (node/refusals/refusal_rows.h). */
#include "node/refusals/refusal.h"

const struct refusal_row refusals_of_oneway[] = {
    {"oneway.closed", "the exit oneway is closed",
     ": write \"oneway: open\" under \"exits:\" in policy.yaml, then `comity reload`"},
    {"oneway.hook-name", "a link has the name of its hook: 1 to {most} letters, digits, '-' and '_'", NULL},
    {"oneway.hook-reads-none", "this hook reads no parcels", NULL},
    {"oneway.hook-writes-none", "this hook writes no parcels", NULL},
    {"oneway.inventory-large", "the inventory does not fit into a parcel: give the hook a simpler filter", NULL},
    {"oneway.key-file", "this is no key file of a one-way link ({why})", NULL},
    {"oneway.later-key", "a later key of this link is trusted already",
     ". To replace that, run `comity parcel key NAME --new` outside"},
    {"oneway.leaving", "the link is still being removed; try again", NULL},
    {"oneway.name", "a link's name has 1 to {most} letters, digits, '-' and '_'", NULL},
    {"oneway.name-taken", "another link is called {name} here",
     ": give this one a name with --as, or first `comity parcel remove {name}`"},
    {"oneway.no-key", "the link has no key yet", ": `comity parcel key {name} --out FILE`"},
    {"oneway.not-withdrawn",
     "no object with this whole id was withdrawn here after it had left by a one-way link. A restored node does not know what left "
     "after its backup",
     NULL},
    {"oneway.own-key", "this key file is of this agency itself. The inner node needs keys of its own", ", from `comity init`"},
    {"oneway.pieces", "the pieces of a parcel do not follow each other, or it is too large", NULL},
    {"oneway.still-held",
     "the inner node still holds the objects of this link. First have the hook send an empty inventory: close the exit oneway, or "
     "give it a filter that nothing matches",
     NULL},
    {"oneway.too-many-in", "at most {most} links lead into a node", ": `comity parcel remove NAME` ends one"},
    {"oneway.too-many-out", "at most {most} links lead out of a node", ": `comity parcel remove NAME` ends one"},
    {"oneway.unknown", "no one-way link has this name", ": `comity parcel status` shows them"},
    {"oneway.unreadable", "some objects of the link {name} cannot be read, and so not removed", ": `comity status`"},
    {"oneway.unwritten", "no parcel was written, for some objects could not be read: {why}", NULL},
    {},
};
