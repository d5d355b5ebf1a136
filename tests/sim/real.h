/* real: whether this program was linked with real signatures. */
#ifndef TESTS_SIM_REAL_H
#define TESTS_SIM_REAL_H

#include <stdint.h>

extern const bool sim_real_signatures;
extern uint64_t sim_signatures_checked; /* calls of verify_signature so far; only with real signatures */

#endif
