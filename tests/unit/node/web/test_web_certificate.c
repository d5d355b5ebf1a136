/* web_certificate: the server's certificate is short-lived, names the node, is renewed in time, and stays valid for clients that
   keep the first file. */
#include "node/web/web_certificate.h"

#include "crypto/units.h"

#include <gnutls/x509.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#define NOW_S (20000 * DAY_SECONDS)

static const struct web_names names = {.list = {"node.example", "192.0.2.7", "2001:db8::7"}, .count = 3};
static const struct web_names more = {.list = {"node.example", "new.example"}, .count = 2};

static gnutls_x509_crt_t *certificates(struct bytes pem, unsigned *count) {
    gnutls_datum_t datum = {(unsigned char *)(uintptr_t)pem.data, (unsigned)pem.size};
    gnutls_x509_crt_t *list = NULL;
    assert_true(gnutls_x509_crt_list_import2(&list, count, &datum, GNUTLS_X509_FMT_PEM, 0) >= 0);
    return list;
}

static void certificates_free(gnutls_x509_crt_t *list, unsigned count) {
    for (unsigned i = 0; i < count; i++) gnutls_x509_crt_deinit(list[i]);
    gnutls_free(list);
}

/* True if a client that trusts the `known` certificates accepts those that the server shows. */
static bool trusted(struct bytes shown, struct bytes known, const char *host) {
    unsigned count, known_count, verdict = 1;
    gnutls_x509_crt_t *chain = certificates(shown, &count), *authorities = certificates(known, &known_count);
    assert_int_equal(gnutls_x509_crt_list_verify(chain, (int)count, authorities, (int)known_count, NULL, 0,
                                                 GNUTLS_VERIFY_DISABLE_TIME_CHECKS, &verdict),
                     0);
    bool good = verdict == 0 && gnutls_x509_crt_check_hostname(chain[0], host) != 0;
    certificates_free(chain, count);
    certificates_free(authorities, known_count);
    return good;
}

static void days_of(struct bytes pem, uint64_t *from_s, uint64_t *until_s) {
    unsigned count;
    gnutls_x509_crt_t *list = certificates(pem, &count);
    *from_s = (uint64_t)gnutls_x509_crt_get_activation_time(list[0]);
    *until_s = (uint64_t)gnutls_x509_crt_get_expiration_time(list[0]);
    certificates_free(list, count);
}

static void renewed(void **state) {
    struct buf authority = {0}, key = {0}, first = {0}, second = {0}, again = {0}, other_key = {0}, other = {0};
    uint64_t from_s, until_s;
    (void)state;
    assert_int_equal(web_certificate_authority(&authority, &key, &names, NOW_S), OK);
    assert_int_equal(web_certificate_check(bytes_of_buf(&authority), &names, NOW_S, &again), WEB_CERTIFICATE_DUE);
    assert_true(bytes_equal(bytes_of_buf(&again), bytes_of_buf(&authority)));
    assert_int_equal(web_certificate_renew(&first, bytes_of_buf(&authority), bytes_of_buf(&key), &names, NOW_S), OK);
    days_of(bytes_of_buf(&first), &from_s, &until_s);
    assert_true(from_s <= NOW_S && until_s > NOW_S + 800 * DAY_SECONDS);
    assert_true(until_s - from_s <= 825 * DAY_SECONDS);
    for (size_t i = 0; i < names.count; i++) assert_true(trusted(bytes_of_buf(&first), bytes_of_buf(&authority), names.list[i]));

    buf_clear(&again);
    assert_int_equal(web_certificate_check(bytes_of_buf(&first), &names, NOW_S + 400 * DAY_SECONDS, &again), WEB_CERTIFICATE_GOOD);
    assert_int_equal(web_certificate_check(bytes_of_buf(&first), &names, NOW_S + 420 * DAY_SECONDS, &again), WEB_CERTIFICATE_DUE);
    assert_int_equal(web_certificate_renew(&second, bytes_of_buf(&again), bytes_of_buf(&key), &more, NOW_S + 420 * DAY_SECONDS),
                     OK);
    assert_true(trusted(bytes_of_buf(&second), bytes_of_buf(&first), "node.example")); /* a client that kept the first file */

    /* A later name is reported, and renews nothing. The server's key cannot issue. */
    assert_int_equal(web_certificate_check(bytes_of_buf(&first), &more, NOW_S, &again), WEB_CERTIFICATE_GOOD);
    assert_false(web_certificate_faults(bytes_of_buf(&first), &more).unlimited);
    assert_string_equal(web_certificate_faults(bytes_of_buf(&first), &more).lacking, "new.example");
    assert_int_equal(
        web_certificate_renew(&second, bytes_of_buf(&authority), web_certificate_server_key(bytes_of_buf(&key)), &names, NOW_S),
        ERR_FORMAT);

    /* A certificate issued near the end of its authority expires with the authority. */
    buf_clear(&second);
    assert_int_equal(
        web_certificate_renew(&second, bytes_of_buf(&authority), bytes_of_buf(&key), &names, NOW_S + 3600 * DAY_SECONDS), OK);
    days_of(bytes_of_buf(&second), &from_s, &until_s);
    assert_int_equal(until_s, NOW_S + 3650 * DAY_SECONDS);

    assert_int_equal(web_certificate_authority(&other, &other_key, &names, NOW_S), OK);
    assert_int_equal(web_certificate_renew(&second, bytes_of_buf(&authority), bytes_of_buf(&other_key), &names, NOW_S), ERR_FORMAT);
    assert_false(trusted(bytes_of_buf(&first), bytes_of_buf(&other), "node.example"));
    assert_int_equal(web_certificate_check(bytes_of_text("no certificate"), &names, NOW_S, &again), WEB_CERTIFICATE_FOREIGN);
    struct buf *all[] = {&authority, &key, &first, &second, &again, &other_key, &other};
    for (size_t i = 0; i < countof(all); i++) buf_free(all[i]);
}

