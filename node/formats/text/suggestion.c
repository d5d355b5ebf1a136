#include "node/formats/text/suggestion.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#define WORD_BYTES_MAX 64

static size_t smaller(size_t a, size_t b) { return a < b ? a : b; }

/* The optimal string alignment distance: Levenshtein's, with a swap of two neighbours as one step. */
static size_t distance_of(struct bytes typed, struct bytes word) {
    size_t steps[WORD_BYTES_MAX + 1][WORD_BYTES_MAX + 1];
    for (size_t i = 0; i <= typed.size; i++) {
        for (size_t k = 0; k <= word.size; k++) {
            if (i == 0 || k == 0) {
                steps[i][k] = i + k;
                continue;
            }
            size_t replaced = steps[i - 1][k - 1] + (tolower(typed.data[i - 1]) != tolower(word.data[k - 1]));
            steps[i][k] = smaller(replaced, smaller(steps[i - 1][k], steps[i][k - 1]) + 1);
            if (i > 1 && k > 1 && typed.data[i - 1] == word.data[k - 2] && typed.data[i - 2] == word.data[k - 1])
                steps[i][k] = smaller(steps[i][k], steps[i - 2][k - 2] + 1);
        }
    }
    return steps[typed.size][word.size];
}

void suggestion_offer(struct suggestion *suggestion, const char *prefix, const char *word) {
    const struct bytes known = bytes_of_text(word);
    if (suggestion->typed.size > WORD_BYTES_MAX || known.size > WORD_BYTES_MAX) return;
    size_t distance = distance_of(suggestion->typed, known);
    if (distance > (known.size > 5 ? 2 : 1) || (suggestion->best && distance >= suggestion->distance)) return;
    suggestion->best = word;
    suggestion->distance = distance;
    snprintf(suggestion->text, sizeof suggestion->text, " (did you mean '%s%s'?)", prefix, word);
}
