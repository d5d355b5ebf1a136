#include "node/process/tokend.h"

#include "crypto/secret.h"
#include "gossip/codec/schema_table.h"
#include "node/base/clock.h"
#include "node/base/log_event.h"
#include "node/identity/pkcs11_key.h"
#include "node/process/proc_spawn.h"
#include "node/process/sandbox.h"

#include <poll.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define START_MS    60000 /* time allowed for opening the PKCS#11 token at startup; long enough for an HSM on the network */
#define LOOK_MS     1000  /* interval for checking whether the token is present */
#define WAITING_MAX 1024
#define PIN_BYTES   1024

LAYOUT(tokend_options, U8(log_level), FLAG(patient), BIN16(pin, 0, PIN_BYTES), REST(file));

/* --- the process --- */

struct waiting {
    uint64_t tag;
    uint8_t string[SIGN_STRING_BYTES];
};

struct holder {
    struct channel parent;
    struct keyref ref;
    struct pkcs11_key key;
    bool open, patient;
    bool pin_refused; /* the token refused the PIN; it is not tried again, so that the token does not lock itself */
    bool gone;        /* the PKCS#11 token is absent, and its absence has been reported */
    uint8_t *pin;     /* the token's PIN, in guarded memory */
    size_t pin_bytes;
    uint64_t look_ms;
    struct waiting waiting[WAITING_MAX]; /* queued signing requests, as a ring buffer */
    size_t first, count;
};

static enum err key_open(struct holder *holder, char problem[static PKCS11_PROBLEM_MAX]) {
    struct pkcs11_key *key = &holder->key;
    if (holder->pin_refused) return ERR_PASSPHRASE;
    enum err err = pkcs11_open(&key->token, holder->ref.url, problem);
    const enum pkcs11_pin state = err == OK ? pkcs11_pin_state(&key->token) : PKCS11_PIN_UNNEEDED;
    if (state == PKCS11_PIN_MISSED || state == PKCS11_PIN_LAST) {
        snprintf(problem, PKCS11_PROBLEM_MAX,
                 "a wrong PIN of the token '%s' was given before, and a service does not use up the tries that are left: log in by "
                 "hand once, with "
                 "p11tool --login --list-keys '%.200s'",
                 key->token.label, holder->ref.url);
        err = ERR_PASSPHRASE;
    } else if (state != PKCS11_PIN_UNNEEDED && holder->pin_bytes == 0) {
        snprintf(problem, PKCS11_PROBLEM_MAX, "no PIN of the token '%s' was given: --pin-file, or the systemd credential named pin",
                 key->token.label);
        err = ERR_PASSPHRASE;
    }
    if (err == OK) err = pkcs11_login(&key->token, bytes_of(holder->pin, holder->pin_bytes), problem);
    holder->pin_refused = err == ERR_PASSPHRASE;
    if (err == OK) err = pkcs11_key_find(key, problem);
    if (err == OK && memcmp(key->public_key, holder->ref.public_key, SIGN_PUBLIC_BYTES) != 0) {
        snprintf(problem, PKCS11_PROBLEM_MAX, "another key has this name in the token '%s' now", key->token.label);
        err = ERR_KEY;
    }
    holder->open = err == OK;
    if (err != OK) pkcs11_close(&key->token);
    return err;
}

static enum err refuse(struct holder *holder, uint64_t tag, enum err why) {
    uint8_t code[2];
    put_be16(code, (uint16_t)why);
    return channel_queue(&holder->parent, FRAME_KEY_REFUSED, tag, bytes_of(code, sizeof code));
}

/* Tells the key process that the PKCS#11 token was removed or is back. While the token is absent, the engine queues publications in
   its outbox. */
static void news_tell(struct holder *holder, enum err news) {
    if (!holder->patient && refuse(holder, TOKEND_NEWS_TAG, news) != OK) log_debug("the key process exited");
}

