#define _GNU_SOURCE /* needed for memmem */
#include "node/cmd/query/search_sum.h"

#include "node/base/clock.h"
#include "node/cmd/cli/human.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/terminal.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/base/moment.h"
#include "node/formats/values/observable.h"
#include "node/control/verdict_told.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define AUTHORS_SHOWN    5
#define OBJECTIONS_SHOWN 5

/* --- the objects --- */

struct search_sum *search_sum_new(struct observable value, const struct policy_score *terms) {
    struct search_sum *sum = calloc(1, sizeof *sum);
    if (!sum) return NULL;
    sum->value = value;
    if (answer_score_init(&sum->of) != OK) {
        free(sum);
        return NULL;
    }
    answer_score_begin(&sum->of, value.kind, terms, clock_wall_ms());
    return sum;
}

void search_sum_free(struct search_sum *sum) {
    if (sum) {
        answer_score_free(&sum->of);
        buf_free(&sum->doubts);
        buf_free(&sum->objections);
    }
    free(sum);
}

/* Notes an author whose confidence is scaled down in the score, because others contradicted it or it recalled many objects. */
static void doubt_add(struct search_sum *sum, const struct answer *answer) {
    SCOPED struct buf line = {0};
    buf_put_text(&line, "  the confidence of ");
    buf_put(&line, answer->author);
    buf_put_format(&line, " is weighted at %u %%: `comity source` shows why\n", answer->trust);
    if (!line.failed && (sum->doubts.size == 0 || !memmem(sum->doubts.data, sum->doubts.size, line.data, line.size)))
        buf_put(&sum->doubts, bytes_of_buf(&line));
}

void search_sum_add(struct search_sum *sum, const struct answer *answer) {
    uint64_t said_ms = answer->item.modified_ms ? answer->item.modified_ms : answer->arrived_ms;
    bool over;
    /* the object's text is not JSON; answer_block reports that when it prints the object */
    if (!answer_score_add(&sum->of, answer, &over)) return;
    if (answer->trust < 100) doubt_add(sum, answer);
    if (answer->sightings.counts[SIGHTING_SEEN] > sum->seen_times) sum->seen_times = answer->sightings.counts[SIGHTING_SEEN];
    if (answer->tlp > sum->tlp) sum->tlp = answer->tlp;
    if (sum->first_ms == 0 || said_ms < sum->first_ms) sum->first_ms = said_ms;
    if (said_ms > sum->last_ms) sum->last_ms = said_ms;
}

/* --- the lines --- */

static void authors_put(const struct search_sum *sum, struct buf *out) {
    const struct score *score = &sum->of.score;
    size_t shown = 0, sources = 0;
    buf_put_format(out, "%-13s", "reported by");
    for (size_t i = 0; i < score->count; i++) {
        bool before = false;
        for (size_t k = 0; k < i && !before; k++) before = strcmp(score->reports[k].author, score->reports[i].author) == 0;
        sources += score->reports[i].counts != SCORE_COPY;
        if (before) continue;
        if (shown < AUTHORS_SHOWN) buf_put_format(out, "%s%s", shown > 0 ? ", " : "", score->reports[i].author);
        shown++;
    }
    if (shown > AUTHORS_SHOWN) buf_put_format(out, " and %zu more", shown - AUTHORS_SHOWN);
    if (sources < shown) buf_put_format(out, " (%zu source%s: the others passed it on)", sources, sources == 1 ? "" : "s");
    buf_put_text(out, "\n");
}

/* The verdict gives only the strongest reason. These are the weaker reasons that other reports of the value yield: all of them with
   --explain, and otherwise only those that call the value harmless. */
static void others_put(const struct value_verdict *verdict, bool explain, struct buf *out) {
    if (verdict->lacking[0]) buf_put_format(out, "%-13snot in every firewall's list: %s\n", "but", verdict->lacking);
    for (int other = (int)verdict->reason - 1; other > VERDICT_MENTIONED; other--) {
        const enum verdict_reason reason = (enum verdict_reason)other;
        if ((verdict->reasons >> other & 1) && (explain || verdict_word_of(reason) == VERDICT_HARMLESS))
            buf_put_format(out, "  of another report: %s\n", verdict_reason_text(reason));
    }
}

static void verdict_put(const struct value_verdict *verdict, bool explain, struct buf *out) {
    const enum verdict_word word = verdict_word_of(verdict->reason);
    buf_put_format(out, "%-13s%s: ", "may block", word == VERDICT_BLOCK ? "yes" : "no");
    value_verdict_why(out, verdict);
    buf_put_format(out, "\n%-13s%s\n", "verdict", verdict_word_text(word));
    others_put(verdict, explain, out);
}

struct objecting {
    struct buf *out; /* null: they are only counted */
    uint64_t count;
};

