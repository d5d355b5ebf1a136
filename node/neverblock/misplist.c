#include "node/neverblock/misplist.h"

#include "node/base/texts.h"
#include "node/formats/json/jsonwalk.h"
#include "node/neverblock/textlist.h"

#include <regex.h>
#include <stdio.h>
#include <stdlib.h>

enum type { TYPE_STRING, TYPE_HOSTNAME, TYPE_CIDR, TYPE_SUBSTRING, TYPE_REGEX, TYPE_COUNT };
static const char *const types[TYPE_COUNT] = {"string", "hostname", "cidr", "substring", "regex"};

enum member { MEMBER_OTHER, MEMBER_LIST, MEMBER_TYPE, MEMBER_VERSION, MEMBER_ATTRIBUTES };

struct reading {
    struct lists_writer *writer; /* null: read only the list's description, not its entries */
    struct misplist_result *result;
    const char *file;
    struct bytes json;
    struct arena arena;
    unsigned depth;
    enum member member; /* which top-level member of the MISP warninglist's JSON is being read */
    enum type type;
    struct bytes type_text;
    /* list_found: the warninglist has the member "list"; list_keys: that member is a JSON object whose keys are the values, each
       with a comment */
    bool list_found, list_keys;
    bool attributes_told, names, addresses;
    char version[LISTS_DATE_BYTES_MAX + 1];
};

/* --- regular expressions --- */

/* Translates a backslash escape of a PCRE regular expression to POSIX syntax. */
static bool escape_put(struct buf *out, uint8_t byte, bool bracket, const char **reason) {
    static const char letters[] = "dwsDWSb";
    static const char *const outside[] = {"[0-9]", "[[:alnum:]_]", "[[:space:]]", "[^0-9]", "[^[:alnum:]_]", "[^[:space:]]", "\\b"};
    static const char *const inside[] = {"0-9", "[:alnum:]_", "[:space:]"};
    const char *found = byte ? strchr(letters, byte) : NULL;
    size_t place = found ? (size_t)(found - letters) : 0;
    bool letter = (byte >= 'a' && byte <= 'z') || (byte >= 'A' && byte <= 'Z') || (byte >= '0' && byte <= '9');
    *reason = "an escape that is not understood here";
    if (found && bracket && place > 2) return false;
    if (found) {
        buf_put_text(out, bracket ? inside[place] : outside[place]);
        return true;
    }
    if (letter) return false;
    if (bracket) {
        buf_put_format(out, "[.%c.]", byte);
        return true;
    }
    if (strchr(".[]{}()*+?^$|\\", byte)) buf_put_u8(out, '\\');
    buf_put_u8(out, byte);
    return true;
}

/* Translates the body of a MISP regular expression, the PCRE between the slashes, to POSIX syntax. */
static bool regex_body(struct buf *out, struct bytes body, const char **reason) {
    bool bracket = false, quantifier = false;
    for (size_t i = 0; i < body.size; i++) {
        uint8_t byte = body.data[i], next = i + 1 < body.size ? body.data[i + 1] : 0;
        bool quantified = quantifier;
        quantifier = !bracket && (byte == '*' || byte == '+' || byte == '?' || byte == '}');
        if (byte == '\\') {
            if (!escape_put(out, next, bracket, reason)) return false;
            i++;
            continue;
        }
        *reason = "a look-around, a named group or a possessive quantifier, which are not understood here";
        if (!bracket && byte == '(' && next == '?') {
            if (i + 2 >= body.size || body.data[i + 2] != ':') return false;
            i += 2; /* a non-capturing group becomes an ordinary group */
        }
        if (quantified && byte == '+') return false;
        /* drop the '?' of a lazy quantifier, which POSIX lacks: the greedy quantifier matches the same texts */
        if (quantified && byte == '?') continue;
        if (!bracket && byte == '[') {
            bracket = true;
            buf_put_u8(out, byte);
            if (next == '^') {
                buf_put_u8(out, next);
                i++;
            }
            if (i + 1 < body.size && body.data[i + 1] == ']') {
                buf_put_u8(out, ']');
                i++;
            }
            continue;
        }
        if (bracket && byte == ']') bracket = false;
        buf_put_u8(out, byte);
    }
    return true;
}