static void key_gone(struct holder *holder, const char *problem) {
    pkcs11_close(&holder->key.token);
    holder->open = false;
    holder->look_ms = clock_monotonic_ms() + LOOK_MS;
    if (holder->gone) return;
    holder->gone = true;
    news_tell(holder, ERR_CLOSED);
    log_event(LOG_KEY_GONE, NULL, "%s: %s; %s until it is back", holder->ref.url, problem,
              holder->patient ? "no certificate is renewed" : "this node signs nothing, and publications wait,");
}

/* Checks once a second whether the PKCS#11 hardware token is present, to notice that it was removed or reinserted before a
   signature is requested. */
static void look(struct holder *holder) {
    char problem[PKCS11_PROBLEM_MAX] = "";
    if (clock_monotonic_ms() < holder->look_ms) return;
    if (holder->open) {
        if (pkcs11_key_there(&holder->key, problem) != OK) key_gone(holder, problem);
    } else if (key_open(holder, problem) == OK) {
        if (holder->gone) {
            log_event(LOG_KEY_BACK, NULL, "%s: the token is back", holder->ref.url);
            news_tell(holder, OK);
        }
        holder->gone = false;
    } else if (problem[0] && (holder->pin_refused || !holder->gone)) {
        key_gone(holder, problem);
    }
    holder->look_ms = clock_monotonic_ms() + LOOK_MS;
}

/* Signs the waiting requests in order. If the token is gone they stay queued, and are retried in the new session. */
static enum err waiting_sign(struct holder *holder) {
    enum err sent = OK;
    while (holder->count > 0 && sent == OK) {
        const struct waiting *next = &holder->waiting[holder->first];
        char problem[PKCS11_PROBLEM_MAX];
        uint8_t signature[SIGN_BYTES];
        enum err err = holder->open ? pkcs11_key_sign(&holder->key, next->string, signature, problem) : ERR_CLOSED;
        if (err == ERR_CLOSED && holder->open) key_gone(holder, problem);
        if (err == ERR_CLOSED && !holder->patient) break;
        if (err == OK)
            sent = channel_queue(&holder->parent, FRAME_KEY_SIGNED, next->tag, bytes_of(signature, sizeof signature));
        else
            sent = refuse(holder, next->tag, err);
        if (err != OK && err != ERR_CLOSED) log_warn("%s: %s", holder->ref.url, problem);
        holder->first = (holder->first + 1) % WAITING_MAX;
        holder->count--;
    }
    return sent == OK ? channel_flush(&holder->parent) : sent;
}

static enum err questions_take(struct holder *holder) {
    struct frame frame;
    enum err err = channel_fill(&holder->parent);
    while (channel_next(&holder->parent, &frame) == OK) {
        if (frame.type != FRAME_KEY_SIGN || frame.body.size != SIGN_STRING_BYTES) return ERR_FORMAT;
        if (holder->count == WAITING_MAX) {
            if (refuse(holder, frame.tag, ERR_BUSY) != OK) return ERR_CLOSED;
            continue;
        }
        struct waiting *waiting = &holder->waiting[(holder->first + holder->count++) % WAITING_MAX];
        waiting->tag = frame.tag;
        memcpy(waiting->string, frame.body.data, SIGN_STRING_BYTES);
    }
    return err;
}

static enum err settings_take(struct holder *holder) {
    struct frame frame;
    enum err err = channel_wait(&holder->parent, &frame, START_MS);
    if (err != OK || frame.type != FRAME_SETTINGS) return ERR_FORMAT;
    struct tokend_options options;
    holder->pin = secret_new(PIN_BYTES);
    if (!tokend_options_read(&options, frame.body) || !holder->pin) return ERR_FORMAT;
    log_open("token", options.log_level);
    holder->patient = options.patient;
    if (options.pin.size > 0) memcpy(holder->pin, options.pin.data, options.pin.size);
    holder->pin_bytes = options.pin.size;
    err = keyref_read(&holder->ref, options.file);
    channel_wipe(&holder->parent);
    return err;
}

