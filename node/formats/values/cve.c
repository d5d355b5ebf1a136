#include "node/formats/values/cve.h"

#include <ctype.h>

/* Takes the number at the start off the text. Typeset reports have the hyphens and dashes U+2010 to U+2013 in it. */
static struct bytes number_take(uint8_t room[static CVE_BYTES_MAX], struct bytes *text) {
    size_t at = 0, size = 0;
    for (; at < text->size && size < CVE_BYTES_MAX; size++) {
        const uint8_t *next = text->data + at;
        const bool dash = text->size - at > 2 && next[0] == 0xe2 && next[1] == 0x80 && next[2] >= 0x90 && next[2] <= 0x93;
        const uint8_t sign = dash ? '-' : (uint8_t)toupper(*next);
        if (size < 4 ? sign != (uint8_t) "CVE-"[size] : size == 8 ? sign != '-' : !isdigit(sign)) break;
        room[size] = sign;
        at += dash ? 3 : 1;
    }
    const size_t behind = at + (at < text->size && text->data[at] == '.');
    const bool goes_on = behind < text->size && (behind > at ? islower(text->data[behind]) : isalnum(text->data[at]));
    if (size < strlen("CVE-1999-0001") || goes_on) return bytes_of(room, 0);
    *text = bytes_of(text->data + at, text->size - at);
    return bytes_of(room, size);
}

struct bytes cve_read(uint8_t room[static CVE_BYTES_MAX], struct bytes text) {
    const struct bytes number = number_take(room, &text);
    return bytes_of(room, text.size == 0 ? number.size : 0);
}

struct bytes cve_next(uint8_t room[static CVE_BYTES_MAX], struct bytes *rest) {
    for (bool within = false; rest->size > 0; *rest = bytes_of(rest->data + 1, rest->size - 1)) {
        if (!within && (rest->data[0] | 0x20) == 'c') {
            const struct bytes number = number_take(room, rest);
            if (number.size > 0) return number;
        }
        within = isalnum(rest->data[0]);
    }
    return bytes_of(room, 0);
}

bool cve_only(struct bytes text) {
    uint8_t room[CVE_BYTES_MAX];
    while (number_take(room, &text).size > 0)
        if ((text = bytes_trimmed_of(text, " ,;|\t\r\n")).size == 0) return true;
    return false;
}

bool cve_heading(struct bytes text) {
    if (!bytes_begins_any_case(text, "cve")) return false;
    const struct bytes rest = bytes_trimmed_of(bytes_of(text.data + 3, text.size - 3), " _-:");
    return rest.size == 0 || bytes_same_any_case(rest, "s") || bytes_same_any_case(rest, "id");
}
