#include "node/cmd/query/search_within.h"

#include "gossip/policy/policy_facts.h"
#include "node/control/requests_objects.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/valueset.h"

struct looking {
    struct client_answers *answers;
    struct observable outer;
};

bool search_within_network(struct observable value) {
    if (value.kind != OBSERVABLE_IPV4 && value.kind != OBSERVABLE_IPV6) return false;
    return value.value.data[value.value.size - 1] < 8 * (value.value.size - 1);
}

static bool below(struct observable value, struct bytes domain) {
    const struct bytes name = value.kind == OBSERVABLE_URL ? valueset_url_host(value.value) : value.value;
    if ((value.kind != OBSERVABLE_URL && value.kind != OBSERVABLE_DOMAIN) || name.size < domain.size) return false;
    const size_t front = name.size - domain.size;
    return memcmp(name.data + front, domain.data, domain.size) == 0 && (front == 0 || name.data[front - 1] == '.');
}

/* Checks an object that passed the node's filter. That filter is exact for networks, but for a domain it passes every value that
   contains the name as a substring. */
static enum err object_check(void *context, const struct answer *answer) {
    const struct looking *looking = context;
    bool inside = looking->outer.kind != OBSERVABLE_DOMAIN;
    for (size_t i = 0; i < answer->item.observable_count && !inside; i++)
        inside = below(answer->item.observables[i], looking->outer.value);
    return inside ? looking->answers->visit(looking->answers->context, answer) : OK;
}

enum outcome search_within(struct client_answers *answers, struct observable outer) {
    struct looking looking = {answers, outer};
    struct client_answers checked = {answers->client, object_check, &looking};
    struct buf filter = {0};
    const bool domain = outer.kind == OBSERVABLE_DOMAIN;
    buf_put_text(&filter, domain ? "value ~ *" : "value = ");
    observable_text(&filter, outer);
    buf_put_text(&filter, domain ? "*" : "");
    const struct ask_feed ask = {.exit = POLICY_LOCAL, .filter = bytes_of_buf(&filter), .subscription = bytes_of_text("")};
    enum outcome outcome = filter.failed
                               ? client_lost(answers->client, ERR_MEMORY)
                               : client_exchange(answers->client, QUESTION_OF(FEED, ask_feed, &ask), client_answer, &checked, NULL);
    buf_free(&filter);
    return outcome;
}
