/* The claims of a provider's token, and the file that maps its groups to roles. Signatures are tried by
   e2e/console/test_sign_on.py, whose tokens another library signs. */
#include "node/base/dir.h"
#include "node/sso/rules/id_token.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define NOW_MS 1800000000000ull
#define WHO    "\"iss\":\"https://login.agency.example/realms/agency\",\"sub\":\"7\",\"nonce\":\"n\","
#define TIMES  "\"iat\":1800000000,\"exp\":1800000300"
#define GOOD   WHO "\"aud\":\"comity\"," TIMES

static struct sso_file file;

static int example_read(void **state) {
    char message[YAML_TREE_ERROR_MAX];
    struct buf text = {0};
    (void)state;
    assert_int_equal(dir_read_path(&text, "deploy/examples/sso.yaml.example", SSO_FILE_BYTES_MAX), OK);
    if (sso_file_parse(&file, bytes_of_buf(&text), message) != OK) fail_msg("%s", message);
    buf_free(&text);
    return 0;
}

static const char *fault_of(struct id_token *out, const char *members) {
    char text[1024];
    snprintf(text, sizeof text, "{%s}", members);
    return id_token_claims(out, bytes_of_text(text), &(struct id_token_expected){&file, {0}, "n", NOW_MS - 5000, NOW_MS, {0}});
}

static void claims_are_checked(void **state) {
    static const struct {
        const char *members, *fault;
    } rows[] = {
        {GOOD, NULL},
        {WHO "\"aud\":[\"comity\"],\"iat\":1800000000.25,\"exp\":1799999900", NULL},
        {WHO "\"aud\":[\"other\",\"comity\"],\"azp\":\"comity\"," TIMES, NULL},
        {WHO "\"aud\":[\"comity\",\"other\"]," TIMES, "audience"},
        {WHO "\"aud\":[]," TIMES, "audience"},
        {WHO "\"aud\":{\"x\":\"comity\"}," TIMES, "audience"},
        {WHO "\"aud\":\"comity\\u0000\"," TIMES, "audience"},
        {WHO TIMES, "audience"},
        {GOOD ",\"azp\":\"other\"", "audience"},
        {GOOD ",\"aud\":\"comity\"", "JSON"},
        {GOOD ",\"nbf\":1800000200", "not valid yet"},
        {GOOD ",\"nbf\":\"soon\"", "nbf"},
        {WHO "\"aud\":\"comity\",\"iat\":1800000000,\"exp\":1799999880", "expired"},
        {WHO "\"aud\":\"comity\",\"iat\":1799999800,\"exp\":1800000300", "before this login"},
        {WHO "\"aud\":\"comity\",\"iat\":1800000200,\"exp\":1800000300", "not valid yet"},
        {WHO "\"aud\":\"comity\",\"iat\":1800000000,\"exp\":\"1800000300\"", "lacks"},
        {WHO "\"aud\":\"comity\",\"iat\":1800000000,\"exp\":1800000300.0e-9", "lacks"},
        {"\"iss\":\"https://login.agency.example/realms/agency\",\"nonce\":\"n\",\"aud\":\"comity\"," TIMES, "subject"},
    };
    struct id_token token;
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) {
        const char *fault = fault_of(&token, rows[i].members);
        if (rows[i].fault ? !fault || !strstr(fault, rows[i].fault) : fault != NULL)
            fail_msg("row %zu: %s", i, fault ? fault : "accepted");
    }
}

static void groups_and_factor(void **state) {
    static const struct {
        const char *members;
        size_t role;
        uint64_t factor_ms;
    } rows[] = {
        {GOOD ",\"groups\":[\"soc-desk\",\"soc-analysts\"],\"amr\":[\"pwd\"],\"auth_time\":1800000000", 0, 0},
        {GOOD ",\"groups\":\"soc-desk\",\"amr\":[\"mfa\"],\"auth_time\":1799999000", 1, NOW_MS - 1000000},
        {GOOD ",\"groups\":[\"soc\",[\"soc-desk\"]],\"acr\":\"mfa\"", SIZE_MAX, 1},
        {GOOD ",\"amr\":[\"mfa\"],\"auth_time\":1800000060", SIZE_MAX, NOW_MS},
        {GOOD ",\"amr\":[\"mfa\"],\"auth_time\":1900000000", SIZE_MAX, 1},
    };
    struct id_token token;
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) {
        assert_null(fault_of(&token, rows[i].members));
        assert_int_equal(token.role, rows[i].role);
        assert_int_equal(token.factor_ms, rows[i].factor_ms);
    }
}

static void the_cap_holds(void **state) {
    struct user user = {0}, other = {0};
    (void)state;
    sso_role_give(&user, &file, &(struct sso_role){.role = USER_OPERATOR, .label_max = TLP_AMBER_STRICT, .groups = "*"});
    assert_int_equal(user.role, USER_ANALYST);
    assert_int_equal(user.label_max, TLP_AMBER);
    assert_true(sso_file_allows(&file, &user));
    user.role = USER_OFFICER;
    assert_false(sso_file_allows(&file, &user));
    user_provided_make(&user, "https://a.example", "/b");
    user_provided_make(&other, "https://a.example/", "b");
    assert_true(user_is_provided(&user));
    assert_memory_not_equal(user.salt, other.salt, sizeof user.salt);
}

static void addresses(void **state) {
    static const char *const bad[] = {"http://a.example",     "javascript:alert(1)",          "https://",
                                      "https:///a",           "https://user@a.example/",      "https://a.example/#b",
                                      "https://a.example/ b", "https://a.example\\@b.example"};
    (void)state;
    assert_true(sso_address_good(bytes_of_text("https://a.example:8443/b@c?p=1")));
    for (size_t i = 0; i < countof(bad); i++) assert_false(sso_address_good(bytes_of_text(bad[i])));
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(claims_are_checked), cmocka_unit_test(groups_and_factor),
                                       cmocka_unit_test(the_cap_holds), cmocka_unit_test(addresses)};
    return cmocka_run_group_tests(tests, example_read, NULL);
}
