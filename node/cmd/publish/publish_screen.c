#include "node/cmd/publish/publish_screen.h"

#include "node/base/log.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/hint.h"
#include "node/cmd/cli/human.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/terminal.h"
#include "node/cmd/publish/publish_report.h"
#include "node/control/readers/audience_rows.h"
#include "node/formats/text/excerpt.h"

#include <inttypes.h>

#define NAME_BYTES 60 /* of a value among others */

bool publish_screen_wanted(const struct work *work) {
    return terminal_present() && !work->task->part && !command_has(work->invocation, "verbose");
}

/* --- refusals --- */

static void name_add(const struct work *work, struct name_list *names, const struct publish_verdict *verdict) {
    char name[EXCERPT_BYTES(NAME_BYTES)], line[INTAKE_LINE_BYTES];
    const char *typed = publish_value_typed(work, verdict->place);
    SCOPED struct buf text = {};
    if (typed || verdict->item)
        buf_put_text(&text, excerpt(name, NAME_BYTES, bytes_of_text(typed ? typed : TITLE_OF(verdict->item))));
    else
        buf_put_text(&text, intake_line_text(line, verdict->place));
    if (!typed && !verdict->item && work->folder) buf_put_format(&text, " of %s", publish_path_of(work, verdict->place));
    if (!typed && verdict->item && !work->folder && names->count == 0)
        buf_put_format(&text, " (%s)", intake_line_text(line, verdict->place));
    char safe[NAME_LIST_BYTES];
    log_escape(safe, sizeof safe, bytes_of_buf(&text));
    name_list_add(names, safe);
}

void publish_screen_add(struct work *work, const struct publish_verdict *verdict) {
    struct publish_screen *screen = &work->screen;
    struct publish_sum told = {.state = verdict->state}, *sum = screen->sums;
    if (verdict->state <= PUBLISH_KNOWN) return;
    log_escape(told.rule, sizeof told.rule, verdict->rule);
    log_escape(told.reason, sizeof told.reason, verdict->reason);
    while (sum < screen->sums + screen->count && (sum->state != told.state || strcmp(sum->reason, told.reason) != 0)) sum++;
    if (sum == screen->sums + PUBLISH_SUMS_MAX) {
        screen->others++;
        return;
    }
    if (sum == screen->sums + screen->count) screen->sums[screen->count++] = told;
    name_add(work, &sum->names, verdict);
}

void publish_screen_sums(struct work *work, struct buf *out) {
    struct publish_screen *screen = &work->screen;
    for (const struct publish_sum *sum = screen->sums; sum < screen->sums + screen->count; sum++) {
        buf_put_text(out, sum->state == PUBLISH_REFUSED ? "Refused: " : "Passed over: ");
        print_safe(out, bytes_of_text(sum->names.text));
        buf_put_format(out, "\n  %s", sum->reason);
        if (sum->rule[0]) buf_put_format(out, " [%s]", sum->rule);
        buf_put_u8(out, '\n');
    }
    if (screen->others > 0) buf_put_format(out, "%" PRIu64 " more have other reasons: --verbose lists all.\n", screen->others);
    screen->count = screen->others = 0;
}

/* --- the answer --- */

static void objects_put(struct buf *out, uint64_t count) {
    char figure[HUMAN_BYTES];
    human_count(figure, count);
    buf_put_format(out, "%s object%s", figure, count == 1 ? "" : "s");
}

static void labels_put(const struct publish_send *send, struct buf *out) {
    size_t count = 0, told = 0;
    for (enum tlp tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++) count += send->labels[tlp] > 0;
    for (enum tlp tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++) {
        if (send->labels[tlp] == 0) continue;
        buf_put_text(out, told++ > 0 ? ", " : " as ");
        terminal_cell(out, tlp_name(tlp));
        if (count > 1) buf_put_format(out, " (%" PRIu64 ")", send->labels[tlp]);
    }
}

static struct name_list recipients_of(const struct work *work) {
    struct audience_rows rows = audience_rows_of(bytes_of_buf(&work->send.audience));
    struct name_list names = {};
    for (struct audience_row row; audience_rows_next(&rows, &row);) {
        char safe[256];
        log_escape(safe, sizeof safe, row.name);
        if (row.nodes > 0 || row.away.size > 0 || (row.notes & AUDIENCE_GUEST)) name_list_add(&names, safe);
    }
    return names;
}

static void subject_put(const struct work *work, struct buf *out, uint64_t refused) {
    const struct publish_send *send = &work->send;
    if (send->words.title.size > 0) {
        buf_put_u8(out, '"');
        print_safe(out, send->words.title);
        buf_put_text(out, "\" (a report and ");
        objects_put(out, send->counts.accepted + send->counts.known - work->recalled.count - 1);
        buf_put_u8(out, ')');
    } else if (send->counts.accepted == 1 && send->counts.known + refused == 0 && work->screen.first.text[0]) {
        print_safe(out, bytes_of_text(work->screen.first.text));
    } else {
        objects_put(out, send->counts.accepted);
    }
}

void publish_screen_answer(const struct work *work, struct buf *out) {
    const struct publish_send *send = &work->send;
    const uint64_t known = send->counts.known - work->recalled.count, refused = send->counts.refused + send->unread;
    const bool went = send->counts.accepted > 0 && !send->torn;
    if (went) {
        const struct name_list names = recipients_of(work);
        static const char *const verbs[2][2] = {{"Stored ", "Would store "}, {"Published ", "Would publish "}};
        buf_put_text(out, verbs[names.count > 0][send->dry]);
        subject_put(work, out, refused);
        labels_put(send, out);
        buf_put_format(out, "%s%s", names.count > 0 ? " to " : ", for this agency alone", names.text);
    } else {
        buf_put_format(out, "Nothing %s%s published", known > 0 && !send->torn ? "new " : "", send->dry ? "would be" : "was");
    }
    if (send->torn) buf_put_format(out, ": a %s goes whole or not at all", send->whole ? "file" : "report");
    buf_put_u8(out, '.');
    if (refused > 0) {
        buf_put_u8(out, ' ');
        objects_put(out, refused);
        buf_put_format(out, " %s refused.", send->dry ? "would be" : refused == 1 ? "was" : "were");
    }
    if (known > 0 && !send->torn && !(went && send->words.title.size > 0)) {
        buf_put_u8(out, ' ');
        objects_put(out, known);
        buf_put_text(out, " had been published before.");
    }
    buf_put_text(out, went && send->dry ? " Nothing was done.\n" : "\n");
}

void publish_screen_undo(const struct work *work, struct buf *out) {
    const struct publish_send *send = &work->send;
    if (work->invocation->command != &cmd_publish || send->dry || send->torn || send->counts.accepted == 0 || !send->id[0]) return;
    const char *value = command_value_at(work->invocation, "value", 1) ? nullptr : command_value(work->invocation, "value");
    const bool single = value && *value != '-' && send->counts.accepted == 1 && send->words.title.size == 0;
    buf_put_format(out, "To take it back: comity %s ", single ? "recall" : "publication recall");
    hint_word(out, bytes_of_text(single ? value : send->id));
    buf_put_text(out, " --reason TEXT\n");
}
