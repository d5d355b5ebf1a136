#include "node/cmd/sharing/group_task.h"

#include "gossip/statements/alert.h"
#include "node/base/clock.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/object_texts.h"
#include "node/control/answer.h"
#include "node/control/requests_objects.h"
#include "node/formats/stix/task.h"

struct report {
    char of[ITEM_ID_BYTES_MAX + 1];
    uint8_t reporter[AGENCY_ID_BYTES];
};

struct plan {
    const struct invocation *invocation;
    struct buf reports, out;
    uint64_t count;
};

static enum err report_note(void *context, const struct answer *answer) {
    struct plan *plan = context;
    struct report report;
    struct task task;
    if (!task_read(&task, &answer->item) || !task.of[0]) return OK;
    memcpy(report.of, task.of, sizeof report.of);
    memcpy(report.reporter, answer->agency_id.data, AGENCY_ID_BYTES);
    buf_put_raw(&plan->reports, &report, sizeof report);
    return buf_result(&plan->reports);
}

static bool overdue(const struct plan *plan, const struct answer *answer) {
    struct task task;
    if (!task_read(&task, &answer->item) || task.due_ms == 0 || task.due_ms >= clock_wall_ms() || answer->item.revoked)
        return false;
    for (size_t at = 0; at < plan->reports.size; at += sizeof(struct report)) {
        const struct report *report = (const struct report *)(plan->reports.data + at);
        if (bytes_equal_text(answer->item.id, report->of) && task_settled_by(&task, answer->agency_id.data, report->reporter))
            return false;
    }
    return true;
}

static enum err task_print(void *context, const struct answer *answer) {
    struct plan *plan = context;
    const bool late = overdue(plan, answer);
    const char *const shown[][2] = {{"action_at", "  ACTION AT "},
                                    {"for", "  for "},
                                    {"due", late ? "  OVERDUE since " : "  until "},
                                    {"task", "  done: "},
                                    {"about", "  about "},
                                    {"description", "  "},
                                    {0}};
    if (plan->invocation->json)
        answer_json(&plan->out, answer);
    else
        object_texts_line(&plan->out, answer, false, shown);
    if (plan->invocation->json && late && !plan->out.failed) {
        plan->out.size -= strlen("}\n");
        buf_put_text(&plan->out, ",\"overdue\":true}\n");
    }
    plan->count++;
    command_print_buf(&plan->out);
    return OK;
}

enum outcome group_plan(const struct invocation *invocation) {
    struct client client = {.link.channel.fd = -1};
    struct plan plan = {.invocation = invocation};
    struct client_answers reports = {&client, report_note, &plan}, tasks = {&client, task_print, &plan};
    SCOPED struct buf filter = {0};
    buf_put_format(&filter, "group = %s", invocation->arguments[1]);
    const struct ask_feed ask = {
        .type = bytes_of_text(TASK_TYPE), .exit = POLICY_LOCAL, .filter = bytes_of_buf(&filter), .subscription = bytes_of_text("")};
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_exchange(&client, QUESTION_OF(FEED, ask_feed, &ask), client_answer, &reports, NULL);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_exchange(&client, QUESTION_OF(FEED, ask_feed, &ask), client_answer, &tasks, NULL);
    if (outcome == OUTCOME_SUCCESS && plan.count == 0 && !invocation->json)
        command_fail(invocation, OUTCOME_SUCCESS, "no task is known here: `comity group task %s --text TEXT` creates one",
                     invocation->arguments[1]);
    client_close(&client);
    buf_free(&plan.reports);
    buf_free(&plan.out);
    return outcome;
}
