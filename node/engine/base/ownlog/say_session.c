#include "node/engine/base/ownlog/say_session.h"

#include "crypto/hash.h"
#include "crypto/secret.h"
#include "crypto/verify.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/ownlog/pair_texts.h"
#include "node/engine/base/ownlog/pairs.h"
#include "node/engine/base/ownlog/say.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ownlog/preshared.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/ownlog/slots.h"

#include <sodium.h>
#include <string.h>

#define VERSION       1
#define OPENING_BYTES sizeof(((struct say_session *)NULL)->opening)
#define EPOCH_BYTES   (OPENING_BYTES - SIGN_BYTES)
/* a number that is signed along with the session key for direct messages, to set this signature apart from those of the link
   handshake, which use 1 and 2 */
#define LINK_SAY 3

static struct say_session *session_find(struct engine *engine, const uint8_t *node_id, bool out) {
    for (size_t i = 0; i < SAY_SESSIONS_MAX; i++) {
        struct say_session *session = &says_of(engine)->sessions[i];
        if (session->state == SAY_SESSION_NONE || session->out != out || memcmp(session->node_id, node_id, NODE_ID_BYTES) != 0)
            continue;
        session->used = ++says_of(engine)->clock;
        return session;
    }
    return NULL;
}

/* Returns a cleared slot for a new session with this node: a free slot, or else the slot of the least recently used session. */
static struct say_session *session_place(struct engine *engine, const uint8_t *node_id, bool out) {
    struct say_session *place = says_of(engine)->sessions;
    for (size_t i = 0; i < SAY_SESSIONS_MAX && place->state != SAY_SESSION_NONE; i++) {
        struct say_session *session = &says_of(engine)->sessions[i];
        if (session->state == SAY_SESSION_NONE || session->used < place->used) place = session;
    }
    secret_wipe(place, sizeof *place);
    place->out = out;
    place->used = place->serial = ++says_of(engine)->clock;
    memcpy(place->node_id, node_id, NODE_ID_BYTES);
    return place;
}

/* Returns the tag for a request about this session; the key process echoes it in its reply. */
static uint64_t tag_of(const struct engine *engine, const struct say_session *session) {
    return key_tag(KEY_TAG_SAY, session->serial * SAY_SESSIONS_MAX + (uint64_t)(session - says_of(engine)->sessions));
}

/* Builds the data that is signed when a session for direct messages to another node is opened: the encrypted session key
   (`opening`) and the recipient's node id. */
static void subject_of(struct sign_subject *subject, const uint8_t *agency_id, const uint8_t *opening, const uint8_t *reader) {
    *subject = (struct sign_subject){.purpose = SIGN_LINK, .type = LINK_SAY, .suite = AGENCY_SUITE};
    memcpy(subject->agency, agency_id, AGENCY_ID_BYTES);
    hash_of(subject->hash, "comity-say", bytes_of(opening, EPOCH_BYTES), bytes_of(reader, NODE_ID_BYTES));
}

/* --- outgoing sessions --- */

/* Fills `out` with the node's current public key, as needed to encrypt an epoch or session for it. */
static enum err epoch_reader_of(struct engine *engine, const uint8_t *node_id, struct epoch_reader *out) {
    struct audience all = {0};
    struct gossip_log_view log;
    enum err err = gossip_log_find(engine->gossip, node_id, &log) ? ERR_NO_PREKEY : ERR_NOT_FOUND;
    for (size_t i = 0; err == ERR_NO_PREKEY && i < gossip_agency_count(engine->gossip); i++) {
        if (memcmp(gossip_agency(engine->gossip, i)->id, log.agency_id, AGENCY_ID_BYTES) != 0) continue;
        err = audience_add(&all, engine->gossip, i, engine_wall_ms(engine));
        if (err == OK) err = ERR_NO_PREKEY;
        for (size_t k = 0; k < all.count; k++)
            if (memcmp(all.readers[k].node_id, node_id, NODE_ID_BYTES) == 0) {
                *out = all.readers[k];
                err = OK;
            }
        break;
    }
    audience_free(&all);
    return err;
}

/* Sets the secrets that protect the session key for direct messages to this recipient. A new ML-KEM secret is shared only if
   `needs`, the required kinds of keys, includes ML-KEM: sharing one takes a log entry, which reveals that this node has a message
   to send. The ciphertext goes into the entry itself, because such messages also serve nodes that missed a payload. */
