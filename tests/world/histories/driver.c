/* Carries out a history. */
#include "tests/world/histories/run.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

void run_fault(struct run *run, enum fault fault, const char *format, ...) {
    char text[sizeof *run->outcome->texts];
    va_list arguments;
    if (HAS(run->ignored, fault)) return;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    for (char *at = text; (at = strchr(at, '\n'));) *at = ' ';
    if (run->trace) printf("   !! %s: %s\n", fault_names[fault], text);
    if (!HAS(run->outcome->faults, fault)) memcpy(run->outcome->texts[fault], text, sizeof text);
    run->outcome->faults |= BIT(fault);
}

/* --- machines, lines and time --- */

static bool step_reload(struct run *run, const struct step *step) {
    if (!HAS(mesh_running(run), step->slot)) return false;
    mesh_must(run, step->slot, "%s", getenv("HISTORY_COMMAND") ? getenv("HISTORY_COMMAND") : "reload");
    return true;
}

static bool step_down(struct run *run, const struct step *step) {
    size_t node = run->places[step->slot].node;
    if (!HAS(mesh_running(run), step->slot)) return false;
    struct place *place = &run->places[step->slot];
    bool looked = place->looked == mesh_node(run, step->slot)->writes;
    if (step->kind == STEP_STOP)
        world_stop(run->world, node);
    else if (step->number == 0)
        world_crash(run->world, node);
    else
        world_crash_at(run->world, node, step->number - 1);
    if (looked) place->looked = mesh_node(run, step->slot)->writes;
    return true;
}

static bool step_start(struct run *run, const struct step *step) {
    if (!HAS(run->model.living, step->slot)) return false;
    if (HAS(mesh_running(run), step->slot) && !mesh_node(run, step->slot)->crash_at) return false;
    mesh_start(run, step->slot);
    return true;
}

static bool step_replace(struct run *run, const struct step *step) {
    if (run->places[step->slot].lost) files_restoring(run, step->slot);
    return step_restore(run, step);
}

static bool step_line(struct run *run, const struct step *step) {
    size_t one = run->places[step->slot].node, other = run->places[step->other].node;
    if (!HAS(run->model.living, step->slot) || !HAS(run->model.living, step->other)) return false;
    if (run->world->cut[one][other] == (step->kind == STEP_CUT)) return false;
    (step->kind == STEP_CUT ? world_cut : world_heal)(run->world, one, other);
    return true;
}

static bool step_slow(struct run *run, const struct step *step) {
    if (!HAS(run->model.living, step->slot) || mesh_node(run, step->slot)->slow_ms == step->number) return false;
    mesh_node(run, step->slot)->slow_ms = step->number;
    return true;
}

static bool step_time(struct run *run, const struct step *step) {
    if (step->kind == STEP_WAIT) world_run(run->world, step->number);
    if (step->kind == STEP_DAYS) mesh_settle(run); /* no message is on its way for days */
    if (step->kind == STEP_DAYS) world_sleep(run->world, step->number * DAY);
    if (step->kind != STEP_SETTLE) return true;
    mesh_settle(run);
    check_changed(run);
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (mesh_links(run, slot)) exits_agree(run, slot);
    for (unsigned object = 0; object < OBJECTS; object++)
        for (unsigned slot = 0; slot < SLOTS && run->model.objects[object].count > 0; slot++)
            if (run->model.objects[object].author == agency_of(slot)) check_recall_status(run, slot, object, false);
    files_settled(run);
    return true;
}

static bool step_poll(struct run *run, const struct step *step) {
    (void)step;
    if (run->week.begun) week_poll(run);
    for (unsigned slot = 0; slot < SLOTS && !run->week.begun; slot++) {
        if (HAS(mesh_running(run), slot)) exits_poll(run, slot);
        if (run->settled && mesh_links(run, slot)) exits_followed(run, slot);
    }
    return true;
}

