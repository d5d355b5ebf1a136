/* Office files become text or an error with a reason. The input is an archive, or its parts with a "~" between them. */
#include "node/formats/office/paragraphs.h"
#include "node/formats/office/pdf_words.h"
#include "node/formats/office/workbook.h"
#include "tests/fuzz/zipped.h"

#include <stdlib.h>

static void archive_read(struct bytes file, enum conversion_purpose purpose, bool word) {
    struct conversion out = {.purpose = purpose};
    struct package package;
    enum err err = package_open(&package, file);
    if (err == OK) err = word ? paragraphs_word(&out, &package) : workbook_read(&out, &package);
    if (err != OK && !package.reason[0]) abort();
    package_close(&package);
    buf_free(&out.text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    static const char *const names[] = {"word/document.xml",        "xl/workbook.xml",      "xl/_rels/workbook.xml.rels",
                                        "xl/worksheets/sheet1.xml", "xl/sharedStrings.xml", "xl/styles.xml",
                                        "word/styles.xml",          "docProps/custom.xml"};
    struct zipped_part parts[countof(names)];
    struct buf made = {0}, text = {0};
    size_t count = 0;
    for (size_t at = 0; at < size && count < countof(names); at += parts[count++].text.size + 1) {
        const uint8_t *end = memchr(data + at, '~', size - at);
        parts[count] = (struct zipped_part){names[count], bytes_of(data + at, end ? (size_t)(end - data) - at : size - at), 0};
    }
    zipped_put(&made, parts, count);
    const struct bytes file = size > 0 && data[0] == 'P' ? bytes_of(data, size) : bytes_of_buf(&made);
    archive_read(file, (enum conversion_purpose)(size % 3), false);
    archive_read(file, (enum conversion_purpose)(size % 2), true);
    pdf_words_text(&text, bytes_of(data, size));
    buf_free(&made);
    buf_free(&text);
    return 0;
}
