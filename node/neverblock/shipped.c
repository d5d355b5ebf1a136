#include "node/neverblock/shipped.h"

#include "crypto/units.h"
#include "node/base/texts.h"
#include "node/neverblock/textlist.h"

#include <stdio.h>
#include <string.h>

static const uint8_t shipped_well_known_text[] = {
#embed "node/neverblock/well-known.txt" suffix(, 0)
};
static const uint8_t shipped_popular_text[] = {
#embed "node/neverblock/popular-names.txt" suffix(, 0)
};
static const char shipped_services_text[] = {
#embed "node/neverblock/shared-services.txt" suffix(, 0)
};

struct bytes shipped_popular(void) {
    return bytes_of(shipped_popular_text, sizeof shipped_popular_text - 1);
}

struct bytes shipped_well_known(void) {
    return bytes_of(shipped_well_known_text, sizeof shipped_well_known_text - 1);
}

bool shipped_has(const char *name) {
    char line[LISTS_NAME_BYTES_MAX + 16];
    snprintf(line, sizeof line, "\n# list: %s\n", name);
    return strstr((const char *)shipped_well_known_text, line) || strstr((const char *)shipped_popular_text, line);
}

bool shipped_service(struct bytes name) {
    char line[DOMAIN_BYTES_MAX + sizeof "\n\n"];
    if (bytes_begins(name, "www.")) name = bytes_of(name.data + 4, name.size - 4);
    if (name.size == 0 || name.size > DOMAIN_BYTES_MAX) return false;
    snprintf(line, sizeof line, "\n%.*s\n", (int)name.size, (const char *)name.data);
    return strstr(shipped_services_text, line) != NULL;
}

void shipped_write(struct lists_writer *writer, bool popular) {
    const struct textlist_options options = {.file = "well-known.txt", .list = "well-known"};
    struct textlist_result result;
    if (popular) textlist_write(writer, shipped_popular(), &options, &result);
    textlist_write(writer, shipped_well_known(), &options, &result);
}
