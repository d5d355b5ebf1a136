#include "node/formats/values/refang.h"

#include "node/base/texts.h"

#include <string.h>

static const struct fang {
    const char *from, *to;
    bool blanks; /* this defanged spelling may have spaces around it, as in "evil [dot] example" */
} fangs[] = {
    {"[.]", ".", true},   {"(.)", ".", true},    {"{.}", ".", true},      {"[dot]", ".", true}, {"(dot)", ".", true},
    {"{dot}", ".", true}, {"[@]", "@", true},    {"(@)", "@", true},      {"[at]", "@", true},  {"(at)", "@", true},
    {"[:]", ":", false},  {"[::]", "::", false}, {"[://]", "://", false}, {"[/]", "/", false},  {"[.", ".", false},
    {".]", ".", false},   {"\\.", ".", false},
};

static bool blank(uint8_t c) { return c == ' ' || c == '\t'; }

/* Recognises a defanged scheme ("hxxp", "h**p", "h[tt]p", "[hxxp", "meow") by its letters, ignoring anything between them. Returns
   the size of the real scheme in `out`; 0 if there is none. */
static size_t scheme_of(char out[static 6], struct bytes text) {
    char letters[6] = "";
    size_t count = 0;
    for (size_t i = 0; i < text.size; i++) {
        if (strchr("[](){}", text.data[i])) continue;
        if (count == 5) return 0;
        letters[count++] = (char)ascii_lower(text.data[i]);
    }
    bool web = count >= 4 && letters[0] == 'h' && letters[3] == 'p' && (count == 4 || letters[4] == 's');
    web = web || strcmp(letters, "meow") == 0;
    bool files = count == 3 && letters[0] == 'f' && letters[2] == 'p';
    if (!web && !files) return 0;
    const char *scheme = files ? "ftp" : count == 4 ? "http" : "https";
    size_t size = strlen(scheme);
    memcpy(out, scheme, size + 1);
    return size;
}

static bool word_edge(uint8_t c) { return c <= ' ' || strchr("\"'<>,;|", c); }

/* True if the ':' at `at` begins the separator between a scheme and a host. */
static bool mark_at(struct bytes text, size_t at) {
    return text.size - at > 3 && text.data[at] == ':' &&
           (memcmp(text.data + at + 1, "//", 2) == 0 || memcmp(text.data + at + 1, "\\\\", 2) == 0);
}

/* True if the word ends in a URL scheme, perhaps defanged. Only after a scheme do backslashes stand for slashes: "C:\\\\Users" is a
   path in a string of code. */
static bool scheme_ends(struct bytes word) {
    char scheme[6];
    for (size_t size = 3; size <= word.size && size <= 9; size++)
        if (scheme_of(scheme, bytes_of(word.data + word.size - size, size)) > 0) return true;
    return false;
}

/* Restores the schemes of all URLs in a text, in place; the text never grows. */
static size_t schemes_mend(uint8_t *text, size_t size) {
    size_t kept = 0, word = 0;
    bool backslashes = false;
    for (size_t i = 0; i < size; i++) {
        char scheme[6];
        if (word_edge(text[i])) backslashes = false;
        if (!mark_at(bytes_of(text, size), i) || (text[i + 1] == '\\' && !scheme_ends(bytes_of(text + word, kept - word)))) {
            text[kept++] = backslashes && text[i] == '\\' ? '/' : text[i];
            if (word_edge(text[i])) word = kept;
            continue;
        }
        size_t scheme_size = scheme_of(scheme, bytes_of(text + word, kept - word));
        if (scheme_size > 0 && scheme_size <= kept - word) {
            for (size_t k = 0; k < scheme_size; k++) text[word + k] = (uint8_t)scheme[k];
            kept = word + scheme_size;
        }
        backslashes = text[i + 1] == '\\';
        text[kept] = ':';
        text[kept + 1] = text[kept + 2] = '/';
        kept += 3;
        i += 2;
        if (i + 1 < size && (text[i + 1] == ']' || text[i + 1] == ')')) i++;
    }
    return kept;
}

static bool fanged(struct bytes text) {
    static const uint8_t signs[256] = {['['] = 1, ['('] = 1, ['{'] = 1, ['\\'] = 1, [']'] = 1};
    for (size_t i = 0; i < text.size; i++)
        if (signs[text.data[i]]) return true;
    /* Detect defanged URL schemes such as "hxxp:". Require a colon near the start, so that the many domain names that merely begin
       with an h are not taken for one. */
    if (text.size < 7 || ascii_lower(text.data[0]) == 't' || memchr(text.data, ':', text.size < 8 ? text.size : 8) == NULL)
        return false;
    return !bytes_begins_any_case(text, "http") &&
           (ascii_lower(text.data[0]) == 'h' || ascii_lower(text.data[0]) == 'f' || bytes_begins_any_case(text, "meow:"));
}

struct bytes observable_refang(struct bytes text, struct arena *arena) {
    if (!fanged(text)) return text;
    /* the text's size is enough for the result, because undoing defanging never makes a text longer */
    uint8_t *out = arena_take(arena, text.size);
    if (out == NULL) return text;
    size_t size = 0, i = 0;
    const size_t count = countof(fangs);
    bool begins_one[256] = {}; /* the text may be a whole file, and few of its bytes begin a fang */
    for (size_t fang = 0; fang < count; fang++) begins_one[ascii_lower((uint8_t)fangs[fang].from[0])] = true;
    while (i < text.size) {
        size_t fang = begins_one[ascii_lower(text.data[i])] ? 0 : count;
        while (fang < count && !bytes_begins_any_case(bytes_of(text.data + i, text.size - i), fangs[fang].from)) fang++;
        if (fang == count) {
            out[size++] = text.data[i++];
            continue;
        }
        i += strlen(fangs[fang].from);
        while (fangs[fang].blanks && size > 0 && blank(out[size - 1])) size--;
        while (fangs[fang].blanks && i < text.size && blank(text.data[i])) i++;
        memcpy(out + size, fangs[fang].to, strlen(fangs[fang].to));
        size += strlen(fangs[fang].to);
    }
    return bytes_of(out, schemes_mend(out, size));
}

size_t observable_spaced_fang_size(struct bytes text) {
    size_t fang = 0, i = 0, count = countof(fangs);
    while (i < text.size && blank(text.data[i])) i++;
    struct bytes rest = bytes_of(text.data + i, text.size - i);
    while (fang < count && !(fangs[fang].blanks && bytes_begins_any_case(rest, fangs[fang].from))) fang++;
    if (fang == count) return 0;
    i += strlen(fangs[fang].from);
    while (i < text.size && blank(text.data[i])) i++;
    return i;
}
