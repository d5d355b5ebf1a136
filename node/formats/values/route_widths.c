#include "node/formats/values/route_widths.h"

#include <string.h>

#define WIDEST_TIMES 16

/* In addresses, and in networks of 64 bits. */
static const uint64_t WIDEST[ROUTE_AS] = {[ROUTE_IPV4] = (uint64_t)1 << 24, [ROUTE_IPV6] = (uint64_t)1 << 48};

static uint64_t network_width(const struct route_scope *scope) {
    return scope->kind == ROUTE_IPV4 ? route_scope_width(scope).low : route_scope_width(scope).high;
}

struct route_widths route_widths_of(const struct route_table *claims) {
    struct route_widths widths = {0};
    for (size_t i = 0; i < claims->count; i++) {
        const struct route_scope *scope = &claims->entries[i].scope;
        if (scope->kind < ROUTE_AS && network_width(scope) < WIDEST[scope->kind])
            widths.sum[scope->kind] += network_width(scope) + 1;
    }
    return widths;
}

bool route_too_wide(const struct route_widths *widths, const struct route_scope *scope) {
    if (scope->kind < ROUTE_AS)
        return network_width(scope) >= WIDEST[scope->kind] || widths->sum[scope->kind] > WIDEST_TIMES * WIDEST[scope->kind];
    return scope->kind == ROUTE_DOMAIN && scope->name.size != 2 && !memchr(scope->name.data, '.', scope->name.size);
}
