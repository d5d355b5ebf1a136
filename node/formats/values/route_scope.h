/* route_scope: what one entry of a routing table (route_table.h), or one claim of a profile, covers. Pure.

       192.0.2.0/24   192.0.2.10-192.0.2.99   2001:db8::/32   AS64496   AS64496-AS64511   gov.example   .at   AT

   A domain covers the names below it. Two letters are a country, so a top-level domain is written with its dot. */
#ifndef NODE_ROUTE_SCOPE_H
#define NODE_ROUTE_SCOPE_H

#include "node/formats/text/arena.h"
#include "node/formats/values/address.h"

/* In the order in which they decide. */
enum route_kind { ROUTE_IPV4, ROUTE_IPV6, ROUTE_AS, ROUTE_DOMAIN, ROUTE_COUNTRY, ROUTE_KIND_COUNT };

/* An address or an AS number. */
struct route_point {
    uint64_t high, low;
};

struct route_scope {
    enum route_kind kind;
    struct route_point first, last; /* of addresses and AS numbers; includes both */
    struct bytes name;              /* a domain in normal form, or a country's two capitals */
};

static inline bool route_kind_named(enum route_kind kind) { return kind >= ROUTE_DOMAIN; }
static inline int route_point_compare(struct route_point a, struct route_point b) {
    return a.high != b.high ? (a.high > b.high) - (a.high < b.high) : (a.low > b.low) - (a.low < b.low);
}
/* Zero follows the highest point. */
static inline struct route_point route_point_next(struct route_point point) {
    return (struct route_point){point.high + (point.low == UINT64_MAX), point.low + 1};
}

/* Reads any of the forms above. A name lies in the arena. */
bool route_scope_read(struct route_scope *out, struct bytes text, struct arena *arena) MUST_USE;
/* Reads a domain, also a top-level one without its dot, and "*.example" as directories write it. */
bool route_scope_domain(struct route_scope *out, struct bytes text, struct arena *arena) MUST_USE;
/* `value`: of an address or network observable. An IPv4-mapped address is the IPv4 address. False: it is no such value. */
bool route_scope_of_network(struct route_scope *out, struct bytes value) MUST_USE;
/* "AS64496" or "64496". 0: it is no AS number. */
uint32_t route_as_read(struct bytes text);
/* As tables write it: also "AS 64496", "64496.0", "64,496" and "AS64496 Example ISP". *out is 0 for AS 0. False: it is not one
   number. */
bool route_as_written(uint32_t *out, struct bytes text) MUST_USE;
/* "at", "AUT", and "UK" for GB, as two capitals. */
bool route_country_read(char out[static 3], struct bytes text) MUST_USE;
/* Appends the text from which route_scope_read gives the same scope. */
void route_scope_text(struct buf *out, const struct route_scope *scope);

/* Takes the widest network off the front of a range of addresses, as an observable's value. False: it was the last one. */
bool route_scope_cut(struct route_scope *range, uint8_t value[static ADDRESS_IPV6_BYTES], struct bytes *network);
/* One less than the number of addresses or AS numbers. */
struct route_point route_scope_width(const struct route_scope *scope);
/* Is `inner` equal to `outer`, or inside it? */
bool route_scope_holds(const struct route_scope *outer, const struct route_scope *inner);
/* An order in which a scope stands before those that lie inside it, and no other stands between them unless it overlaps. */
int route_scope_compare(const struct route_scope *a, const struct route_scope *b);

#endif
