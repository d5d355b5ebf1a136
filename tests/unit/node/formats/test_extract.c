/* Extracting values from reports: which words are values, whether they were defanged, and the sentence shown with each. */
#include "gossip/codec/pack.h"
#include "node/formats/values/extract.h"
#include "node/formats/values/observable.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static void on_found(void *context, struct observable value, bool defanged, struct bytes sentence) {
    struct buf *out = context;
    assert_true(sentence.size <= EXTRACT_SENTENCE_BYTES);
    buf_put_text(out, defanged ? "!" : "");
    observable_text(out, value);
    buf_put_text(out, "{");
    buf_put(out, sentence);
    buf_put_text(out, "}");
}

static void expect(const char *text, const char *wanted) {
    struct buf out = {0};
    assert_int_equal(extract_text(bytes_of_text(text), on_found, &out), OK);
    buf_put_u8(&out, 0);
    if (strcmp((const char *)out.data, wanted) != 0) fail_msg("%s\n  found:  %s\n  wanted: %s", text, out.data, wanted);
    buf_free(&out);
}

static void test_text(void **state) {
    (void)state;
    expect("One. It uses evil[.]example, daily. Three.", "!evil.example{It uses evil[.]example, daily.}");
    expect("(bad.com) and bad[.]com again", "bad.com{(bad.com) and bad[.]com again}");
    expect("- a-site[.]com\n- b-site[.]com; c-site[.]com\n",
           "!a-site.com{a-site[.]com}!b-site.com{b-site[.]com; c-site[.]com}!c-site.com{b-site[.]com; "
           "c-site[.]com}");
    expect("one\n  line[.]com\nwraps", "!line.com{one line[.]com wraps}");
    expect("\u201cquoted[.]com\u201d \u2014 said", "!quoted.com{\u201cquoted[.]com\u201d \u2014 said}");
    expect("md5:0cc175b9c0f1b6a831c399e269772661", "0cc175b9c0f1b6a831c399e269772661{md5:0cc175b9c0f1b6a831c399e269772661}");
    expect("e.g. this, i.e. that. No value: readme.txt, 12:30, 3.14, v1.2, ... and C:\\x\\y.dll", "");
    expect("a [dot] spaced [dot] com", "!a.spaced.com{a [dot] spaced [dot] com}");
    expect("write to box(at)mail(dot)com", "!box@mail.com{write to box(at)mail(dot)com}");
    expect("box (at) mail (dot) org", "!box@mail.org{box (at) mail (dot) org}");
    expect("look (at) this, bad[.]com (at) noon", "!bad.com{look (at) this, bad[.]com (at) noon}");
    expect("2001[:]db8[::]77 meow://bad[.]com/x",
           "!2001:db8::77{2001[:]db8[::]77 meow://bad[.]com/x}!http://bad.com/x{2001[:]db8[::]77 meow://bad[.]com/x}");
    expect("", "");
}

/* An endless sentence is cut near its value, at a character boundary. */
static void test_long(void **state) {
    (void)state;
    struct buf text = {0}, out = {0};
    for (int i = 0; i < 500; i++) buf_put_text(&text, "\u00e4\u00e4\u00e4 ");
    buf_put_text(&text, "here[.]com ");
    for (int i = 0; i < 500; i++) buf_put_text(&text, "\u20ac\u20ac ");
    assert_int_equal(extract_text(bytes_of_buf(&text), on_found, &out), OK);
    buf_put_u8(&out, 0);
    assert_non_null(strstr((const char *)out.data, "\u00e4 here[.]com \u20ac"));
    assert_true(pack_utf8_valid(bytes_of(out.data, out.size - 1)));
    buf_free(&text);
    buf_free(&out);
}

static void test_html(void **state) {
    (void)state;
    struct buf out = {0};
    const char *page = "<!DOCTYPE html><html><head><title>x</title></head><body><script>a<b</script><p>evil<b>[.]</b>com&#46; "
                       "&lt;x&gt;</p><!-- <p> -->end<br"
                       "/>&unknown; & <unclosed";
    assert_int_equal(extract_html(&out, bytes_of_text(page)), OK);
    buf_put_u8(&out, 0);
    assert_non_null(strstr((const char *)out.data, "evil[.]com. <x>\nend\n&unknown; & "));
    assert_null(strstr((const char *)out.data, "a<b"));
    buf_free(&out);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_text), cmocka_unit_test(test_long), cmocka_unit_test(test_html)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
