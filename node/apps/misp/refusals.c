/* This application's refusals (node/refusals/refusal_rows.h). */
#include "node/refusals/refusal.h"

const struct refusal_row refusals_of_misp[] = {
    {"misp.catalogue-closed", "the feed's catalogue was closed meanwhile: ask again", NULL},
    {"misp.catalogue-unreadable", "the feed's catalogue cannot be read ({why})", NULL},
    {"misp.disk-full", "the disk is too full for the feed's catalogue", ": `comity status` says what to do"},
    {"misp.event-unknown", "there is no such event", NULL},
    {"misp.search-failed", "the store cannot be searched ({why})", NULL},
    {"misp.search-invalid", "{why}", NULL},
    {"misp.sightings-right", "this token may not report sightings", ": that needs `comity token add --sightings`"},
    {"misp.token-filter", "a token's feed has all that the token may see", NULL},
    {},
};
