#include "node/cmd/operate/status_links.h"

#include "node/formats/json/document.h"
#include "node/base/log.h"
#include "node/cmd/cli/links_known.h"
#include "node/net/reach.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define ROWS_SHOWN_MAX 12
/* A node that has the ops key publishes a changed address within this many seconds of its start; after that, an unpublished change
   is reported as a problem. */
#define MOVED_S 60

struct saying {
    status_say *wrong;
    void *context;
    struct bytes own; /* this agency's name */
    size_t links, waits;
    bool many; /* the missing links with a common cause share a line */
    struct name_list absent, refusing, indirect;
};

static struct name_list *line_of(struct saying *saying, struct bytes cause) {
    static const char *const absent[] = {"refused", "no-route", "no-answer", "ended", "dialling", "waits", "dial-out", "no-pipe"};
    for (size_t i = 0; i < countof(absent); i++)
        if (bytes_equal_text(cause, absent[i])) return &saying->absent;
    return bytes_equal_text(cause, reach_word(REACH_NOT_ADMITTED)) ? &saying->refusing : NULL;
}

static void link_say(void *context, struct bytes row) {
    struct saying *saying = context;
    char name[128], why[512], node[40] = "", text[740];
    const struct bytes agency = document_string(row, "agency"), id = document_string(row, "node");
    if (document_flag(row, "replaced")) return; /* a matter says when to revoke it */
    log_escape(name, sizeof name, agency);
    struct name_list *shared = saying->many ? line_of(saying, document_string(row, "cause")) : NULL;
    if (shared) name_list_add(shared, name);
    if (shared || saying->links++ >= ROWS_SHOWN_MAX) return;
    log_escape(why, sizeof why, document_string(row, "why"));
    /* Name the unlinked node too if the agency's name alone would mislead: another node of that agency is linked, or it is our own
       agency. */
    if (id.size >= 8 && (document_flag(row, "agency_linked") || bytes_equal(agency, saying->own)))
        snprintf(node, sizeof node, "'s node %.8s", (const char *)id.data);
    snprintf(text, sizeof text, "no link with %s%s: %s", name, node, why);
    saying->wrong(saying->context, text);
}

static void wait_say(void *context, struct bytes row) {
    struct saying *saying = context;
    char name[128], why[256], text[600];
    uint64_t objects = document_number(row, "objects");
    log_escape(why, sizeof why, document_string(row, "away"));
    if (why[0] && objects > 0) return; /* objects that wait for an agency that is away are already reported as an open matter */
    if (saying->waits++ >= ROWS_SHOWN_MAX) return;
    log_escape(name, sizeof name, document_string(row, "agency"));
    if (why[0])
        snprintf(text, sizeof text, "nothing can be encrypted to %s now: %s", name, why);
    else
        snprintf(text, sizeof text, "%" PRIu64 " objects are queued for %s; they leave by themselves once it can be reached",
                 objects, name);
    saying->wrong(saying->context, text);
}

static void more_say(const struct saying *saying, size_t count, const char *what) {
    char text[96];
    if (count <= ROWS_SHOWN_MAX) return;
    snprintf(text, sizeof text, "and %zu more %s: `comity peers`", count - ROWS_SHOWN_MAX, what);
    saying->wrong(saying->context, text);
}

static void indirect_add(void *context, struct bytes partner) {
    struct saying *saying = context;
    char name[128];
    log_escape(name, sizeof name, document_string(partner, "agency"));
    if (document_flag(partner, "direct_waits")) name_list_add(&saying->indirect, name);
}

static void links_say(struct saying *saying, struct bytes document) {
    struct links_trouble trouble;
    char text[400];
    links_trouble(&trouble, document, bytes_of(NULL, 0));
    if (trouble.cut_off[0]) saying->wrong(saying->context, trouble.cut_off);
    saying->many = document_count(document, "unlinked") > LINKS_LINES_MAX;
    document_each(document, "unlinked", link_say, saying);
    snprintf(text, sizeof text, "no link with %s: `comity peers` says why", saying->absent.text);
    if (saying->absent.count > 0) saying->wrong(saying->context, text);
    snprintf(text, sizeof text, "this node is not admitted by %s: they get nothing until they trust this agency (`comity card`)",
             saying->refusing.text);
    if (saying->refusing.count > 0) saying->wrong(saying->context, text);
    document_each(document, "partners", indirect_add, saying);
    snprintf(text, sizeof text,
             "objects wait for a link that cannot be made: this node and %s only dial out. One side needs a node "
             "that listens, or both a carrier in common",
             saying->indirect.text);
    if (saying->indirect.count > 0) saying->wrong(saying->context, text);
}

void status_links(struct bytes document, status_say *wrong, void *context) {
    struct saying saying = {.wrong = wrong, .context = context, .own = document_string(document, "agency")};
    char text[256];
    uint64_t pinned, outbox = document_number(document, "outbox"), dropped = document_number(document, "publications_dropped");
    if (document_flag(document, "moved") && document_number(document, "uptime_s") > MOVED_S)
        wrong(context, "partners know a different address for this node than comity.yaml has, and there is no ops key here to "
                       "update it: `comity node renew`");
    if (document_uint(&pinned, document, "agencies_pinned") && pinned == 0 && document_count(document, "oneway_in") == 0)
        wrong(context,
              document_number(document, "strangers_refused") > 0
                  ? "no partner is trusted here, and connections were refused for that: `comity trust add CARD --as NAME` adds one"
                  : "no partner is trusted here: `comity invite` creates a code for one, or `comity trust add CARD --as NAME` adds "
                    "one");
    links_say(&saying, document);
    more_say(&saying, saying.links, "nodes without a link");
    document_each(document, "waiting_for", wait_say, &saying);
    more_say(&saying, saying.waits, "agencies with queued objects");
    /* Report the objects that wait in the outbox, unless publishing is blocked: in that case the status page has reported them
       already. */
    if (outbox > 0 && document_string(document, "publishing_reason").size == 0) {
        snprintf(text, sizeof text, "%" PRIu64 " objects wait in the outbox to be published; the node sends them by itself",
                 outbox);
        wrong(context, text);
    }
    if (dropped > 0) {
        snprintf(text, sizeof text,
                 "since its start this node dropped recipients or objects from the outbox %" PRIu64
                 " times: the log says why (outbox.dropped)",
                 dropped);
        wrong(context, text);
    }
}
