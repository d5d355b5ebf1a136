/* misp_query_match: tests texts against the terms of a query. The terms are sorted, so that a text costs a binary search, however
   many there are. */
#include "crypto/bisect.h"
#include "node/base/fields.h"
#include "node/formats/misp/misp_query.h"
#include "node/formats/values/address.h"
#include "node/formats/values/valueset.h"

#include <ctype.h>
#include <stdlib.h>

/* Shorter texts first; case is ignored. */
static int text_order(struct bytes a, struct bytes b) {
    if (a.size != b.size) return a.size < b.size ? -1 : 1;
    for (size_t i = 0; i < a.size; i++)
        if (a.data[i] != b.data[i] && tolower(a.data[i]) != tolower(b.data[i])) return tolower(a.data[i]) - tolower(b.data[i]);
    return 0;
}

/* Few terms have a wildcard. Terms under AND may be many, but the first that fails ends the test, and a text fulfils only one. */
static bool is_plain(const struct misp_term *term) { return !term->wildcard && term->use != MISP_TERM_AND; }

static int term_order(const void *one, const void *other) {
    const struct misp_term *a = one, *b = other;
    if (a->filter != b->filter) return (int)a->filter - (int)b->filter;
    if (is_plain(a) != is_plain(b)) return is_plain(a) ? 1 : -1;
    const int order = text_order(a->text, b->text);
    if (order != 0) return order;
    return a->use != b->use ? (int)a->use - (int)b->use : (int)a->wildcard - (int)b->wildcard;
}

void misp_query_sort(struct misp_query *query) {
    if (query->term_count > 1) qsort(query->terms, query->term_count, sizeof *query->terms, term_order);
    for (size_t i = query->term_count; i-- > 0;) {
        struct misp_term *term = &query->terms[i];
        struct misp_filter_terms *of_filter = &query->filters[term->filter];
        if (of_filter->end == 0) of_filter->plain = of_filter->end = i + 1;
        of_filter->first = i;
        if (is_plain(term)) of_filter->plain = i;
        of_filter->any_or |= term->use == MISP_TERM_OR;
        term->alike = i + 1 < of_filter->end && term_order(term, term + 1) == 0 ? term[1].alike + 1 : 0;
    }
}

/* True if the text matches a search term, in which % may stand for any characters. Each stretch between wildcards is matched at its
   earliest place, so only the last wildcard needs backtracking. */
static bool term_matches(const struct misp_term *term, struct bytes text) {
    const struct bytes pattern = term->text;
    size_t in_pattern = 0, in_text = 0, again_pattern = 0, again_text = 0;
    if (!term->wildcard && pattern.size != text.size) return false;
    while (in_text < text.size) {
        if (term->wildcard && in_pattern < pattern.size && pattern.data[in_pattern] == '%') {
            again_pattern = ++in_pattern;
            again_text = in_text;
        } else if (in_pattern < pattern.size && tolower(pattern.data[in_pattern]) == tolower(text.data[in_text])) {
            in_pattern++;
            in_text++;
        } else if (again_pattern > 0) {
            in_pattern = again_pattern;
            in_text = ++again_text;
        } else {
            return false;
        }
    }
    while (term->wildcard && in_pattern < pattern.size && pattern.data[in_pattern] == '%') in_pattern++;
    return in_pattern == pattern.size;
}

bool misp_query_passes(const struct misp_query *query, enum misp_filter filter, const struct bytes *texts, size_t count) {
    const struct misp_filter_terms *of_filter = &query->filters[filter];
    const struct misp_term *terms = query->terms;
    bool has_one = !of_filter->any_or;
    for (size_t at = of_filter->first; at < of_filter->plain; at += terms[at].alike + 1) {
        bool matches = false;
        for (size_t i = 0; i < count && !matches; i++) matches = term_matches(&terms[at], texts[i]);
        if (terms[at].use != MISP_TERM_OR && matches != (terms[at].use == MISP_TERM_AND)) return false;
        has_one |= terms[at].use == MISP_TERM_OR && matches;
    }
    for (size_t i = 0; i < count; i++) {
        size_t at = BISECT(k, of_filter->plain, of_filter->end, text_order(terms[k].text, texts[i]) < 0);
        for (; at < of_filter->end && text_order(terms[at].text, texts[i]) == 0; at += terms[at].alike + 1) {
            if (terms[at].use == MISP_TERM_NOT) return false;
            has_one = true;
        }
    }
    return has_one;
}

bool misp_query_outers(const struct misp_query *query, struct observable value, struct arena *arena,
                       void (*visit)(void *, struct bytes), void *context) {
    const bool address = value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6;
    const size_t bytes = value.value.size - 1;
    for (unsigned bits = 0; address && bits <= value.value.data[bytes] && bits < 8 * bytes; bits++) {
        uint8_t network[ADDRESS_IPV6_BYTES] = {0};
        if (!query->prefixes[value.kind == OBSERVABLE_IPV6][bits]) continue;
        char *text = (char *)arena_take(arena, ADDRESS_TEXT_BYTES);
        if (!text) return false;
        memcpy(network, value.value.data, bits / 8 + 1);
        network[bits / 8] &= (uint8_t)(0xff00 >> bits % 8);
        network[bytes] = (uint8_t)bits;
        address_text(text, bytes_of(network, bytes + 1));
        visit(context, bytes_of_text(text));
    }
    if (!query->starred || (value.kind != OBSERVABLE_DOMAIN && value.kind != OBSERVABLE_URL)) return true;
    for (struct bytes name = value.kind == OBSERVABLE_URL ? valueset_url_host(value.value) : value.value; name.size > 0;
         fields_split(&name, '.')) {
        uint8_t *text = arena_take(arena, name.size + 2);
        if (!text) return false;
        text[0] = '*';
        text[1] = '.';
        memcpy(text + 2, name.data, name.size);
        visit(context, bytes_of(text, name.size + 2));
    }
    return true;
}

bool misp_query_indexed(const struct misp_query *query) {
    bool any = false;
    for (size_t i = 0; i < query->term_count; i++) {
        const struct misp_term *term = &query->terms[i];
        if (term->filter != MISP_FILTER_VALUE || term->use == MISP_TERM_NOT) continue;
        if (term->wildcard || term->inside) return false;
        any = true;
    }
    return any;
}
