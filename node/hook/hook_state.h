/* hook_state: the process that tells the operator's own tools: it calls commands with what came and went, and keeps files as other tools load them.
   It holds neither store nor keys: it is a client of the engine. Each hook of DIR/hooks.yaml is a thread that waits for news; programs are started
   by the launcher (launcher.h). Its state is shared by hook.c (start, loop), hook_links.c (questions to the engine),
   hook_command.c and hook_view.c with hook_rows.c (a thread for each hook), hook_folder.c (their folders),
   hook_call.c (programs), hook_report.c (what is told of them). */
#ifndef NODE_HOOK_STATE_H
#define NODE_HOOK_STATE_H

#include "node/client/link_pool.h"
#include "node/hook/folder_probe.h"
#include "node/hook/settings/hook_settings.h"
#include "node/control/answer.h"
#include "node/control/matter.h"
#include "node/control/fetch_wire.h"

#include <sys/types.h>

#define HOOK_PLACE_BYTES    (SUBSCRIPTION_NAME_BYTES_MAX + 1)
#define HOOK_ENGINE_MS      60000
#define HOOK_LOOK_MS        5000 /* between two looks at a hook's folder */
#define HOOK_WHY_BYTES      320
#define HOOK_PAUSE_FIRST_MS 1000 /* after a failure; it doubles */
#define HOOK_PAUSE_LAST_MS  300000

/* A running hook. Access the members marked below only while holding hooks->lock. */
struct hook_work {
    struct hooks *hooks;
    const struct hook *hook;
    size_t index;
    pthread_t thread;
    struct answer_reader *reader; /* the thread's own */
    char place[HOOK_PLACE_BYTES]; /* the subscription in which a command keeps its place; "" of a file, which keeps none */
    uint64_t look_ms;             /* the thread's own; monotonic: when it looks at its folder again */
    _Atomic uint64_t busy_ms;     /* monotonic: the thread's last progress; 0: it waits for time, news, the engine or a program */
    char hanging[HOOK_WHY_BYTES]; /* the main thread's: says that the folder does not answer; "": it does */

    /* behind hooks->lock: */
    bool news;                                                    /* since it last looked */
    uint64_t asked;                                               /* by `comity hook run`: the newest number */
    uint64_t answered;                                            /* and the newest that is done */
    unsigned failed_calls;                                        /* since the last good one */
    uint64_t calls, calls_failed, objects, withdrawals, writings; /* objects: given, or held in the file now */
    uint64_t set_aside; /* lines that its program has passed over since the last `comity hook run` */
    uint64_t last_ms;   /* wall time of the last success; 0: none yet */
    uint64_t next_ms;   /* monotonic: when it is tried again; 0: not waiting */
    bool running;
    char problem[HOOK_WHY_BYTES]; /* of the last failure; "" when what came after it went well */
};

struct hooks {
    struct proc_child child;
    struct hook_file file;
    char dir[DIR_PATH_MAX];
    char agency[AGENCY_NAME_BYTES_MAX + 1]; /* this agency's name */
    struct link_pool links;                 /* to the engine */
    int launcher_fd;
    int wake_fd; /* to the main thread: something is to be told */
    int stop_fd; /* readable once all is to end */
    /* The sandbox reaches the folders that were there when it closed. Now there is another, so the process has to start anew. */
    _Atomic bool folder_new;

    pthread_mutex_t lock;
    pthread_cond_t changed; /* news, questions, the end */
    bool stopping;
    bool leaving; /* no new work starts; work in progress is finished */
    size_t ended; /* threads that have finished */
    struct hook_work work[HOOKS_MAX];
    struct hook_folder folders[HOOKS_MAX]; /* when the sandbox closed; of files' hooks */
    size_t started;                        /* threads */
    bool told;                             /* the last report to the engine is up to date */
    uint64_t leave_ms;                     /* the main thread's: monotonic, when it goes at the latest; 0: it stays */
};

/* --- hook_work.c: functions common to both kinds of threads --- */
/* Waits until there is news, or a question; `until_ms` (monotonic; 0: for ever) at most. False: it is over. *asked: the number of the question that
   what follows will answer. */
