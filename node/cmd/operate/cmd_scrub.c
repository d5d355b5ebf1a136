/* comity scrub: the running node reads all its files now. */
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/formats/json/document.h"

#include <inttypes.h>

static void line_put(struct buf *out, struct bytes files, const char *before, const char *after) {
    if (files.size > 0) buf_put_format(out, "%s%.*s. %s\n", before, (int)files.size, (const char *)files.data, after);
}

static bool sound(struct bytes document) {
    return document_string(document, "damaged").size + document_string(document, "damaged_keys_and_cards").size == 0;
}

static enum err words(struct buf *out, struct bytes document) {
    line_put(out, document_string(document, "mended"), "Mended: ", "Check the disk.");
    buf_put_format(out, "%" PRIu64 " files of the store were read (%" PRIu64 " bytes)%s\n", document_number(document, "files"),
                   document_number(document, "bytes"), sound(document) ? ": no damage is left." : ".");
    line_put(out, document_string(document, "damaged"), "DAMAGED: ", "Check the disk, stop the node, and run `comity rebuild`.");
    line_put(out, document_string(document, "damaged_keys_and_cards"), "DAMAGED: ", "Put sound copies in their place.");
    return buf_result(out);
}

static enum outcome run(const struct invocation *invocation) {
    const struct link_question question = {.type = FRAME_ASK_SCRUB};
    SCOPED struct buf document = {0};
    enum outcome outcome = client_fetch(invocation, &question, &document);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), words);
    if (outcome == OUTCOME_SUCCESS && !sound(bytes_of_buf(&document))) outcome = OUTCOME_INTERNAL;
    return outcome;
}

static const struct example examples[] = {
    {"Check all files of the running node now", "scrub"},
    {},
};

const struct command cmd_scrub = {
    .name = "scrub",
    .examples = examples,
    .forms = ONE_FORM("", ""),
    .summary = "have the running node read all its files now, and report damage",
    .details =
        "The node checks every file of its store, its key files and its cards, as it does by itself once in `scrub.every`. It\n"
        "makes a damaged index, write-ahead log or list of files anew. The exit code is 5 if damage is left.",
    .prints_json = true,
    .run = run,
};
