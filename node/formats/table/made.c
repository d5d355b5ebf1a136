#include "node/formats/table/made.h"

#include "crypto/units.h"
#include "node/formats/markings/markrefs.h"
#include "node/formats/table/generate.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum err made_id(char out[static ITEM_ID_BYTES_MAX + 1], const struct made *made, const struct intake_options *options) {
    uint8_t space[UUID_BYTES], uuid[UUID_BYTES];
    char text[UUID_CHARS + 1];
    SCOPED struct buf name = {0};
    buf_put_format(&name, "%s:", made->type);
    buf_put(&name, made->name);
    generate_space(space, options->agency_id);
    uuid_v5(uuid, space, bytes_of_buf(&name));
    uuid_text(text, uuid);
    snprintf(out, ITEM_ID_BYTES_MAX + 1, "%s--%s", made->type, text);
    return buf_result(&name);
}

enum err made_deliver(const struct made *made, const struct intake_options *options, struct intake_place place) {
    char id[ITEM_ID_BYTES_MAX + 1], now[MOMENT_TEXT_BYTES], from[MOMENT_TEXT_BYTES];
    const bool report = strcmp(made->type, "report") == 0;
    struct marks marks = options->marks ? *options->marks : (struct marks){0};
    SCOPED struct buf text = {0}, packed = {0};
    struct item *item = calloc(1, sizeof *item);
    enum err err = item ? made_id(id, made, options) : ERR_MEMORY;
    if (made->marks) unknown_markings_merge(&marks, made->marks);
    if (err == OK && !marks_empty(&marks)) err = marks_write(&packed, &marks);
    if (err == OK) {
        item->type = bytes_of_text(made->type);
        item->id = bytes_of_text(id);
        item->modified_ms = options->now_ms;
        item->tlp = tlp_stricter(made->tlp, options->tlp);
        item->marks = bytes_of_buf(&packed);
        moment_text(now, options->now_ms);
        moment_text(from, options->now_ms - (report ? options->now_ms % DAY_MS : 0));
        buf_put_format(&text, "{\"type\":\"%s\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"created\":\"%s\",\"modified\":\"%s\",",
                       made->type, id, now, now);
        if (strcmp(made->type, "vulnerability") != 0)
            buf_put_format(&text, "\"%s\":\"%s\",", report ? "published" : "valid_from", from);
        if (made->value.kind != 0) item->observables[item->observable_count++] = made->value;
        buf_put(&text, made->members);
        markrefs_member(&text, markrefs_label_of(item, item->tlp), false);
        buf_put_u8(&text, '}');
        item->text = bytes_of_buf(&text);
        err = text.size > ITEM_TEXT_BYTES_MAX ? ERR_TOO_BIG : buf_result(&text);
    }
    place.converted = made->converted;
    place.generated = !made->converted;
    if (err == OK) err = options->accept(options->context, item, &place);
    free(item);
    return err;
}
