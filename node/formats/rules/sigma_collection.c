#include "node/formats/rules/sigma_collection.h"

#include "node/formats/rules/rule.h"

#define DEPTH_MAX   3    /* a rule, its detection, a search */
#define MEMBERS_MAX 1024 /* of one map; what has more is no rule, and is joined without a search for equal keys */

/* A key of a map in YAML's block style, with all lines that belong to it. */
struct member {
    struct bytes lines, key, inline_value, below;
    size_t indent;
};

static size_t indent_of(struct bytes line) {
    size_t at = 0;
    while (at < line.size && line.data[at] == ' ') at++;
    return at;
}

static bool says_nothing(struct bytes line) { return rule_trim(line).size == 0 || rule_trim(line).data[0] == '#'; }

/* Takes the next member off a map's lines. Comments before it belong to it. */
static bool member_next(struct bytes *map, struct member *out) {
    const uint8_t *start = map->data;
    struct bytes line = {0};
    while (map->size > 0 && says_nothing(line = rule_line(map))) continue;
    if (says_nothing(line)) return false;
    const struct bytes text = rule_trim(line);
    size_t colon = 0;
    while (colon < text.size && !(text.data[colon] == ':' && (colon + 1 == text.size || text.data[colon + 1] <= ' '))) colon++;
    *out = (struct member){.key = bytes_of(text.data, colon), .indent = indent_of(line), .below = bytes_of(map->data, 0)};
    out->inline_value = colon < text.size ? bytes_of(text.data + colon + 1, text.size - colon - 1) : text;
    for (struct bytes rest = *map; rest.size > 0; *map = rest) {
        line = rule_line(&rest);
        const size_t indent = indent_of(line);
        if (!says_nothing(line) && (indent < out->indent || (indent == out->indent && line.data[indent] != '-'))) break;
    }
    out->below.size = (size_t)(map->data - out->below.data);
    out->lines = bytes_of(start, (size_t)(map->data - start));
    return true;
}

static bool member_find(struct bytes map, struct bytes key, struct member *out) {
    for (size_t i = 0; i < MEMBERS_MAX && member_next(&map, out); i++)
        if (bytes_equal(out->key, key)) return true;
    return false;
}

static bool has_map(const struct member *member) {
    struct bytes below = member->below;
    struct member first;
    return says_nothing(member->inline_value) && member_next(&below, &first) && first.key.size > 0 && first.key.data[0] != '-';
}

static void lines_put(struct buf *out, struct bytes lines, size_t from, size_t to) {
    while (lines.size > 0) {
        const struct bytes line = rule_line(&lines);
        const size_t cut = indent_of(line) < from ? indent_of(line) : from;
        buf_put_format(out, "%*s%.*s\n", (int)to, "", (int)(line.size - cut), (const char *)line.data + cut);
    }
}

/* Writes the members of both maps, those of `over` first. Where both have a key, `over` wins, unless both have maps there. */
static void maps_merge(struct buf *out, struct bytes over, struct bytes under, size_t depth) {
    struct member member, other;
    for (struct bytes rest = over; !out->failed && member_next(&rest, &member);) {
        if (depth == 0 && bytes_equal_text(member.key, "action")) continue;
        const bool both = depth < DEPTH_MAX && has_map(&member) && member_find(under, member.key, &other) && has_map(&other);
        lines_put(out, bytes_of(member.lines.data, member.lines.size - (both ? member.below.size : 0)), member.indent, 4 * depth);
        if (both) maps_merge(out, member.below, other.below, depth + 1);
    }
    for (struct bytes rest = under; !out->failed && member_next(&rest, &member);)
        if (!member_find(over, member.key, &other) && !(depth == 0 && bytes_equal_text(member.key, "action")))
            lines_put(out, member.lines, member.indent, 4 * depth);
}

void sigma_collection_free(struct sigma_collection *collection) {
    buf_free(&collection->global);
    buf_free(&collection->last);
}

enum err sigma_collection_take(struct sigma_collection *collection, struct bytes document, struct bytes *rule) {
    struct member member;
    struct buf whole = {.size_max = 2 * RULE_BYTES_MAX};
    const struct bytes action =
        member_find(document, bytes_of_text("action"), &member) ? rule_trim(member.inline_value) : bytes_of("", 0);
    const bool global = bytes_equal_text(action, "global"), repeats = bytes_equal_text(action, "repeat");
    const bool alone =
        member_find(document, bytes_of_text("filter"), &member) || member_find(document, bytes_of_text("correlation"), &member);
    *rule = bytes_of(NULL, 0);
    if (global || bytes_equal_text(action, "reset")) {
        buf_clear(&collection->global);
        if (global) buf_put(&collection->global, document);
        if (global) buf_put(&whole, document);
        collection->number = 0;
    } else if (repeats || (action.size == 0 && !alone && collection->global.size > 0)) {
        maps_merge(&whole, repeats ? document : bytes_of_buf(&collection->global),
                   repeats ? bytes_of_buf(&collection->last) : document, 0);
        *rule = whole.failed ? document : bytes_of_buf(&whole);
        collection->number++;
    } else {
        buf_put(&whole, document);
        *rule = document;
        if (collection->global.size == 0) collection->number = 1;
    }
    buf_free(&collection->last);
    collection->last = whole;
    return whole.memory_failed || collection->global.failed ? ERR_MEMORY : OK;
}
