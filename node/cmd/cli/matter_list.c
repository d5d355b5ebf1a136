#include "node/cmd/cli/matter_list.h"

#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/cmd/cli/human.h"
#include "node/cmd/cli/print.h"
#include "node/control/requests_node.h"
#include "node/control/matter.h"
#include "node/formats/json/document.h"
#include "node/base/moment.h"
#include "node/formats/json/document_open.h"
#include "node/formats/json/document_put.h"
#include "node/cmd/cli/terminal.h"

#include <inttypes.h>

#define PART_ROWS  500
#define SAFE_BYTES (4 * MATTER_CAUSE_BYTES)

/* --- fetching the matters from the node --- */

struct listing {
    struct buf rows, counts;
    uint32_t count;
};

static enum err part_take(void *context, const struct frame *frame) {
    struct listing *listing = context;
    if (frame->type != FRAME_ANSWER_DOCUMENT) return ERR_FORMAT;
    bool row = document_string(frame->body, "id").size > 0;
    if (!row) buf_clear(&listing->counts);
    buf_put(row ? &listing->rows : &listing->counts, frame->body);
    listing->count += row;
    return OK;
}

/* Requests the next batch of open matters, starting after the position and id in `next`, and updates `next` to that batch's end. */
static enum outcome part_ask(struct client *client, const char *kind, uint64_t limit, struct told_matters *next,
                             struct listing *listing) {
    const struct ask_matters ask = {bytes_of_text(kind), limit, next->place, bytes_of_text(next->id)};
    return client_exchange(client, QUESTION_OF(MATTER, ask_matters, &ask, TOLD(told_matters, next)), part_take, listing, NULL);
}

enum outcome matter_list(struct client *client, const char *kind, uint64_t limit, struct buf *document) {
    struct listing listing = {0};
    struct told_matters next = {0};
    enum outcome outcome = OUTCOME_SUCCESS;
    do {
        uint64_t left = limit ? limit - listing.count : PART_ROWS;
        outcome = part_ask(client, kind, left < PART_ROWS ? left : PART_ROWS, &next, &listing);
    } while (outcome == OUTCOME_SUCCESS && next.more && (limit == 0 || listing.count < limit));
    if (outcome == OUTCOME_SUCCESS) {
        struct pack_reader counts = pack_reader_of(bytes_of_buf(&listing.counts));
        (void)pack_read_map(&counts);
        const size_t map = document_open(document);
        document_put_list(document, "matters", listing.count, bytes_of_buf(&listing.rows));
        buf_put(document, bytes_of(counts.cursor.at, counts.cursor.left));
        document_close(document, map);
        if (listing.rows.failed || document->failed) outcome = client_lost(client, ERR_MEMORY);
    }
    buf_free(&listing.rows);
    buf_free(&listing.counts);
    return outcome;
}

/* --- text output --- */

static void text_put(struct buf *out, struct bytes text) {
    char safe[SAFE_BYTES];
    log_escape(safe, sizeof safe, text);
    buf_put_text(out, safe);
}

static void moment_put(struct buf *out, const char *before, uint64_t ms) {
    char text[MOMENT_TEXT_BYTES];
    if (ms == 0) return;
    if (terminal_present()) {
        human_moment(text, ms);
        buf_put_format(out, "%s%s", before, text);
        return;
    }
    moment_text(text, ms);
    buf_put_format(out, "%s%.10s %.5s", before, text, text + 11); /* print the date and the time without seconds */
}

static bool overdue(struct bytes matter) { return document_number(matter, "deadline_ms") <= clock_wall_ms(); }

void matter_words(struct buf *out, struct bytes matter) {
    uint64_t seen_ms = document_number(matter, "acknowledged_ms");
    text_put(out, document_string(matter, "id"));
    if (seen_ms == 0 && document_flag(matter, "urgent")) {
        buf_put_text(out, "  ");
        terminal_cell(out, "URGENT");
    }
    moment_put(out, "  since ", document_number(matter, "since_ms"));
    moment_put(out, overdue(matter) ? "  overdue since " : "  until ", document_number(matter, "deadline_ms"));
    buf_put_text(out, "\n      ");
    text_put(out, document_string(matter, "cause"));
    buf_put_text(out, "\n      ");
    text_put(out, document_string(matter, "command"));
    buf_put_u8(out, '\n');
    if (seen_ms == 0 && document_flag(matter, "acknowledging_closes")) {
        buf_put_text(out, "      If nothing more is to be done, `comity matter acknowledge ");
        text_put(out, document_string(matter, "id"));
        buf_put_text(out, "` closes it.\n");
    }
    if (seen_ms == 0) return;
    buf_put_text(out, "      acknowledged by ");
    SCOPED struct buf person = {0};
    print_person(&person, document_string(matter, "acknowledged_by"));
    text_put(out, bytes_of_buf(&person));
    moment_put(out, " on ", seen_ms);
    if (document_string(matter, "note").size > 0) buf_put_text(out, ": ");
    print_safe(out, document_string(matter, "note"));
    buf_put_u8(out, '\n');
}

void matter_item(struct buf *out, struct bytes matter, bool marked) {
    char deadline[HUMAN_BYTES];
    human_moment(deadline, document_number(matter, "deadline_ms"));
    buf_put_text(out, "  * ");
    if (marked && document_flag(matter, "urgent")) {
        terminal_cell(out, "URGENT");
        buf_put_text(out, ": ");
    }
    text_put(out, document_string(matter, "cause"));
    if (document_number(matter, "deadline_ms") > 0)
        buf_put_format(out, " (%s %s)", overdue(matter) ? "OVERDUE since" : "until", deadline);
    buf_put_text(out, "\n    ");
    text_put(out, document_string(matter, "command"));
    buf_put_u8(out, '\n');
}

/* --- the summary in `comity status` --- */

struct pressing {
    struct buf *out;
    size_t shown;
};

static void pressing_put(void *context, struct bytes matter) {
    struct pressing *pressing = context;
    if (document_number(matter, "acknowledged_ms") > 0) return;
    pressing->shown++;
    if (terminal_present()) {
        matter_item(pressing->out, matter, true);
        return;
    }
    buf_put_text(pressing->out, document_flag(matter, "urgent") ? "  * URGENT: " : "  * ");
    text_put(pressing->out, document_string(matter, "cause"));
    moment_put(pressing->out, overdue(matter) ? ", overdue since " : ", until ", document_number(matter, "deadline_ms"));
    buf_put_text(pressing->out, ": `");
    text_put(pressing->out, document_string(matter, "command"));
    buf_put_text(pressing->out, "`\n");
}

size_t matter_status(struct buf *out, struct bytes document) {
    struct pressing pressing = {.out = out};
    uint64_t open = document_number(document, "matters_open") - document_number(document, "matters_acknowledged");
    if (open == 0) return 0;
    if (!terminal_present()) buf_put_text(out, "NEEDS ATTENTION\n");
    document_each(document, "matters", pressing_put, &pressing);
    uint64_t more = open - (pressing.shown < open ? pressing.shown : open);
    if (more > 0) buf_put_format(out, "  * and %" PRIu64 " more: `comity matter`\n", more);
    return (size_t)open;
}
