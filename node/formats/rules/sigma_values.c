#include "node/formats/rules/sigma_values.h"

#include "node/base/moment.h"
#include "node/formats/pattern/pattern_regex.h"
#include "node/formats/values/address.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>

#define DIGITS     "0123456789"
#define REGEX_WORK 1000000

static bool word_in(struct bytes word, const char *list) {
    for (size_t size; *list; list += size + (list[size] == ' ')) {
        size = strcspn(list, " ");
        if (size == word.size && memcmp(list, word.data, size) == 0) return true;
    }
    return false;
}

/* --- scalars --- */

bool sigma_date(const char *text) {
    unsigned long parts[3];
    char spelled[32], *end;
    const char mark = strlen(text) > 4 ? text[4] : 0;
    uint64_t moment_ms;
    if (strspn(text, DIGITS) != 4 || (mark != '/' && (mark != '-' || strlen(text) != 10))) return false;
    for (size_t i = 0; i < 3; i++, text = end + 1) {
        parts[i] = strtoul(text, &end, 10);
        if (!isdigit((uint8_t)*text) || (i > 0 && end - text > 2) || *end != (i < 2 ? mark : 0)) return false;
    }
    snprintf(spelled, sizeof spelled, "%04lu-%02lu-%02luT00:00:00Z", parts[0] % 10000, parts[1] % 100, parts[2] % 100);
    return parts[0] < 4000 && moment_parse(&moment_ms, bytes_of_text(spelled));
}

static bool all_of(const char *text, const char *letters) { return *text && !text[strspn(text, letters)]; }

/* "1:30" counts in sixties. */
static const char *past_sixties(const char *text) {
    while (text[0] == ':' && isdigit((uint8_t)text[1]) && (!isdigit((uint8_t)text[2]) || text[1] <= '5'))
        text += isdigit((uint8_t)text[2]) ? 3 : 2;
    return text;
}

static bool is_number(const char *text) {
    const bool sign = *text == '-' || *text == '+';
    text += sign;
    if (text[0] == '0' && (text[1] == 'x' || text[1] == 'b'))
        return all_of(text + 2, text[1] == 'x' ? DIGITS "abcdefABCDEF_" : "01_");
    if (!isdigit((uint8_t)text[0]) && (sign || text[0] != '.' || !isdigit((uint8_t)text[1]))) return false;
    const char *digits_end = text + strspn(text, DIGITS "_"), *end = past_sixties(digits_end);
    if (!*end) return text[0] != '0' || all_of(text, "01234567_");
    if (*end != '.') return false;
    const bool sixties = end != digits_end;
    end += 1 + strspn(end + 1, DIGITS "_");
    return !*end || (!sixties && (*end == 'e' || *end == 'E') && (end[1] == '-' || end[1] == '+') && all_of(end + 2, DIGITS));
}

enum sigma_type sigma_type_of(const char *text, bool plain) {
    const struct bytes word = bytes_of_text(text);
    char day[11] = "";
    if (!plain) return SIGMA_STRING;
    if (word.size == 0 || word_in(word, "~ null Null NULL")) return SIGMA_NULL;
    if (word_in(word, "yes Yes YES no No NO true True TRUE false False FALSE on On ON off Off OFF")) return SIGMA_BOOL;
    if (word_in(word, "= << .inf .Inf .INF +.inf -.inf .nan .NaN .NAN 0x_ 0b_")) return SIGMA_UNREADABLE;
    if (is_number(text)) return SIGMA_NUMBER;
    if (word.size >= 10) memcpy(day, text, 10);
    const bool dated =
        strspn(day, DIGITS) == 4 && day[4] == '-' && strspn(day + 5, DIGITS) == 2 && day[7] == '-' && all_of(day + 8, DIGITS);
    const bool timed = word.size >= 18 && strchr("Tt ", text[10]) && all_of(text + 11, DIGITS ":.Z+- ");
    return dated && (word.size == 10 || timed) ? (sigma_date(day) ? SIGMA_DATE : SIGMA_UNREADABLE) : SIGMA_STRING;
}

/* --- modifiers --- */

static bool has_wildcard(const char *text) {
    for (; *text; text++) {
        if (*text == '*' || *text == '?') return true;
        text += *text == '\\' && text[1] && strchr("*?\\", text[1]);
    }
    return false;
}

