/* quick_passphrase: linked into a special node, in which Argon2id has its lowest cost. The real cost is a second for each key
   file that is read or written. The real program cannot open key files that this program locked. */
#include <sodium.h>

/* The linker redirects calls of crypto_pwhash to the wrapper; __real_ is the original function (ld --wrap). */
int __real_crypto_pwhash(unsigned char *out, unsigned long long out_size, const char *passphrase, unsigned long long size,
                         const unsigned char *salt, unsigned long long passes, size_t memory, int algorithm);
int __wrap_crypto_pwhash(unsigned char *out, unsigned long long out_size, const char *passphrase, unsigned long long size,
                         const unsigned char *salt, unsigned long long passes, size_t memory, int algorithm);

int __wrap_crypto_pwhash(unsigned char *out, unsigned long long out_size, const char *passphrase, unsigned long long size,
                         const unsigned char *salt, unsigned long long passes, size_t memory, int algorithm) {
    (void)passes;
    (void)memory;
    return __real_crypto_pwhash(out, out_size, passphrase, size, salt, crypto_pwhash_OPSLIMIT_MIN, crypto_pwhash_MEMLIMIT_MIN,
                                algorithm);
}
