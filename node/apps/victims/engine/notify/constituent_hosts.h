/* constituent_hosts: one constituent's hosts and problems, as its public page and its mail may know them. Only these rows count:
   up to TLP:AMBER, without an account, not marked as personal or police data, and from a sender for which this agency vouches
   (finding_sight.h). States are derived from these rows alone, so none betrays another. */
#ifndef NODE_CONSTITUENT_HOSTS_H
#define NODE_CONSTITUENT_HOSTS_H

#include "gossip/statements/findings_answer.h"
#include "node/formats/affected/host_state.h"

struct engine;
struct hashtable;

/* Its views are valid during the visit. */
struct constituent_host {
    uint64_t host;    /* a keyed hash, the same in all entries of one host at this node */
    uint32_t problem; /* tells the problems of one host apart */
    enum host_state state;
    uint64_t news_ms;          /* when the row arrived that made it new, or brought it back */
    struct bytes text;         /* the address, or else the name */
    struct bytes name;         /* of the problem, if it is a CVE number or a known name; else empty */
    const struct finding *row; /* the newest: time, type and port. Its other cells are the sender's, and must not be shown */
    struct bytes urls;         /* the pages at this host that its rows name, a line each */
};

/* Visits each host and problem once, in all states and in no useful order, and at most `most` of them: open and returned ones go
   first. The visitor reads no page, and returns false if it has enough. `*total` gets how many there are. */
typedef bool constituent_host_visit(void *context, const struct constituent_host *host);
enum err constituent_hosts_each(struct engine *engine, uint64_t constituent, size_t most, constituent_host_visit *visit,
                                void *context, size_t *total);

struct constituent_sum {
    uint64_t counts[HOST_STATE_COUNT]; /* of hosts and problems */
    uint64_t news_ms;                  /* the latest among those that are open or back again; 0: there is none */
};
/* Reads only the index. `skips` may be null; it leaves hosts out. */
typedef bool constituent_host_skips(void *context, uint64_t host);
enum err constituent_hosts_sum(struct engine *engine, uint64_t constituent, constituent_host_skips *skips, void *context,
                               struct constituent_sum *out);

/* Adds the hashtable_hash of the name, the type and the class of each problem that it has or has fixed. */
enum err constituent_hosts_problems(struct engine *engine, uint64_t constituent, constituent_host_skips *skips, void *context,
                                    struct hashtable *out);

struct host_problem {
    uint64_t host;
    uint32_t problem;
};
/* Marks the rows of these hosts and problems in the agency's name, which tells their senders, and commits that. FINDING_NOT_OURS
   takes all problems of the host. What the constituent does not have is passed over. `*marked`: how many of `chosen` it has.
   Where another constituent has a row too, the answer is this one's alone until both have answered (owner_marks.h). */
enum err constituent_hosts_mark(struct engine *engine, uint64_t constituent, const struct host_problem *chosen, size_t count,
                                enum finding_state state, size_t *marked);

/* False: after an upgrade or a change of the table, the index does not have all rows yet, so hosts may be missing. */
bool constituent_hosts_complete(const struct engine *engine);

#endif
