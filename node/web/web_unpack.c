/* The unpacker's answer comes from a process that has parsed a foreign file, so it is read as foreign data. */
#include "node/web/web_share.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/json/document.h"
#include "node/process/unpacker.h"

#include <stdio.h>

static bool fail(struct web_sharing *share, enum err err, struct bytes reason) {
    share->end = (struct link_end){.err = err};
    text_cut_copy(share->end.why, sizeof share->end.why, reason);
    return false;
}

#define TEXT_TAKE(to, key) text_cut_copy(to, sizeof(to), document_string(head, key))

static void archive_take(struct archive_wish *archive, struct bytes head) {
    (void)textlabel_banner(&archive->label.label, document_string(head, "label"));
    if (!archive->label.label.unknown[0]) TEXT_TAKE(archive->label.label.unknown, "unknown");
    TEXT_TAKE(archive->label.where, "where");
    TEXT_TAKE(archive->name, "name");
    TEXT_TAKE(archive->reason, "others_reason");
    TEXT_TAKE(archive->unread, "unread");
    archive->others = document_number(head, "others");
}

bool web_unpack(struct web_sharing *share) {
    struct unpacker_wish wish = {.prose = share->prose, .documents = share->documents};
    text_cut_copy(wish.encoding, sizeof wish.encoding, share->encoding);
    const enum err err = unpacker_ask(&wish, share->text, &share->unpacked);
    const struct bytes answer = bytes_of_buf(&share->unpacked), head = document_value(answer);
    uint64_t refusal = 0;
    if (err == ERR_MEMORY) return fail(share, err, bytes_of_text(err_text(err)));
    if (err != OK || !document_uint(&refusal, head, "err"))
        return fail(share, ERR_FORMAT,
                    bytes_of_text("it is damaged, takes too long to read, or this system allows no sandbox to read it in"));
    if (refusal != OK && document_flag(head, "prose"))
        return fail(share, ERR_FORMAT, bytes_of_text("it is a document, and no list: the format 'text' takes its indicators"));
    if (refusal != OK) return fail(share, refusal == ERR_TOO_BIG ? ERR_TOO_BIG : ERR_FORMAT, document_string(head, "reason"));
    archive_take(&share->archive, head);
    for (struct bytes rest = document_string(head, "left_out"); rest.size > 0;) {
        const struct bytes line = fields_split(&rest, '\n');
        buf_put_format(&share->notes, "%.*s%c", (int)line.size, (const char *)line.data, 0);
    }
    share->prose |= document_flag(head, "document");
    share->text = bytes_of(answer.data + head.size, answer.size - head.size);
    return true;
}
