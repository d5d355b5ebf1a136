#include "node/process/keyd.h"

#include "crypto/agency_record.h"
#include "crypto/epoch.h"
#include "crypto/keyfile.h"
#include "crypto/pair.h"
#include "crypto/secret.h"
#include "crypto/selftest.h"
#include "crypto/sign.h"
#include "gossip/codec/schema_table.h"
#include "node/base/clock.h"
#include "node/base/dir.h"
#include "node/identity/newnode.h"
#include "node/identity/node_signing.h"
#include "node/process/former_key.h"
#include "node/process/proc.h"
#include "node/process/sandbox.h"
#include "node/process/tokend.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The secrets, and what guards them. One guarded allocation. */
struct vaulted {
    struct keyfile keys;
    struct keyfile ops;    /* kind 0: there is none */
    struct keyfile former; /* likewise */
    struct keyfile_lock lock;
};

/* A ciphertext that was found: the engine may ask for an epoch behind it before it has heard of it. */
struct found {
    uint8_t node_id[NODE_ID_BYTES];
    uint8_t text[PAIR_GIVEN_BYTES];
};
#define FOUND_MAX 64

struct keyd {
    struct proc_child child;
    const struct clock *clock;
    struct vaulted *secrets;
    uint8_t node_id[NODE_ID_BYTES];
    struct random random;
    uint64_t floor;                /* never sign an entry at or below this number again */
    uint8_t floor_hash[32];        /* hash that this process signed at `floor`; the same may be signed again */
    uint64_t ledger_floor;         /* nor an end of the disclosure ledger below this number */
    uint64_t started_ms;           /* monotonic */
    struct found found[FOUND_MAX]; /* the last ones */
    size_t found_count;
    struct tokend ops_token;  /* has the ops key in place of secrets->ops */
    struct tokend node_token; /* has the node's signing key, without which secrets->keys then is */
    uint8_t sign_public[SIGN_PUBLIC_BYTES];
    char why[TOKEND_WHY_BYTES + 32]; /* the token with its signing key cannot be used */
    bool stopping;
};

LAYOUT(keyd_settings, IS8(1), U8(log_level), CHARS16(key_path), BIN16(passphrase), BIN16(ops_pin), BIN16(node_pin));
LAYOUT_OF(key_sign, sign_subject, U8(purpose), U8(type), U8(suite), IS8(0), U64(seq), FIXED(hash));

/* --- answers --- */

static enum err answer(struct keyd *keyd, enum frame_type type, uint64_t tag, struct bytes body) {
    return channel_send(&keyd->child.peers[ROLE_ENGINE], type, tag, body);
}

static enum err refuse(struct keyd *keyd, uint64_t tag, enum err why) {
    uint8_t code[2];
    put_be16(code, (uint16_t)why);
    return answer(keyd, FRAME_KEY_REFUSED, tag, bytes_of(code, sizeof code));
}

/* An entry's number is signed once, or the same entry again: PROTOCOL.md 4.4. */
static bool entry_allowed(struct keyd *keyd, const struct sign_subject *subject) {
    if (subject->purpose != SIGN_ENTRY) return true;
    if (subject->seq < keyd->floor) return false;
    if (subject->seq == keyd->floor && memcmp(subject->hash, keyd->floor_hash, 32) != 0) return false;
    keyd->floor = subject->seq;
    memcpy(keyd->floor_hash, subject->hash, 32);
    return true;
}

/* A ledger only grows: an end in front of one that was signed would vouch for a shortened copy. */
static bool ledger_allowed(struct keyd *keyd, const struct sign_subject *subject) {
    if (subject->purpose != SIGN_LEDGER) return true;
    if (subject->type != 1 || subject->suite != AGENCY_SUITE || subject->seq == 0 || subject->seq < keyd->ledger_floor)
        return false;
    keyd->ledger_floor = subject->seq;
    return true;
}

