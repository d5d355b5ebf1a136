#include "node/cmd/publish/publish_questions.h"

#include "gossip/codec/pack.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static bool person_there(const struct invocation *invocation, const struct publish_task *task) {
    return isatty(STDIN_FILENO) && isatty(STDERR_FILENO) && strcmp(task->path, "-") != 0 && !task->request->lint &&
           !invocation->json;
}

bool publish_source_asked(const struct invocation *invocation, const struct publish_task *task,
                          char out[static AUDIENCE_SOURCE_BYTES + 1]) {
    if (*task->sourceless == 0 || !person_there(invocation, task)) return false;
    fprintf(
        stderr,
        "%" PRIu64
        " of them contain values that are stored here under a stricter label. If you have these values from a source of your own,\n"
        "name it for the ledger, with each TLP:RED value that it has seen (empty: they are not published): ",
        *task->sourceless);
    if (!fgets(out, AUDIENCE_SOURCE_BYTES + 1, stdin)) return false;
    out[strcspn(out, "\n")] = 0;
    return out[0] != 0 && pack_utf8_valid(bytes_of_text(out));
}

static bool yes_read(void) {
    char answer[16];
    return fgets(answer, sizeof answer, stdin) && (answer[0] == 'y' || answer[0] == 'Y');
}

bool publish_drafts_asked(const struct invocation *invocation, const struct publish_task *task) {
    if (*task->unpublished == 0 || !person_there(invocation, task)) return false;
    fprintf(stderr, "Send %s although not published in MISP? [y/N] ", *task->unpublished == 1 ? "this event" : "these events");
    return yes_read();
}

bool publish_missing_asked(const struct invocation *invocation, const struct publish_task *task) {
    if (*task->missing == 0 || !person_there(invocation, task)) return false;
    fprintf(stderr, "Recall these %" PRIu64 " attributes at all recipients? [y/N] ", *task->missing);
    return yes_read();
}

bool publish_recalled_asked(const struct invocation *invocation, const struct publish_task *task) {
    if (*task->recalled == 0 || task->request->recalled_too || task->request->list[0] || !person_there(invocation, task))
        return false;
    fprintf(stderr, "%" PRIu64 " of them were recalled. Send them to these recipients all the same? [y/N] ", *task->recalled);
    return yes_read();
}

enum outcome publish_markings_settle(const struct invocation *invocation, const struct publish_task *task, enum outcome outcome) {
    struct marking_talk *talk = task->talk;
    bool again = false;
    enum outcome kept = marking_talk_remember(talk, invocation);
    if (kept != OUTCOME_SUCCESS || outcome != OUTCOME_REFUSED || !marking_talk_asks(invocation, task->path))
        return kept ? kept : outcome;
    enum outcome asked = marking_talk_ask(talk, invocation, &again);
    if (asked != OUTCOME_SUCCESS || !again) return asked ? asked : outcome;
    if (task->whole || task->cover.title.size > 0) { /* nothing has gone, so all is read again */
        talk->again = false;
        talk->objects = 0;
    }
    outcome = publish_run(invocation, task);
    return outcome == OUTCOME_SUCCESS && talk->others > 0 ? OUTCOME_REFUSED : outcome;
}