/* Python's expressions lack some of PCRE's forms. */
static bool python_knows(const char *text) {
    bool set = false;
    for (const char *at = text; *at; at++) {
        if (*at == '\\' && at[1]) {
            at++;
            if (isalpha((uint8_t)*at) && !strchr(set ? "abdDfnrsStvwWx" : "AbBdDsSwWZafnrtvx", *at)) return false;
            if (*at == 'x' && !(isxdigit((uint8_t)at[1]) && isxdigit((uint8_t)at[2]))) return false;
        } else if (set || *at == '[') {
            if (!set) at += (at[1] == '^') + (at[1 + (at[1] == '^')] == ']');
            set = !set || *at != ']';
        } else if (*at == '(' && at[1] == '*') {
            return false;
        } else if (*at == '(' && at[1] == '?') {
            const size_t flags = strspn(at + 2, "aimsux");
            if (flags > 0 ? at[2 + flags] == ')' && at != text : !at[2] || !strchr(":=!<P#(->", at[2])) return false;
            if ((at[2] == '<' && at[3] != '=' && at[3] != '!') || (at[2] == '-' && at[3 + strspn(at + 3, "imsx")] != ':'))
                return false;
        }
    }
    return true;
}

static bool is_regex(const char *text) {
    struct pattern_regex *regex = NULL;
    uint64_t work = REGEX_WORK;
    char reason[RULE_WHY_BYTES];
    const enum err err = pattern_regex_new(&regex, bytes_of_text(text), &work, reason, sizeof reason);
    pattern_regex_free(regex);
    return err != ERR_SYNTAX && python_knows(text);
}

/* A network has no bits behind its prefix. */
static bool is_network(const char *text) {
    uint8_t network[ADDRESS_IPV6_BYTES], address[ADDRESS_IPV6_BYTES];
    const struct bytes whole = bytes_of_text(text), front = bytes_of(text, strcspn(text, "/"));
    if (address_ipv4(network, whole)) return address_ipv4(address, front) && memcmp(network, address, ADDRESS_IPV4_BYTES - 1) == 0;
    return address_ipv6(network, whole) && address_ipv6(address, front) && memcmp(network, address, ADDRESS_IPV6_BYTES - 1) == 0;
}

static bool is_ascii(const char *text) {
    while (*text && (uint8_t)*text < 0x80) text++;
    return !*text;
}

/* What the modifiers so far have made of a value. */
struct modified {
    enum { AS_TEXT, AS_NUMBER, AS_BOOL, AS_REGEX, AS_FIELD, AS_OTHER } as;
    const char *text;
    bool first, wild, field;
};

static bool modifier_fits(struct modified *value, struct bytes modifier) {
    const bool text = value->as == AS_TEXT, first = value->first;
    value->first = false;
    if (word_in(modifier, "all neq")) return true;
    if (word_in(modifier, "contains startswith endswith")) {
        value->wild = true;
        return text || value->as == AS_REGEX || value->as == AS_FIELD;
    }
    if (word_in(modifier, "base64 base64offset")) return text && !value->wild;
    if (word_in(modifier, "wide utf16 utf16be utf16le")) return text && is_ascii(value->text);
    if (word_in(modifier, "windash cased")) return text;
    if (word_in(modifier, "expand")) return text || value->as == AS_REGEX;
    if (word_in(modifier, "i ignorecase m multiline s dotall")) return value->as == AS_REGEX;
    const bool number = value->as == AS_NUMBER, flag = value->as == AS_BOOL;
    if (word_in(modifier, "minute hour day week month year")) return number;
    value->as = word_in(modifier, "re") ? AS_REGEX : word_in(modifier, "fieldref") ? AS_FIELD : AS_OTHER;
    if (value->as == AS_REGEX) return text && first && is_regex(value->text);
    if (value->as == AS_FIELD) return text && !value->wild;
    if (word_in(modifier, "cidr")) return text && first && is_network(value->text);
    return word_in(modifier, "exists") ? flag && first && value->field : number;
}

void sigma_value_check(const char *key, const char *value, enum sigma_type type, struct rule_fault *fault) {
    static const char known[] =
        "all base64 base64offset cased cidr contains day dotall endswith exists expand fieldref gt gte hour i "
        "ignorecase lt lte m minute month multiline neq re s startswith utf16 utf16be utf16le week wide windash year";
    struct modified modified = {type == SIGMA_STRING   ? AS_TEXT
                                : type == SIGMA_NUMBER ? AS_NUMBER
                                : type == SIGMA_BOOL   ? AS_BOOL
                                                       : AS_OTHER,
                                value, true, value && has_wildcard(value), key[0] != '|'};
    if (value && type >= SIGMA_DATE) rule_broken(fault, "put the value %.60s in quotes: YAML does not read it as a text", value);
    for (const char *bar = strchr(key, '|'); bar; bar = strchr(bar + 1, '|')) {
        const struct bytes modifier = bytes_of(bar + 1, strcspn(bar + 1, "|"));
        if (!word_in(modifier, known))
            rule_broken(fault, "there is no modifier %.*s", RULE_QUOTE(modifier));
        else if (value && !modifier_fits(&modified, modifier))
            rule_broken(fault, "%.50s: the modifier %.*s does not go with \"%.50s\"%s", key, RULE_QUOTE(modifier), value,
                        type == SIGMA_STRING ? "" : ", which is no text without quotes");
    }
}
