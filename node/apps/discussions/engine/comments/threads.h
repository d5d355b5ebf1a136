/* threads: what many say in one place is read as one. Say twenty members reply in a topic (topic_list.c), or comment on a partner's
   report for all of its readers. Each user gets one piece of news, which is that of the newest reply. Reading it marks the whole
   thread as read, until a further reply comes. */
#ifndef NODE_THREADS_H
#define NODE_THREADS_H

#include "node/apps/discussions/engine/comments/said.h"
#include "node/engine/base/runtime/news_lead.h"

#define THREAD_UNREAD_MAX 100 /* more are not counted */

struct thread_entry {
    uint64_t thread; /* a mark of its subject */
    uint64_t at_ms;
    uint64_t news; /* its key; 0: it is no news to the client */
    size_t index;  /* of its row */
};
/* Newest first, and never empty. */
struct thread {
    const struct thread_entry *entries;
    size_t count;
};

/* Valid while no row changes. */
struct threads {
    struct buf entries;
    struct inflight read; /* the keys of the news that the client has read */
};

/* Does the row's comment belong to a thread, and so make no news of its own? */
bool threads_have(const struct engine *engine, const struct remark *row);
/* Notes that the client has written this post, which is news to its colleagues alone. */
enum err threads_written(struct engine *engine, const struct client *client, struct bytes id);
/* Finds the entries that the client may see by their rows. Call threads_free also after an error. */
enum err threads_find(struct threads *out, struct engine *engine, const struct client *client);
void threads_free(struct threads *threads);
/* Begin with a zeroed thread. */
bool threads_next(const struct threads *threads, struct thread *thread);
/* Counts the entries since the last that the client has read, and gives the newest of them. Uses `said` as room. */
size_t threads_unread(const struct threads *threads, struct thread thread, struct engine *engine, const struct client *client,
                      struct said *said, const struct thread_entry **newest);

/* The client has read the news with these keys. Marks the earlier posts that it stood for, or they would be news again once the
   newest is recalled. */
enum err threads_read(struct engine *engine, const struct client *client, const struct inflight *keys);

void threads_news(struct news_desk *desk);

#endif
