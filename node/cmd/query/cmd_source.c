/* comity source: how reliable the agencies are that report to this node, and why. */
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/dealing.h"
#include "node/formats/json/document.h"

#include <inttypes.h>

struct listing {
    struct buf *out;
    struct bytes name; /* show only the agency with this name; empty: all */
    size_t found;
};

/* A sample that has none of a small source's values does not say that there are none. */
static void estimate_put(struct buf *out, struct bytes source, const char *head, const char *key) {
    const uint64_t count = document_number(source, key), sample = document_number(source, "sample");
    if (sample > 1 && count == 0)
        buf_put_format(out, "  %-11s too few to show in a sample of one value in %" PRIu64 "\n", head, sample);
    else
        buf_put_format(out, "  %-11s %s%" PRIu64 " values\n", head, sample > 1 ? "about " : "", count);
}

static void source_put(void *context, struct bytes source) {
    struct listing *listing = context;
    struct buf *out = listing->out;
    struct bytes agency = document_string(source, "agency");
    uint64_t taken_back = document_number(source, "taken_back");
    if (listing->name.size > 0 && !bytes_equal(listing->name, agency)) return;
    listing->found++;
    buf_put(out, agency);
    buf_put_format(out, "\n  counts      %" PRIu64 " %% in scores\n  confirmed   %" PRIu64 " values, by independent sources\n",
                   document_number(source, "trust"), document_number(source, "confirmed"));
    buf_put_format(out, "  contradicted %" PRIu64 " values\n", document_number(source, "contradicted"));
    if (taken_back > 0) buf_put_format(out, "  recalled    %" PRIu64 " objects itself in the last month\n", taken_back);
    if (document_count(source, "one_voice_with") > 0) {
        buf_put_text(out, "  correlated with ");
        document_cell(out, source, "one_voice_with");
        buf_put_text(out, ": they share errors, or vote together on disputed claims, and count as one\n");
    }
    estimate_put(out, source, "reported", "values");
    estimate_put(out, source, "only it had", "had_alone");
    estimate_put(out, source, "had first", "had_first");
    buf_put_format(out, "  seen here   %" PRIu64 " values\n  false here  %" PRIu64 " values\n",
                   document_number(source, "seen_here"), document_number(source, "false_here"));
    buf_put_format(out, "  its opinion of others' reports has weight %" PRIu64 " %%%s\n", document_number(source, "weight"),
                   document_number(source, "weight") == 0 ? ": no independent source has confirmed it yet" : "");
}

static enum outcome run(const struct invocation *invocation) {
    SCOPED struct buf document = {0}, out = {0};
    struct listing listing = {.out = &out};
    if (invocation->argument_count > 0) listing.name = bytes_of_text(invocation->arguments[0]);
    enum outcome outcome = client_fetch(invocation, QUESTION(SOURCES, ask_nothing), &document);
    if (outcome == OUTCOME_SUCCESS && invocation->json) {
        outcome = client_document_print(invocation, bytes_of_buf(&document), NULL);
    } else if (outcome == OUTCOME_SUCCESS) {
        document_each(bytes_of_buf(&document), "sources", source_put, &listing);
        if (listing.found == 0)
            buf_put_text(&out, listing.name.size > 0 ? "Nothing is known of that source yet.\n"
                                                     : "No source has reported a value yet.\n");
        if (!document_flag(bytes_of_buf(&document), "current"))
            buf_put_text(&out, "The newest objects and sightings are not counted yet: the node rates sources in the background.\n");
        command_print_buf(&out);
        if (listing.found == 0 && listing.name.size > 0) outcome = OUTCOME_NOT_FOUND;
    }
    return outcome;
}

static const struct example examples[] = {
    {"Show how reliable a partner's reports were", "source police.example"},
    {},
};

const struct command cmd_source = {
    .name = "source",
    .examples = examples,
    .forms = ONE_FORM("[NAME]", ""),
    .summary = "show how reliable each partner and feed is, and what it is worth",
    .details = "A source is judged by other agencies' statements about the same values: reports, sightings, false positives and\n"
               "opinions. Sources that share errors, or vote together on disputed claims, count as one. A value that nobody else\n"
               "mentions counts in full, and does not affect the rating of its source.\n"
               "The scores in `comity search` and in filters use this rating.",
    .prints_json = true,
    .run = run,
};
