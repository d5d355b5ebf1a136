#include "node/sink/verify.h"

#include "node/base/log.h"
#include "node/formats/json/document_map.h"

#include <inttypes.h>
#include <poll.h>
#include <stdio.h>

#define APART_MS 2000

static const char *const names[] = {[REPLICA_MISSING] = "missing", [REPLICA_DIFFERENT] = "different", [REPLICA_EXTRA] = "extra"};

struct rounds {
    struct verification *out;
    /* the objects that differed in the first comparison; a row's `stored` stays true until the second comparison has counted it */
    struct holdings suspects;
    bool second, failed;
};

static void on_differs(void *context, enum replica_difference difference, const uint8_t *key, struct bytes id) {
    struct rounds *rounds = context;
    struct verification *out = rounds->out;
    struct holding *row = rounds->second ? holdings_find(&rounds->suspects, key) : holdings_add(&rounds->suspects, key);
    rounds->failed |= !row && !rounds->second;
    if (!row || (rounds->second && !row->stored)) return;
    row->stored = !rounds->second;
    if (!rounds->second) return;
    out->counts[difference]++;
    if (out->named_count == VERIFY_NAMED_MAX) return;
    struct verify_named *named = &out->named[out->named_count++];
    named->difference = difference;
    memcpy(named->key, key, SINK_KEY_BYTES);
    log_escape(named->id, sizeof named->id, id);
}

/* Makes the first comparison. A node that lacks older objects counts only if all nodes do. */
static bool first_round(struct follower *follower, struct rounds *rounds) {
    const size_t count = follower->settings->node_count;
    for (size_t tried = 0; tried < count; tried++) {
        holdings_free(&rounds->suspects);
        if (!follower_once(follower)) return false;
        if (!(follower->partial >> follower->swept_node & 1) || follower->partial == (1u << count) - 1) return true;
        follower->node = (follower->swept_node + 1) % count;
    }
    log_warn("no node that answers has all objects, so the cluster cannot be compared");
    return false;
}

bool verify_run(struct follower *follower, struct verification *out) {
    struct rounds rounds = {.out = out};
    *out = (struct verification){0};
    follower->cluster.read_only = true;
    follower->replica.differs = on_differs;
    follower->replica.context = &rounds;
    bool good = first_round(follower, &rounds);
    if (good && rounds.suspects.count > 0) {
        rounds.second = true;
        poll(NULL, 0, APART_MS);
        good = follower_once(follower);
    }
    if (rounds.failed) log_warn("%s", err_text(ERR_MEMORY));
    out->foreign = follower->cluster.foreign;
    out->partial = good && follower->partial >> follower->swept_node & 1;
    follower->replica.context = NULL;
    holdings_free(&rounds.suspects);
    return good && !rounds.failed;
}

bool verify_equal(const struct verification *verification) { return verification->named_count == 0 && verification->foreign == 0; }

static void json_report(struct buf *out, const struct follower *follower, const struct verification *verification) {
    struct json_out json = json_out_of(out);
    json_out_object(&json);
    json_out_keys(&json, KEY("equal", verify_equal(verification)),
                  KEY("node", follower->settings->nodes[follower->swept_node].address),
                  KEY("objects", follower->replica.counts.stored), KEY("withheld", follower->replica.counts.withheld),
                  KEY("foreign", verification->foreign), KEY("partial", verification->partial));
    for (int i = 0; i < REPLICA_DIFFERENCE_COUNT; i++) json_out_keys(&json, KEY(names[i], verification->counts[i]));
    json_out_key(&json, "examples");
    json_out_array(&json);
    for (const struct verify_named *named = verification->named; named < verification->named + verification->named_count; named++)
        json_out_map(&json, KEY("difference", names[named->difference]), KEY_HEX("key", named->key, SINK_KEY_BYTES),
                     named->id[0] ? KEY("id", named->id) : KEY_NIL("id"));
    json_out_array_end(&json);
    json_out_object_end(&json);
    json_out_line(&json);
}

void verify_report(struct buf *out, const struct follower *follower, const struct verification *verification, bool json) {
    char key[SINK_KEY_CHARS + 1];
    if (json) {
        json_report(out, follower, verification);
        return;
    }
    for (const struct verify_named *named = verification->named; named < verification->named + verification->named_count; named++) {
        hex_encode(key, bytes_of(named->key, SINK_KEY_BYTES));
        buf_put_format(out, "%-9s %s %s\n", names[named->difference], key, named->id);
    }
    buf_put_format(out, "%s has %" PRIu64 " objects for %s; %" PRIu64 " more are withheld as personal data.\n",
                   follower->settings->nodes[follower->swept_node].address, follower->replica.counts.stored,
                   follower->settings->cluster.name, follower->replica.counts.withheld);
    if (verification->partial) buf_put_text(out, "This node lacks older objects that another node of the agency has.\n");
    if (verify_equal(verification)) buf_put_text(out, "Both sides are equal.\n");
    if (verification->foreign > 0)
        buf_put_format(
            out, "NOT equal: entries whose name is no key: %" PRIu64 ". No sink wrote them, and none removes them: delete them.\n",
            verification->foreign);
    if (verification->named_count > 0)
        buf_put_format(
            out,
            "NOT equal: %" PRIu64 " missing, %" PRIu64 " different, %" PRIu64 " extra. Start or restart the sink to mend them.\n",
            verification->counts[REPLICA_MISSING], verification->counts[REPLICA_DIFFERENT], verification->counts[REPLICA_EXTRA]);
}
