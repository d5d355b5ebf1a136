/* geo: an address's AS number and country, from the operator's files DIR/asn.mmdb and DIR/country.mmdb, by libmaxminddb. Either
   may be missing. The library maps its file, and would crash if an update overwrote that in place. So it gets a private copy. */
#ifndef NODE_GEO_H
#define NODE_GEO_H

#include "crypto/bytes.h"

#define GEO_WHY_BYTES 160

/* Zero-initialise, and release with geo_close. */
struct geo {
    bool opened;
    struct MMDB_s *files[2]; /* of AS numbers and of countries; null: there is none */
};

struct geo_place {
    uint32_t asn;    /* 0: not known */
    char country[3]; /* ISO 3166 in upper case; "": not known */
};

/* Does nothing if it has succeeded before. `scratch` is a folder in which the copies have a name for a moment. After a failure,
   `why` names a file that is unreadable, damaged or of another kind; the other file is open all the same. */
enum err geo_open(struct geo *geo, const char *dir, const char *scratch, char why[static GEO_WHY_BYTES]);
/* `address`: 4 or 16 bytes. Fails if a file is damaged at this address; `out` then has what the other one knows. */
enum err geo_find(struct geo_place *out, const struct geo *geo, struct bytes address, char why[static GEO_WHY_BYTES]);
void geo_close(struct geo *geo);

#endif