static enum err on_sign(struct keyd *keyd, const struct frame *frame) {
    struct sign_subject subject;
    uint8_t signature[SIGN_BYTES];
    if (schema_read(&subject, key_sign_schema(), frame->body) != OK) return refuse(keyd, frame->tag, ERR_FORMAT);
    /* Agency records are signed by root and ops keys, never by a node's. */
    if (subject.purpose < SIGN_ENTRY || subject.purpose > SIGN_EXPORT || subject.purpose == SIGN_AGENCY)
        return refuse(keyd, frame->tag, ERR_DENIED);
    memcpy(subject.agency, keyd->secrets->keys.agency_id, sizeof subject.agency);
    if (!entry_allowed(keyd, &subject)) return refuse(keyd, frame->tag, ERR_FORK);
    if (!ledger_allowed(keyd, &subject)) return refuse(keyd, frame->tag, ERR_RANGE);
    if (keyd->node_token.channel.fd >= 0) return tokend_ask(&keyd->node_token, frame->tag, &subject);
    sign_make(signature, &subject, keyd->secrets->keys.sign_seed);
    return answer(keyd, FRAME_KEY_SIGNED, frame->tag, bytes_of(signature, sizeof signature));
}

/* This node as the reader of what is sealed to one of its prekeys. */
static void reader_of(struct epoch_reader *out, const struct keyd *keyd, const struct keyfile_prekey *prekey) {
    *out = (struct epoch_reader){.prekey_id = prekey->public_half.id};
    memcpy(out->agency_id, keyd->secrets->keys.agency_id, sizeof out->agency_id);
    memcpy(out->node_id, keyd->node_id, sizeof out->node_id);
    memcpy(out->prekey_public, prekey->public_half.public_key, sizeof out->prekey_public);
}

/* FRAME_KEY_OPEN: an epoch, and what may have gone into a slot of it beside the prekey. */
struct key_open {
    struct epoch_author author;
    struct bytes texts, preshared; /* ciphertexts of its author; pre-shared keys of both agencies */
    struct bytes epoch;
};
LAYOUT_OF(key_open, key_open, FIXED(author.agency_id), FIXED(author.node_id), IDS8(texts, PAIR_GIVEN_BYTES),
          IDS8(preshared, PRESHARED_BYTES), REST(epoch));

static enum err author_read(struct epoch_author *out, struct cursor *cursor) {
    cursor_copy(cursor, out->agency_id, sizeof out->agency_id);
    cursor_copy(cursor, out->node_id, sizeof out->node_id);
    return cursor->failed ? ERR_FORMAT : OK;
}

/* With each pre-shared key, and then without: the author may not have known yet that this node holds it. */
static enum err slot_open(uint8_t *secret, const struct key_open *asked, const struct epoch_reader *reader,
                          const struct keyfile_prekey *prekey) {
    struct epoch_reader mixed;
    enum err err = ERR_NOT_READER;
    for (size_t at = 0; at + PRESHARED_BYTES <= asked->preshared.size && err == ERR_NOT_READER; at += PRESHARED_BYTES) {
        mixed = *reader;
        pair_mix(&mixed, asked->preshared.data + at);
        err = epoch_open(secret, asked->epoch, &asked->author, &mixed, prekey->secret);
    }
    if (asked->preshared.size > 0) secret_wipe(&mixed, sizeof mixed);
    return err == ERR_NOT_READER ? epoch_open(secret, asked->epoch, &asked->author, reader, prekey->secret) : err;
}

