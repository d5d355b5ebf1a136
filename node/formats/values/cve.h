/* cve: the number of a vulnerability, such as CVE-2024-3400. Pure. */
#ifndef NODE_CVE_H
#define NODE_CVE_H

#include "node/base/texts.h"

#include <ctype.h>

#define CVE_BYTES_MAX 28

/* The number in capitals, in `room`; empty: the text is none. */
static inline struct bytes cve_read(uint8_t room[static CVE_BYTES_MAX], struct bytes text) {
    bool valid = bytes_begins_any_case(text, "cve-") && text.size >= 13 && text.size <= CVE_BYTES_MAX;
    for (size_t i = 4; valid && i < text.size; i++) valid = i == 8 ? text.data[i] == '-' : isdigit(text.data[i]) != 0;
    for (size_t i = 0; valid && i < text.size; i++) room[i] = (uint8_t)toupper(text.data[i]);
    return bytes_of(room, valid ? text.size : 0);
}

#endif
