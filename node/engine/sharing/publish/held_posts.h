/* held_posts: a topic's post goes with its files or not at all. The post is judged first, and then waits here, in memory. The
   client publishes each file to the recipient "group:POST-ID", which means the post's group. When the last file is accepted, all
   enter the outbox in one write. After a refusal, a lost connection or a crash nothing has left, and no file goes without its
   post. */
#ifndef NODE_HELD_POSTS_H
#define NODE_HELD_POSTS_H

#include "node/engine/base/ownlog/publisher.h"
#include "node/formats/stix/comment.h"

#define HELD_POSTS_MAX   16
#define HELD_POST_PREFIX "group:" /* with the id in the place of a name */

struct held_post {
    char id[ITEM_ID_BYTES_MAX + 1]; /* "": the place is free */
    char by[PRINCIPAL_TEXT_BYTES];
    uint8_t group_id[HASH_BYTES];
    enum tlp tlp;
    bool exception;                      /* as in struct publication */
    uint64_t until_ms;                   /* monotonic */
    uint64_t awaited[COMMENT_FILES_MAX]; /* the marks of the files that have yet to come; 0: none */
    struct buf post, files;              /* as a publication's `box` */
    uint64_t items;
};

struct held_posts {
    struct held_post list[HELD_POSTS_MAX];
};
MODULE_STATE(held_posts);

/* Takes the accepted post out of the publication, unless all of its files are published already. False: they are. */
bool held_post_keep(struct engine *engine, struct publication *publication, const struct item *post, const struct comment *comment);
/* Null: this user has no such post, or not any more. */
struct held_post *held_post_find(struct engine *engine, const struct publication *publication, struct bytes id);
/* Takes the accepted file out of the publication. If it was the last, the publication gets all files and the post instead, and
   `held` is free. ERR_DENIED: it is none of the post's, or has another label. ERR_FULL. */
enum err held_post_add(struct engine *engine, struct held_post *held, struct publication *publication);
void held_posts_work(struct engine *engine); /* forgets the posts whose files have not come */
void held_posts_free(struct engine *engine);

#endif
