#include "node/cmd/query/since_option.h"

#include "node/base/clock.h"
#include "node/base/moment.h"
#include "node/cmd/query/cmd_feed.h"
#include "node/formats/filter/filter.h"
#include "node/formats/text/when.h"

#include <stdio.h>

static bool takes_all(struct bytes text) {
    struct filter_problem problem;
    struct filter *filter;
    const bool empty = filter_parse_private(&filter, text, &problem) == OK && filter_empty(filter);
    filter_free(filter);
    return empty;
}

enum outcome since_filter(const struct invocation *invocation, struct bytes *out) {
    static char joined[FILTER_BYTES_MAX + 64];
    const char *filter = command_value(invocation, "filter"), *since = command_value(invocation, "since");
    char moment[MOMENT_TEXT_BYTES];
    uint64_t ms;
    const enum outcome outcome = feed_filter(invocation, filter);
    *out = bytes_of_text(filter ? filter : "");
    if (outcome != OUTCOME_SUCCESS || !since) return outcome;
    if (!when_past_parse(&ms, bytes_of_text(since), clock_wall_ms()))
        return command_usage(invocation, "--since %s: write " WHEN_PAST_FORMS, since);
    moment_text(moment, ms);
    if (takes_all(*out))
        snprintf(joined, sizeof joined, "arrived >= %s", moment);
    else
        snprintf(joined, sizeof joined, "(%s) and arrived >= %s", filter, moment);
    *out = bytes_of_text(joined);
    return feed_filter(invocation, joined);
}
