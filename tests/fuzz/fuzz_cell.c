/* Fuzzes the parsers of table cells and search terms: dates, names of persons, values, enumerations and ranges. */
#include "node/formats/text/date.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/person.h"
#include "node/formats/values/pasted.h"
#include "node/formats/values/reading.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    const struct bytes text = bytes_of(data, size), head = bytes_of(data, size < 24 ? size : 24);
    struct arena arena = {0};
    struct reading reading;
    struct observable networks[READING_NETWORKS_MAX];
    struct person_wanted wanted;
    const char *reason = NULL;
    char folded[64];
    uint64_t time_ms;
    if (date_parse_until(&time_ms, text, date_order_of(text)) == DATE_GOOD) assert(time_ms > 0);
    fold(folded, sizeof folded, text, true);
    assert(strlen(folded) < sizeof folded);
    person_wanted_of(&wanted, head);
    if (person_mentioned(&wanted, text)) assert(person_excerpt(&wanted, text).size <= size);
    assert(reading_networks(networks, text, &arena, &reason) <= READING_NETWORKS_MAX);
    for (enum reading_purpose purpose = READING_PUBLISH; purpose <= READING_SEARCH; purpose++)
        if (reading_value(&reading, OBSERVABLE_TEXT, purpose, text, &arena, &reason) == OK) assert(reading.value.value.size > 0);
    struct reading several[4];
    struct pasted pasted = {0};
    size_t count = reading_several(several, 4, READING_PUBLISH, text, &arena);
    assert(count != 1 && count <= 4);
    assert(pasted_read(&pasted, text) == OK);
    count = 0;
    for (size_t i = 0; i < pasted.values.size; i++) count += pasted.values.data[i] == 0;
    assert(count == pasted.count || pasted.count == 0);
    buf_free(&pasted.values);
    arena_free(&arena);
    return 0;
}
