#include "node/cmd/sharing/request_preserve.h"

#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/ledger/standing_hold.h"
#include "node/cmd/sharing/request_answer.h"
#include "node/formats/json/document.h"
#include "node/formats/text/when.h"

static enum outcome period_read(const struct invocation *invocation, uint64_t *out) {
    const char *span = command_value(invocation, "for");
    if (span && (!when_parse(out, bytes_of_text(span), 0) || *out == 0 || *out > INQUIRY_PERIOD_MS_MAX))
        return command_usage(invocation, "give the period as --for 90d; a year at most");
    return OUTCOME_SUCCESS;
}

enum outcome request_options_read(const struct invocation *invocation, struct inquiry *inquiry, struct attachments *files) {
    enum outcome outcome = period_read(invocation, &inquiry->period_ms);
    if (inquiry->period_ms != 0 && inquiry->kind != INQUIRY_KIND_PRESERVATION)
        return command_usage(invocation, "--for is the period of --kind preservation");
    inquiry->follows = dealing_value(invocation, "follows");
    if (outcome == OUTCOME_SUCCESS) outcome = attachments_read(invocation, files);
    inquiry->attached = attachments_ids(files);
    return outcome;
}

static enum err preserved_words(struct buf *out, struct bytes document) {
    print_facts(out, document, "asker, id, hold, preserved until (UTC): preserved_until_ms");
    buf_put_text(out,
                 "The hold keeps what this node has or gets. Data elsewhere, such as at a provider, need an order of their own.\n");
    return buf_result(out);
}

enum outcome request_preserve(const struct invocation *invocation) {
    struct client client = {.link.channel.fd = -1};
    struct ask_preserve ask = {.id = asked_text(invocation->arguments[1])};
    SCOPED struct buf document = {0};
    enum outcome outcome = standing_options(invocation, &ask.hold);
    if (outcome == OUTCOME_SUCCESS) outcome = period_read(invocation, &ask.period_ms);
    if (outcome == OUTCOME_SUCCESS) outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document(&client, QUESTION_OF(EVIDENCE, ask_preserve, &ask), &document);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), preserved_words);
    if (outcome == OUTCOME_SUCCESS) outcome = standing_report(&client, document_string(bytes_of_buf(&document), "hold"));
    client_close(&client);
    return outcome;
}
