/* uncompared: the requests that test_comparison.c cannot make succeed, each with the test that does. */
#ifndef TESTS_UNCOMPARED_H
#define TESTS_UNCOMPARED_H

#include "node/engine/base/runtime/request.h"

/* True for requests that always fail there, because they need data that only the web or hook process creates. Every other request
   must succeed at least once, or the test would only compare refusals. */
bool refused_here(const struct request *request);

#endif
