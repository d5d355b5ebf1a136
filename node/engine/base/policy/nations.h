/* nations: the country in which an agency's telephone numbers are taken to be if they name none: the policy's `nation`. */
#ifndef NODE_NATIONS_H
#define NODE_NATIONS_H

#include "crypto/agency.h"
#include "node/formats/text/country.h"

struct engine;

/* A partner without a `nation` is taken to be of the own one. Null: the policy names no country. */
const struct country *nations_country(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Changes when the policy's nations do, so that keys must be made again. Never 0. */
uint64_t nations_mark(const struct engine *engine);

#endif
