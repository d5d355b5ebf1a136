#include "node/apps/casework/engine/incidents/countries.h"

#include "node/base/fields.h"
#include "node/formats/text/country.h"
#include "node/formats/values/route_scope.h"

struct bytes countries_add(struct countries *set, struct bytes list) {
    while (list.size > 0)
        for (struct bytes part = fields_split(&list, ','); part.size > 0;) {
            const struct bytes word = fields_split(&part, ' ');
            char code[3] = "GR";
            const bool greece = bytes_equal_text(word, "EL"); /* as the EU writes it */
            if (word.size == 0) continue;
            if (!greece && (!route_country_read(code, word) || !country_of(code))) return word;
            set->seconds[code[0] - 'A'] |= 1u << (code[1] - 'A');
        }
    return (struct bytes){};
}

void countries_remove(struct countries *set, const struct countries *gone) {
    for (size_t i = 0; i < countof(set->seconds); i++) set->seconds[i] &= ~gone->seconds[i];
}

bool countries_any(const struct countries *set) { return memcmp(set, &(struct countries){}, sizeof *set) != 0; }

struct bytes countries_text(char room[static COUNTRIES_TEXT_BYTES], const struct countries *set) {
    size_t size = 0;
    for (size_t first = 0; first < countof(set->seconds); first++)
        for (size_t second = 0; set->seconds[first] >> second != 0; second++) {
            if (!(set->seconds[first] >> second & 1)) continue;
            if (size > 0) room[size++] = ',';
            room[size++] = (char)('A' + first);
            room[size++] = (char)('A' + second);
        }
    return bytes_of(room, size);
}
