#include "node/cmd/query/fact_words.h"

#include "node/cmd/cli/print.h"

void fact_words(struct buf *out, struct bytes document) {
    print_table(out, document, "constituents", "constituent: name, sector, contact", NULL);
    print_table(out, document, "findings",
                "finding: type, problem, port, state, seen: seen_ms, from: agency, to, tlp, notification", NULL);
    print_table(out, document, "tags", "private tag: tag, on: subject, tlp, by, written: time_ms", NULL);
    if (document_flag(document, "facts_cut"))
        buf_put_text(out, "there may be more: comity notify rows --about VALUE, comity case find VALUE\n");
}

size_t fact_count(struct bytes document) {
    return document_count(document, "constituents") + document_count(document, "findings") + document_count(document, "tags");
}