/* With the secrets that this author shares with the prekey, the last one first, and then without any: it may have known no ML-KEM key yet. */
static enum err prekey_open(uint8_t *secret, const struct keyd *keyd, const struct key_open *asked,
                            const struct keyfile_prekey *prekey) {
    uint8_t kem_seed[MLKEM_SEED_BYTES];
    struct epoch_reader reader;
    enum err err = ERR_NOT_READER;
    reader_of(&reader, keyd, prekey);
    bool paired = keyfile_kem_seed(kem_seed, prekey) == OK;
    if (paired && memcmp(asked->author.node_id, keyd->node_id, NODE_ID_BYTES) == 0) {
        pair_own(&reader, kem_seed);
        err = slot_open(secret, asked, &reader, prekey);
    }
    for (size_t i = asked->texts.size / PAIR_GIVEN_BYTES; paired && i-- > 0 && err == ERR_NOT_READER;) {
        const uint8_t *text = asked->texts.data + i * PAIR_GIVEN_BYTES;
        if (get_be32(text) != reader.prekey_id) continue;
        pair_open(&reader, &asked->author, text + 4, kem_seed);
        err = slot_open(secret, asked, &reader, prekey);
    }
    memset(reader.pair_secret, 0, sizeof reader.pair_secret);
    if (err == ERR_NOT_READER) err = slot_open(secret, asked, &reader, prekey);
    secret_wipe(&reader, sizeof reader);
    secret_wipe(kem_seed, sizeof kem_seed);
    return err;
}

static enum err on_open(struct keyd *keyd, const struct frame *frame) {
    struct key_open asked;
    uint8_t secret[EPOCH_SECRET_BYTES];
    struct buf known = {0};
    if (schema_read(&asked, key_open_schema(), frame->body) != OK) return refuse(keyd, frame->tag, ERR_FORMAT);
    buf_put(&known, asked.texts);
    for (size_t i = 0; i < FOUND_MAX && i < keyd->found_count; i++)
        if (memcmp(keyd->found[i].node_id, asked.author.node_id, NODE_ID_BYTES) == 0)
            buf_put_raw(&known, keyd->found[i].text, PAIR_GIVEN_BYTES);
    asked.texts = bytes_of_buf(&known);
    enum err result = ERR_NOT_READER;
    /* Newest first: most epochs are sealed to it. */
    for (size_t i = keyd->secrets->keys.prekey_count; i-- > 0 && result == ERR_NOT_READER;)
        result = prekey_open(secret, keyd, &asked, &keyd->secrets->keys.prekeys[i]);
    buf_free(&known);
    if (result != OK) return refuse(keyd, frame->tag, result);
    enum err err = answer(keyd, FRAME_KEY_OPENED, frame->tag, bytes_of(secret, sizeof secret));
    secret_wipe(secret, sizeof secret);
    channel_wipe(&keyd->child.peers[ROLE_ENGINE]);
    return err;
}

/* The ciphertext that is ours stands in the engine's store from then on, and comes back with each epoch of its author. */
static enum err on_pair(struct keyd *keyd, const struct frame *frame) {
    struct cursor cursor = cursor_of(frame->body);
    struct epoch_author author;
    struct epoch_reader reader;
    struct buf out = {0};
    enum err err = author_read(&author, &cursor);
    struct bytes body = bytes_of(cursor.at, cursor.left);
    if (err == OK) err = pair_check(body);
    if (err != OK) return refuse(keyd, frame->tag, err);
    const uint8_t *text = NULL;
    for (size_t i = keyd->secrets->keys.prekey_count; i-- > 0 && !text;) {
        const struct keyfile_prekey *prekey = &keyd->secrets->keys.prekeys[i];
        reader_of(&reader, keyd, prekey);
        text = pair_find(body, &author, &reader, prekey->secret);
    }
    buf_put_raw(&out, author.node_id, sizeof author.node_id);
    if (text) {
        struct found *found = &keyd->found[keyd->found_count++ % FOUND_MAX];
        memcpy(found->node_id, author.node_id, sizeof found->node_id);
        put_be32(found->text, reader.prekey_id);
        memcpy(found->text + 4, text, MLKEM_CIPHERTEXT_BYTES);
        buf_put_raw(&out, found->text, sizeof found->text);
    }
    err = out.failed ? ERR_MEMORY : answer(keyd, FRAME_KEY_PAIRED, frame->tag, bytes_of_buf(&out));
    buf_free(&out);
    return err;
}

