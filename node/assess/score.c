#include "node/assess/score.h"

#include "crypto/units.h"
#include "node/base/hashtable.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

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

const char *score_count_name(enum score_count counts) {
    static const char *const names[] = {"counts", "copy", "expired", "harmless", "mention", "retracted", "well-known"};
    return names[counts];
}

void score_agencies_add(struct score_agencies *agencies, struct bytes name) {
    uint64_t hash = FNV_START;
    hash = fnv_add(hash, name);
    for (size_t i = 0; i < agencies->count; i++)
        if (agencies->hashes[i] == hash) return;
    if (agencies->count < SCORE_AGENCIES_MAX) agencies->hashes[agencies->count++] = hash;
}

static bool is_report(const struct score_report *report) {
    return report->counts == SCORE_COUNTS || report->counts == SCORE_HARMLESS;
}

/* Returns the array element in which to store a new report. If the array is full, a report that affects the score replaces one that
   does not. Null: there is no room. */
static struct score_report *place_for(struct score *score, const struct score_report *report) {
    if (score->count < SCORE_REPORTS_MAX) return &score->reports[score->count++];
    score->more++;
    for (size_t i = 0; i < score->count && is_report(report); i++)
        if (!is_report(&score->reports[i])) return &score->reports[i];
    return NULL;
}

void score_add(struct score *score, const struct score_report *report) {
    struct score_report *kept = place_for(score, report);
    if (!kept) return;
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

/* Returns how many agencies' sightings count towards the value's score: the number of agencies that saw the value, but at most the
   policy's seen_max. */
static uint64_t seen_counted(const struct score *score) {
    unsigned most = score_terms(score)->seen_max;
    return score->seen < most ? score->seen : most;
}

/* Applies the reports that call the value benign. Each cancels its author's earlier reports of the value, and is itself cancelled
   if that author reports the value again later. */
static void verdicts_apply(struct score *score) {
    for (size_t i = 0; i < score->count; i++) {
        const struct score_report *verdict = &score->reports[i];
        bool holds = true;
        if (verdict->counts != SCORE_HARMLESS) continue;
        for (size_t k = 0; k < score->count; k++) {
            struct score_report *report = &score->reports[k];
            const bool reports = report->counts == SCORE_COUNTS || report->counts == SCORE_COPY;
            if (!reports || strcmp(report->author, verdict->author) != 0) continue;
            if (report->stated_ms > verdict->stated_ms) {
                holds = false;
                continue;
            }
            report->counts = SCORE_RETRACTED;
            report->worth = 0;
        }
        if (holds) score_agencies_add(&score->doubters, bytes_of_text(verdict->author));
        score->cleared = score->cleared || (holds && verdict->own);
    }
}

/* True if this report must not add to the score because it duplicates another report with the same author or origin. A report from
   a list that its author copied from others adds to the score only if all reports of the value are such copies, and then only the
   first of them does. */
static bool is_copy(const struct score *score, size_t index) {
    const struct score_report *report = &score->reports[index];
    for (size_t k = 0; k < score->count; k++) {
        const struct score_report *other = &score->reports[k];
        if (k == index || other->counts != SCORE_COUNTS) continue;
        if (report->passed_on && (!other->passed_on || k < index)) return true;
        if (other->passed_on || k > index) continue;
        if (strcmp(other->author, report->author) == 0 || (report->origin[0] && strcmp(other->origin, report->origin) == 0))
            return true;
    }
    return false;
}

void score_end(struct score *score) {
    const struct policy_score *terms = score_terms(score);
    /* the probability that no report of the value is right: the product of (1 - worth) over the reports that add to the score,
       where `worth` is the probability that one report is right */
    double none = 1;
    verdicts_apply(score);
    if (score->seers.count > score->seen) score->seen = score->seers.count;
    if (score->doubters.count > score->harmless) score->harmless = score->doubters.count;
    qsort(score->reports, score->count, sizeof *score->reports, compare);
    for (size_t i = 0; i < score->count; i++) {
        struct score_report *report = &score->reports[i];
        if (report->counts == SCORE_COUNTS && is_copy(score, i)) report->counts = SCORE_COPY;
        if (report->counts == SCORE_COUNTS) none *= 1 - report->worth;
    }
    score->sources = 1 - none;
    double sure = score->sources;
    if (sure > 0) sure = 1 - (1 - sure) * pow(1 - terms->seen / 100.0, (double)seen_counted(score));
    sure *= pow(1 - terms->false_positive / 100.0, (double)score->harmless);
    score->points = score->cleared ? 0 : (unsigned)lround(100 * sure);
}

static void report_explain(struct buf *out, const struct score *score, const struct score_report *report) {
    buf_put_format(out, "  %-20s ", report->author);
    switch (report->counts) {
    case SCORE_COUNTS:
        buf_put_format(out, "%.2f = %.2f%s x 0.5^(%.1f of %u days)\n", report->worth, report->confidence / 100.0,
                       report->graded ? " (graded)"
                       : report->said ? ""
                                      : " (no confidence given)",
                       (double)report->age_ms / DAY_MS, score_half_life_days(score));
        break;
    case SCORE_COPY:
        buf_put_text(out,
                     report->passed_on ? "0    in a list that repeats others' reports\n" : "0    the same source as one above\n");
        break;
    case SCORE_EXPIRED: buf_put_text(out, "0    expired, revoked or not valid yet\n"); break;
    case SCORE_HARMLESS: buf_put_text(out, "0    says that the value is benign\n"); break;
    case SCORE_MENTION: buf_put_text(out, "0    only mentions the value\n"); break;
    case SCORE_RETRACTED: buf_put_text(out, "0    has since called the value harmless\n"); break;
    case SCORE_WELL_KNOWN: buf_put_text(out, "0    the value is a popular name or internet infrastructure\n"); break;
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
    if (score->cleared) buf_put_text(out, "  this agency has published the value as benign  x 0\n");
}
