/* The backup process: lives for one backup (node/control/backup_job.h). It alone touches the backup folder, so that a folder which
   hangs holds up nothing else. */
#include "node/backup/saving.h"
#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/process/proc.h"
#include "node/process/sandbox.h"

#include <sodium.h>
#include <sys/prctl.h>
#include <sys/resource.h>

#define ENGINE_MS 600000 /* for a frame */
#define PULSE_MS  2000
#define NICENESS  10

struct process {
    struct channel parent;
    struct saving saving;
    uint64_t told_ms;
};

static bool tell(struct process *process, enum backup_step step) {
    SCOPED struct buf body = {0};
    process->saving.report.step = step;
    process->told_ms = clock_monotonic_ms();
    return backup_report_write(&body, &process->saving.report) == OK &&
           channel_send(&process->parent, FRAME_BACKUP, 0, bytes_of_buf(&body)) == OK;
}

static void beat(void *context) {
    struct process *process = context;
    if (clock_monotonic_ms() - process->told_ms >= PULSE_MS) tell(process, BACKUP_WORKS);
}

static bool job_wait(struct process *process, struct backup_job *job) {
    struct frame frame;
    return channel_wait(&process->parent, &frame, ENGINE_MS) == OK && frame.type == FRAME_BACKUP &&
           backup_job_read(job, frame.body);
}

static void work(struct process *process) {
    struct saving *saving = &process->saving;
    const char *folder = saving->settings->folder;
    struct backup_job job;
    char why[256];
    if (!job_wait(process, &job)) return;
    if (sandbox_enter(ROLE_BACKUP, folder, why) != OK) {
        saving_problem(saving, BACKUP_FAILED, bytes_of_text(why));
    } else if (saving_open(saving, &job)) {
        if (!tell(process, BACKUP_WANTS_STORE) || !job_wait(process, &job)) return;
        saving_write(saving, &job);
    }
    tell(process, BACKUP_ENDED);
}

int backup_main(int parent_fd) {
    struct backup_settings settings;
    struct process process = {.saving = {.settings = &settings, .pulse = {beat, &process}, .lock = -1}};
    struct frame frame;
    prctl(PR_SET_NAME, "comity-backup");
    (void)setpriority(PRIO_PROCESS, 0, NICENESS);
    channel_init(&process.parent, parent_fd);
    log_open("backup", LOG_LEVEL_WARN);
    const bool started = sodium_init() >= 0 && channel_wait(&process.parent, &frame, ENGINE_MS) == OK &&
                         frame.type == FRAME_SETTINGS && backup_settings_read(&settings, frame.body);
    if (started) work(&process);
    saving_free(&process.saving);
    channel_close(&process.parent);
    return started ? 0 : PROC_EXIT_FAILED;
}