static enum err start(struct holder *holder) {
    char problem[PKCS11_PROBLEM_MAX] = "", why[256];
    uint8_t body[1 + PKCS11_PROBLEM_MAX] = {PROC_EXIT_REFUSED};
    enum err err = settings_take(holder);
    if (err == OK && sandbox_enter(ROLE_TOKEN, NULL, why) != OK) {
        snprintf(problem, sizeof problem, "the sandbox: %s", why);
        err = ERR_DENIED;
    }
    if (err == OK) err = key_open(holder, problem);
    if (err == OK || (holder->patient && !holder->pin_refused)) {
        if (err != OK) key_gone(holder, problem);
        return channel_send(&holder->parent, FRAME_READY, 0, bytes_of(NULL, 0));
    }
    int size = snprintf((char *)body + 1, sizeof body - 1, "%s", problem[0] ? problem : err_text(err));
    if (channel_send(&holder->parent, FRAME_FATAL, (uint64_t)err, bytes_of(body, 1 + (size_t)size)) != OK) return ERR_CLOSED;
    return err;
}

int tokend_main(int parent_fd) {
    struct holder *holder = sodium_init() < 0 ? NULL : calloc(1, sizeof *holder);
    if (!holder) return PROC_EXIT_FAILED;
    channel_init(&holder->parent, parent_fd);
    enum err err = start(holder);
    while (err == OK) {
        struct pollfd fd = {.fd = holder->parent.fd, .events = POLLIN};
        if (channel_backlog(&holder->parent) > 0) fd.events |= POLLOUT;
        if (poll(&fd, 1, LOOK_MS) > 0 && fd.revents & (POLLIN | POLLHUP | POLLERR)) err = questions_take(holder);
        look(holder);
        if (err == OK) err = waiting_sign(holder);
    }
    if (holder->open) pkcs11_close(&holder->key.token);
    secret_free(holder->pin);
    channel_close(&holder->parent);
    free(holder);
    return err == ERR_CLOSED ? 0 : PROC_EXIT_REFUSED;
}

/* --- the key process's side --- */

enum err tokend_start(struct tokend *out, const struct tokend_options *options, char why[static TOKEND_WHY_BYTES]) {
    const struct proc_options spawn = {0};
    struct buf settings = {0};
    struct frame frame;
    pid_t pid;
    out->channel.fd = -1;
    enum err err = keyref_read(&out->ref, options->file);
    snprintf(why, TOKEND_WHY_BYTES, "%s", err_text(err));
    if (err == OK) err = proc_spawn(&spawn, ROLE_TOKEN, &out->channel, &pid);
    if (err != OK) return err;
    /* reserve first, so that no reallocation leaves a copy of the PIN in freed memory */
    buf_reserve(&settings, 4 + options->pin.size + options->file.size);
    err = tokend_options_write(&settings, options);
    if (err == OK) err = channel_send(&out->channel, FRAME_SETTINGS, 0, bytes_of_buf(&settings));
    if (settings.data) secret_wipe(settings.data, settings.capacity);
    buf_free(&settings);
    if (err == OK) err = channel_wait(&out->channel, &frame, START_MS);
    if (err == OK && frame.type == FRAME_READY) {
        channel_wipe(&out->channel);
        return OK;
    }
    snprintf(why, TOKEND_WHY_BYTES, "the process that signs with it does not start: %s", err_text(err));
    if (err == OK && frame.type == FRAME_FATAL && frame.body.size > 1) {
        snprintf(why, TOKEND_WHY_BYTES, "%.*s", (int)frame.body.size - 1, (const char *)frame.body.data + 1);
        err = frame.tag > 0 && frame.tag < ERR_COUNT ? (enum err)frame.tag : ERR_IO;
    }
    tokend_stop(out);
    return err == OK ? ERR_FORMAT : err;
}

enum err tokend_ask(struct tokend *tokend, uint64_t tag, const struct sign_subject *subject) {
    uint8_t string[SIGN_STRING_BYTES];
    sign_string(string, subject);
    return channel_send(&tokend->channel, FRAME_KEY_SIGN, tag, bytes_of(string, sizeof string));
}

void tokend_stop(struct tokend *tokend) {
    if (tokend->channel.fd >= 0) channel_close(&tokend->channel);
}
