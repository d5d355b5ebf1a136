/* Fuzzes the extraction of values from reports, as text and as HTML. Only valid values may come out, each with a sentence of
   bounded size. */
#include "node/formats/values/extract.h"
#include "node/formats/text/html.h"
#include "node/formats/values/prose.h"

#include <stdlib.h>

static void on_found(void *context, const struct extract_value *found) {
    (void)context;
    if (!observable_valid(found->value) || found->sentence.size > EXTRACT_SENTENCE_BYTES) abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    struct buf text = {0};
    (void)prose_mostly(bytes_of(data, size));
    if (extract_text(bytes_of(data, size), on_found, NULL) != OK) abort();
    const enum err err = html_text(&text, bytes_of(data, size), (struct html_reading){.mail = size % 2});
    if ((err != OK && err != ERR_UTF8) || extract_text(bytes_of_buf(&text), on_found, NULL) != OK) abort();
    buf_free(&text);
    return 0;
}
