/* Recognises a MISP event by its first keys. Implements the last part of misp.h. */
#include "node/formats/misp/misp.h"

static bool blank(uint8_t c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; }

/* Returns the offset after the JSON string that begins at `at`. An offset past the text's end means that the string is cut off. */
static size_t string_end(struct bytes text, size_t at) {
    for (at++; at < text.size && text.data[at] != '"'; at++)
        if (text.data[at] == '\\') at++;
    return at + 1;
}

/* Returns the offset after the JSON value that begins at `at`, and after the comma that follows it, if any. */
static size_t value_end(struct bytes text, size_t at) {
    size_t depth = 0;
    while (at < text.size) {
        uint8_t c = text.data[at];
        if (c == '"') {
            at = string_end(text, at);
            continue;
        }
        if (c == '{' || c == '[') depth++;
        if ((c == '}' || c == ']') && depth-- == 0) return at;
        at++;
        if (c == ',' && depth == 0) return at;
    }
    return at;
}

/* The format that a key of the outermost object indicates: 1 MISP, -1 another format, 0 unknown. */
static int key_tells(struct bytes key) {
    static const char *const misp[] = {
        "Event",           "response",        "Attribute",          "Object", "Orgc", "orgc_id", "analysis", "Org",
        "threat_level_id", "attribute_count", "event_creator_email"};
    static const char *const others[] = {"type", "spec_version", "objects"};
    for (size_t i = 0; i < countof(misp); i++)
        if (bytes_equal_text(key, misp[i])) return 1;
    for (size_t i = 0; i < countof(others); i++)
        if (bytes_equal_text(key, others[i])) return -1;
    return 0;
}

bool misp_likely(struct bytes head, bool *more) {
    size_t at = 0, keys = 0;
    *more = true;
    while (at < head.size && (blank(head.data[at]) || head.data[at] == '[')) at++;
    if (at == head.size) return false;
    *more = head.data[at++] == '{';
    bool galaxy = false; /* a galaxy's cluster file begins with its authors, and has a type and then its values */
    while (*more) {
        while (at < head.size && blank(head.data[at])) at++;
        if (at >= head.size) return false;
        size_t end = head.data[at] == '"' ? string_end(head, at) : 0;
        if (end > head.size) return false;
        const struct bytes key = end > 0 ? bytes_of(head.data + at + 1, end - at - 2) : bytes_of(NULL, 0);
        int tells = end > 0 ? key_tells(key) : -1;
        if (galaxy && (bytes_equal_text(key, "type") || bytes_equal_text(key, "values"))) tells = bytes_equal_text(key, "values");
        galaxy |= keys++ == 0 && bytes_equal_text(key, "authors");
        *more = tells == 0;
        if (tells > 0) return true;
        at = value_end(head, end);
    }
    return false;
}
