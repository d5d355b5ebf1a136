/* portal: what the hook process and the portal process do for a node's constituents. Each text is valid until the next call. */
#ifndef TESTS_WORLD_PORTAL_H
#define TESTS_WORLD_PORTAL_H

#include "crypto/bytes.h"
#include "tests/world/world.h"

#define assert_page_has(text, part)                                                                                                \
    do {                                                                                                                           \
        const char *whole = text;                                                                                                  \
        if (!whole || !strstr(whole, part)) fail_msg("no '%s' in: %s", part, whole ? whole : "(no page)");                         \
    } while (0)
#define assert_page_lacks(text, part)                                                                                              \
    do {                                                                                                                           \
        const char *whole = text;                                                                                                  \
        if (!whole || strstr(whole, part)) fail_msg("'%s' in: %s", part, whole ? whole : "(no page)");                             \
    } while (0)

struct portal_link {
    char text[65];
};

/* Sets the page's addresses, and restarts the node. */
void portal_turn_on(struct world *world, size_t node);
/* One pass of a hook that mails. Returns all mails. Its program refuses those to `refused`, which may be null. */
const char *portal_mails(struct world *world, size_t node, const char *refused);
extern const char portal_cut_off[];                  /* as `refused`: the hook never says how a mail has ended */
struct portal_link portal_link_in(const char *text); /* the first */
/* The page in English, then the table, then the engine's answer from which both are made. Null: the link opens nothing. */
const char *portal_shown(struct world *world, size_t node, struct portal_link link);
/* The key of the first line with this host on such a page. */
struct portal_key {
    uint64_t host, problem;
};
struct portal_key portal_key_of(const char *page, const char *host);
/* Returns how many lines the answer has reached; -1: it was refused. */
int portal_answer(struct world *world, size_t node, struct portal_link link, struct portal_key key, bool disowns);
int portal_undo(struct world *world, size_t node, struct portal_link link);

#endif
