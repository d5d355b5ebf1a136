#include "node/engine/sharing/inquiries/follow_up.h"

#include "node/engine/base/runtime/runtime.h"
#include "node/formats/markings/marking.h"

#include <string.h>

static bool terms_take(struct inquiry_row *row, const struct inquiry_row *earlier, uint8_t room[static MARKS_BYTES_MAX]) {
    struct marks marks, before;
    SCOPED struct buf encoded = {0};
    row->tlp = tlp_stricter(row->tlp, inquiry_row_tlp(earlier));
    if (row->inquiry.purpose.size == 0) row->inquiry.purpose = earlier->inquiry.purpose;
    if (row->inquiry.legal_basis.size == 0) row->inquiry.legal_basis = earlier->inquiry.legal_basis;
    if (marks_decode(&marks, row->marks) != OK || marks_decode(&before, earlier->marks) != OK) return false;
    if (earlier->inquiry.movable) before.retain_until_ms = 0; /* it only followed from that request's deadline */
    /* The request's own legal basis becomes a mark when it is sent. */
    if (!bytes_equal(row->inquiry.legal_basis, earlier->inquiry.legal_basis)) before.legal_basis = bytes_of(NULL, 0);
    const bool good = marking_derive(&marks, &before) && (marks_empty(&marks) || marks_write(&encoded, &marks) == OK);
    if (good && encoded.size > 0) row->marks = bytes_of(memcpy(room, encoded.data, encoded.size), encoded.size);
    return good;
}

enum err follow_up_take(struct engine *engine, struct client *client, struct inquiry_row *row, struct follow_up_room *room) {
    struct inquiry *inquiry = &row->inquiry;
    struct inquiry_row earlier;
    size_t at;
    const enum err err = inquiry_named(engine, client, inquiry->follows, &at, &earlier);
    if (err != OK) return err;
    const bool produces = inquiry->kind == INQUIRY_KIND_PRODUCTION;
    const bool same = memcmp(earlier.head.other, inquiry->asked, AGENCY_ID_BYTES) == 0;
    if (produces && (!same || earlier.inquiry.kind != INQUIRY_KIND_PRESERVATION || earlier.head.of_us))
        return server_refuse_as(client, ERR_DENIED, "request.follows-preservation");
    if (!same)
        return server_refuse_as(client, ERR_DENIED, "request.follows-other",
                                WITH(agency, engine_agency_name(engine, earlier.head.other)));
    inquiry->follows = bytes_of(memcpy(room->id, earlier.inquiry.id, INQUIRY_ID_BYTES), INQUIRY_ID_BYTES);
    if (inquiry->about_text.size == 0) {
        inquiry->about = earlier.inquiry.about;
        inquiry->about_text = earlier.inquiry.about_text;
    }
    if (produces) return OK;
    if (!terms_take(row, &earlier, room->marks)) return server_refuse_as(client, ERR_DENIED, "request.follows-conditions");
    return OK;
}
