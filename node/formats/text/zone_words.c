#include "node/formats/text/zone_words.h"

#include "node/base/texts.h"

#include <ctype.h>
#include <sys/param.h>

#define SEVERAL INT16_MAX

static const struct abbreviation {
    const char *word;
    int16_t minutes;
    const char *usual; /* the zone that people mean by it all year round */
} ABBREVIATIONS[] = {
    {"z", 0, NULL},
    {"ut", 0, NULL},
    {"utc", 0, NULL},
    {"gmt", 0, NULL},
    {"wet", 0, "Europe/Lisbon"},
    {"west", 60, NULL},
    {"bst", 60, NULL},
    {"cet", 60, "Europe/Brussels"},
    {"mez", 60, "Europe/Brussels"},
    {"cest", 120, NULL},
    {"mesz", 120, NULL},
    {"eet", 120, "Europe/Athens"},
    {"eest", 180, NULL},
    {"msk", 180, NULL},
    {"sast", 120, NULL},
    {"sgt", 480, NULL},
    {"hkt", 480, NULL},
    {"jst", 540, NULL},
    {"kst", 540, NULL},
    {"awst", 480, NULL},
    {"acst", 570, NULL},
    {"acdt", 630, NULL},
    {"aest", 600, NULL},
    {"aedt", 660, NULL},
    {"nzst", 720, NULL},
    {"nzdt", 780, NULL},
    {"est", -300, "America/New_York"},
    {"edt", -240, NULL},
    {"cdt", -300, NULL},
    {"mst", -420, NULL},
    {"mdt", -360, NULL},
    {"pst", -480, "America/Los_Angeles"},
    {"pdt", -420, NULL},
    {"ast", SEVERAL, NULL},
    {"cst", SEVERAL, NULL},
    {"ist", SEVERAL, NULL},
};

static const struct abbreviation *abbreviation_of(struct bytes word) {
    for (size_t i = 0; i < countof(ABBREVIATIONS); i++)
        if (bytes_same_any_case(word, ABBREVIATIONS[i].word)) return &ABBREVIATIONS[i];
    return NULL;
}

static struct bytes behind(struct bytes text, size_t size) { return bytes_of(text.data + size, text.size - size); }

static size_t run_of(struct bytes text, int (*is)(int)) {
    size_t size = 0;
    while (size < text.size && is(text.data[size])) size++;
    return size;
}

static size_t sign_size(struct bytes text) {
    return bytes_begins(text, "+") || bytes_begins(text, "-") ? 1 : bytes_begins(text, "−") ? strlen("−") : 0;
}

/* Takes "+1", "-0600" or "+05:30" off the text. */
static bool offset_take(struct zone *out, struct bytes *text) {
    if (sign_size(*text) == 0) return false;
    struct bytes rest = bytes_trimmed(behind(*text, sign_size(*text)));
    const size_t digits = run_of(rest, isdigit);
    int32_t number = 0;
    if (digits == 0 || digits > 4) return false;
    for (size_t i = 0; i < digits; i++) number = 10 * number + (rest.data[i] - '0');
    rest = behind(rest, digits);
    if (digits <= 2) number *= 100;
    if (digits <= 2 && bytes_begins(rest, ":") && run_of(behind(rest, 1), isdigit) == 2) {
        number += 10 * (rest.data[1] - '0') + (rest.data[2] - '0');
        rest = behind(rest, 3);
    }
    if (bytes_begins(rest, ".") || bytes_begins(rest, ",5")) return false;
    *out = (struct zone){.known = true, .east = (text->data[0] == '+' ? 60 : -60) * (number / 100 * 60 + number % 100)};
    *text = rest;
    return number <= 1400 && number % 100 < 60;
}

bool zone_words_read(struct zone *out, struct bytes text) {
    text = bytes_trimmed_of(text, " ()[]");
    const size_t letters = run_of(text, isalpha);
    const struct abbreviation *word = abbreviation_of(bytes_of(text.data, letters));
    struct bytes rest = bytes_trimmed(behind(text, letters));
    if (word && rest.size == 0) {
        *out = word->minutes == SEVERAL ? (struct zone){0} : (struct zone){.known = true, .east = 60 * word->minutes};
        return true;
    }
    if (letters > 0 && !(word && word->minutes == 0)) return bytes_begins(behind(text, letters), "/") && zone_named(out, text);
    if (!offset_take(out, &rest)) return false;
    const struct bytes name = bytes_trimmed_of(rest, " ()[]");
    return name.size == 0 || abbreviation_of(name) || (name.size < rest.size && rest.data[rest.size - name.size - 1] != ' ');
}

bool zone_words_usual(struct zone *out, struct bytes text) {
    const struct abbreviation *word = abbreviation_of(text);
    if (word && word->usual) return zone_named(out, bytes_of_text(word->usual));
    return zone_words_read(out, text) ? out->known : zone_named(out, text);
}

static int is_name_sign(int sign) { return isalpha(sign) || sign == '/' || sign == '_' || sign == '-'; }

/* "est" and "west" are also words, so a name without capitals states only these. */
static bool is_unmistakable(struct bytes word) {
    return word.size >= 3 &&
           (run_of(word, isupper) == word.size || bytes_same_any_case(word, "utc") || bytes_same_any_case(word, "gmt") ||
            bytes_same_any_case(word, "cet") || bytes_same_any_case(word, "cest") || bytes_same_any_case(word, "mez"));
}

struct zone zone_words_heading(struct bytes name) {
    struct zone zone, found = {0};
    for (size_t size = 0; name.size > 0; name = behind(name, MAX(size, 1))) {
        const size_t capitals = run_of(name, isupper);
        struct bytes rest = name;
        if (offset_take(&zone, &rest) && (found.known || name.size - rest.size >= strlen("+0100"))) return zone;
        if (found.known && run_of(name, isdigit) > 0) return (struct zone){0}; /* "utc_1" */
        size = capitals > 1 ? capitals : capitals + run_of(behind(name, capitals), islower);
        if (size > 0 && bytes_begins(behind(name, size), "/") && zone_named(&zone, bytes_of(name.data, run_of(name, is_name_sign))))
            return zone;
        const struct bytes word = bytes_of(name.data, size);
        if (!found.known && is_unmistakable(word) && abbreviation_of(word) && zone_words_usual(&zone, word)) found = zone;
    }
    return found;
}
