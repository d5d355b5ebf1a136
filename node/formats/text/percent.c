#include "node/formats/text/percent.h"

#include <stdlib.h>

bool percent_read(unsigned *out, struct bytes text) {
    char number[32], *end;
    if (text.size == 0 || text.size >= sizeof number || text.data[0] < '0' || text.data[0] > '9') return false;
    memcpy(number, text.data, text.size);
    number[text.size] = 0;
    const double value = strtod(number, &end);
    if (strspn(number, "0123456789.eE+-") != text.size || *end != 0 || value > 100 || value != (unsigned)value) return false;
    *out = (unsigned)value;
    return true;
}
