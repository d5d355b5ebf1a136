/* hook_mails: hands the constituents' mails to the operator's program, one call for each message, which is its standard input. The
   engine hears how each call has ended (node/apps/victims/engine/advisories/mails.h). After one that fails, the next mail follows
   at once. */
#include "crypto/secret.h"
#include "node/apps/victims/requests.h"
#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/formats/json/document.h"
#include "node/hook/hook_state.h"

#include <stdio.h>

struct mailing {
    struct hook_work *work;
    char *why;
    enum err err;
};

static void mail_send(void *context, struct bytes mail) {
    struct mailing *mailing = context;
    char why[HOOK_WHY_BYTES] = "";
    if (mailing->err != OK) return;
    const enum err err = hook_call(mailing->work, document_string(mail, "text"), why);
    if (err == OK) hook_count(mailing->work, &mailing->work->objects, 1);
    if (err != OK && err != ERR_CLOSED) log_warn("hook %s: a mail was not sent: %s", mailing->work->hook->name, why);
    mailing->err = err == ERR_CLOSED
                       ? err
                       : hook_ask(mailing->work, QUESTION(CONSTITUENT, ask_mail_done, document_string(mail, "ticket"), err == OK),
                                  mailing->why);
}

/* Asks until nothing more is due in this run. */
static enum err pass(struct hook_work *work, char why[static HOOK_WHY_BYTES]) {
    struct ask_verb_number ask = {asked_text("mail"), 0};
    struct mailing mailing = {work, why, OK};
    SCOPED struct buf answer = {0};
    for (bool more = true; mailing.err == OK && more;) {
        buf_clear(&answer);
        mailing.err =
            hook_ask(work, QUESTION_OF(CONSTITUENT, ask_verb_number, &ask, .part = link_document, .context = &answer), why);
        if (mailing.err != OK) break;
        ask.number = document_number(bytes_of_buf(&answer), "last");
        more = document_flag(bytes_of_buf(&answer), "more");
        (void)document_each(bytes_of_buf(&answer), "mails", mail_send, &mailing);
        if (answer.data) secret_wipe(answer.data, answer.size);
        if (!hook_pause(work, 0, false)) mailing.err = ERR_CLOSED;
    }
    return mailing.err;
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
