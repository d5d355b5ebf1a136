#include "node/formats/pattern/pattern_value.h"

#include "node/base/moment.h"
#include "node/formats/pattern/pattern_regex.h"

#include <sodium.h>
#include <stdlib.h>

long double pattern_number(struct bytes text) {
    char copy[64];
    size_t i = text.size > 0 && text.data[0] == '-';
    int64_t whole = 0;
    if (text.size > 0 && text.size <= 18) { /* fast path for integers, which nearly all numbers are: five times faster */
        while (i < text.size && text.data[i] >= '0' && text.data[i] <= '9') whole = whole * 10 + (text.data[i++] - '0');
        if (i == text.size) return (long double)(text.data[0] == '-' ? -whole : whole);
    }
    size_t size = text.size < sizeof copy ? text.size : sizeof copy - 1;
    memcpy(copy, text.data, size);
    copy[size] = 0;
    return strtold(copy, NULL);
}

bool pattern_decode(struct buf *out, struct bytes text, enum pattern_coding coding) {
    size_t size = 0, start = out->size, room = text.size + 1;
    uint8_t *data = buf_grow(out, room);
    if (data == NULL) return false;
    const char *in = (const char *)text.data;
    int result = coding == PATTERN_CODED_HEX
                     ? sodium_hex2bin(data, room, in, text.size, NULL, &size, NULL)
                     : sodium_base642bin(data, room, in, text.size, "\r\n", &size, NULL, sodium_base64_VARIANT_ORIGINAL);
    out->size = start + (result == 0 ? size : 0);
    return result == 0;
}

struct pattern_value pattern_value_of(const struct jsontree_node *node, enum pattern_coding coding, struct buf *scratch) {
    struct pattern_value value = {.kind = PATTERN_IS_OTHER, .text = node->text};
    switch (node->kind) {
    case JSONTREE_NUMBER:
        value.kind = PATTERN_IS_NUMBER;
        value.number = pattern_number(node->text);
        break;
    case JSONTREE_FALSE:
    case JSONTREE_TRUE:
        value.kind = PATTERN_IS_BOOL;
        value.truth = node->kind == JSONTREE_TRUE;
        break;
    case JSONTREE_STRING: {
        size_t start = scratch->size;
        value.kind = PATTERN_IS_STRING;
        if (coding == PATTERN_PLAIN) break;
        value.kind = pattern_decode(scratch, node->text, coding) ? PATTERN_IS_BINARY : PATTERN_IS_OTHER;
        value.text = bytes_of(scratch->data + start, scratch->size - start);
        break;
    }
    default: break;
    }
    return value;
}

/* --- order --- */

enum order { LESS = -1, SAME = 0, MORE = 1, INCOMPARABLE = 2 };

static enum order order_of(int result) { return result < 0 ? LESS : result > 0 ? MORE : SAME; }

/* Compares a text with binary data: each character's code point with the byte at the same position. A text with a character above
   U+00FF cannot be compared (STIX 2.1, 9.6.4). */
static enum order text_with_binary(struct bytes text, struct bytes binary) {
    enum order order = SAME;
    size_t at = 0, i = 0;
    for (; at < text.size; i++) {
        unsigned value = text.data[at++];
        if (value > 0xc3) return INCOMPARABLE;
        if (value >= 0x80 && at < text.size) value = (value & 0x03) << 6 | (text.data[at++] & 0x3f);
        if (order == SAME) order = i == binary.size ? MORE : order_of((int)value - binary.data[i]);
    }
    return order == SAME && i < binary.size ? LESS : order;
}

static enum order compare(const struct pattern_value *value, const struct pattern_constant *constant) {
    int64_t us;
    switch (constant->literal) {
    case PATTERN_NUMBER:
        if (value->kind != PATTERN_IS_NUMBER) return INCOMPARABLE;
        return order_of((value->number > constant->number) - (value->number < constant->number));
    case PATTERN_BOOL: return value->kind == PATTERN_IS_BOOL && value->truth == constant->truth ? SAME : INCOMPARABLE;
    case PATTERN_TIMESTAMP:
        if (value->kind != PATTERN_IS_STRING || !moment_parse_signed(&us, value->text)) return INCOMPARABLE;
        return order_of((us > constant->moment_us) - (us < constant->moment_us));
    case PATTERN_STRING:
        if (value->kind == PATTERN_IS_STRING) return order_of(bytes_compare(value->text, constant->text));
        if (value->kind != PATTERN_IS_BINARY) return INCOMPARABLE;
        enum order order = text_with_binary(constant->text, value->text);
        return order == INCOMPARABLE ? order : order_of(-(int)order);
    case PATTERN_HEX:
    case PATTERN_BINARY:
        if (value->kind == PATTERN_IS_BINARY) return order_of(bytes_compare(value->text, constant->text));
        return value->kind == PATTERN_IS_STRING ? text_with_binary(value->text, constant->text) : INCOMPARABLE;
    default: return INCOMPARABLE;
    }
}

/* --- networks --- */

/* True if the first network lies inside the second. Both have the form of address.h: address, then prefix length. */
static bool network_inside(const uint8_t *inner, const uint8_t *outer, size_t size) {
    size_t bits = outer[size - 1], whole = bits / 8;
    if (inner[size - 1] < bits || memcmp(inner, outer, whole) != 0) return false;
    return bits % 8 == 0 || (inner[whole] ^ outer[whole]) >> (8 - bits % 8) == 0;
}

static bool network_fits(const struct pattern_value *value, const struct pattern_part *part) {
    uint8_t own[ADDRESS_IPV6_BYTES];
    bool read = part->network_size == ADDRESS_IPV4_BYTES ? address_ipv4(own, value->text) : address_ipv6(own, value->text);
    if (value->kind != PATTERN_IS_STRING || !read) return false;
    return part->relation == PATTERN_ISSUBSET ? network_inside(own, part->network, part->network_size)
                                              : network_inside(part->network, own, part->network_size);
}

/* --- a comparison --- */

static bool holds(const struct pattern_value *value, const struct pattern_plan *plan, const struct pattern_part *part,
                  uint64_t *budget) {
    const struct pattern_constant *constant = &plan->constants[part->constant];
    bool binary = value->kind == PATTERN_IS_BINARY, text = binary || value->kind == PATTERN_IS_STRING;
    enum order order;
    switch (part->relation) {
    case PATTERN_IN:
        for (size_t i = 0; i < part->constant_count; i++)
            if (compare(value, &constant[i]) == SAME) return true;
        return false;
    case PATTERN_LIKE: return text && pattern_like(constant->text, value->text, binary, budget);
    case PATTERN_MATCHES: return text && pattern_regex_finds(part->regex, value->text, binary, budget);
    case PATTERN_ISSUBSET:
    case PATTERN_ISSUPERSET: return network_fits(value, part);
    default: order = compare(value, constant);
    }
    switch (part->relation) {
    case PATTERN_EQUAL: return order == SAME;
    case PATTERN_NOT_EQUAL: return order != SAME;
    case PATTERN_LESS: return order == LESS;
    case PATTERN_LESS_EQUAL: return order == LESS || order == SAME;
    case PATTERN_GREATER: return order == MORE;
    case PATTERN_GREATER_EQUAL: return order == MORE || order == SAME;
    default: return false;
    }
}

bool pattern_value_fits(const struct pattern_value *value, const struct pattern_plan *plan, const struct pattern_part *part,
                        uint64_t *budget) {
    return holds(value, plan, part, budget) != part->negated;
}
