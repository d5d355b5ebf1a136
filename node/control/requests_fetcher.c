#include "node/control/requests_fetcher.h"

#include "gossip/codec/schema_table.h"

#include <stdio.h>

SCHEMA_SHORT(fetcher_wish, 10, NULL, CHARS(url), UINT(kind, 0, FETCHER_CSAF_FOLDER), UINT(tlp, TLP_CLEAR, TLP_RED),
             UINT(every_ms, 1000, FETCHER_EVERY_MS_MAX), UINT(timeout_ms, 1000, FETCHER_TIMEOUT_MS_MAX),
             UINT(bytes_max, 1, FETCHER_SIZE_MAX), CHARS(credentials), CHARS(authorities), CHARS(proxy),
             STRS(words, 0, FETCHER_PATH_BYTES - 1), CHARS(certificate), CHARS(key), CHARS(hosts), UINT(age_max_ms),
             UINT(valid_for_ms), STRS(tags, 1, 255), STRS(organisations, 1, 255));
SCHEMA_SHORT(fetcher_seen, 3, NULL, CHARS(etag), CHARS(modified), FIXED(digest), UINT(dated_ms), UINT(size), BOOL(line_end));
SCHEMA(fetcher_remark, UINT(kind, 0, FETCHER_REFUSAL), UINT(count), CHARS(text));
SCHEMA(fetcher_remarks, RECORD_ROWS(list, count, fetcher_remark));
SCHEMA(ask_fetch_add, WORD("add"), STR(name), STR(to, 0, FETCHER_TEXT_BYTES - 1), RECORD(wish, fetcher_wish), BOOL(replace));
SCHEMA(ask_fetch_now, WORD("now"), STR(name), BOOL(certain));
SCHEMA(fetcher_job, UINT(log_level), CHARS(dir), CHARS(name), CHARS(to), FIXED(ticket), FIXED(key), RECORD(wish, fetcher_wish),
       RECORD(seen, fetcher_seen), BOOL(certain), BOOL(afresh), BOOL(keeps));
SCHEMA(ask_fetch_done, WORD("done"), CHARS(error), UINT(wait_ms), RECORD(seen, fetcher_seen), BOOL(read), BOOL(published),
       UINT(objects), UINT(refused), CHARS(refusal), UINT(ended), BOOL(same), BOOL(resumes), RECORD(downloading, fetcher_remarks),
       RECORD(reading, fetcher_remarks), BIN(layout));

void fetcher_remarks_add(struct fetcher_remarks *remarks, unsigned kind, uint64_t count, struct bytes text) {
    struct fetcher_remark remark = {.kind = kind, .count = count};
    size_t at = 0;
    if (kind == FETCHER_LEFT_OUT && count == 0) return;
    log_escape(remark.text, sizeof remark.text, text);
    if (remarks->count >= FETCHER_REMARKS_MAX - 1) {
        if (kind != FETCHER_LEFT_OUT) return;
        snprintf(remark.text, sizeof remark.text, "several other reasons");
    }
    while (at < remarks->count && strcmp(remarks->list[at].text, remark.text) != 0) at++;
    if (at < remarks->count)
        remarks->list[at].count += count;
    else if (at < FETCHER_REMARKS_MAX)
        remarks->list[remarks->count++] = remark;
}
