/* The field tables (schemas) of the bodies in requests_dossiers.h. */
#include "node/apps/console/requests.h"

#include "gossip/codec/schema_table.h"

#define LIST_MS_MAX (1ull << 50) /* still fits when it is turned into microseconds */

SCHEMA_SHORT(ask_gather, 3, NULL, WORD("gather"), UINT(before), RECORDS(values, observable), BOOL(folded));
SCHEMA(told_gathered, UINT(before), BOOL(cut));
SCHEMA(ask_subjects, WORD("list"), STR(words), STR(class), UINT(hours), UINT(before), UINT(limit));
#define LIST_FIELDS                                                                                                                \
    STR(kind), STR(author), UINT(tlp, 0, TLP_RED), UINT(from_ms, 0, LIST_MS_MAX), UINT(to_ms, 0, LIST_MS_MAX), STR(words),         \
        STR(filter), STR(sort), BOOL(down), BOOL(authors), UINT(upto), STR(place), UINT(limit)
SCHEMA_OF(ask_sorted, ask_list, WORD("sorted"), LIST_FIELDS);
SCHEMA_OF(ask_listed, ask_list, WORD("objects"), LIST_FIELDS);
SCHEMA(ask_export, WORD("export"), UINTS(cursors), BOOL(whole));
SCHEMA(told_export, UINT(done), UINT(gone), UINT(withheld));
SCHEMA(ask_texts, WORD("values"), STRS(texts));
SCHEMA(ask_week, UINT(until_ms), UINT(weeks, 1, 53), UINT(before), BOOL(sightings), STR(figure), STR(agency));

SCHEMA_SHORT(ask_rows, 7, NULL, WORD("ledger"), UINT(before), STR(kind), STR(by), STR(partner), UINT(since_ms), UINT(until_ms),
             STR(value), STR(object));

SCHEMA(ask_ledger_part, UINT(end), UINT(since_ms), UINT(until_ms), UINT(next), UINT(rows));
SCHEMA(ask_known_value, WORD("value"), STR(text));