static enum err slot_fill(struct engine *engine, struct epoch_reader *reader, unsigned needs, unsigned *strength) {
    struct audience one = {.readers = reader, .count = 1};
    const uint32_t newest = reader->prekey_id;
    enum err err = needs & STRENGTH_ML_KEM ? publisher_slots(engine, &one, PAIRS_IN_ENTRY) : OK;
    if (err != OK) return err;
    /* a session must use the recipient's newest prekey, but that prekey's ML-KEM key is not known yet */
    if (reader->prekey_id != newest) return ERR_DENIED;
    /* Wait until the log entry with the ML-KEM ciphertext is durable: the recipient needs it to open the session. */
    if ((needs & STRENGTH_ML_KEM) && publisher_of(engine)->durable < publisher_of(engine)->shared_seq) return ERR_BUSY;
    if (node_is_basic(engine, reader->node_id)) /* it may not try a pre-shared key */
        *strength = pairs_fill(engine, reader) ? STRENGTH_ML_KEM : STRENGTH_X25519;
    else
        *strength = slots_fill_one(engine, reader);
    /* The recipient may have missed a secret from a payload, so a message that needs ML-KEM opens a new session. */
    if (!(needs & STRENGTH_ML_KEM) && pairs_due(engine, &one, PAIRS_IN_ENTRY)) *strength &= ~(unsigned)STRENGTH_ML_KEM;
    return strength_covers(*strength, needs) ? OK : ERR_DENIED;
}

static enum err session_make(struct engine *engine, const uint8_t *node_id, struct epoch_reader *reader, unsigned strength) {
    struct epoch_author self;
    struct sign_subject subject;
    SCOPED struct buf body = {0};
    uint8_t secret[EPOCH_SECRET_BYTES];
    size_t bad;
    memcpy(self.agency_id, engine->agency_id, AGENCY_ID_BYTES);
    memcpy(self.node_id, engine->node_id, NODE_ID_BYTES);
    enum err err = epoch_seal(&body, secret, &self, reader, 1, &engine->random, &bad);
    if (err == OK && body.size != EPOCH_BYTES) err = ERR_INTERNAL;
    if (err == OK) {
        struct say_session *session = session_place(engine, node_id, true);
        session->state = SAY_SESSION_ASKED;
        session->prekey_id = reader->prekey_id;
        session->strength = strength;
        session->created_ms = engine_wall_ms(engine);
        memcpy(session->secret, secret, sizeof secret);
        memcpy(session->opening, body.data, EPOCH_BYTES);
        subject_of(&subject, engine->agency_id, session->opening, node_id);
        engine_sign(engine, tag_of(engine, session), &subject);
    }
    secret_wipe(secret, sizeof secret);
    return err == OK ? ERR_BUSY : err;
}

static void nonce_of(uint8_t nonce[static crypto_aead_xchacha20poly1305_ietf_NPUBBYTES], uint64_t number) {
    memset(nonce, 0, crypto_aead_xchacha20poly1305_ietf_NPUBBYTES);
    put_be64(nonce, number);
}

enum err say_seal(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t number, struct bytes item,
                  unsigned needs, struct buf *out) {
    struct say_session *session = session_find(engine, node_id, true);
    uint8_t nonce[crypto_aead_xchacha20poly1305_ietf_NPUBBYTES], key[32];
    const struct prekey *prekey = gossip_prekey(engine->gossip, node_id);
    uint64_t now_ms = engine_wall_ms(engine);
    bool old = session && (now_ms - session->created_ms >= SAY_SESSION_MS || !prekey || prekey->id != session->prekey_id);
    if (!session || old || !strength_covers(session->strength, needs)) {
        struct epoch_reader reader = {0};
        unsigned strength = STRENGTH_X25519;
        enum err err = epoch_reader_of(engine, node_id, &reader);
        if (err == OK) err = slot_fill(engine, &reader, needs, &strength);
        if (session && (old || err == OK)) secret_wipe(session, sizeof *session);
        if (err == OK) err = session_make(engine, node_id, &reader, strength);
        secret_wipe(&reader, sizeof reader);
        return err;
    }
    if (session->state != SAY_SESSION_READY) return ERR_BUSY;
    buf_put_u8(out, VERSION);
    buf_put_u8(out, session->told ? 0 : 1);
    if (!session->told) buf_put_raw(out, session->opening, OPENING_BYTES);
    session->told = true;
    hash_derive(key, session->secret, "comity-say", bytes_of(NULL, 0));
    nonce_of(nonce, number);
    uint8_t *sealed = buf_grow(out, item.size + crypto_aead_xchacha20poly1305_ietf_ABYTES);
    if (sealed) crypto_aead_xchacha20poly1305_ietf_encrypt(sealed, NULL, item.data, item.size, NULL, 0, NULL, nonce, key);
    secret_wipe(key, sizeof key);
    return buf_result(out);
}

/* --- incoming sessions --- */

/* Verifies the signature on an encrypted session key that a peer has sent and this node has not seen before, and asks the key
   process to decrypt it. */
