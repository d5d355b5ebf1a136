#include "node/apps/discussions/cmd/news_words.h"

#include "gossip/statements/alert.h"
#include "node/base/fields.h"
#include "node/cmd/cli/grammar.h"
#include "node/cmd/cli/hint.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/terminal.h"
#include "node/formats/json/phrasebook.h"
#include "node/formats/values/stixid.h"

#include <inttypes.h>

#define WAVES  "exploited totals"                               /* their value is the problem */
#define ENDING "request-ends publication-ends filed-group-ends" /* their value is the time of the end */

struct telling {
    struct buf *out;
    struct phrasebook phrasebook;
    size_t left;
    bool recalls; /* one was told of */
};

static void sentence_put(struct telling *telling, struct bytes row) {
    const struct bytes kind = document_string(row, "kind"), value = document_string(row, "value");
    char id[96];
    snprintf(id, sizeof id, "news.kind.%.*s%s", (int)kind.size, (const char *)kind.data,
             bytes_equal_text(kind, "dispute") && value.size > 0 ? ".value" : "");
    struct bytes rest = phrasebook_text(&telling->phrasebook, bytes_of_text(id));
    if (rest.size == 0) print_safe(telling->out, kind);
    while (rest.size > 0) {
        buf_put(telling->out, fields_split(&rest, '{'));
        const struct bytes name = fields_split(&rest, '}');
        if (name.size > 0) print_safe(telling->out, bytes_equal_text(name, "who") ? document_string(row, "agency") : value);
    }
}

/* The same choice as place_of in pages/news.js. What has ended cannot be opened. */
static void step_put(struct buf *out, struct bytes row) {
    const struct bytes kind = document_string(row, "kind");
    const struct {
        bool fits;
        const char *command, *key;
    } steps[] = {
        {grammar_names(WAVES, kind), "show", "value"},
        {grammar_names(ENDING, kind), "case show", "case"},
        {bytes_equal_text(kind, "topic"), "topic show", "about"},
        {true, "request show", "request"},
        {true, "group show", "group"},
        {document_string(row, "comment").size > 0, "comment list", "about"},
        {bytes_equal_text(stixid_type(document_string(row, "about")), ALERT_TYPE), "alert show", "about"},
        {document_string(row, "type").size == 0, "show", "about"},
    };
    for (size_t i = 0; i < countof(steps); i++) {
        const struct bytes subject = document_string(row, steps[i].key);
        SCOPED struct buf safe = {};
        if (!steps[i].fits || subject.size == 0 || subject.data[0] == '-') continue;
        print_safe(&safe, subject);
        buf_put_format(out, "    comity %s ", steps[i].command);
        hint_word(out, bytes_of_buf(&safe));
        buf_put_u8(out, '\n');
        return;
    }
}

static void part_put(struct buf *out, const char *before, struct bytes text, const char *after) {
    if (text.size == 0) return;
    buf_put_text(out, before);
    print_safe(out, text);
    buf_put_text(out, after);
}

static void row_put(void *context, struct bytes row) {
    struct telling *telling = context;
    struct buf *out = telling->out;
    const uint64_t further = grammar_names(WAVES, document_string(row, "kind")) ? 0 : document_number(row, "further");
    if (telling->left == 0) return;
    telling->left--;
    telling->recalls |= grammar_names("recalled heeded", document_string(row, "kind"));
    buf_put_text(out, "  * ");
    sentence_put(telling, row);
    part_put(out, ": ", document_string(row, document_string(row, "title").size > 0 ? "title" : "type"), "");
    if (further > 0) buf_put_format(out, ", and %" PRIu64 " more", further);
    part_put(out, " (", document_string(row, "tlp"), ", ");
    part_put(out, "case ", document_string(row, "case"), ", ");
    print_when(out, document_number(row, "time_ms"));
    buf_put_text(out, ")\n");
    if (document_flag(row, "no_record")) buf_put_text(out, "    It has no record.\n");
    part_put(out, "    \"", document_string(row, "text"), document_flag(row, "cut") ? "...\"\n" : "\"\n");
    step_put(out, row);
}

void news_words(struct buf *out, struct bytes document, size_t most) {
    struct telling telling = {.out = out, .left = most};
    out->failed |= phrasebook_open(&telling.phrasebook, bytes_of_text("en")) != OK;
    if (!out->failed) document_each(document, "news", row_put, &telling);
    if (telling.recalls)
        buf_put_text(out, "  Recalled values are erased here. To find them in another tool's list:\n"
                          "    comity search --stdin --recalled < FILE\n");
    phrasebook_free(&telling.phrasebook);
}
