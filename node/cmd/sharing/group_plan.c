#include "node/cmd/sharing/group_task.h"

#include "gossip/statements/alert.h"
#include "node/cmd/cli/client_objects.h"
#include "node/cmd/cli/object_texts.h"
#include "node/control/requests_objects.h"

static void plan_words(struct buf *out, const struct answer *answer) {
    static const char *const shown[][2] = {{"action_at", "  ACTION AT "}, {"for", "  for "},     {"due", "  until "},
                                           {"task", "  done: "},          {"description", "  "}, {0}};
    object_texts_line(out, answer, false, shown);
}

enum outcome group_plan(const struct invocation *invocation) {
    struct buf filter = {0};
    uint64_t count;
    buf_put_format(&filter, "group = %s", invocation->arguments[1]);
    const struct ask_feed ask = {
        .type = bytes_of_text(TASK_TYPE), .exit = POLICY_LOCAL, .filter = bytes_of_buf(&filter), .subscription = bytes_of_text("")};
    enum outcome outcome = client_objects(invocation, QUESTION_OF(FEED, ask_feed, &ask), plan_words, &count, 1);
    if (outcome == OUTCOME_SUCCESS && count == 0 && !invocation->json)
        command_fail(invocation, OUTCOME_SUCCESS, "no task is known here: `comity group task %s --text TEXT` creates one",
                     invocation->arguments[1]);
    buf_free(&filter);
    return outcome;
}
