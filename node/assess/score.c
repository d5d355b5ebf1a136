#include "node/assess/score.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define DAY_MS 86400000.0

const struct policy_score score_defaults = {
    .half_life_days =
        {
            [OBSERVABLE_IPV4] = 14, /* half-life in days: short, because addresses change owners quickly */
            [OBSERVABLE_IPV6] = 14,
            [OBSERVABLE_URL] = 30,
            [OBSERVABLE_DOMAIN] = 60,
            [OBSERVABLE_EMAIL] = 180,
            [OBSERVABLE_MD5] = 1825, /* half-life in days: long, because a file's hash stays valid */
            [OBSERVABLE_SHA1] = 1825,
            [OBSERVABLE_SHA256] = 1825,
            [OBSERVABLE_SHA512] = 1825,
            [OBSERVABLE_TEXT] = 90,
        },
    .unsaid = 50,
    .seen = 20,
    .seen_max = 3,
    .false_positive = 50,
};

const struct policy_score *score_terms(const struct score *score) {
    return score->terms && score->terms->given ? score->terms : &score_defaults;
}

unsigned score_half_life_days(const struct score *score) {
    unsigned days = score_terms(score)->half_life_days[score->kind];
    return days > 0 ? days : score_defaults.half_life_days[OBSERVABLE_TEXT];
}

void score_add(struct score *score, const struct score_report *report) {
    if (score->count == SCORE_REPORTS_MAX) {
        score->more++;
        return;
    }
    struct score_report *kept = &score->reports[score->count++];
    *kept = *report;
    kept->worth = 0;
    if (!kept->said) kept->confidence = score_terms(score)->unsaid;
    if (kept->counts == SCORE_COUNTS)
        kept->worth = kept->confidence / 100.0 * exp2(-(double)kept->age_ms / DAY_MS / score_half_life_days(score));
}

static int compare(const void *a, const void *b) {
    const struct score_report *x = a, *y = b;
    if (x->worth != y->worth) return x->worth > y->worth ? -1 : 1;
    return strcmp(x->author, y->author);
}

/* The number of agencies that saw the value, capped at the number that count. */
static uint64_t seen_counted(const struct score *score) {
    unsigned most = score_terms(score)->seen_max;
    return score->seen < most ? score->seen : most;
}

void score_end(struct score *score) {
    const struct policy_score *terms = score_terms(score);
    double none = 1; /* the remaining doubt: the share of the score that no report covers */
    qsort(score->reports, score->count, sizeof *score->reports, compare);
    for (size_t i = 0; i < score->count; i++) {
        struct score_report *report = &score->reports[i];
        for (size_t k = 0; k < i && report->counts == SCORE_COUNTS; k++) {
            const struct score_report *better = &score->reports[k];
            bool same =
                strcmp(better->author, report->author) == 0 || (report->origin[0] && strcmp(better->origin, report->origin) == 0);
            if (same && better->counts == SCORE_COUNTS) report->counts = SCORE_COPY;
        }
        if (report->counts == SCORE_COUNTS) none *= 1 - report->worth;
    }
    score->sources = 1 - none;
    double sure = score->sources;
    if (sure > 0) sure = 1 - (1 - sure) * pow(1 - terms->seen / 100.0, (double)seen_counted(score));
    sure *= pow(1 - terms->false_positive / 100.0, (double)score->harmless);
    score->points = (unsigned)lround(100 * sure);
}

static void report_explain(struct buf *out, const struct score *score, const struct score_report *report) {
    buf_put_format(out, "  %-20s ", report->author);
    switch (report->counts) {
    case SCORE_COUNTS:
        buf_put_format(out, "%.2f = %.2f%s x 0.5^(%.1f of %u days)\n", report->worth, report->confidence / 100.0,
                       report->said ? "" : " (no confidence given)", (double)report->age_ms / DAY_MS, score_half_life_days(score));
        break;
    case SCORE_COPY: buf_put_text(out, "0    the same source as one above\n"); break;
    case SCORE_EXPIRED: buf_put_text(out, "0    expired or revoked\n"); break;
    case SCORE_HARMLESS: buf_put_text(out, "0    reported as benign, or not for alerting\n"); break;
    }
}

void score_explain(struct buf *out, const struct score *score) {
    buf_put_format(out, "score %u of 100\n", score->points);
    for (size_t i = 0; i < score->count; i++) report_explain(out, score, &score->reports[i]);
    if (score->more > 0) buf_put_format(out, "  and %zu more, which do not count\n", score->more);
    buf_put_format(out, "  sources together     %.2f = 1 - (1 - a) x (1 - b) x ...\n", score->sources);
    const struct policy_score *terms = score_terms(score);
    if (score->seen > 0)
        buf_put_format(out, "  seen by %llu agenc%s  1 - (1 - sources) x %g^%llu\n", (unsigned long long)score->seen,
                       score->seen == 1 ? "y" : "ies", 1 - terms->seen / 100.0, (unsigned long long)seen_counted(score));
    if (score->harmless > 0)
        buf_put_format(out, "  false positive for %llu  x %g^%llu\n", (unsigned long long)score->harmless,
                       1 - terms->false_positive / 100.0, (unsigned long long)score->harmless);
}