/* An authority with this key as earlier releases made it: for any site. */
static void unlimited_make(struct buf *out, struct bytes key) {
    gnutls_datum_t pem = {(unsigned char *)(uintptr_t)key.data, (unsigned)key.size};
    gnutls_x509_privkey_t secret;
    gnutls_x509_crt_t crt;
    assert_int_equal(gnutls_x509_privkey_init(&secret) | gnutls_x509_crt_init(&crt), 0);
    assert_int_equal(gnutls_x509_privkey_import(secret, &pem, GNUTLS_X509_FMT_PEM), 0);
    assert_int_equal(gnutls_x509_crt_set_version(crt, 3) | gnutls_x509_crt_set_serial(crt, "\1", 1) |
                         gnutls_x509_crt_set_key(crt, secret) | gnutls_x509_crt_set_dn(crt, "CN=Comity", NULL) |
                         gnutls_x509_crt_set_basic_constraints(crt, 1, 0) | gnutls_x509_crt_set_activation_time(crt, NOW_S) |
                         gnutls_x509_crt_set_expiration_time(crt, NOW_S + 3650 * DAY_SECONDS),
                     0);
    assert_int_equal(gnutls_x509_crt_sign2(crt, crt, secret, GNUTLS_DIG_SHA256, 0), 0);
    assert_int_equal(gnutls_x509_crt_export2(crt, GNUTLS_X509_FMT_PEM, &pem), 0);
    buf_put_raw(out, pem.data, pem.size);
    gnutls_free(pem.data);
    gnutls_x509_crt_deinit(crt);
    gnutls_x509_privkey_deinit(secret);
}

/* An earlier release's authority is reported, and goes on renewing. A limited one with the same key is no issuer for other
   sites. */
static void limited(void **state) {
    struct buf authority = {0}, keys = {0}, earlier = {0}, first = {0}, second = {0}, again = {0};
    (void)state;
    assert_int_equal(web_certificate_authority(&authority, &keys, &names, NOW_S), OK);
    const size_t skipped = web_certificate_server_key(bytes_of_buf(&keys)).size;
    const struct bytes key = bytes_of(keys.data + skipped, keys.size - skipped);
    unlimited_make(&earlier, key);
    assert_int_equal(web_certificate_renew(&first, bytes_of_buf(&earlier), key, &names, NOW_S), OK);
    assert_true(web_certificate_faults(bytes_of_buf(&first), &names).unlimited);
    assert_int_equal(web_certificate_check(bytes_of_buf(&first), &more, NOW_S, &again), WEB_CERTIFICATE_DUE);
    assert_int_equal(web_certificate_renew(&second, bytes_of_buf(&again), key, &more, NOW_S), OK);
    assert_true(trusted(bytes_of_buf(&second), bytes_of_buf(&earlier), "new.example"));
    assert_true(trusted(bytes_of(first.data, first.size - earlier.size), bytes_of_buf(&authority), "node.example"));
    assert_false(trusted(bytes_of(second.data, second.size - earlier.size), bytes_of_buf(&authority), "new.example"));
    struct buf *all[] = {&authority, &keys, &earlier, &first, &second, &again};
    for (size_t i = 0; i < countof(all); i++) buf_free(all[i]);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(renewed), cmocka_unit_test(limited)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