bool misplist_regex(struct buf *out, struct bytes pcre, const char **reason) {
    size_t end = pcre.size;
    *reason = "not a regular expression: it must be between slashes, as in /^.*\\.example$/i";
    while (end > 1 && pcre.data[end - 1] != '/') {
        uint8_t flag = pcre.data[--end];
        if (!strchr("igmsuU", flag)) return false;
    }
    if (pcre.size < 3 || pcre.data[0] != '/' || end < 3) return false;
    if (!regex_body(out, bytes_of(pcre.data + 1, end - 2), reason)) return false;
    regex_t program;
    buf_put_u8(out, 0);
    if (out->failed) return false;
    out->size--;
    *reason = "invalid regular expression";
    if (regcomp(&program, (const char *)out->data, REG_EXTENDED | REG_ICASE | REG_NOSUB) != 0) return false;
    regfree(&program);
    return true;
}

/* --- entries --- */

static unsigned line_of(struct bytes json, const uint8_t *at) {
    unsigned line = 1;
    if (at < json.data || at > json.data + json.size) return 0;
    for (const uint8_t *byte = json.data; byte < at; byte++) line += *byte == '\n';
    return line;
}

static void refuse(struct reading *reading, struct bytes entry, const char *why) {
    struct misplist_result *result = reading->result;
    if (result->refused++ > 0) return;
    unsigned line = line_of(reading->json, entry.data);
    char place[16] = "";
    if (line > 0) snprintf(place, sizeof place, ":%u", line);
    snprintf(result->problem, sizeof result->problem, "%s%s: \"%.*s\": %s; the other entries are in force", reading->file, place,
             (int)(entry.size < 80 ? entry.size : 80), (const char *)entry.data, why);
}

static void put(struct reading *reading, enum lists_match match, struct observable value) {
    bool name = value.kind == OBSERVABLE_DOMAIN, text = value.kind == OBSERVABLE_TEXT;
    if (name ? !reading->names : !text && !reading->addresses) return;
    lists_write_entry(reading->writer, match, value);
    reading->result->taken++;
}

static struct bytes lower(struct arena *arena, struct bytes text) {
    uint8_t *out = arena_take(arena, text.size);
    return out ? bytes_lowered(out, text) : bytes_of(NULL, 0);
}

static void regex_take(struct reading *reading, struct bytes entry) {
    SCOPED struct buf pattern = {0};
    const char *reason;
    if (misplist_regex(&pattern, entry, &reason) && pattern.size <= 255)
        put(reading, LISTS_REGEX, (struct observable){OBSERVABLE_TEXT, bytes_of_buf(&pattern)});
    else
        refuse(reading, entry, pattern.size > 255 ? "the expression is longer than 255 bytes" : reason);
}

static void entry_take(struct reading *reading, struct bytes entry) {
    struct observable value;
    const char *reason = "";
    struct bytes text = entry;
    if (!reading->writer) return;
    arena_reset(&reading->arena);
    if (reading->type == TYPE_REGEX) {
        regex_take(reading, entry);
        return;
    }
    /* strip leading dots: in a warninglist, ".name" means the same as "name" */
    while (text.size > 0 && text.data[0] == '.') text = bytes_of(text.data + 1, text.size - 1);
    bool good = text.size > 0 && textlist_value(&value, text, &reading->arena, &reason) == OK;
    if (good) put(reading, reading->type == TYPE_HOSTNAME && value.kind == OBSERVABLE_DOMAIN ? LISTS_BELOW : LISTS_EXACT, value);
    if (reading->type == TYPE_SUBSTRING) {
        text = lower(&reading->arena, entry);
        if (text.size < 4 || text.size > 255)
            refuse(reading, entry, "a part of a name has 4 to 255 characters here");
        else if (!good || value.kind == OBSERVABLE_DOMAIN)
            put(reading, LISTS_PART, (struct observable){OBSERVABLE_TEXT, text});
        return;
    }
    /* Report an unparsable entry only in a list of networks. Other warninglists may well contain URLs or hashes, which are
       skipped. */
    if (!good && reading->type == TYPE_CIDR) refuse(reading, entry, reason);
}

/* --- the file --- */

static void on_open(void *context, bool object) {
    struct reading *reading = context;
    if (++reading->depth == 2 && reading->member == MEMBER_LIST) {
        reading->list_found = true;
        reading->list_keys = object;
    }
    if (reading->depth == 2 && reading->member == MEMBER_ATTRIBUTES) reading->attributes_told = true;
}

static void on_close(void *context, bool object) {
    struct reading *reading = context;
    (void)object;
    reading->depth--;
}

