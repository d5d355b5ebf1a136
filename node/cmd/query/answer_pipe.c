#include "node/cmd/query/answer_pipe.h"

#include "node/client/lacking.h"

#include <pthread.h>
#include <stdlib.h>
#include <sys/socket.h>

#define BATCH_ANSWERS 64
#define BATCH_BYTES   (256 * 1024) /* of bodies; a larger one comes alone */
#define BATCHES       4

/* Objects that change hands together. The bodies stay where they are: views point into them. */
struct batch {
    struct answer_reader readers[BATCH_ANSWERS];
    struct buf bodies;
    size_t count;
};

/* Batches go round: the thread fills [filled % BATCHES], the caller empties [emptied % BATCHES]. */
struct answer_pipe {
    struct client *client;
    struct jsonwalk *walk; /* the thread's, as what follows */
    struct blockable_reader *blockable;
    pthread_t thread;
    pthread_mutex_t lock;
    pthread_cond_t moved;
    struct batch batches[BATCHES];
    struct batch *batch; /* that is being filled; null: none */
    size_t filled, emptied;
    bool over, stop;
    enum err err; /* how it went, as what follows */
    struct link_end end;
    bool lacking; /* what the reading thread has heard, for the caller's */
    size_t at;    /* the caller's place in its batch */
};

/* --- the thread --- */

/* A batch to fill; null when nobody wants it any more. */
static struct batch *batch_take(struct answer_pipe *pipe) {
    struct batch *batch = &pipe->batches[pipe->filled % BATCHES];
    pthread_mutex_lock(&pipe->lock);
    while (!pipe->stop && pipe->filled - pipe->emptied == BATCHES) pthread_cond_wait(&pipe->moved, &pipe->lock);
    bool stop = pipe->stop;
    pthread_mutex_unlock(&pipe->lock);
    if (stop) return NULL;
    batch->count = 0;
    buf_clear(&batch->bodies);
    return buf_reserve(&batch->bodies, BATCH_BYTES) ? batch : NULL;
}

static void batch_give(struct answer_pipe *pipe) {
    pthread_mutex_lock(&pipe->lock);
    pipe->filled++;
    pthread_cond_broadcast(&pipe->moved);
    pthread_mutex_unlock(&pipe->lock);
    pipe->batch = NULL;
}

static bool batch_fits(const struct batch *batch, size_t bytes) {
    return batch->count == 0 || (batch->count < BATCH_ANSWERS && batch->bodies.size + bytes <= BATCH_BYTES);
}

static enum err object_take(void *context, const struct frame *frame) {
    struct answer_pipe *pipe = context;
    if (frame->type != FRAME_ANSWER_OBJECT) return ERR_FORMAT;
    if (pipe->batch && !batch_fits(pipe->batch, frame->body.size)) batch_give(pipe);
    if (!pipe->batch) pipe->batch = batch_take(pipe);
    struct batch *batch = pipe->batch;
    if (!batch) return ERR_MEMORY;
    struct answer_reader *reader = &batch->readers[batch->count];
    size_t at = batch->bodies.size;
    buf_put(&batch->bodies, frame->body);
    if (batch->bodies.failed) return ERR_MEMORY;
    reader->walk = pipe->walk, reader->blockable = pipe->blockable;
    batch->count++;
    return answer_read(reader, bytes_of(batch->bodies.data + at, frame->body.size));
}

static void *thread_main(void *context) {
    struct answer_pipe *pipe = context;
    const struct link_question heard = {.part = object_take, .context = pipe};
    enum err err = link_answer(&pipe->client->link, &heard, &pipe->end, -1);
    /* Beside an error nothing of the last batch counts. */
    if (err == OK && pipe->end.err == OK && pipe->batch) batch_give(pipe);
    pthread_mutex_lock(&pipe->lock);
    pipe->err = err;
    pipe->lacking = lacking_heard();
    pipe->over = true;
    pthread_cond_broadcast(&pipe->moved);
    pthread_mutex_unlock(&pipe->lock);
    return NULL;
}

/* --- the caller --- */

struct answer_pipe *answer_pipe_new(struct client *client) {
    struct answer_pipe *pipe = calloc(1, sizeof *pipe);
    struct answer_reader reader = {0};
    if (!pipe) return NULL;
    pipe->client = client;
    pthread_mutex_init(&pipe->lock, NULL);
    pthread_cond_init(&pipe->moved, NULL);
    bool good = answer_reader_init(&reader) == OK;
    pipe->walk = reader.walk, pipe->blockable = reader.blockable;
    if (good && pthread_create(&pipe->thread, NULL, thread_main, pipe) == 0) return pipe;
    answer_reader_free(&reader);
    free(pipe);
    return NULL;
}

/* The batch read to its end goes back. False: there is no further one. */
static bool batch_next(struct answer_pipe *pipe, bool done) {
    pthread_mutex_lock(&pipe->lock);
    pipe->emptied += done;
    pthread_cond_broadcast(&pipe->moved);
    while (pipe->filled == pipe->emptied && !pipe->over) pthread_cond_wait(&pipe->moved, &pipe->lock);
    bool any = pipe->filled != pipe->emptied;
    pthread_mutex_unlock(&pipe->lock);
    return any;
}

const struct answer *answer_pipe_next(struct answer_pipe *pipe, enum err *err, struct link_end *end) {
    struct batch *batch = &pipe->batches[pipe->emptied % BATCHES];
    if (pipe->at == 0 || pipe->at == batch->count) {
        bool any = batch_next(pipe, pipe->at > 0);
        pipe->at = 0;
        if (!any) {
            if (pipe->lacking) lacking_note();
            *err = pipe->err, *end = pipe->end;
            return NULL;
        }
        batch = &pipe->batches[pipe->emptied % BATCHES];
    }
    return &batch->readers[pipe->at++].answer;
}

void answer_pipe_free(struct answer_pipe *pipe) {
    struct answer_reader reader;
    if (!pipe) return;
    pthread_mutex_lock(&pipe->lock);
    pipe->stop = true;
    pthread_cond_broadcast(&pipe->moved);
    /* The reading thread may wait for the node: nobody takes its answers any more. */
    if (!pipe->over) shutdown(pipe->client->link.channel.fd, SHUT_RDWR);
    pthread_mutex_unlock(&pipe->lock);
    pthread_join(pipe->thread, NULL);
    reader.walk = pipe->walk, reader.blockable = pipe->blockable;
    answer_reader_free(&reader);
    for (size_t i = 0; i < BATCHES; i++) buf_free(&pipe->batches[i].bodies);
    pthread_mutex_destroy(&pipe->lock);
    pthread_cond_destroy(&pipe->moved);
    free(pipe);
}
