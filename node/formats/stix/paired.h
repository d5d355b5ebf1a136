/* paired: recognises the STIX patterns that join a server's address or name with its port, or a name with its address: MISP's
   ip-dst|port, ip-src|port, hostname|port and domain|ip. Neither half may be blocked alone, but a sensor can look for both.
   Pure. */
#ifndef NODE_PAIRED_H
#define NODE_PAIRED_H

#include "node/formats/pattern/pattern.h"

enum paired_form { PAIRED_NONE, PAIRED_TO_PORT, PAIRED_FROM_PORT, PAIRED_NAME_PORT, PAIRED_NAME_ADDRESS };

/* A pair, apart from its first value: the form (1 byte), then the port (2 bytes) or the address in normal form. */
#define PAIRED_REST_BYTES_MAX 18
struct paired {
    uint8_t rest[PAIRED_REST_BYTES_MAX];
    uint8_t rest_size; /* 0: the pattern is no pair */
    uint16_t index;    /* of the first value, among the item's observables */
};

static inline enum paired_form paired_form_of(struct bytes rest) {
    return rest.size > 0 ? (enum paired_form)rest.data[0] : PAIRED_NONE;
}
static inline unsigned paired_port(struct bytes rest) { return get_be16(rest.data + 1); }
struct observable paired_address(struct bytes rest);

/* Zero-initialise it, and feed it the events of pattern_read_joined. */
struct paired_reader {
    bool other; /* the pattern says something else, or more */
    struct observable name, address;
    enum paired_side { PAIRED_SIDE_NONE, PAIRED_SIDE_TO, PAIRED_SIDE_FROM, PAIRED_SIDE_RESOLVED } address_side, port_side;
    unsigned port;
};
void paired_compare(struct paired_reader *reader, const struct pattern_comparison *comparison, struct arena *arena);
void paired_join(struct paired_reader *reader, const struct pattern_join *join);
/* No pair unless the item came with all of its values: a never-block list or the quarantine may have removed one. */
void paired_end(const struct paired_reader *reader, const struct item *item, struct paired *out);

#endif
