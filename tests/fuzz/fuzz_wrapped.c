/* The reader's own decoders: RTF, wrapped words, and a mail that was forwarded inline. */
#include "gossip/codec/pack.h"
#include "node/formats/mail/mail_forward.h"
#include "node/formats/office/rtf.h"
#include "node/formats/stix/file_words.h"
#include "node/formats/text/wrapped.h"

#include <assert.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    struct buf plain = {}, out = {}, changed = {};
    struct mail_forward forward;
    const enum err err = rtf_text(&out, bytes_of(data, size), &(struct rtf_rest){});
    assert(err == OK || err == ERR_CORRUPT);
    wrapped_plain(&plain, bytes_of(data, size));
    struct bytes text = bytes_of_buf(&plain);
    assert(pack_utf8_valid(text));
    buf_clear(&out);
    wrapped_seams(&out, text);
    assert(pack_utf8_valid(bytes_of_buf(&out)));
    wrapped_quoted(&out, text);
    wrapped_unfolded(&out, bytes_of(data, size));
    wrapped_spans(&out, bytes_of(data, size));
    wrapped_escaped(&out, &changed, text, size % 2);
    buf_free(&changed);
    file_words_of_name(&out, text);
    if (mail_forward_find(&forward, text, &(struct mail_forwarding){.subject = bytes_of_text("Fwd: a")}))
        (void)mail_forward_note_put(&out, forward.note);
    while (wrapped_base64(&out, &text)) continue;
    buf_free(&plain);
    buf_free(&out);
    return 0;
}
