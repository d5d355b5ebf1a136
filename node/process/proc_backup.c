#include "node/process/proc_backup.h"

#include "node/base/log.h"

#include <signal.h>
#include <sys/wait.h>

static void engine_tell(struct channel *engine, uint64_t job, struct bytes body) {
    if (engine->fd >= 0 && channel_send(engine, FRAME_BACKUP, job, body) != OK) log_debug("the engine was not told of the backup");
}

static void collect(struct proc_backup *backup) {
    if (backup->pid != 0 && waitpid(backup->pid, NULL, WNOHANG) == backup->pid) backup->pid = 0;
    if (backup->dying != 0 && waitpid(backup->dying, NULL, WNOHANG) == backup->dying) backup->dying = 0;
}

void proc_backup_end(struct proc_backup *backup) {
    if (backup->pid != 0) kill(backup->pid, SIGKILL);
    if (backup->channel.fd >= 0) channel_close(&backup->channel);
}

static enum err start(struct proc_backup *backup, const struct proc_options *options, uint64_t job) {
    pid_t pid;
    proc_backup_end(backup);
    collect(backup);
    if ((backup->pid != 0 && backup->dying != 0) || options->settings[ROLE_BACKUP].size == 0) return ERR_BUSY;
    if (backup->pid != 0) backup->dying = backup->pid;
    backup->pid = 0;
    const enum err err = proc_spawn(options, ROLE_BACKUP, &backup->channel, &pid);
    if (err != OK) return err;
    backup->pid = pid;
    backup->job = job;
    return channel_send(&backup->channel, FRAME_SETTINGS, 0, options->settings[ROLE_BACKUP]);
}

void proc_backup_ask(struct proc_backup *backup, const struct proc_options *options, struct channel *engine,
                     const struct frame *frame) {
    if (frame->body.size == 0) {
        proc_backup_end(backup);
        return;
    }
    const bool running = backup->channel.fd >= 0 && frame->tag == backup->job;
    enum err err = running ? OK : start(backup, options, frame->tag);
    if (err == OK) err = channel_send(&backup->channel, FRAME_BACKUP, frame->tag, frame->body);
    if (err == OK) return;
    proc_backup_end(backup);
    engine_tell(engine, frame->tag, bytes_of(NULL, 0));
}

void proc_backup_step(struct proc_backup *backup, struct channel *engine) {
    struct frame frame;
    collect(backup);
    if (backup->channel.fd < 0) return;
    const enum err filled = channel_fill(&backup->channel);
    enum err next;
    while ((next = channel_next(&backup->channel, &frame)) == OK) engine_tell(engine, backup->job, frame.body);
    if (filled == OK && next == ERR_NOT_FOUND) return;
    proc_backup_end(backup);
    engine_tell(engine, backup->job, bytes_of(NULL, 0));
}
