#define _GNU_SOURCE /* sched_setaffinity */
#include "tests/world/histories/outcome.h"

#include "node/base/folder.h"
#include "tests/world/histories/run.h"

#include <assert.h>
#include <fcntl.h>
#include <malloc.h>
#include <sched.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#define PROCESSOR_SECONDS_MAX 20 /* of one history */

#define X(name, text) text,
const char *const fault_names[FAULT_COUNT] = {FAULTS(X)};
const char *const exemption_names[EXEMPTION_COUNT] = {"", EXEMPTIONS(X)};
#undef X

static char folder[40];
static struct outcome *shared; /* with the child */

/* Standard error is a file at any time: the engines' log, or that of a command. Its end says why the process dies. */
static void last_words(int signal_number) {
    char *text = shared->texts[FAULT_DIED];
    off_t size = lseek(STDERR_FILENO, 0, SEEK_END), room = sizeof *shared->texts - 1;
    if (pread(STDERR_FILENO, text, (size_t)room, size > room ? size - room : 0) < 0) text[0] = '\0';
    (void)raise(signal_number);
}

static void child_begin(int trace) {
    static const int deaths[] = {SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGXCPU};
    char path[64];
    (void)snprintf(path, sizeof path, "%s/log", folder);
    int log = open(path, O_RDWR | O_CREAT | O_TRUNC | O_APPEND, 0600);
    assert(log >= 0);
    if (!trace) (void)dup2(log, STDERR_FILENO);
    (void)setenv("CMOCKA_TEST_ABORT", "1", 1);
    if (!trace) (void)setenv("WORLD_LOG", "1", 1);
    (void)setrlimit(RLIMIT_CPU, &(struct rlimit){PROCESSOR_SECONDS_MAX, PROCESSOR_SECONDS_MAX + 5});
    (void)setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
    (void)signal(SIGPIPE, SIG_IGN);
    (void)prctl(PR_SET_THP_DISABLE, 1, 0, 0, 0); /* clearing huge pages would take a tenth of the time */
    /* The threads take turns, and waking one on another processor costs more than its work. */
    cpu_set_t here;
    CPU_ZERO(&here);
    CPU_SET((size_t)sched_getcpu(), &here);
    (void)sched_setaffinity(0, sizeof here, &here);
    /* Each command's buffers are used again, and not fetched from the kernel page by page. */
    (void)mallopt(M_MMAP_THRESHOLD, 600 << 10);
    (void)mallopt(M_TRIM_THRESHOLD, 1 << 30);
    for (size_t i = 0; i < countof(deaths); i++)
        (void)sigaction(deaths[i], &(struct sigaction){.sa_handler = last_words, .sa_flags = (int)SA_RESETHAND}, NULL);
}

/* Without a history, sets up the mesh. */
static void in_child(const struct history *history, struct trial trial, const struct outcome *calm) {
    static struct run run;
    int status;
    memset(shared, 0, sizeof *shared);
    (void)fflush(NULL);
    pid_t child = fork();
    assert(child >= 0);
    if (child == 0) {
        child_begin(trial.trace);
        run = (struct run){
            .outcome = shared, .folder = folder, .trace = trial.trace, .ignored = trial.ignored, .twin = trial.twins, .calm = calm};
        if (history) run_history(&run, history);
        if (!history) mesh_make(&run);
        (void)fflush(NULL);
        _exit(0);
    }
    if (waitpid(child, &status, 0) == child && status == 0) return;
    shared->faults |= BIT(FAULT_DIED);
    for (char *at = shared->texts[FAULT_DIED]; (at = strchr(at, '\n'));) *at = '|';
    if (!shared->texts[FAULT_DIED][0]) (void)snprintf(shared->texts[FAULT_DIED], sizeof *shared->texts, "status %d", status);
}

void outcomes_begin(void) {
    (void)snprintf(folder, sizeof folder, "%s/comity-histories-XXXXXX", access("/dev/shm", W_OK) == 0 ? "/dev/shm" : "/tmp");
    shared = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    bool made = shared != MAP_FAILED && mkdtemp(folder);
    assert(made);
    in_child(NULL, (struct trial){0}, NULL);
    if (!shared->faults) return;
    (void)fprintf(stderr, "the mesh cannot be set up: %s\n", shared->texts[first_of(shared->faults)]);
    outcomes_end();
    exit(1);
}

void outcomes_end(void) {
    enum err err = folder_remove(folder);
    assert(err == OK);
    (void)munmap(shared, sizeof *shared);
}

static void run_once(struct outcome *outcome, const struct history *history, struct trial trial, const struct outcome *calm) {
    char path[64];
    in_child(history, trial, calm);
    *outcome = *shared;
    (void)snprintf(path, sizeof path, "%s/run", folder);
    enum err err = folder_remove(path);
    assert(err == OK);
}

void outcome_of(struct outcome *outcome, const struct history *history, struct trial trial) {
    run_once(outcome, history, trial, NULL);
    const struct outcome calm = *outcome;
    if (trial.twins && !calm.faults) run_once(outcome, history, trial, &calm);
}

/* --- shrinking --- */

/* Takes the candidate, without its skipped steps, if it has the fault. */
static bool adopt(struct history *history, const struct history *candidate, enum fault fault, bool twins) {
    struct outcome outcome;
    outcome_of(&outcome, candidate, (struct trial){.ignored = ~BIT(fault), .twins = twins});
    if (!HAS(outcome.faults, fault)) return false;
    history->count = 0;
    for (size_t i = 0; i < candidate->count; i++)
        if (!outcome.skipped[i]) history->steps[history->count++] = candidate->steps[i];
    return true;
}

static bool adopt_without_object(struct history *history, unsigned objects, enum fault fault, bool twins) {
    struct history candidate = {0};
    bool differs = false;
    for (size_t i = 0; i < history->count; i++) {
        struct step step = history->steps[i];
        bool met = step.objects & objects;
        differs = differs || met;
        step.objects &= ~objects;
        if (!met || step.objects) candidate.steps[candidate.count++] = step;
    }
    return differs && adopt(history, &candidate, fault, twins);
}

/* Deletes the objects that the fault's text does not name, then single objects, then runs of steps. */
void history_shrink(struct history *history, const struct outcome *outcome, enum fault fault, bool twins) {
    struct history candidate;
    const char *named = strstr(outcome->texts[fault], " o");
    if (!named || named[2] < '0' || named[2] > '9' || !adopt_without_object(history, ~BIT(named[2] - '0'), fault, twins))
        for (unsigned object = OBJECTS; object-- > 0;) (void)adopt_without_object(history, BIT(object), fault, twins);
    for (size_t size = history->count > 12 ? 4 : 1; size > 0; size /= 4)
        for (size_t end = history->count; end > 0; end = end > size ? end - size : 0) {
            if (end > history->count) end = history->count;
            size_t begin = end > size ? end - size : 0;
            candidate = *history;
            memmove(&candidate.steps[begin], &candidate.steps[end], (history->count - end) * sizeof *candidate.steps);
            candidate.count -= end - begin;
            (void)adopt(history, &candidate, fault, twins);
        }
}
