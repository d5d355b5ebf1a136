/* web_metrics: fetches the engine's metrics over a separate connection, so that a long TAXII page never delays them. */
#include "node/base/clock.h"
#include "node/web/web_state.h"

/* If the engine does not answer in this time, the monitoring system is told so before its own timeout. */
#define METRICS_MS 5000
/* The metrics are cached for this long, because their listener has no tokens and no rate limits. */
#define METRICS_AGE_MS 200

enum err web_figures_open(struct web *web) { return proc_child_link(&web->child, &web->figures_link.channel); }

void web_figures_close(struct web *web) {
    if (web->figures_link.channel.fd > 0) channel_close(&web->figures_link.channel);
    buf_free(&web->figures);
}

static enum err figures_read(void *context, const struct frame *frame) {
    buf_put(context, frame->body);
    return frame->type == FRAME_ANSWER_FIGURES ? buf_result(context) : ERR_FORMAT;
}

enum err web_figures_ask(struct web *web) {
    struct buf fresh = {0};
    struct link_end end;
    uint64_t now_ms = clock_monotonic_ms();
    const struct link_question question = {
        .type = FRAME_ASK_FIGURES, .timeout_ms = METRICS_MS, .part = figures_read, .context = &fresh};
    if (web->figures.size > 0 && now_ms - web->figures_ms < METRICS_AGE_MS) return OK;
    enum err err = link_ask(&web->figures_link, &question, &end);
    if (err != OK && err != ERR_TIMEOUT) link_pool_break(&web->links, err_text(err));
    if (err == OK && end.err != OK) err = ERR_BUSY;
    buf_free(&web->figures);
    if (err == OK) {
        web->figures = fresh;
        web->figures_ms = now_ms;
    } else
        buf_free(&fresh);
    return err;
}