static void on_key(void *context, struct bytes key) {
    struct reading *reading = context;
    if (reading->depth == 2 && reading->member == MEMBER_LIST && reading->list_keys) entry_take(reading, key);
    if (reading->depth != 1) return;
    reading->member = bytes_equal_text(key, "list")                  ? MEMBER_LIST
                      : bytes_equal_text(key, "type")                ? MEMBER_TYPE
                      : bytes_equal_text(key, "version")             ? MEMBER_VERSION
                      : bytes_equal_text(key, "matching_attributes") ? MEMBER_ATTRIBUTES
                                                                     : MEMBER_OTHER;
}

/* Notes whether this MISP attribute type holds just a name or an address. */
static void attribute_take(struct reading *reading, struct bytes name) {
    bool all = bytes_equal_text(name, "ALL");
    reading->names = reading->names || all || bytes_equal_text(name, "domain") || bytes_equal_text(name, "hostname");
    reading->addresses = reading->addresses || all || bytes_equal_text(name, "ip-src") || bytes_equal_text(name, "ip-dst");
}

static void on_string(void *context, struct bytes value) {
    struct reading *reading = context;
    if (reading->depth == 2 && reading->member == MEMBER_LIST && !reading->list_keys) entry_take(reading, value);
    if (reading->writer) return;
    if (reading->depth == 2 && reading->member == MEMBER_ATTRIBUTES) attribute_take(reading, value);
    /* Read the warninglist's "type", its way of matching. It is a string, which may be wrapped in a one-element array. */
    if (reading->member == MEMBER_TYPE && reading->depth <= 2 && reading->type_text.size == 0) {
        reading->type = TYPE_COUNT;
        for (int i = 0; i < TYPE_COUNT; i++)
            if (bytes_equal_text(value, types[i])) reading->type = (enum type)i;
        reading->type_text = bytes_of_text(reading->type < TYPE_COUNT ? types[reading->type] : "unknown");
    }
}

/* Takes the warninglist's date from its "version" number, which in many lists is a date such as 20260811. */
static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    struct reading *reading = context;
    if (reading->depth != 1 || reading->member != MEMBER_VERSION || scalar != JSONWALK_NUMBER) return;
    const char *digits = (const char *)number.data;
    if (number.size == 8 && memcmp(digits, "20", 2) == 0 && memcmp(digits + 4, "12", 2) <= 0 && memcmp(digits + 6, "31", 2) <= 0)
        snprintf(reading->version, sizeof reading->version, "%.4s-%.2s-%.2s", digits, digits + 4, digits + 6);
}

static const struct jsonwalk_events events = {on_open, on_close, on_key, on_string, on_scalar};

static enum err fail(struct reading *reading, unsigned line, const char *what) {
    char place[16] = "";
    if (line > 0) snprintf(place, sizeof place, ":%u", line);
    snprintf(reading->result->problem, sizeof reading->result->problem, "%s%s: %s; this list is not in force, all others are",
             reading->file, place, what);
    return ERR_SYNTAX;
}

/* Reads a MISP warninglist's description and checks it: its type of matching, and whether it applies to names or addresses. */
static enum err head_read(struct reading *reading, struct jsonwalk *walk) {
    struct jsonwalk_fault fault;
    enum err err = jsonwalk_run(walk, reading->json, reading, &fault);
    if (err == ERR_MEMORY) return err;
    if (err != OK) return fail(reading, line_of(reading->json, reading->json.data + fault.offset), fault.reason);
    if (!reading->list_found) return fail(reading, 0, "not a MISP warninglist: it has no \"list\"");
    if (reading->type == TYPE_COUNT) return fail(reading, 0, "its type is not one of string, hostname, cidr, substring and regex");
    if (!reading->attributes_told) reading->names = reading->addresses = true;
    reading->result->silent = !reading->names && !reading->addresses;
    return OK;
}

enum err misplist_write(struct lists_writer *writer, struct bytes json, const char *file, const char *name, bool refuses,
                        struct misplist_result *result) {
    struct reading reading = {.result = result, .file = file, .json = json};
    struct lists_about about = {.refuses = refuses};
    struct jsonwalk *walk = jsonwalk_new(&events);
    struct jsonwalk_fault fault;
    *result = (struct misplist_result){0};
    enum err err = walk ? head_read(&reading, walk) : ERR_MEMORY;
    if (err == OK && !result->silent) {
        snprintf(about.name, sizeof about.name, "%s", name);
        snprintf(about.date, sizeof about.date, "%s", reading.version);
        lists_write_list(writer, &about);
        reading.writer = writer;
        reading.depth = 0;
        reading.member = MEMBER_OTHER;
        err = jsonwalk_run(walk, json, &reading, &fault);
    }
    jsonwalk_free(walk);
    arena_free(&reading.arena);
    return err;
}
