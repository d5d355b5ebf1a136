#include "node/client/kept_read.h"

#include "node/formats/json/document.h"

static enum err part_take(void *context, const struct frame *frame) {
    struct kept_read *read = context;
    const struct bytes text = document_string(frame->body, "text");
    if (text.size == 0) return link_document(&read->account, frame);
    const size_t start = read->text.size;
    buf_put(&read->text, text);
    /* Outside its strings, a JSON text may have line breaks. */
    for (size_t at = start; at < read->text.size; at++)
        if (read->text.data[at] == '\n' || read->text.data[at] == '\r') read->text.data[at] = ' ';
    buf_put_u8(&read->text, '\n');
    return buf_result(&read->text);
}

enum err kept_read(struct kept_read *out, struct link *link, struct ask_outgoing ask, struct link_end *end) {
    ask.verb = bytes_of_text("outgoing");
    return link_ask(link, QUESTION_OF(WHOLE, ask_outgoing, &ask, .part = part_take, .context = out), end);
}

void kept_read_free(struct kept_read *read) {
    buf_free(&read->text);
    buf_free(&read->account);
}