static enum err on_kem(struct keyd *keyd, const struct frame *frame) {
    struct cursor cursor = cursor_of(frame->body);
    struct epoch_reader self;
    uint8_t seed[MLKEM_SEED_BYTES], body[4 + MLKEM_PUBLIC_BYTES + sizeof self.pair_secret];
    const uint32_t id = cursor_u32(&cursor);
    const struct keyfile *keys = &keyd->secrets->keys;
    for (size_t i = 0; cursor_done(&cursor) && i < keys->prekey_count; i++) {
        if (keys->prekeys[i].public_half.id != id || keyfile_kem_seed(seed, &keys->prekeys[i]) != OK) continue;
        put_be32(body, id);
        mlkem_public_of_seed(body + 4, seed);
        pair_own(&self, seed);
        memcpy(body + 4 + MLKEM_PUBLIC_BYTES, self.pair_secret, sizeof self.pair_secret);
        enum err err = answer(keyd, FRAME_KEY_KEM_KEY, frame->tag, bytes_of(body, sizeof body));
        secret_wipe(seed, sizeof seed);
        secret_wipe(&self, sizeof self);
        secret_wipe(body, sizeof body);
        channel_wipe(&keyd->child.peers[ROLE_ENGINE]);
        return err;
    }
    return refuse(keyd, frame->tag, ERR_NOT_FOUND);
}

static void prekey_drop(struct keyfile *keys, size_t index) {
    for (size_t i = index; i + 1 < keys->prekey_count; i++) keys->prekeys[i] = keys->prekeys[i + 1];
    keys->prekey_count--;
    secret_wipe(&keys->prekeys[keys->prekey_count], sizeof keys->prekeys[0]);
}

static enum err on_prekey(struct keyd *keyd, const struct frame *frame) {
    struct cursor cursor = cursor_of(frame->body);
    struct keyfile *keys = &keyd->secrets->keys;
    struct buf out = {0};
    uint64_t now_ms = cursor_u64(&cursor);
    if (!cursor_done(&cursor)) return refuse(keyd, frame->tag, ERR_FORMAT);
    keyfile_prekey_draw(keys, now_ms, &keyd->random);
    uint8_t *body = buf_grow(&out, PREKEY_BODY_BYTES);
    if (body) prekey_write(body, &keys->prekeys[keys->prekey_count - 1].public_half);
    enum err err = keyfile_reseal(&out, keys, &keyd->secrets->lock, &keyd->random);
    if (err == OK)
        err = answer(keyd, FRAME_KEY_NEW_PREKEY, frame->tag, bytes_of_buf(&out));
    else
        err = refuse(keyd, frame->tag, err);
    buf_free(&out);
    return err;
}

static enum err on_forget(struct keyd *keyd, const struct frame *frame) {
    struct cursor cursor = cursor_of(frame->body);
    struct keyfile *keys = &keyd->secrets->keys;
    struct buf out = {0};
    uint64_t now_ms = cursor_u64(&cursor);
    bool caught_up = cursor_u8(&cursor) != 0;
    const uint32_t below = cursor_u32(&cursor);
    size_t before = keys->prekey_count;
    uint64_t running_ms =
        clock_monotonic_ns_of(keyd->clock) / 1000000u - keyd->started_ms; /* the clock may have been set since the start */
    if (!cursor_done(&cursor) || now_ms < running_ms) return refuse(keyd, frame->tag, ERR_FORMAT);
    for (size_t i = keys->prekey_count; i-- > 0;) {
        /* The newest stays in any case: without one, nobody could write to this node. */
        const struct prekey *prekey = &keys->prekeys[i].public_half;
        if (i + 1 < keys->prekey_count && (prekey->id < below || !prekey_kept(prekey, now_ms, now_ms - running_ms, caught_up)))
            prekey_drop(keys, i);
    }
    if (keys->prekey_count == before) return OK;
    enum err err = keyfile_reseal(&out, keys, &keyd->secrets->lock, &keyd->random);
    if (err == OK) err = answer(keyd, FRAME_KEY_FILE, frame->tag, bytes_of_buf(&out));
    buf_free(&out);
    return err;
}

