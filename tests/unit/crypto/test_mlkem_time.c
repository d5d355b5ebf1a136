/* ML-KEM must run in constant time. The program runs itself under valgrind with the seed marked as undefined, so that valgrind
   reports every branch and address that depends on it. */
#include <valgrind/memcheck.h>

#define MLKEM_PUBLISHED(data, size) (void)VALGRIND_MAKE_MEM_DEFINED(data, size)
#include "crypto/mlkem.c" /* NOLINT(bugprone-suspicious-include): compiled here with our MLKEM_PUBLISHED */

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>
#include <cmocka.h>

/* Performs the operations on secrets: a node's use of its key, and an author's use of a ciphertext's randomness. */
static int secrets_used(bool planted) {
    static uint8_t seed[MLKEM_SEED_BYTES], random[32], public_key[MLKEM_PUBLIC_BYTES], ciphertext[MLKEM_CIPHERTEXT_BYTES],
        shared[32];
    mlkem_public_of_seed(public_key, seed);
    (void)VALGRIND_MAKE_MEM_UNDEFINED(random, sizeof random);
    if (mlkem_seal(ciphertext, shared, public_key, random) != OK) return 1;
    (void)VALGRIND_MAKE_MEM_DEFINED(ciphertext, sizeof ciphertext);
    (void)VALGRIND_MAKE_MEM_UNDEFINED(seed, sizeof seed);
    mlkem_open(shared, ciphertext, seed);
    return planted && shared[0] == 7 ? 2 : 0;
}

static int under_valgrind(const char *what) {
    char self[4096];
    int status = 0;
    ssize_t size = readlink("/proc/self/exe", self, sizeof self - 1);
    if (size < 0) return -1;
    self[size] = 0;
    pid_t pid = fork();
    if (pid == 0) {
        execlp("valgrind", "valgrind", "-q", "--error-exitcode=9", self, what, (char *)NULL);
        _exit(127);
    }
    return waitpid(pid, &status, 0) == pid && WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

static void test_time(void **state) {
    (void)state;
#ifdef __SANITIZE_ADDRESS__
    skip(); /* valgrind cannot run a sanitized program */
#endif
    assert_int_equal(under_valgrind("as it is"), 0);
    assert_int_equal(under_valgrind("with a branch"), 9); /* a planted secret-dependent branch is detected */
}

int main(int count, char **arguments) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_time)};
    if (count > 1) return secrets_used(strcmp(arguments[1], "with a branch") == 0);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
