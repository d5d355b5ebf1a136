/* percent: a whole number from 0 to 100, such as a confidence, however a program prints it: 80, 80.0, 8e1. Pure. */
#ifndef NODE_PERCENT_H
#define NODE_PERCENT_H

#include "crypto/bytes.h"

bool percent_read(unsigned *out, struct bytes text) MUST_USE;

#endif
