#include "node/apps/casework/engine/export/stray_numbers.h"

#include "node/base/hashtable.h"
#include "node/formats/stix/particulars.h"
#include "node/formats/text/identifier_scan.h"
#include "node/formats/values/valuescan.h"

#include <ctype.h>
#include <string.h>

/* Digits of a telephone number without its country. A date has eight. */
#define NATIONAL_DIGITS_MIN 9
#define NATIONAL_DIGITS_MAX 11 /* unless it begins with a 0 */

void stray_numbers_free(struct stray_numbers *numbers) { multimap_free(&numbers->explained); }

/* People write a telephone number with its country or without. */
static uint64_t identifier_hash(const struct identifier *identifier) {
    char room[IDENTIFIER_TERM_BYTES];
    return hashtable_hash((identifier->kind == IDENTIFIER_PHONE ? identifier_national_term : identifier_term)(identifier, room));
}

static uint64_t address_hash(struct bytes address) {
    uint8_t lower[ITEM_VALUE_BYTES_MAX];
    const size_t size = address.size < sizeof lower ? address.size : sizeof lower;
    for (size_t i = 0; i < size; i++) lower[i] = (uint8_t)tolower(address.data[i]);
    return hashtable_hash(bytes_of(lower, size));
}

static bool is_explained(const struct stray_numbers *numbers, uint64_t hash) {
    return multimap_next(&numbers->explained, hash, &(uint32_t){0}, &(uint64_t){0});
}

static void particular_explain(void *context, const struct particular *particular) {
    struct stray_numbers *numbers = context;
    const bool address = particular->kind == PARTICULAR_OBSERVABLE && particular->observable.kind == OBSERVABLE_EMAIL;
    if (!address && particular->kind != PARTICULAR_IDENTIFIER) return;
    const uint64_t hash = address ? address_hash(particular->observable.value) : identifier_hash(&particular->identifier);
    if (!is_explained(numbers, hash)) numbers->failed |= !multimap_add(&numbers->explained, hash, 0);
}

void stray_numbers_explain(struct stray_numbers *numbers, const struct item *item) {
    numbers->failed |= !particulars_of_item(item, particular_explain, numbers);
}

bool stray_numbers_any(const struct item *item) {
    struct stray_numbers own = {0};
    stray_numbers_explain(&own, item);
    const bool any = own.failed || own.explained.count > 0;
    stray_numbers_free(&own);
    return any;
}

/* --- finding --- */

struct finding {
    const struct stray_numbers *numbers;
    const uint8_t *explained_end; /* "0044 0532" within an explained IBAN is no telephone number */
    struct bytes stray;
};

/* Any seven digits can be read as a telephone number: also a date, an amount or an IP address. */
static bool is_number(const struct identifier_found *found) {
    const char *digits = found->identifier.value;
    if (found->guessed || !identifier_national(&found->identifier)) return !found->guessed;
    if (strlen(digits) < NATIONAL_DIGITS_MIN) return false;
    return digits[0] == '0' || (strlen(digits) <= NATIONAL_DIGITS_MAX && !memchr(found->text.data, '.', found->text.size));
}

/* The scan gives each reading of a run of digits: by its beginning, and the shortest first. An explained one is enough. */
static void identifier_look(void *context, const struct identifier_found *found) {
    struct finding *finding = context;
    if (finding->stray.size > 0 ? finding->stray.data != found->text.data : found->text.data < finding->explained_end) return;
    if (is_explained(finding->numbers, identifier_hash(&found->identifier)))
        *finding = (struct finding){finding->numbers, .explained_end = found->text.data + found->text.size};
    else if (is_number(found))
        finding->stray = found->text;
}

static void address_look(void *context, const struct valuescan_token *token) {
    struct finding *finding = context;
    if (finding->stray.size == 0 && token->kind == VALUESCAN_EMAIL && !is_explained(finding->numbers, address_hash(token->text)))
        finding->stray = token->text;
}

struct bytes stray_numbers_find(const struct stray_numbers *numbers, struct bytes text) {
    struct finding finding = {numbers, .explained_end = text.data};
    if (text.size > 0) identifier_scan(text, IDENTIFIERS_EVIDENT, identifier_look, &finding);
    if (text.size > 0 && finding.stray.size == 0) valuescan_text(text, address_look, &finding);
    return finding.stray;
}
