#include "node/web/taxii_media.h"

#include <string.h>
#include <strings.h>

/* One media range: the text before a comma. */
struct range {
    const char *at, *end;
};

static void trim(struct range *range) {
    while (range->at < range->end && (*range->at == ' ' || *range->at == '\t')) range->at++;
    while (range->at < range->end && (range->end[-1] == ' ' || range->end[-1] == '\t')) range->end--;
}

/* Takes the text before `mark`, without surrounding whitespace; the rest stays in `text`. False at the end. */
static bool part_next(struct range *text, char mark, struct range *out) {
    if (text->at == NULL || text->at > text->end) return false;
    const char *found = memchr(text->at, mark, (size_t)(text->end - text->at));
    *out = (struct range){text->at, found ? found : text->end};
    text->at = found ? found + 1 : text->end + 1;
    trim(out);
    return true;
}

static bool is(struct range range, const char *text) {
    size_t size = (size_t)(range.end - range.at);
    return size == strlen(text) && strncasecmp(range.at, text, size) == 0;
}

/* False: a version that is not ours, or a weight of zero. `older`: version 2.0 is as good. */
static bool parameter_fits(struct range parameter, bool older) {
    struct range name, value;
    if (!part_next(&parameter, '=', &name) || !part_next(&parameter, '=', &value)) return true;
    if (value.end - value.at >= 2 && *value.at == '"') value = (struct range){value.at + 1, value.end - 1};
    if (is(name, "version")) return is(value, "2.1") || (older && is(value, "2.0"));
    if (!is(name, "q")) return true;
    return strspn(value.at, "0.") < (size_t)(value.end - value.at);
}

static bool parameters_fit(struct range range, bool older) {
    struct range parameter;
    while (part_next(&range, ';', &parameter))
        if (!parameter_fits(parameter, older)) return false;
    return true;
}

static bool is_taxii(struct range type) { return is(type, "application/taxii+json"); }
static bool is_any(struct range type) { return is(type, "*/*") || is(type, "application/*"); }

bool taxii_media_accepted(const char *accept) {
    struct range all, range, type;
    if (accept == NULL) return true;
    all = (struct range){accept, accept + strlen(accept)};
    while (part_next(&all, ',', &range))
        if (part_next(&range, ';', &type) && (is_taxii(type) || is_any(type)) && parameters_fit(range, false)) return true;
    return false;
}

bool taxii_media_content(const char *content) {
    struct range range, type;
    if (content == NULL) return false;
    range = (struct range){content, content + strlen(content)};
    if (!part_next(&range, ';', &type)) return false;
    bool stix = is(type, "application/stix+json");
    return (stix || is_taxii(type)) && parameters_fit(range, stix);
}
