#include "node/control/requests_fetcher.h"

#include "gossip/codec/schema_table.h"

SCHEMA(fetcher_wish, CHARS(url), UINT(kind, 0, FETCHER_TAXII), UINT(tlp, TLP_CLEAR, TLP_RED),
       UINT(every_ms, 1000, FETCHER_EVERY_MS_MAX), UINT(timeout_ms, 1000, FETCHER_TIMEOUT_MS_MAX),
       UINT(bytes_max, 1, FETCHER_SIZE_MAX), CHARS(credentials), CHARS(authorities), CHARS(proxy),
       STRS(words, 0, FETCHER_PATH_BYTES - 1));
SCHEMA(fetcher_seen, CHARS(etag), CHARS(modified), FIXED(digest));
SCHEMA(ask_fetch_add, WORD("add"), STR(name), STR(to, 0, FETCHER_TEXT_BYTES - 1), RECORD(wish, fetcher_wish), BOOL(replace));
SCHEMA(ask_fetch_now, WORD("now"), STR(name), BOOL(certain));
SCHEMA(fetcher_job, UINT(log_level), CHARS(dir), CHARS(name), CHARS(to), FIXED(ticket), FIXED(key), RECORD(wish, fetcher_wish),
       RECORD(seen, fetcher_seen), BOOL(certain));
SCHEMA(ask_fetch_done, WORD("done"), CHARS(error), UINT(wait_ms), RECORD(seen, fetcher_seen), BOOL(read), BOOL(published),
       UINT(objects), UINT(refused), CHARS(refusal));
