/* The texts of statements about objects, from peers: whatever decodes, encodes to the same bytes. The first byte says which. */
#include "gossip/statements/inquiry.h"
#include "gossip/statements/share.h"
#include "gossip/statements/sighting.h"

#include <stdlib.h>

static struct item item, scratch;

static enum err again(struct buf *out, uint8_t which, struct bytes text) {
    static struct agency nobody;
    static const uint8_t anyone[AGENCY_ID_BYTES];
    struct share_way way = {.via = anyone, .reader = anyone};
    struct permit ask;
    struct permit grant;
    struct permit denial;
    struct sighting sighting;
    struct sighting_told told;
    struct inquiry inquiry;
    struct inquiry_news news;
    struct share share;
    struct share_facts facts;
    const char *why;
    switch (which % 8) {
    case 0: return permit_ask_read(&ask, text) ? permit_ask_write(out, &ask) : ERR_NOT_FOUND;
    case 1: return permit_grant_read(&grant, text) ? permit_grant_write(out, &grant) : ERR_NOT_FOUND;
    case 2: return permit_denial_read(&denial, text) ? permit_denial_write(out, &denial) : ERR_NOT_FOUND;
    case 3: return sighting_read(&sighting, text) ? sighting_write(out, &sighting) : ERR_NOT_FOUND;
    case 4: return inquiry_read(&inquiry, text) ? inquiry_write(out, &inquiry) : ERR_NOT_FOUND;
    case 5: return inquiry_news_read(&news, text) ? inquiry_news_write(out, &news) : ERR_NOT_FOUND;
    case 7: return sighting_told_read(&told, text) ? sighting_told_write(out, &told) : ERR_NOT_FOUND;
    default:
        if (share_verify(&facts, &item, &scratch, text, &nobody, &way, &why) == OK) abort();
        if (share_read(&facts, &item, text) == OK && facts.encoded.size == 0) abort();
        return share_decode(&share, text) == OK ? share_encode(out, &share) : ERR_NOT_FOUND;
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    struct buf out = {0};
    if (size < 1) return 0;
    struct bytes text = bytes_of(data + 1, size - 1);
    enum err err = again(&out, data[0], text);
    if (err != ERR_NOT_FOUND && (err != OK || !bytes_equal(bytes_of_buf(&out), text))) abort();
    buf_free(&out);
    return 0;
}
