#include "node/formats/affected/finding.h"

#include "node/base/hashtable.h"
#include "node/formats/values/observable.h"

const struct finding_type finding_types[] = {
    {"abusive-content", "spam"},
    {"abusive-content", "harmful-speech"},
    {"abusive-content", "violence"},
    {"malicious-code", "infected-system"},
    {"malicious-code", "c2-server"},
    {"malicious-code", "malware-distribution"},
    {"malicious-code", "malware-configuration"},
    {"information-gathering", "scanner"},
    {"information-gathering", "sniffing"},
    {"information-gathering", "social-engineering"},
    {"intrusion-attempts", "ids-alert"},
    {"intrusion-attempts", "brute-force"},
    {"intrusion-attempts", "exploit"},
    {"intrusions", "privileged-account-compromise"},
    {"intrusions", "unprivileged-account-compromise"},
    {"intrusions", "application-compromise"},
    {"intrusions", "system-compromise"},
    {"intrusions", "burglary"},
    {"availability", "dos"},
    {"availability", "ddos"},
    {"availability", "misconfiguration"},
    {"availability", "sabotage"},
    {"availability", "outage"},
    {"information-content-security", "unauthorised-information-access"},
    {"information-content-security", "unauthorised-information-modification"},
    {"information-content-security", "data-loss"},
    {"information-content-security", "data-leak"},
    {"fraud", "unauthorised-use-of-resources"},
    {"fraud", "copyright"},
    {"fraud", "masquerade"},
    {"fraud", "phishing"},
    {"vulnerable", "weak-crypto"},
    {"vulnerable", "ddos-amplifier"},
    {"vulnerable", "potentially-unwanted-accessible"},
    {"vulnerable", "information-disclosure"},
    {"vulnerable", "vulnerable-system"},
    {"other", "other"},
    {"other", "undetermined"},
    {"test", "test"},
    {NULL, NULL},
};

const struct finding_type *finding_type_named(struct bytes name) {
    if (bytes_equal_text(name, "unauthorized-use-of-resources")) name = bytes_of_text("unauthorised-use-of-resources");
    for (const struct finding_type *type = finding_types; type->name; type++)
        if (bytes_equal_text(name, type->name)) return type;
    return NULL;
}

const struct finding_type *finding_type_undetermined(void) { return finding_type_named(bytes_of_text("undetermined")); }

void finding_place(struct finding *row, uint8_t room[static ADDRESS_IPV6_BYTES], struct bytes address, struct bytes country) {
    if (country.size == 2) memcpy(row->country, country.data, 2);
    if (address_ipv4(room, address))
        row->address = bytes_of(room, ADDRESS_IPV4_BYTES);
    else if (address_ipv6(room, address))
        row->address = bytes_of(room, ADDRESS_IPV6_BYTES);
}

static bool is_letter(char letter) { return letter >= 'A' && letter <= 'Z'; }

bool finding_valid(const struct finding *row) {
    const enum observable_kind family = row->address.size == ADDRESS_IPV4_BYTES ? OBSERVABLE_IPV4 : OBSERVABLE_IPV6;
    size_t size = row->name.size + row->account.size;
    if (size + row->address.size == 0 || row->seen_ms == 0 || !row->type || row->column_count > FINDING_COLUMNS_MAX) return false;
    if (row->address.size > 0 && !observable_valid((struct observable){family, row->address})) return false;
    if (row->name.size > 0 && !observable_valid((struct observable){OBSERVABLE_DOMAIN, row->name})) return false;
    if (row->country[0] && !(is_letter(row->country[0]) && is_letter(row->country[1]))) return false;
    for (const struct finding_column *column = row->columns; column < row->columns + row->column_count; column++) {
        if (column->name.size == 0 || column->value.size == 0) return false;
        size += column->name.size + column->value.size;
    }
    return size <= FINDING_BYTES_MAX;
}

static void sized_put(struct buf *out, struct bytes text) {
    buf_put_u32(out, (uint32_t)text.size);
    buf_put(out, text);
}

void finding_essence(struct buf *out, const struct finding *row) {
    uint64_t columns = 0;
    for (const struct finding_column *column = row->columns; column < row->columns + row->column_count; column++) {
        const uint64_t hash = fnv_add(fnv_add(FNV_START + column->name.size, column->name), column->value);
        /* Without the mixing, two columns that swap their last letters could give the same sum. */
        columns += (hash ^ hash >> 29) * 0xbf58476d1ce4e5b9u;
    }
    sized_put(out, row->address);
    sized_put(out, row->name);
    sized_put(out, row->account);
    sized_put(out, bytes_of_text(row->country));
    sized_put(out, bytes_of_text(row->type->name));
    buf_put_u64(out, row->seen_ms);
    buf_put_u32(out, row->asn);
    buf_put_u16(out, row->port);
    buf_put_u64(out, columns);
}

struct bytes finding_cell(const struct finding *row, const char *name) {
    for (size_t i = 0; i < row->column_count; i++)
        if (bytes_equal_text(row->columns[i].name, name)) return row->columns[i].value;
    return bytes_of(NULL, 0);
}

struct bytes finding_own_name(const struct finding *row) {
    return bytes_equal(finding_cell(row, FINDING_REVERSE), row->name) ? bytes_of(NULL, 0) : row->name;
}

struct bytes finding_domain(const struct finding *row, uint8_t room[static FINDING_DOMAIN_BYTES]) {
    struct arena arena = {0};
    struct observable domain;
    struct bytes found = finding_own_name(row);
    const char *why;
    size_t at = row->account.size;
    while (at > 0 && row->account.data[at - 1] != '@') at--;
    if (at == 0) return found;
    const struct bytes written = bytes_of(row->account.data + at, row->account.size - at);
    if (observable_normalise(&domain, OBSERVABLE_DOMAIN, written, &arena, &why) == OK && domain.kind == OBSERVABLE_DOMAIN &&
        domain.value.size <= FINDING_DOMAIN_BYTES)
        found = bytes_of(memcpy(room, domain.value.data, domain.value.size), domain.value.size);
    arena_free(&arena);
    return found;
}