static step_function *const functions[STEP_KIND_COUNT] = {
    [STEP_PUBLISH] = step_publish,
    [STEP_RESEND] = step_resend,
    [STEP_CORRECT] = step_correct,
    [STEP_RECALL] = step_recall,
    [STEP_WITHDRAW] = step_withdraw,
    [STEP_ERASE] = step_erase,
    [STEP_SHARE] = step_share,
    [STEP_HOLD] = step_hold,
    [STEP_STANDING] = step_standing,
    [STEP_AGAIN_TO] = step_again_to,
    [STEP_GROUP] = step_group,
    [STEP_ADMIT] = step_member,
    [STEP_REMOVE] = step_member,
    [STEP_LEAVE] = step_member,
    [STEP_CLOSE] = step_close,
    [STEP_UNPIN] = step_pin,
    [STEP_PIN] = step_pin,
    [STEP_ADD] = step_add,
    [STEP_REVOKE] = step_revoke,
    [STEP_REVOKE_APART] = step_revoke,
    [STEP_REVOKE_UNHEARD] = step_revoke,
    [STEP_BACKUP] = step_backup,
    [STEP_BACKUP_ANEW] = step_backup,
    [STEP_LOSE] = step_lose,
    [STEP_LOSE_APART] = step_lose,
    [STEP_RESTORE] = step_replace,
    [STEP_RESTORE_ALONE] = step_replace,
    [STEP_RELOAD] = step_reload,
    [STEP_STOP] = step_down,
    [STEP_CRASH] = step_down,
    [STEP_START] = step_start,
    [STEP_CUT] = step_line,
    [STEP_HEAL] = step_line,
    [STEP_SLOW] = step_slow,
    [STEP_WAIT] = step_time,
    [STEP_DAYS] = step_time,
    [STEP_SETTLE] = step_time,
    [STEP_POLL] = step_poll,
    [STEP_REQUEST] = step_request,
    [STEP_SUSPEND] = step_suspend,
    [STEP_RESUME] = step_suspend,
    [STEP_AGREE] = step_agree,
    [STEP_TERMINATE] = step_terminate,
    [STEP_TWO_PERSONS] = step_two_persons,
    [STEP_PLANT] = step_plant,
    [STEP_UNREADABLE] = step_unreadable,
    [STEP_MEND] = step_mend,
    [STEP_EDITION] = step_edition,
    [STEP_UNLIST] = step_unlist,
    [STEP_ISSUE] = step_issue,
    [STEP_RETITLE] = step_change,
    [STEP_EDIT] = step_change,
    [STEP_TOGGLE] = step_change,
    [STEP_AMEND] = step_amend,
    [STEP_RETRACT] = step_retract,
    [STEP_ASK] = step_ask,
    [STEP_PASS] = step_pass,
    [STEP_ATTEND] = step_attend,
    [STEP_FILE] = step_file,
    [STEP_RECALL_FILE] = step_recall_file,
    [STEP_ERASE_FILE] = step_erase_file,
    [STEP_SHARE_FILE] = step_share_file,
};

static void announce(const struct run *run, const struct step *step) {
    if (!run->trace) return;
    printf("%7.3f s  ", (double)run->world->now_ms / 1000);
    if (step) step_print(stdout, step);
    printf("%s\n", step ? "" : "(the end: all nodes run, all are pinned)");
}

/* The machines are suspended for this time, and then run until they have told each other all. */
static void rest(struct run *run, uint64_t ms) {
    run->world->now_ms += ms;
    mesh_settle(run);
    check_changed(run);
}

/* Timers that follow each other need running machines, and get a minute. */
static void linger(struct run *run) {
    world_run(run->world, MINUTE);
    rest(run, HOUR);
}

/* Returns the number of blocks and recalls that are written in an hour. */
static unsigned idle_hour(struct run *run) {
    const unsigned written = stored_writings(run);
    rest(run, HOUR);
    return stored_writings(run) - written;
}

/* What is wrong or still at work after an hour gets one more to mend. What was disclosed or has gone back cannot mend. */
static void judge(struct run *run) {
    struct outcome *outcome = run->outcome;
    const unsigned before = outcome->faults, lasting = BIT(FAULT_UNSENT) | BIT(FAULT_LABEL) | BIT(FAULT_GOES_BACK);
    rest(run, HOUR);
    for (int round = 0; round < 2; round++) {
        outcome->faults &= before | lasting;
        if (round > 0) linger(run);
        announce(run, NULL);
        check_at_rest(run);
        files_check(run);
        const unsigned written = outcome->faults || HAS(run->ignored, FAULT_RESTLESS) ? 0 : idle_hour(run);
        if (written)
            run_fault(run, FAULT_RESTLESS, "%u blocks or recalls in an idle hour, lastly %s", written, stored_last_written(run));
        if (outcome->faults == before) return;
    }
}

bool run_step(struct run *run, struct step step) {
    announce(run, &step);
    const bool done = functions[step.kind](run, &step);
    if (!done && run->trace) printf("      skipped\n");
    if (done) (run->week.begun ? week_compare : check_changed)(run);
    if (done) run->settled = step.kind == STEP_SETTLE;
    return done;
}

void run_history(struct run *run, const struct history *history) {
    mesh_open(run);
    for (size_t i = 0; i < history->count; i++)
        run->outcome->skipped[i] = !(run->twin ? twin_step : run_step)(run, history->steps[i]);
    if (run->week.begun) {
        week_end(run);
        return;
    }
    run_calm(run);
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (step_replace(run, &(struct step){.slot = slot})) run_calm(run);
    judge(run);
    twin_compare(run);
    lists_check(run);
    run->outcome->digest = run->world->digest;
    /* One node is enough, in thousands of histories: the last that a step names besides a1. */
    unsigned slot = A1;
    for (size_t i = 0; i < history->count; i++)
        if (history->steps[i].slot != A1) slot = history->steps[i].slot;
    while (!HAS(run->model.living, slot)) slot = (slot + 1) % SLOTS;
    if (!run->outcome->faults && !HAS(run->ignored, FAULT_DERIVED)) derived_check(run, slot);
}
