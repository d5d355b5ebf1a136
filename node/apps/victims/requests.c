/* The field tables of the bodies in requests_notify.h. */
#include "node/apps/victims/requests.h"

#include "gossip/codec/pack.h"
#include "gossip/codec/schema_table.h"
#include "node/formats/json/document.h"

SCHEMA(ask_notify_begin, WORD("begin"), STR(group), UINT(tlp, TLP_NONE, TLP_RED), BIN(marks), UINT(until_ms), STR(text),
       STR(source, 0, NOTIFY_SOURCE_BYTES_MAX), STR(own_source), BOOL(dry_run), BOOL(again));
SCHEMA(asked_finding, BIN(address), STR(name), STR(account), STR(country, 0, 2), STR(type), UINT(seen_ms), UINT(asn), UINT(port),
       STRS(cells));
SCHEMA(ask_notify_send, WORD("send"), RECORDS(rows, asked_finding));
SCHEMA(ask_notify_status, WORD("status"), STR(id), STR(from));
SCHEMA(finding_choice, STR(to), STR(about), STR(words), STR(type), UINT(state, FINDING_UNSAID, FINDING_NOT_OURS), UINT(since_ms),
       STRS(rows));
SCHEMA(ask_notify_rows, WORD("rows"), STR(id), STR(from), RECORD(choice, finding_choice), UINT(after),
       UINT(limit, 0, NOTIFY_PAGE_MAX));
SCHEMA(ask_notify_mark, WORD("mark"), STR(id), STR(from), RECORD(choice, finding_choice),
       UINT(state, FINDING_OPEN, FINDING_NOT_OURS));
SCHEMA(ask_notify_count, WORD("count"), STR(id), STR(from), RECORD(choice, finding_choice));
SCHEMA(ask_notify_flaw, WORD("flaw"), STR(cve, 0, 256));
SCHEMA(ask_notify_totals, WORD("totals"), STR(problem, 0, 256));
SCHEMA(ask_notify_tell, STR(verb), STR(group), STR(problem, 0, 256), UINT(tlp, TLP_NONE, TLP_RED));
SCHEMA(ask_notify_wave, WORD("wave"), STR(problem, 0, 256));
SCHEMA(ask_notify_hosts, WORD("hosts"), STR(problem, 0, 256), STR(constituent), STR(state), UINT(after, 0, UINT64_MAX >> 16),
       UINT(limit, 0, NOTIFY_PAGE_MAX));

enum err asked_finding_put(struct buf *out, const struct finding *row, struct buf *scratch) {
    buf_clear(scratch);
    for (size_t i = 0; i < row->column_count; i++) {
        pack_write_str(scratch, row->columns[i].name);
        pack_write_str(scratch, row->columns[i].value);
    }
    const struct asked_finding asked = {row->address,
                                        row->name,
                                        row->account,
                                        bytes_of_text(row->country),
                                        bytes_of_text(row->type->name),
                                        row->seen_ms,
                                        row->asn,
                                        row->port,
                                        {(uint32_t)(2 * row->column_count), bytes_of_buf(scratch)}};
    return scratch->failed ? ERR_MEMORY : asked_finding_write(out, &asked);
}

bool asked_finding_next(struct finding *out, struct finding_column columns[static FINDING_COLUMNS_MAX],
                        struct pack_reader *reader) {
    struct asked_finding asked;
    if (!schema_next(&asked, asked_finding_schema(), reader) || asked.cells.count > 2 * FINDING_COLUMNS_MAX) return false;
    *out = (struct finding){asked.address,
                            asked.name,
                            asked.account,
                            asked.seen_ms,
                            asked.asn,
                            asked.port,
                            "",
                            finding_type_named(asked.type),
                            columns,
                            asked.cells.count / 2};
    if (asked.country.size == 2) memcpy(out->country, asked.country.data, 2);
    struct pack_reader cells = pack_reader_of(asked.cells.values);
    for (size_t i = 0; i < out->column_count; i++) {
        columns[i].name = pack_read_str(&cells);
        columns[i].value = pack_read_str(&cells);
    }
    return finding_valid(out);
}

static void column_take(void *context, struct bytes column) {
    struct told_finding *told = context;
    if (told->row.column_count == FINDING_COLUMNS_MAX) return;
    told->columns[told->row.column_count++] =
        (struct finding_column){document_string(column, "name"), document_string(column, "value")};
}

void told_finding_read(struct told_finding *out, struct bytes row) {
    const struct bytes address = document_string(row, "address"), country = document_string(row, "country");
    const struct finding_type *type = finding_type_named(document_string(row, "type"));
    out->row = (struct finding){.name = document_string(row, "name"),
                                .account = document_string(row, "account"),
                                .seen_ms = document_number(row, "seen_ms"),
                                .asn = (uint32_t)document_number(row, "asn"),
                                .port = (uint16_t)document_number(row, "port"),
                                .type = type ? type : finding_type_undetermined(),
                                .columns = out->columns};
    finding_place(&out->row, out->address, address, country);
    document_each(row, "columns", column_take, out);
}

SCHEMA(ask_routes, STR(verb), STR(group), STR(member), BIN(entries), BIN(code));
SCHEMA(ask_routes_list, WORD("list"), STR(group), STR(member), STR(covering), UINT(from), UINT(limit, 0, ROUTES_PAGE_MAX));
SCHEMA(ask_routes_put, WORD("put"), STR(group), STR(member), BOOL(registry), BIN(entries));

SCHEMA(ask_constituents, WORD("list"), STR(name), STR(search), UINT(from), UINT(limit, 0, CONSTITUENTS_PAGE_MAX));
SCHEMA(ask_constituent, STR(verb), STR(name), STR(networks), STR(asns), STR(domains), STR(sector), STR(contact), STR(language));
SCHEMA(ask_constituents_put, WORD("put"), RECORDS(rows, ask_constituent), UINTS(joined));
SCHEMA(ask_constituents_load, STR(verb), UINT(removals), UINT(joins));
SCHEMA(ask_mail_done, WORD("mail done"), STR(ticket), BOOL(taken));
SCHEMA(ask_bulletin, STR(verb), STR(to, 0, 256), STR(text), UINT(tlp, TLP_NONE, TLP_RED), UINT(until_ms), BOOL(urgent),
       STR(corrects), STR(own_source));
SCHEMA(ask_bulletins, WORD("alerts"), STR(id), UINT(from));
SCHEMA(ask_portal_page, WORD("page"), STR(link), UINT(most, 0, PORTAL_TABLE_MAX));
SCHEMA(ask_portal_answer, WORD("answer"), STR(link), BOOL(disowns), UINTS(keys), BOOL(undoes));