bool hook_await(struct hook_work *work, uint64_t until_ms, uint64_t *asked);
/* Waits so long, whatever comes; a question ends it when `hasty`. False: it is over. */
bool hook_pause(struct hook_work *work, uint64_t until_ms, bool hasty);
/* `held`: objects in the file, of a file's hook. */
void hook_succeeded(struct hook_work *work, uint64_t asked, uint64_t held);
/* Says it, once per kind of problem, and returns how long to wait. */
uint64_t hook_failed(struct hook_work *work, uint64_t asked, const char *why);
/* Counts, behind the lock. */
void hook_count(struct hook_work *work, uint64_t *counter, uint64_t more);

/* --- hook_folder.c --- */
/* The hook's thread has made progress and may touch its folder; or, with false, it begins to wait for something else. */
void hook_busy(struct hook_work *work, bool busy);
/* Sets hooks->folder_new if need be. It may hang: call it in the hook's thread, without the lock. */
void hook_folder_look(struct hook_work *work);
/* Keeps each hook's `hanging` current. True: one has changed. */
bool hook_folders_watch(struct hooks *hooks);

/* --- hook_command.c, hook_view.c --- */
void hook_command_main(struct hook_work *work);
void hook_view_main(struct hook_work *work);

/* --- hook_call.c --- */
/* Runs the hook's command with this standard input to its end; its output goes to the log. OK: it ended with 0. ERR_IO: not; `why` says how.
   ERR_CLOSED: the process is to end. */
enum err hook_call(struct hook_work *work, struct bytes input, char why[static HOOK_WHY_BYTES]) MUST_USE;

/* --- hook_links.c --- */
/* Asks for the hook. ERR_CLOSED: the process is to end; others with `why`. */
enum err hook_ask(struct hook_work *work, const struct link_question *question, char why[static HOOK_WHY_BYTES]) MUST_USE;
/* Asks for what came and went: withdrawals, then objects that may leave by this hook (item and id only of what is gone). A command's hook gets the next
   batch behind the position of its subscription; a file's hook what is behind taken->at: zeros, where it begins, stand for everything. An error of the
   visitor ends it and is returned, as those of hook_ask; ERR_NOT_FOUND: there is no such subscription. */
enum err hook_fetch(struct hook_work *work, link_visit *visit, void *context, struct fetch_end *taken,
                    char why[static HOOK_WHY_BYTES]) MUST_USE;

/* --- hook_matters.c: the open matters that the hook may see --- */
#define HOOK_MATTERS_MAX 500 /* the most pressing ones */
struct hook_matters {
    char ids[HOOK_MATTERS_MAX][MATTER_ID_BYTES];
    size_t count;
};
/* Appends a line for each that is not among `before`, and fills `now` with all. ERR_CLOSED: the process is to end; others with `why`. */
enum err hook_matters(struct hook_work *work, const struct hook_matters *before, struct hook_matters *now, struct buf *lines,
                      char why[static HOOK_WHY_BYTES]) MUST_USE;

/* --- what an application adds to hooks --- */
struct hook_noted {
    struct buf ids;
    uint32_t count;
};
/* A row has either `main`, or `lines` and `taken`. */
struct hook_part {
    bool (*fits)(const struct hook *hook);
    void (*main)(struct hook_work *work); /* the whole thread of such a hook */
    /* Appends further lines for the hook's command, and notes what they are. Errors as above. */
    enum err (*lines)(struct hook_work *work, struct hook_noted *out, struct buf *lines, char why[static HOOK_WHY_BYTES]);
    /* The program has taken them: they do not come again. */
    enum err (*taken)(struct hook_work *work, const struct hook_noted *noted, char why[static HOOK_WHY_BYTES]);
};

/* --- hook_report.c --- */
/* Writes the report that the engine keeps for `comity hook list`. Returns the number of hooks whose last attempt failed. */
uint64_t hook_report(struct hooks *hooks, struct buf *out);

#endif