static enum err session_take(struct engine *engine, const uint8_t *node_id, const uint8_t *opening) {
    struct gossip_log_view log;
    struct sign_subject subject;
    SCOPED struct buf frame = {0};
    const struct agency *agency = gossip_log_find(engine->gossip, node_id, &log) ? engine_agency(engine, log.agency_id) : NULL;
    const struct agency_node *node = agency ? agency_node_find(agency, node_id) : NULL;
    if (!node || epoch_check(bytes_of(opening, EPOCH_BYTES)) != OK) return ERR_FORMAT;
    subject_of(&subject, log.agency_id, opening, engine->node_id);
    if (verify_signature(opening + EPOCH_BYTES, &subject, node->sign_public) != OK) return ERR_SIGNATURE;
    struct say_session *session = session_place(engine, node_id, false);
    session->state = SAY_SESSION_ASKED;
    memcpy(session->commitment, opening + 4, sizeof session->commitment);
    buf_put_raw(&frame, log.agency_id, AGENCY_ID_BYTES);
    buf_put_raw(&frame, node_id, NODE_ID_BYTES);
    pair_texts_give(engine, node_id, &frame);
    preshared_give(engine, log.agency_id, &frame);
    buf_put_raw(&frame, opening, EPOCH_BYTES);
    if (frame.failed)
        session->state = SAY_SESSION_NONE;
    else
        engine_to_key(engine, FRAME_KEY_OPEN, tag_of(engine, session), bytes_of_buf(&frame));
    if (frame.size > 0) secret_wipe(frame.data, frame.size);
    return ERR_BUSY;
}

enum err say_open(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t number, struct bytes sealed,
                  bool again, struct buf *out) {
    struct cursor cursor = cursor_of(sealed);
    uint8_t nonce[crypto_aead_xchacha20poly1305_ietf_NPUBBYTES], key[32];
    bool known = cursor_u8(&cursor) == VERSION;
    const uint8_t *opening = cursor_u8(&cursor) ? cursor_take(&cursor, OPENING_BYTES).data : NULL;
    if (!known || cursor.failed || cursor.left < crypto_aead_xchacha20poly1305_ietf_ABYTES) return ERR_FORMAT;
    struct say_session *session = session_find(engine, node_id, false);
    if (opening && (!session || memcmp(session->commitment, opening + 4, sizeof session->commitment) != 0)) {
        if (again) return ERR_NOT_FOUND;
        if (session) secret_wipe(session, sizeof *session);
        return session_take(engine, node_id, opening);
    }
    if (!session) return ERR_NOT_FOUND;
    if (session->state != SAY_SESSION_READY) return ERR_BUSY;
    hash_derive(key, session->secret, "comity-say", bytes_of(NULL, 0));
    nonce_of(nonce, number);
    uint8_t *item = buf_grow(out, cursor.left - crypto_aead_xchacha20poly1305_ietf_ABYTES + 1);
    enum err err = item ? OK : ERR_MEMORY;
    if (item && crypto_aead_xchacha20poly1305_ietf_decrypt(item, NULL, NULL, cursor.at, cursor.left, NULL, 0, nonce, key) != 0)
        err = ERR_KEY;
    if (item) out->size--;
    secret_wipe(key, sizeof key);
    return err;
}

/* --- the key process --- */

void say_session_again(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    struct say_session *session = session_find(engine, node_id, true);
    if (session) session->told = false;
}

/* Called after a restart of the key process, which will not answer earlier requests. Drops the sessions that wait for such an
   answer, so that the next message makes the request again. */
void say_key_restarted(struct engine *engine) {
    for (size_t i = 0; says_of(engine) && i < SAY_SESSIONS_MAX; i++) {
        struct say_session *session = &says_of(engine)->sessions[i];
        if (session->state == SAY_SESSION_ASKED) secret_wipe(session, sizeof *session);
    }
}

const uint8_t *say_session_answered(struct engine *engine, uint64_t which, const struct frame *frame, bool *ready) {
    struct say_session *session = says_of(engine) ? &says_of(engine)->sessions[which % SAY_SESSIONS_MAX] : NULL;
    if (!session || session->state != SAY_SESSION_ASKED || session->serial != which / SAY_SESSIONS_MAX) return NULL;
    bool good = *ready = frame->type == (session->out ? FRAME_KEY_SIGNED : FRAME_KEY_OPENED);
    if (good && session->out) memcpy(session->opening + EPOCH_BYTES, frame->body.data, SIGN_BYTES);
    if (good && !session->out) memcpy(session->secret, frame->body.data, EPOCH_SECRET_BYTES);
    session->state = good ? SAY_SESSION_READY : SAY_SESSION_NONE;
    return session->node_id;
}
