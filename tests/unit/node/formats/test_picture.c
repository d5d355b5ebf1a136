/* Only JPEG and PNG count as pictures, and their size comes from the header that a decoder would use. */
#include "node/formats/picture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define ROW(text, type, pixels)                                                                                                    \
    { text, sizeof(text) - 1, type, pixels }
#define PNG   "\x89PNG\r\n\x1a\n"
#define FRAME "\xff\xc2\0\x0b\x08\0\x1e\0\x14"

static const struct {
    const char *content;
    size_t size;
    const char *type;
    uint64_t pixels;
} rows[] = {
    ROW(PNG "\0\0\0\rIHDR\0\0\0\x14\0\0\0\x1e", "image/png", 600),
    ROW(PNG "\0\0\0\rIHDR\0\x01\0\0\0\x01\0\0", "image/png", 1ull << 32),
    ROW(PNG "\0\0\0\rtEXt\0\0\0\x14\0\0\0\x1e", "image/png", 0),
    ROW("\xff\xd8" FRAME, "image/jpeg", 600),
    /* a thumbnail within the metadata, a Huffman table and fill bytes come first */
    ROW("\xff\xd8\xff\xe1\0\x0b\xff\xc0\0\x0b\x08\0\x01\0\x01\xff\xc4\0\x02\xff\xff" FRAME, "image/jpeg", 600),
    ROW("\xff\xd8\xff\xd0\0\x02" FRAME, "image/jpeg", 0),
    ROW("\xff\xd8\xff\xe1\0\0" FRAME, "image/jpeg", 0),
    ROW("<svg xmlns='http://www.w3.org/2000/svg'/>", "", 0),
    ROW("%PDF-1.7", "", 0),
};

static void test_types_and_sizes(void **state) {
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) {
        const char *type = picture_type(bytes_of(rows[i].content, rows[i].size));
        assert_string_equal(type ? type : "", rows[i].type);
        assert_int_equal(picture_pixels(bytes_of(rows[i].content, rows[i].size)), rows[i].pixels);
        for (size_t cut = 0; cut < rows[i].size; cut++) assert_int_equal(picture_pixels(bytes_of(rows[i].content, cut)), 0);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_types_and_sizes)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
