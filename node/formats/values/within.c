#include "node/formats/values/within.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/values/address.h"
#include "node/formats/values/address.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/valueset.h"

static bool is_address(struct observable value) { return value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6; }
static unsigned prefix_of(struct observable address) { return address.value.data[address.value.size - 1]; }

bool within_network(struct observable value) { return is_address(value) && prefix_of(value) < 8 * (value.value.size - 1); }

bool within_read(struct observable *out, struct bytes text, struct arena *arena) {
    const char *why;
    while (text.size > 0 && text.data[0] <= ' ') text = bytes_of(text.data + 1, text.size - 1);
    while (text.size > 0 && text.data[text.size - 1] <= ' ') text.size--;
    text = text.size > 0 && text.data[0] == '*' ? observable_refang(text, arena) : text;
    if (text.size > 2 && memcmp(text.data, "*.", 2) == 0)
        return observable_normalise(out, OBSERVABLE_DOMAIN, bytes_of(text.data + 2, text.size - 2), arena, &why) == OK;
    return observable_of_list(out, text, arena, &why) == OK && within_network(*out);
}

bool within_mistyped(struct bytes text) {
    uint8_t address[17];
    uint64_t bits;
    text = bytes_trimmed(text);
    const uint8_t *slash = text.size > 0 ? memchr(text.data, '/', text.size) : NULL;
    if (!slash) return false;
    const struct bytes host = bytes_of(text.data, (size_t)(slash - text.data));
    if (!fields_number(&bits, bytes_of(slash + 1, text.size - host.size - 1), 999)) return false;
    return (bits > 32 && address_ipv4(address, host)) || (bits > 128 && address_ipv6(address, host));
}

static bool below(struct observable value, struct bytes domain) {
    const struct bytes name = value.kind == OBSERVABLE_URL ? valueset_url_host(value.value) : value.value;
    if ((value.kind != OBSERVABLE_URL && value.kind != OBSERVABLE_DOMAIN) || name.size < domain.size) return false;
    const size_t front = name.size - domain.size;
    return memcmp(name.data + front, domain.data, domain.size) == 0 && (front == 0 || name.data[front - 1] == '.');
}

bool within(struct observable inner, struct observable outer) {
    if (outer.kind == OBSERVABLE_DOMAIN) return below(inner, outer.value);
    if (!is_address(outer) || inner.kind != outer.kind || inner.value.size != outer.value.size) return false;
    const unsigned bits = prefix_of(outer), whole = bits / 8;
    if (prefix_of(inner) < bits || memcmp(inner.value.data, outer.value.data, whole) != 0) return false;
    return bits % 8 == 0 || (inner.value.data[whole] ^ outer.value.data[whole]) >> (8 - bits % 8) == 0;
}

bool within_item(const struct item *item, struct observable outer) {
    for (size_t i = 0; i < item->observable_count; i++)
        if (within(item->observables[i], outer)) return true;
    return false;
}

bool within_only(const struct item *item, struct observable outer) {
    for (size_t i = 0; i < item->observable_count; i++) {
        const struct observable value = item->observables[i];
        if (value.kind == outer.kind && (is_address(outer) ? within(outer, value) : bytes_equal(value.value, outer.value)))
            return false;
    }
    return within_item(item, outer);
}

bool within_url_host(const struct item *item, struct observable network) {
    uint8_t address[ADDRESS_IPV6_BYTES] = {0};
    const struct observable inner = {network.kind, bytes_of(address, network.value.size)};
    for (size_t i = 0; is_address(network) && i < item->observable_count; i++) {
        if (item->observables[i].kind != OBSERVABLE_URL) continue;
        struct bytes host = valueset_url_host(item->observables[i].value);
        if (host.size > 2 && host.data[0] == '[') host = bytes_of(host.data + 1, host.size - 2);
        const bool read = network.kind == OBSERVABLE_IPV4 ? address_ipv4(address, host) : address_ipv6(address, host);
        if (read && within(inner, network)) return true;
    }
    return false;
}

void within_filter(struct buf *out, struct observable outer) {
    buf_put_text(out, outer.kind == OBSERVABLE_DOMAIN ? "within = " : "value = ");
    observable_text(out, outer);
}
