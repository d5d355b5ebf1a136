/* privacy_hand: hands a finished search to a login, who sees everything and writes list and letter itself. privacy_find.h has the
   frames. */
#include "node/engine/law/privacy/privacy_find.h"

#include "node/engine/base/runtime/runtime.h"

void privacy_keep(struct buf *frames, enum frame_type type, struct bytes body) {
    pack_write_uint(frames, type);
    pack_write_bin(frames, body);
}

/* False: the client has no room for the rest. */
static bool frames_send(struct privacy_search *search) {
    struct pack_reader rest =
        pack_reader_of(search->frames.size > 0 ? bytes_of(search->frames.data + search->sent, search->frames.size - search->sent)
                                               : bytes_of(NULL, 0));
    while (rest.cursor.left > 0 && client_has_room(search->client)) {
        const enum frame_type type = (enum frame_type)pack_read_uint(&rest);
        server_answer(search->client, type, search->client->tag, pack_read_bin(&rest));
    }
    search->sent = search->frames.size - rest.cursor.left;
    return rest.cursor.left == 0;
}

enum err privacy_hand(struct privacy_search *search, bool *ended) {
    const struct findings *findings = &search->person;
    struct client *client = search->client;
    SCOPED struct buf document = {0};
    if (search->handed == 0) {
        findings_sort(&search->person);
        buf_put(&search->frames, bytes_of_buf(&search->frames_elsewhere));
        privacy_shown(search, findings->count);
    }
    enum err err = findings->memory_failed || search->frames.failed || search->frames_elsewhere.failed ? ERR_MEMORY : OK;
    while (err == OK && search->handed <= findings->count && (search->handed == 0 || client_has_room(client))) {
        buf_clear(&document);
        if (search->handed == 0)
            findings_sum_write(&document, findings, search->texts_read);
        else
            finding_write(&document, &findings->held[search->handed - 1]);
        search->handed++;
        if ((err = buf_result(&document)) == OK) server_answer(client, FRAME_ANSWER_HELD, client->tag, bytes_of_buf(&document));
    }
    *ended = err == OK && search->handed > findings->count && frames_send(search);
    return *ended ? server_counts(client, client->tag, NULL, 0) : err;
}
