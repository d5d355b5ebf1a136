/* finding_filter: a client's choice of rows (struct finding_choice), ready to be tried on each. */
#ifndef NODE_FINDING_FILTER_H
#define NODE_FINDING_FILTER_H

#include "node/access/tokens.h"
#include "node/base/hashtable.h"
#include "node/apps/victims/requests.h"
#include "node/formats/affected/finding.h"
#include "node/formats/values/route_scope.h"

#define FINDING_ID_BYTES 24

struct client;
struct engine;

/* It points into the choice. */
struct finding_filter {
    const struct finding_choice *choice;
    struct route_scope about;
    struct bytes words; /* the choice's, without blanks around them, and folded to one case */
    bool whole;         /* `words` are an address, which is no part of a longer one */
    bool limited;       /* a row must also be the constituent's, or about one of `within` */
    const struct engine *engine;
    uint64_t constituent;
    struct route_scope within[TOKENS_ABOUT_MAX];
    size_t within_count;
    struct hashtable ids;
    struct arena arena;
};

/* An error comes with its message. Release with finding_filter_free in any case. */
enum err finding_filter_open(struct finding_filter *out, struct client *client, const struct finding_choice *choice);
/* Limits an open filter to a constituent of the table, or to networks and domains. An unreadable one covers nothing. */
void finding_filter_limit(struct finding_filter *filter, const struct engine *engine, struct bytes about);
void finding_filter_free(struct finding_filter *filter);
/* Could a part with these types (a bit for each of finding_types) have such a row? */
bool finding_filter_may_take(const struct finding_filter *filter, uint64_t types);
/* Judges all but `to`. */
bool finding_filter_takes(const struct finding_filter *filter, const struct finding *row, const char *id, enum finding_state state);

/* A row's id is the same at all nodes: the end of its part's id, and its place in the part. */
void finding_id(char out[static FINDING_ID_BYTES], struct bytes part_id, size_t index);

#endif
