/* fixture_token: PKCS#11 tokens of SoftHSM in a folder of the test's own. */
#ifndef TESTS_FIXTURE_TOKEN_H
#define TESTS_FIXTURE_TOKEN_H

#define TOKEN_PIN "4711"

/* Creates an empty folder for tokens, and points SoftHSM at it. */
void fixture_tokens_open(void);
/* An initialised token of this label, with TOKEN_PIN. */
void fixture_token_make(const char *label);
/* Simulate removing all tokens, and plugging them in again. */
void fixture_tokens_pull(void);
void fixture_tokens_return(void);
void fixture_tokens_close(void);

#endif
