#include "node/cmd/operate/status_tools.h"

#include "node/base/log.h"
#include "node/cmd/cli/human.h"
#include "node/formats/json/document.h"

#include <inttypes.h>

#define TOOLS_SHOWN_MAX 8
#define SAFE_BYTES      400

struct showing {
    struct buf *out;
    size_t count, most;
};

static const char *plural(uint64_t count) { return count == 1 ? "" : "s"; }

static void blocked_show(struct buf *out, struct bytes document) {
    const struct bytes state = document_string(document, "blocked_state");
    const uint64_t values = document_number(document, "blocked_values"), held = document_number(document, "held_objects");
    char count[HUMAN_BYTES];
    if (state.size == 0) return;
    human_count(count, values);
    if (bytes_equal_text(state, "counted"))
        buf_put_format(out, "%-12s %s value%s on the block lists", "blocked", count, plural(values));
    else
        buf_put_format(out, "%-12s %s", "blocked",
                       bytes_equal_text(state, "unknown") ? "the node cannot count the values now"
                                                          : "many values; `comity status --details` takes the time to count them");
    human_count(count, held);
    if (held > 0) buf_put_format(out, "; %s object%s in quarantine", count, plural(held));
    buf_put_u8(out, '\n');
}

static void faded_show(struct buf *out, struct bytes document) {
    const bool whole = bytes_equal_text(document_string(document, "faded_state"), "counted");
    const uint64_t values = document_number(document, "faded_values");
    char count[HUMAN_BYTES];
    human_count(count, values);
    if (values > 0)
        buf_put_format(out, "%-12s %s%s of them %s faded to a score of 0: `stale_after` in policy.yaml can end old blocks sooner\n",
                       "", whole ? "" : "at least ", count, values == 1 ? "has" : "have");
    if (!whole && document_string(document, "faded_state").size > 0)
        buf_put_format(out, "%-12s not all scores are checked yet: `comity status --details` takes the time\n", "");
}

static void tool_show(void *context, struct bytes tool) {
    struct showing *showing = context;
    const struct bytes kind = document_string(tool, "kind");
    const bool hook = bytes_equal_text(kind, "hook"), token = bytes_equal_text(kind, "token");
    char name[SAFE_BYTES], figure[HUMAN_BYTES];
    uint64_t number;
    if (showing->count++ >= showing->most) return;
    log_escape(name, sizeof name, document_string(tool, "name"));
    buf_put_format(showing->out, "%-12s %s (%s): ", showing->count == 1 ? "tools" : "", name,
                   hook    ? "hook"
                   : token ? "token"
                           : "subscription");
    if (document_uint(&number, tool, "ago_s")) {
        human_span(figure, 1000 * number);
        buf_put_format(showing->out, "%s %s ago", hook ? "its file was current" : "pulled", number > 0 ? figure : "a moment");
    } else {
        buf_put_text(showing->out, hook ? "no file written yet" : token ? "no pull since this node started" : "no pull yet");
    }
    buf_put_text(showing->out, document_flag(tool, "expired")   ? "; expired\n"
                               : document_flag(tool, "stopped") ? "; it has stopped\n"
                                                                : "\n");
    if (!document_uint(&number, tool, "lacking_values")) return;
    human_count(figure, number);
    log_escape(name, sizeof name, document_string(tool, "lacking_why"));
    buf_put_format(showing->out, "%-12s   its block lists lack %s of the blocked values%s%s\n", "", figure, name[0] ? ": it " : "",
                   name);
}

static void fetched_show(void *context, struct bytes list) {
    struct buf *out = context;
    char name[SAFE_BYTES], error[SAFE_BYTES], age[HUMAN_BYTES];
    log_escape(name, sizeof name, document_string(list, "name"));
    log_escape(error, sizeof error, document_string(list, "error"));
    human_span(age, 1000 * document_number(list, "age_s"));
    buf_put_format(out, "%-12s %s: ", "fetched", name);
    if (document_string(list, "checked").size > 0)
        buf_put_format(out, "%" PRIu64 " objects, current %s ago", document_number(list, "objects"), age);
    else
        buf_put_text(out, "never");
    buf_put_format(out, "%s%s\n", error[0] ? "; the last attempt failed: " : "", error);
}

void status_tools(struct buf *out, struct bytes document, bool all) {
    struct showing showing = {.out = out, .most = all ? SIZE_MAX : TOOLS_SHOWN_MAX};
    blocked_show(out, document);
    faded_show(out, document);
    document_each(document, "tools", tool_show, &showing);
    const uint64_t more =
        (showing.count > showing.most ? showing.count - showing.most : 0) + document_number(document, "tools_left_out");
    if (more > 0)
        buf_put_format(out, "%-12s and %" PRIu64 " more: `comity %s`\n", "", more, all ? "subscription list" : "status --details");
    if (showing.count == 0 && document_string(document, "blocked_state").size > 0)
        buf_put_format(out, "%-12s none: `comity help firewall` says how to connect one\n", "tools");
    document_each(document, "fetched", fetched_show, out);
}
