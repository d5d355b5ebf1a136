#include "node/cmd/query/search_within.h"

#include "gossip/policy/policy_facts.h"
#include "node/control/requests_objects.h"

enum outcome search_within(struct client_answers *answers, const struct buf *filter, bool *whole) {
    const struct ask_feed ask = {.exit = POLICY_LOCAL, .filter = bytes_of_buf(filter), .subscription = bytes_of_text("")};
    if (filter->failed) return client_lost(answers->client, ERR_MEMORY);
    struct link_end end;
    const enum err err =
        link_ask(&answers->client->link, QUESTION_OF(FEED, ask_feed, &ask, .part = client_answer, .context = answers), &end);
    *whole = end.err == OK;
    return client_ended_partly(answers->client, err, &end);
}
