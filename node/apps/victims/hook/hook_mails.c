/* hook_mails: hands the constituents' mails to the operator's program, one call for each message, which is its standard input. The
   engine counts a mail as sent when it gives it out (node/apps/victims/engine/constituents/mails.c). So a call that fails is told
   to the engine and not repeated, and the next mail follows at once. */
#include "crypto/secret.h"
#include "node/apps/victims/requests.h"
#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/formats/json/document.h"
#include "node/hook/hook_state.h"

#include <stdio.h>

struct mailing {
    struct hook_work *work;
    bool failed, over;
};

static void mail_send(void *context, struct bytes mail) {
    struct mailing *mailing = context;
    char why[HOOK_WHY_BYTES] = "";
    const enum err err = mailing->over ? ERR_CLOSED : hook_call(mailing->work, document_string(mail, "text"), why);
    mailing->over = err == ERR_CLOSED;
    mailing->failed |= err != OK;
    if (err == OK) hook_count(mailing->work, &mailing->work->objects, 1);
    if (err != OK && !mailing->over) log_warn("hook %s: a mail was not sent: %s", mailing->work->hook->name, why);
}

/* Asks once for each constituent that is due. */
static enum err pass(struct hook_work *work, char why[static HOOK_WHY_BYTES]) {
    struct ask_verb_number ask = {asked_text("mail"), 0};
    SCOPED struct buf answer = {0};
    enum err err = OK;
    for (bool more = true; err == OK && more;) {
        struct mailing mailing = {.work = work};
        buf_clear(&answer);
        err = hook_ask(work, QUESTION_OF(CONSTITUENT, ask_verb_number, &ask, .part = link_document, .context = &answer), why);
        if (err != OK) break;
        ask.number = document_number(bytes_of_buf(&answer), "last");
        more = document_flag(bytes_of_buf(&answer), "more");
        (void)document_each(bytes_of_buf(&answer), "mails", mail_send, &mailing);
        if (answer.data) secret_wipe(answer.data, answer.size);
        if (mailing.failed)
            err = hook_ask(work, QUESTION(CONSTITUENT, ask_verb_number, asked_text("mail failed"), ask.number), why);
        if (mailing.over || !hook_pause(work, 0, false)) err = ERR_CLOSED;
    }
    return err;
}

static void hook_mails_main(struct hook_work *work) {
    char why[HOOK_WHY_BYTES];
    uint64_t asked;
    for (bool going = true; going && hook_await(work, 1, &asked);) {
        why[0] = 0;
        const enum err err = pass(work, why);
        if (err == ERR_CLOSED) break;
        if (err == OK) hook_succeeded(work, asked, 0);
        if (err != OK && why[0] == 0) snprintf(why, sizeof why, "%s", err_text(err));
        going = hook_pause(work, err == OK ? clock_monotonic_ms() + work->hook->interval_ms : hook_failed(work, asked, why), true);
    }
}

static bool is_for_mails(const struct hook *hook) { return hook->mails; }

const struct hook_part hooks_of_mails[] = {{is_for_mails, .main = hook_mails_main}, {}};
