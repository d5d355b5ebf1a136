#include "node/cmd/partners/card_known.h"

#include "crypto/prekey.h"
#include "node/client/link.h"
#include "node/control/requests_node.h"

#include <string.h>

#define ANSWER_MS 10000

static bool bytes_ask(struct buf *out, const char *dir, enum frame_type type, const char *name) {
    struct link_end end;
    struct link_question question = {ASK(CARD, ask_name, asked_text(name)), .timeout_ms = ANSWER_MS, .part = link_bytes,
                                     .context = out};
    question.type = type;
    return link_once(dir, &question, &end) == OK && end.err == OK;
}

bool card_known_ask(struct card_known *out, const char *dir, const char *name) {
    struct card *card = &out->card;
    *out = (struct card_known){0};
    if (!bytes_ask(&out->chain, dir, FRAME_ASK_CARD, name) || !bytes_ask(&out->prekeys, dir, FRAME_ASK_PREKEYS, name)) return false;
    card->chain = bytes_of_buf(&out->chain);
    if (agency_parse(&card->agency, card->chain, NULL) != OK) return false;
    struct cursor rows = cursor_of(bytes_of_buf(&out->prekeys));
    while (rows.left >= NODE_ID_BYTES + PREKEY_BODY_BYTES && card->prekey_count < AGENCY_NODES_MAX) {
        struct entry *entry = &card->prekey_entries[card->prekey_count++];
        memcpy(entry->node_id, cursor_take(&rows, NODE_ID_BYTES).data, NODE_ID_BYTES);
        entry->body = cursor_take(&rows, PREKEY_BODY_BYTES);
    }
    return rows.left == 0;
}

void card_known_free(struct card_known *known) {
    buf_free(&known->chain);
    buf_free(&known->prekeys);
}
