#include "node/formats/table/hostsfile.h"

#include "node/base/fields.h"
#include "node/formats/values/address.h"

#include <ctype.h>

bool hostsfile_nowhere(struct bytes word) {
    static const char *const nowhere[] = {"0.0.0.0",     "127.0.0.1", "::",      "::1",     "255.255.255.255",
                                          "fe80::1%lo0", "ff02::1",   "ff02::2", "ff00::0", "fe00::0"};
    for (size_t i = 0; i < countof(nowhere); i++)
        if (bytes_equal_text(word, nowhere[i])) return true;
    return false;
}

bool hostsfile_own_name(struct bytes word) {
    return !memchr(word.data, '.', word.size) || bytes_equal_text(word, "localhost.localdomain") || hostsfile_nowhere(word);
}

bool hostsfile_address(struct bytes word) {
    uint8_t address[ADDRESS_IPV6_BYTES];
    if (word.size == 0 || memchr(word.data, '/', word.size)) return false;
    return address_ipv4(address, word) || address_ipv6(address, word);
}

static struct bytes word_take(struct bytes *line) {
    size_t at = 0;
    while (at < line->size && line->data[at] <= ' ') at++;
    struct bytes word = bytes_of(line->data + at, 0);
    while (at + word.size < line->size && word.data[word.size] > ' ') word.size++;
    *line = bytes_of(word.data + word.size, line->size - at - word.size);
    return word.size > 0 && word.data[0] == '#' ? bytes_of(NULL, 0) : word;
}

static bool is_name(struct bytes word) {
    for (size_t i = 0; i < word.size; i++)
        if (!isalnum(word.data[i]) && word.data[i] != '.' && word.data[i] != '-' && word.data[i] != '_') return false;
    return word.size > 0 && isalpha(word.data[word.size - 1]);
}

bool hostsfile_likely(struct bytes head) {
    struct bytes recent[2] = {{0}}; /* a file may lead each name to an IPv4 and to an IPv6 address */
    size_t leading = 0, addresses = 0, others = 0;
    bool nowhere = false;
    while (head.size > 0) {
        struct bytes line = fields_split(&head, '\n');
        if (line.size == 0) continue;
        const struct bytes address = word_take(&line), name = word_take(&line);
        if (address.size == 0) continue;
        const bool pair = is_name(name) && (hostsfile_nowhere(address) || hostsfile_address(address));
        nowhere = nowhere || (pair && hostsfile_nowhere(address));
        if (pair && hostsfile_nowhere(address) && hostsfile_own_name(name)) continue;
        if (!pair || hostsfile_own_name(name)) {
            others++;
            continue;
        }
        leading++;
        if (bytes_equal(address, recent[0]) || bytes_equal(address, recent[1])) continue;
        recent[addresses++ % 2] = address;
    }
    return leading > others && (nowhere || 2 * addresses <= leading);
}