/* With the ops key nothing is signed but a new certificate of a node that the agency has and did not revoke. */
static bool renewal_allowed(const struct keyd *keyd, struct bytes draft, struct bytes chain) {
    struct agency agency;
    struct agency_body body;
    struct cursor cursor = cursor_of(draft);
    uint8_t id[NODE_ID_BYTES];
    if ((keyd->secrets->ops.kind != KEYFILE_OPS && keyd->ops_token.channel.fd < 0) || agency_parse(&agency, chain, NULL) != OK)
        return false;
    if (memcmp(agency.id, keyd->secrets->keys.agency_id, AGENCY_ID_BYTES) != 0) return false;
    if (agency_record_read(&body, &cursor) != OK || cursor.left != 0 || body.kind != AGENCY_NODE) return false;
    if (body.index != agency.record_count || memcmp(body.prev, agency.head, HASH_BYTES) != 0) return false;
    agency_node_id(id, agency.id, body.node.sign_public);
    const struct agency_node *node = agency_node_find(&agency, id);
    return node && !node->revoked;
}

static enum err renewed(struct keyd *keyd, uint64_t tag, const struct agency_signature *signature) {
    uint8_t body[SIGN_PUBLIC_BYTES + SIGN_BYTES];
    memcpy(body, signature->public_key, SIGN_PUBLIC_BYTES);
    memcpy(body + SIGN_PUBLIC_BYTES, signature->signature, SIGN_BYTES);
    return answer(keyd, FRAME_KEY_RENEWED, tag, bytes_of(body, sizeof body));
}

static enum err on_renew(struct keyd *keyd, const struct frame *frame) {
    struct cursor cursor = cursor_of(frame->body);
    struct agency_signature signature;
    struct sign_subject subject;
    struct bytes draft = cursor_take(&cursor, cursor_u16(&cursor));
    if (cursor.failed) return refuse(keyd, frame->tag, ERR_FORMAT);
    if (!renewal_allowed(keyd, draft, bytes_of(cursor.at, cursor.left))) return refuse(keyd, frame->tag, ERR_DENIED);
    if (keyd->ops_token.channel.fd >= 0) {
        agency_subject(&subject, draft);
        return tokend_ask(&keyd->ops_token, frame->tag, &subject);
    }
    enum err err = newnode_sign(&signature, draft, sign_key_of_seed(keyd->secrets->ops.sign_seed));
    return err == OK ? renewed(keyd, frame->tag, &signature) : refuse(keyd, frame->tag, err);
}

static enum err on_token(struct keyd *keyd, const struct tokend *token, const struct frame *frame) {
    struct agency_signature signature;
    if (frame->type != FRAME_KEY_SIGNED || frame->body.size != SIGN_BYTES)
        return refuse(keyd, frame->tag, frame->body.size == 2 ? (enum err)get_be16(frame->body.data) : ERR_FORMAT);
    if (token == &keyd->node_token) return answer(keyd, FRAME_KEY_SIGNED, frame->tag, frame->body);
    memcpy(signature.public_key, token->ref.public_key, SIGN_PUBLIC_BYTES);
    memcpy(signature.signature, frame->body.data, SIGN_BYTES);
    return renewed(keyd, frame->tag, &signature);
}

static enum err on_store_key(struct keyd *keyd, const struct frame *frame) {
    uint8_t body[32 + SIGN_PUBLIC_BYTES];
    memcpy(body, keyd->secrets->keys.store_key, 32);
    memcpy(body + 32, keyd->sign_public, SIGN_PUBLIC_BYTES);
    enum err err = answer(keyd, FRAME_KEY_STORE, frame->tag, bytes_of(body, sizeof body));
    secret_wipe(body, sizeof body);
    channel_wipe(&keyd->child.peers[ROLE_ENGINE]);
    return err;
}