/* One that the author has accepted is about a value that is no longer reported. */
static void objection_put(void *context, struct bytes row) {
    struct objecting *objecting = context;
    const struct bytes kind = document_string(row, "kind"), state = document_string(row, "state");
    const struct bytes claims = document_string(row, "claims");
    SCOPED struct buf line = {0};
    if (bytes_equal_text(kind, "proposal") || bytes_equal_text(state, "accepted")) return;
    if (objecting->count++ >= OBJECTIONS_SHOWN || !objecting->out) return;
    buf_put(&line, document_string(row, "agency"));
    buf_put_format(&line, " (%.*s%s", (int)kind.size, (const char *)kind.data, claims.size > 0 ? "; its profile claims " : "");
    buf_put(&line, claims);
    buf_put_text(&line, bytes_equal_text(state, "declined") ? "; declined by the author)" : ")");
    buf_put_format(objecting->out, "%-13s", "objection");
    buf_put(objecting->out, bytes_of_buf(&line));
    buf_put_u8(objecting->out, '\n');
}

static uint64_t objections_put(const struct search_sum *sum, struct buf *out) {
    struct objecting objecting = {out, 0};
    (void)document_each(bytes_of_buf(&sum->objections), "objections", objection_put, &objecting);
    if (out && objecting.count > 0)
        buf_put_format(out, "  another agency's objection changes no verdict here; `comity objection list` shows %s\n",
                       objecting.count > OBJECTIONS_SHOWN ? "these and the others" : "its words");
    return objecting.count;
}

static void sightings_put(const struct search_sum *sum, struct buf *out) {
    char count[HUMAN_BYTES];
    human_count(count, sum->seen_times);
    if (sum->seen_times > 0)
        buf_put_format(out, "%-13s%s times, by %" PRIu64 " agenc%s\n", "seen", count, sum->of.score.seen,
                       sum->of.score.seen == 1 ? "y" : "ies");
    if (sum->of.score.harmless > 0)
        buf_put_format(out, "%-13sfor %" PRIu64 " agenc%s\n", "false alarm", sum->of.score.harmless,
                       sum->of.score.harmless == 1 ? "y" : "ies");
}

bool search_sum_brief(struct search_sum *sum, const char *value, struct buf *out) {
    const enum verdict_word word = verdict_word_of(sum->verdict.reason);
    score_end(&sum->of.score);
    if (sum->of.score.count == 0) return false;
    print_safe(out, bytes_of_text(value));
    buf_put_text(out, ": ");
    terminal_cell(out, word == VERDICT_BLOCK ? "BLOCK" : verdict_word_text(word));
    buf_put_format(out, ", score %u of 100 (", sum->of.score.points);
    value_verdict_why(out, &sum->verdict);
    buf_put_text(out, ")\n");
    others_put(&sum->verdict, false, out);
    sightings_put(sum, out);
    (void)objections_put(sum, out);
    return true;
}

void search_sum_put(struct search_sum *sum, bool explain, struct buf *out) {
    char first[MOMENT_TEXT_BYTES], last[MOMENT_TEXT_BYTES];
    score_end(&sum->of.score);
    if (sum->of.score.count == 0) return;
    authors_put(sum, out);
    moment_text(first, sum->first_ms);
    moment_text(last, sum->last_ms);
    buf_put_format(out, "%-13s%s", "reported", first);
    if (sum->last_ms != sum->first_ms) buf_put_format(out, " to %s", last);
    buf_put_format(out, "\n%-13s%s\n", "label", tlp_name(sum->tlp));
    sightings_put(sum, out);
    verdict_put(&sum->verdict, explain, out);
    (void)objections_put(sum, out);
    if (explain) {
        score_explain(out, &sum->of.score);
        buf_put(out, bytes_of_buf(&sum->doubts));
    } else
        buf_put_format(out, "%-13s%u of 100 (--explain shows its terms)\n", "score", sum->of.score.points);
    buf_put_text(out, "\n");
}

void search_sum_json(struct search_sum *sum, struct buf *out) {
    struct json_out json = json_out_of(out);
    SCOPED struct buf value = {0};
    score_end(&sum->of.score);
    observable_text(&value, sum->value);
    json_out_object(&json);
    json_out_keys(&json, KEY("value", bytes_of_buf(&value)), KEY("score", sum->of.score.points),
                  KEY("half_life_days", score_half_life_days(&sum->of.score)), KEY("seen_by", sum->of.score.seen),
                  KEY("false_positive_for", sum->of.score.harmless), KEY("objections", objections_put(sum, NULL)));
    value_verdict_json(&json, &sum->verdict);
    json_out_key(&json, "reports");
    json_out_array(&json);
    for (size_t i = 0; i < sum->of.score.count; i++) {
        const struct score_report *report = &sum->of.score.reports[i];
        char worth[16];
        snprintf(worth, sizeof worth, "%.4f", report->worth);
        json_out_object(&json);
        json_out_keys(&json, KEY("author", report->author),
                      report->said ? KEY("confidence", report->confidence) : KEY_NIL("confidence"), KEY("age_ms", report->age_ms),
                      KEY("counts", score_count_name(report->counts)));
        json_out_key(&json, "worth");
        json_out_raw(&json, bytes_of_text(worth));
        json_out_object_end(&json);
    }
    json_out_array_end(&json);
    json_out_object_end(&json);
    json_out_line(&json);
}
