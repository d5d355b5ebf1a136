#include "node/formats/affected/finding_parties.h"

static void owner_add(struct finding_parties *out, const struct route_table *table, struct bytes name) {
    const struct route_answer answer = route_table_at(table, &(struct route_scope){.kind = ROUTE_DOMAIN, .name = name});
    size_t at = 0;
    out->tied |= answer.rival != NULL;
    if (!answer.entry || answer.rival) return;
    while (at < out->count && out->members[at] != answer.entry->member) at++;
    if (at == out->count) out->members[out->count++] = answer.entry->member;
}

static void holders_add(struct finding_parties *out, const struct route_table *table, const struct finding *row) {
    const struct route_host host = {row->address, row->asn, finding_own_name(row), bytes_of_text(row->country)};
    const struct route_answer answer = route_table_members(table, &host, out->members, &out->count);
    const enum route_kind kind = answer.entry ? answer.entry->scope.kind : ROUTE_COUNTRY;
    const bool by_number = row->asn == 0 && finding_cell(row, FINDING_UNREAD_ASN).size > 0 &&
                           (((kind > ROUTE_AS || answer.delegated) && route_table_has(table, ROUTE_AS)) ||
                            (kind == ROUTE_COUNTRY && table->registry && route_table_has(table->registry, ROUTE_AS)));
    const bool by_name =
        host.domain.size == 0 && finding_cell(row, FINDING_UNREAD_NAME).size > 0 && route_table_has(table, ROUTE_DOMAIN);
    out->tied = answer.rival != NULL;
    out->unread = by_number || by_name;
    if (!answer.entry || answer.rival || by_number || (by_name && (kind == ROUTE_COUNTRY || answer.delegated))) out->count = 0;
}

void finding_parties_find(struct finding_parties *out, const struct route_table *table, const struct finding *row) {
    uint8_t room[FINDING_DOMAIN_BYTES];
    *out = (struct finding_parties){.members = out->members};
    if (row->account.size == 0)
        holders_add(out, table, row);
    else
        owner_add(out, table, finding_domain(row, room));
    owner_add(out, table, finding_own_name(row));
}
