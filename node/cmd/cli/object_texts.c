#include "node/cmd/cli/object_texts.h"

#include "node/base/log.h"
#include "node/cmd/cli/terminal.h"
#include "node/control/answer.h"
#include "node/formats/json/jsonwalk.h"
#include "node/base/moment.h"
#include "node/cmd/cli/print_lines.h"

#define LINE_TEXT_BYTES 1000 /* the most bytes of each property that a list entry shows */

static void on_open(void *context, bool object) {
    (void)object;
    ((struct object_texts *)context)->depth++;
}
static void on_close(void *context, bool object) {
    (void)object;
    ((struct object_texts *)context)->depth--;
}
static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    (void)context;
    (void)scalar;
    (void)number;
}

static void on_key(void *context, struct bytes key) {
    struct object_texts *texts = context;
    texts->at = -1;
    for (int i = 0; i < texts->count && texts->depth == 1; i++)
        if (bytes_equal_text(key, texts->names[i])) texts->at = i;
}

static void on_string(void *context, struct bytes value) {
    struct object_texts *texts = context;
    if (texts->depth == 1 && texts->at >= 0) buf_put(&texts->texts[texts->at], value);
}

bool object_texts_read(struct object_texts *texts, struct bytes json) {
    static const struct jsonwalk_events events = {
        .open = on_open, .close = on_close, .key = on_key, .string = on_string, .scalar = on_scalar};
    struct jsonwalk *walk = jsonwalk_new(&events);
    struct jsonwalk_fault fault;
    texts->at = -1;
    bool read = walk && jsonwalk_run(walk, json, texts, &fault) == OK;
    jsonwalk_free(walk);
    return read;
}

void object_texts_free(struct object_texts *texts) {
    for (int i = 0; i < texts->count; i++) buf_free(&texts->texts[i]);
}

void object_texts_line(struct buf *out, const struct answer *answer, bool label, const char *const (*shown)[2]) {
    const char *names[OBJECT_TEXTS_MAX];
    struct object_texts texts = {.names = names};
    char moment[MOMENT_TEXT_BYTES], safe[4 * LINE_TEXT_BYTES];
    const size_t start = out->size;
    for (; shown[texts.count][0]; texts.count++) names[texts.count] = shown[texts.count][0];
    moment_text(moment, answer->item.modified_ms);
    log_escape(safe, sizeof safe, answer->author);
    const bool piped = terminal_piped_list();
    const char *gap = piped ? "\t" : "  ";
    buf_put_format(out, "%.10s %.5s%s%s", moment, moment + 11, gap, safe);
    if (label) buf_put_format(out, "%s%s", gap, tlp_name(answer->tlp));
    if (piped) buf_put_text(out, answer->standing.size > 0 ? "\t" : "\t-");
    if (answer->standing.size > 0)
        buf_put_format(out, "%s(its author is %.*s)", piped ? "" : gap, (int)answer->standing.size,
                       (const char *)answer->standing.data);
    bool read = object_texts_read(&texts, answer->item.text);
    for (int i = 0; i < texts.count; i++) {
        struct bytes text = read ? bytes_of_buf(&texts.texts[i]) : bytes_of(NULL, 0);
        const bool cut = text.size > LINE_TEXT_BYTES;
        if (cut) text.size = LINE_TEXT_BYTES;
        print_escape(safe, sizeof safe, text);
        if (text.size > 0) buf_put_format(out, "%s%s%s", piped ? gap : shown[i][1], safe, cut ? "..." : "");
        if (text.size == 0 && piped) buf_put_text(out, "\t-");
    }
    log_escape(safe, sizeof safe, answer->item.id);
    buf_put_format(out, "%s%s\n", piped ? gap : "\n                  ", safe);
    terminal_foreign(out, start);
    object_texts_free(&texts);
}