static enum err on_former(struct keyd *keyd, const struct frame *frame) {
    const enum err err = former_key_answer(&keyd->secrets->former, &keyd->child.peers[ROLE_ENGINE], frame);
    return err == ERR_NOT_FOUND || err == ERR_DENIED ? refuse(keyd, frame->tag, err) : err;
}

static enum err on_engine(struct keyd *keyd, const struct frame *frame) {
    struct cursor cursor = cursor_of(frame->body);
    uint64_t floor;
    switch (frame->type) {
    case FRAME_KEY_SIGN: return on_sign(keyd, frame);
    case FRAME_KEY_OPEN: return on_open(keyd, frame);
    case FRAME_KEY_PREKEY: return on_prekey(keyd, frame);
    case FRAME_KEY_FORGET: return on_forget(keyd, frame);
    case FRAME_KEY_STORE_KEY: return on_store_key(keyd, frame);
    case FRAME_KEY_RENEW: return on_renew(keyd, frame);
    case FRAME_KEY_KEM: return on_kem(keyd, frame);
    case FRAME_KEY_PAIR: return on_pair(keyd, frame);
    case FRAME_KEY_FORMER: return on_former(keyd, frame);
    case FRAME_KEY_FLOOR:
        floor = cursor_u64(&cursor);
        if (cursor_done(&cursor) && floor > keyd->floor) {
            keyd->floor = floor;
            memset(keyd->floor_hash, 0, sizeof keyd->floor_hash);
        }
        return OK;
    default: return refuse(keyd, frame->tag, ERR_FORMAT);
    }
}

/* --- start and loop --- */

/* Puts another file of the directory into a path that ends with one. */
static bool path_beside(char path[static DIR_PATH_MAX], const char *name) {
    char *last = strrchr(path, '/');
    if (!last || (size_t)(last + 1 - path) + strlen(name) + 1 > DIR_PATH_MAX) return false;
    memcpy(last + 1, name, strlen(name) + 1);
    return true;
}

/* The node's signing key lives in a token: without it, the node cannot start. */
static enum err signing_load(struct keyd *keyd, char path[static DIR_PATH_MAX], const struct keyd_settings *settings) {
    struct buf file = {0};
    char why[TOKEND_WHY_BYTES] = "";
    enum err err = path_beside(path, DIR_NODE_SIGNING) ? dir_read_path(&file, path, KEYFILE_BYTES_MAX) : ERR_TOO_BIG;
    const struct tokend_options options = {
        .file = bytes_of_buf(&file), .pin = settings->node_pin, .log_level = settings->log_level};
    if (err == OK) err = tokend_start(&keyd->node_token, &options, why);
    if (err == OK) memcpy(keyd->sign_public, keyd->node_token.ref.public_key, SIGN_PUBLIC_BYTES);
    if (err != OK) snprintf(keyd->why, sizeof keyd->why, DIR_NODE_SIGNING ": %s", why[0] ? why : err_text(err));
    buf_free(&file);
    return err;
}

/* The ops key stands beside the node's, if it is on line, under the same passphrase. Without it certificates are renewed by command. */
static void ops_load(struct keyd *keyd, char path[static DIR_PATH_MAX], const struct keyd_settings *settings) {
    struct buf file = {0};
    char why[TOKEND_WHY_BYTES];
    if (!path_beside(path, DIR_OPS_KEY)) return;
    enum err err = dir_read_path(&file, path, KEYFILE_BYTES_MAX);
    const bool token = err == OK && keyref_is(bytes_of_buf(&file));
    const struct tokend_options options = {
        .file = bytes_of_buf(&file), .pin = settings->ops_pin, .log_level = settings->log_level, .patient = true};
    if (err == OK && !token) err = keyfile_open(&keyd->secrets->ops, bytes_of_buf(&file), settings->passphrase);
    if (token && settings->ops_pin.size == 0)
        log_info(DIR_OPS_KEY " lives in a PKCS#11 token, and no PIN was given: renew certificates with `comity node renew`");
    else if (token && tokend_start(&keyd->ops_token, &options, why) != OK)
        log_warn(DIR_OPS_KEY " is not used: %s", why);
    if (err != OK && err != ERR_NOT_FOUND) log_warn(DIR_OPS_KEY " is not used: %s", err_text(err));
    buf_free(&file);
}

