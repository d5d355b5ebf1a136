/* Fuzzes the log scanner with any bytes. It must not crash, must report only valid values, and must find a known domain name on a
   line that is appended to the input. */
#include "node/formats/values/logscan.h"

#include <stdlib.h>

#define NAME "held.example"

static void on_met(void *context, struct observable value) {
    (void)context;
    if (value.value.size == 0 || value.value.size > ITEM_VALUE_BYTES_MAX) abort();
}

static void on_found(void *context, struct bytes line, struct observable held, enum logscan_doubt doubt) {
    if (!observable_valid(held)) abort();
    if (doubt == LOGSCAN_SURE && bytes_equal_text(line, NAME)) *(bool *)context = true;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    static const char *const urls[] = {"http://a.b/c", "https://a.b:81/c?d=e", "https://[::1]/", "http://1.2.3.4/"};
    static const uint8_t all_ipv4[5] = {0}, all_ipv6[17] = {0};
    struct valueset set;
    bool found = false, held = valueset_init(&set, 1);
    held = held && valueset_add_with_search_key(&set, (struct observable){OBSERVABLE_DOMAIN, bytes_of_text(NAME)});
    held = held && valueset_add_with_search_key(&set, (struct observable){OBSERVABLE_IPV4, bytes_of(all_ipv4, sizeof all_ipv4)});
    held = held && valueset_add_with_search_key(&set, (struct observable){OBSERVABLE_IPV6, bytes_of(all_ipv6, sizeof all_ipv6)});
    for (size_t i = 0; i < countof(urls); i++)
        held = held && valueset_add_with_search_key(&set, (struct observable){OBSERVABLE_URL, bytes_of_text(urls[i])});
    if (!held) abort();
    struct logscan scan = {.set = &set, .found = on_found, .met = size % 2 ? on_met : NULL, .context = &found};
    logscan_lines(&scan, bytes_of(data, size));
    logscan_lines(&scan, bytes_of_text(NAME));
    if (!found) abort();
    logscan_free(&scan);
    valueset_free(&set);
    return 0;
}
