/* misp_query: the parameters of MISP's restSearch and of its sightings/add. A filter that is not understood is refused, because
   ignoring it would return too much. Pure. */
#ifndef NODE_MISP_QUERY_H
#define NODE_MISP_QUERY_H

#include "gossip/records/item.h"
#include "node/formats/json/jsontree.h"

#define MISP_QUERY_BYTES_MAX (1024 * 1024)
#define MISP_QUERY_TERMS_MAX 10000 /* the most search terms in all filters of one query together */
#define MISP_QUERY_WHY_BYTES 200

enum misp_query_kind { MISP_QUERY_ATTRIBUTES, MISP_QUERY_EVENTS, MISP_QUERY_SIGHTING };

/* The filters of a MISP search that compare texts, such as an attribute's value or id, with the search terms. */
enum misp_filter {
    MISP_FILTER_VALUE,
    MISP_FILTER_TYPE,
    MISP_FILTER_CATEGORY,
    MISP_FILTER_TAGS,
    MISP_FILTER_ATTRIBUTE, /* the id or UUID of the attribute, or the UUID of its event */
    MISP_FILTER_EVENT,     /* the id or UUID of the event */
    MISP_FILTER_EVENT_TAGS,
    MISP_FILTER_ORG,
    MISP_FILTER_INFO,
    MISP_FILTER_THREAT_LEVEL,
    MISP_FILTER_COUNT
};

enum misp_term_use { MISP_TERM_OR, MISP_TERM_AND, MISP_TERM_NOT };

struct misp_term {
    enum misp_filter filter;
    enum misp_term_use use;
    bool inside;   /* a network or *.name, in its normal form */
    bool wildcard; /* each % in the text stands for any characters */
    struct bytes text;
    size_t alike; /* how many of the terms right behind it match the same texts, in the same use */
};

/* Where the terms of one filter lie: from `first` those that are tried one by one, from `plain` to `end` those that are found by
   their text. */
struct misp_filter_terms {
    size_t first, plain, end;
    bool any_or;
};

/* Seconds since 1970; both ends are included. */
struct misp_period {
    uint64_t from_s, to_s;
};

/* Which states of a yes/no flag, such as to_ids or published, a search result may have. */
enum misp_accepts { MISP_ACCEPTS_NO = 1, MISP_ACCEPTS_YES = 2, MISP_ACCEPTS_BOTH = 3 };

/* A further bit beside enum misp_api_bits: write the content of attachments and samples. */
#define MISP_API_ATTACHMENTS 64

struct misp_query {
    enum misp_query_kind kind;
    struct misp_term *terms;
    size_t term_count, term_room;
    struct misp_filter_terms filters[MISP_FILTER_COUNT];
    struct misp_period attribute_time, event_time, event_date;
    enum misp_accepts to_ids, published, deleted;
    uint64_t page, limit; /* which page of the results is wanted, counted from 1, and the results per page; limit 0: all results */
    bool by_time;         /* the order is by timestamp, oldest first */
    /* What terms for values ask for the inside of: *.name, and networks, as a flag for IPv4 and IPv6 and each prefix length. */
    bool starred, prefixes[2][128];
    bool event_tags, warninglist, metadata, attachments;
    bool as_text;         /* the answer is a list of values, one a line */
    uint64_t fingerprint; /* a hash of a query with a limit, equal for queries that differ only in `page` */
    char why[MISP_QUERY_WHY_BYTES];
    struct jsontree tree; /* the parsed JSON parameters; owns the texts that the query points to */
};

/* Parses a MISP search: first the parameters from the URL (`address`), then those from the request's body, which take precedence.
   Each is a JSON object, or empty. Ages such as "14d" count back from `now_s`. Fails with ERR_SYNTAX or ERR_LIMIT, with the reason
   in out->why, or with ERR_MEMORY. Call misp_query_free in any case. */
enum err misp_query_read(struct misp_query *out, enum misp_query_kind kind, struct bytes address, struct bytes body,
                         uint64_t now_s);
void misp_query_free(struct misp_query *query);

struct json_out;
/* Writes the parameters in a path such as "value:evil.example/type:domain||hostname" as members of an open JSON object. A value may
   contain slashes. False: the path has a part that is no parameter. */
bool misp_query_path(struct json_out *json, struct bytes path) MUST_USE;

/* Orders the terms for the three functions below. misp_query_read calls it. */
void misp_query_sort(struct misp_query *query);
static inline bool misp_query_has(const struct misp_query *query, enum misp_filter filter) {
    return query->filters[filter].first < query->filters[filter].end;
}
/* True if an attribute or event with these texts (its values, say) passes this filter of the query. Case is ignored. A filter
   without search terms passes everything. */
bool misp_query_passes(const struct misp_query *query, enum misp_filter filter, const struct bytes *texts, size_t count);
/* Visits the texts by which a term of the query could ask for the inside of something that has this value. They are in `arena`.
   False: out of memory. */
bool misp_query_outers(const struct misp_query *query, struct observable value, struct arena *arena,
                       void (*visit)(void *, struct bytes), void *context) MUST_USE;
/* True if the query can match only values that it spells out in full, so that looking these up in the store's index finds all
   results. */
bool misp_query_indexed(const struct misp_query *query);

static inline bool misp_period_has(struct misp_period period, uint64_t time_s) {
    return period.from_s <= time_s && time_s <= period.to_s;
}
static inline bool misp_accepts(enum misp_accepts accepts, bool flag) {
    return (accepts & (flag ? MISP_ACCEPTS_YES : MISP_ACCEPTS_NO)) != 0;
}
/* Reads a time as a search does: seconds since 1970, an age such as 14d, or a date. */
bool misp_query_moment(uint64_t *out_s, struct bytes text, uint64_t now_s);
/* The start of the day in a text such as "2026-01-31"; 0: it is no date. */
uint64_t misp_day_s(struct bytes date);

#endif