static enum err secrets_load(struct keyd *keyd, struct buf *file) {
    struct keyd_settings settings;
    if (!keyd_settings_read(&settings, bytes_of(keyd->child.settings, keyd->child.settings_bytes))) return ERR_FORMAT;
    log_open("key", settings.log_level);
    enum err err = dir_read_path(file, settings.key_path, KEYFILE_BYTES_MAX);
    if (err != OK) return err;
    keyd->secrets = secret_new(sizeof *keyd->secrets);
    if (!keyd->secrets) return ERR_MEMORY;
    err = keyfile_open_keep(&keyd->secrets->keys, &keyd->secrets->lock, bytes_of_buf(file), settings.passphrase);
    if (err == OK && !node_signing_in_token(&keyd->secrets->keys))
        sign_public_of_seed(keyd->sign_public, keyd->secrets->keys.sign_seed);
    else if (err == OK)
        err = signing_load(keyd, settings.key_path, &settings);
    if (err == OK) ops_load(keyd, settings.key_path, &settings);
    if (err == OK && path_beside(settings.key_path, DIR_FORMER_KEY))
        former_key_load(&keyd->secrets->former, settings.key_path, settings.passphrase);
    return err;
}

static enum err curve_send(struct keyd *keyd) {
    uint8_t body[2 * CURVE_KEY_BYTES];
    prekey_public_of_secret(body, keyd->secrets->keys.curve_secret);
    memcpy(body + CURVE_KEY_BYTES, keyd->secrets->keys.curve_secret, CURVE_KEY_BYTES);
    enum err err = channel_send(&keyd->child.peers[ROLE_NET], FRAME_KEY_CURVE, 0, bytes_of(body, sizeof body));
    secret_wipe(body, sizeof body);
    channel_wipe(&keyd->child.peers[ROLE_NET]);
    return err;
}

/* All frames of one channel. A channel that broke is closed: its other end is restarted and comes back as FRAME_PEER. */
static void serve(struct keyd *keyd, struct channel *channel, bool parent, bool fresh) {
    struct frame frame;
    enum err err = fresh ? channel_fill(channel) : OK;
    while (channel->fd >= 0 && channel_next(channel, &frame) == OK) {
        if (!parent) {
            if (channel == &keyd->child.peers[ROLE_ENGINE] && on_engine(keyd, &frame) != OK) err = ERR_CLOSED;
            continue;
        }
        if (frame.type == FRAME_STOP)
            keyd->stopping = true;
        else if (frame.type == FRAME_PEER && proc_child_peer(&keyd->child, &frame) == ROLE_NET && curve_send(keyd) != OK)
            log_warn("the network process exited before it got its key");
    }
    if (err == OK || channel->fd < 0) return;
    if (parent)
        keyd->stopping = true;
    else
        channel_close(channel);
}

/* Signatures of a token. Its process is not started again from here: this one ends, and the parent starts both. */
static void token_serve(struct keyd *keyd, struct tokend *token) {
    struct frame frame;
    enum err err = channel_fill(&token->channel);
    while (channel_next(&token->channel, &frame) == OK)
        if (on_token(keyd, token, &frame) != OK) log_debug("the engine exited before a signature");
    if (err != OK) keyd->stopping = true;
}

