#include "node/apps/victims/engine/notify/finding_terms.h"

#include "node/engine/base/runtime/runtime.h"

#include <sys/param.h>

enum { TERM_HOST = 1, TERM_OWNER, TERM_TYPE, TERM_NAME, TERM_PROBLEM, TERM_NETWORK, TERM_WIDE, TERM_AS, TERM_DOMAIN };

/* The lengths of the networks, as the low bits of an address that they leave out. */
struct levels {
    size_t count;
    unsigned free_bits[3];
};
static const struct levels LEVELS[] = {[ROUTE_IPV4] = {1, {8}}, [ROUTE_IPV6] = {3, {72, 80, 96}}};

static uint64_t term_of(const struct engine *engine, unsigned kind, uint64_t number, struct bytes text) {
    uint8_t parts[17] = {(uint8_t)kind};
    put_be64(parts + 1, number);
    put_be64(parts + 9, text.size > 0 ? store_id_mark(engine->store, text) : 0);
    return store_id_mark(engine->store, bytes_of(parts, sizeof parts)) | 1;
}

static uint64_t term_of_number(const struct engine *engine, unsigned kind, uint64_t number) {
    return term_of(engine, kind, number, bytes_of(NULL, 0));
}

uint64_t finding_term_host(const struct engine *engine, struct observable host) {
    return term_of(engine, TERM_HOST, host.kind, host.value);
}

uint64_t finding_term_owner(const struct engine *engine, uint64_t constituent) {
    return term_of_number(engine, TERM_OWNER, constituent);
}

uint64_t finding_term_type(const struct engine *engine, const struct finding_type *type) {
    return term_of(engine, TERM_TYPE, 0, bytes_of_text(type->name));
}

uint64_t finding_term_name(const struct engine *engine, const struct problem_name *name) {
    return term_of(engine, TERM_NAME, 0, bytes_of_text(name->text));
}

uint32_t finding_problem_key(const struct engine *engine, const struct finding *row, const struct problem_name *name) {
    const uint64_t number = finding_term_type(engine, row->type) ^ finding_problem_port(row);
    return (uint32_t)(term_of(engine, TERM_PROBLEM, number, bytes_of_text(name->text)) >> 32);
}

/* --- networks and domains --- */

/* IPv4 has its networks in the low half of a point, and IPv6 in the high one. */
static uint64_t network_number(struct route_point point, unsigned free_bits) {
    return free_bits < 64 ? point.low >> free_bits : point.high >> (free_bits - 64);
}

static uint64_t network_term(const struct engine *engine, uint64_t number, unsigned free_bits) {
    return term_of_number(engine, TERM_NETWORK, number << 8 | free_bits);
}

/* Empty: the name has fewer. */
static struct bytes last_labels(struct bytes name, size_t count) {
    size_t at = name.size, seen = 1;
    for (; at > 0; at--)
        if (name.data[at - 1] == '.' && seen++ == count) break;
    return seen >= count && name.size > 0 ? bytes_of(name.data + at, name.size - at) : bytes_of(NULL, 0);
}

static size_t domain_terms(uint64_t *out, const struct engine *engine, struct bytes name) {
    size_t count = 0;
    for (size_t labels = 2; labels <= 3 && last_labels(name, labels).size > 0; labels++)
        out[count++] = term_of(engine, TERM_DOMAIN, 0, last_labels(name, labels));
    return count;
}

size_t finding_terms_of_row(uint64_t out[static ROW_SCOPES_MAX], const struct engine *engine, const struct finding *row) {
    uint8_t room[FINDING_DOMAIN_BYTES];
    struct route_scope own;
    size_t count = 0;
    if (route_scope_of_network(&own, row->address)) {
        const struct levels *levels = &LEVELS[own.kind];
        /* A whole network, or an IPv4 address in IPv6's form, is no host that a question about an address would name. */
        const bool plain =
            route_point_compare(own.first, own.last) == 0 && (own.kind == ROUTE_IPV4) == (row->address.size == ADDRESS_IPV4_BYTES);
        for (size_t i = 0; plain && i < levels->count; i++)
            out[count++] = network_term(engine, network_number(own.first, levels->free_bits[i]), levels->free_bits[i]);
        if (!plain) out[count++] = term_of_number(engine, TERM_WIDE, 0);
    }
    if (row->asn != 0) out[count++] = term_of_number(engine, TERM_AS, row->asn);
    count += domain_terms(out + count, engine, row->name);
    return row->account.size > 0 ? count + domain_terms(out + count, engine, finding_domain(row, room)) : count;
}

static void term_put(struct buf *out, uint64_t term) { buf_put_raw(out, &term, sizeof term); }

static bool network_terms(struct buf *out, const struct engine *engine, const struct route_scope *scope) {
    const struct levels *levels = &LEVELS[scope->kind];
    term_put(out, term_of_number(engine, TERM_WIDE, 0));
    if (route_point_compare(scope->first, scope->last) == 0) {
        struct route_scope one = *scope;
        struct observable host = {.kind = scope->kind == ROUTE_IPV4 ? OBSERVABLE_IPV4 : OBSERVABLE_IPV6};
        uint8_t room[ADDRESS_IPV6_BYTES];
        (void)route_scope_cut(&one, room, &host.value);
        term_put(out, finding_term_host(engine, host));
        return true;
    }
    for (size_t i = 0; i < levels->count; i++) {
        const unsigned bits = levels->free_bits[i];
        const uint64_t first = network_number(scope->first, bits), last = network_number(scope->last, bits);
        const bool fills_next = i + 1 < levels->count && last - first + 1 == UINT64_C(1) << (levels->free_bits[i + 1] - bits);
        if (last - first >= SCOPE_TERMS_MAX || fills_next) continue;
        for (uint64_t number = first; number <= last; number++) term_put(out, network_term(engine, number, bits));
        return true;
    }
    return false;
}

bool finding_terms_of_scope(struct buf *out, const struct engine *engine, const struct route_scope *scope) {
    uint64_t terms[2];
    if (scope->kind == ROUTE_IPV4 || scope->kind == ROUTE_IPV6) return network_terms(out, engine, scope);
    if (scope->kind == ROUTE_AS && scope->last.low - scope->first.low < SCOPE_TERMS_MAX) {
        for (uint64_t asn = scope->first.low; asn <= scope->last.low; asn++) term_put(out, term_of_number(engine, TERM_AS, asn));
        return true;
    }
    const size_t count = scope->kind == ROUTE_DOMAIN ? domain_terms(terms, engine, scope->name) : 0;
    if (count > 0) term_put(out, terms[count - 1]);
    return count > 0;
}