bool keyd_round(struct keyd *keyd, int wait_ms) {
    struct channel *channels[] = {&keyd->child.parent, &keyd->child.peers[ROLE_ENGINE], &keyd->child.peers[ROLE_NET],
                                  &keyd->ops_token.channel, &keyd->node_token.channel};
    struct pollfd fds[5];
    for (int i = 0; i < 5; i++) {
        fds[i] = (struct pollfd){.fd = channels[i]->fd, .events = POLLIN};
        if (channel_backlog(channels[i]) > 0) fds[i].events |= POLLOUT;
    }
    if (poll(fds, 5, wait_ms) <= 0) return false;
    for (int i = 0; i < 5 && !keyd->stopping; i++) {
        if (fds[i].fd < 0 || fds[i].fd != channels[i]->fd) continue;
        if (fds[i].revents & POLLOUT && channel_flush(channels[i]) != OK) fds[i].revents |= POLLHUP;
        if (!(fds[i].revents & (POLLIN | POLLHUP | POLLERR))) continue;
        if (i >= 3)
            token_serve(keyd, i == 3 ? &keyd->ops_token : &keyd->node_token);
        else
            serve(keyd, channels[i], i == 0, true);
    }
    return true;
}

struct keyd *keyd_new(int parent_fd, const struct clock *clock) {
    struct keyd *keyd = calloc(1, sizeof *keyd);
    if (!keyd) return NULL;
    keyd->clock = clock;
    keyd->ops_token.channel.fd = keyd->node_token.channel.fd = -1;
    if (proc_child_start(&keyd->child, ROLE_KEY, parent_fd) == OK) return keyd;
    free(keyd);
    return NULL;
}

int keyd_open(struct keyd *keyd) {
    struct buf file = {0};
    enum err err = secrets_load(keyd, &file);
    buf_free(&file);
    proc_child_settings_free(&keyd->child);
    if (err != OK && keyd->why[0]) return proc_child_fatal(&keyd->child, PROC_EXIT_REFUSED, "%s", keyd->why);
    if (err != OK)
        return proc_child_fatal(&keyd->child, err == ERR_PASSPHRASE ? PROC_EXIT_REFUSED : PROC_EXIT_INTERNAL,
                                "the key file node.key: %s", err_text(err));
    random_init_kernel(&keyd->random);
    keyd->started_ms = clock_monotonic_ns_of(keyd->clock) / 1000000u;
    agency_node_id(keyd->node_id, keyd->secrets->keys.agency_id, keyd->sign_public);
    return 0;
}

enum err keyd_begin(struct keyd *keyd) {
    enum err err = curve_send(keyd);
    if (err == OK) err = proc_child_ready(&keyd->child);
    if (err != OK) return err;
    /* Process the frames that start-up left in the buffers; poll would not report them. */
    serve(keyd, &keyd->child.parent, true, false);
    serve(keyd, &keyd->child.peers[ROLE_ENGINE], false, false);
    serve(keyd, &keyd->child.peers[ROLE_NET], false, false);
    return OK;
}

void keyd_free(struct keyd *keyd) {
    tokend_stop(&keyd->ops_token);
    tokend_stop(&keyd->node_token);
    secret_free(keyd->secrets);
    random_wipe(&keyd->random);
    proc_child_end(&keyd->child);
    free(keyd);
}

int key_main(int parent_fd) {
    const char *what = "libsodium";
    char why[256] = "";
    struct keyd *keyd = keyd_new(parent_fd, NULL);
    if (!keyd) return PROC_EXIT_FAILED;
    int code = 0;
    if (selftest_sealing(&what) != OK)
        code = proc_child_fatal(&keyd->child, PROC_EXIT_INTERNAL, "the cryptographic self-test '%s' failed", what);
    else
        code = keyd_open(keyd);
    if (code == 0 && sandbox_enter(ROLE_KEY, NULL, why) != OK)
        code = proc_child_fatal(&keyd->child, PROC_EXIT_INTERNAL, "the key process cannot enter its sandbox: %s", why);
    if (code == 0 && keyd_begin(keyd) == OK)
        while (!keyd->stopping) (void)keyd_round(keyd, -1);
    keyd_free(keyd);
    return code;
}
