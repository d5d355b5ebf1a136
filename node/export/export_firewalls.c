/* Lists of URLs as firewalls pull them: Palo Alto's external dynamic list of type URL, and Fortinet's threat feed of type
   FortiGuard category. Both read some characters as wildcards, so a URL that has one is left out. */
#include "node/export/export.h"
#include "node/export/export_url.h"

#include <stdlib.h>
#include <string.h>

#define PALO_ALTO_BYTES_MAX 254 /* of an entry */

static enum export_reason url_read(struct export_url *url, struct observable value, const char *wildcards) {
    const enum export_reason reason = export_url_read(url, value.value);
    if (reason != EXPORT_FITS) return reason;
    for (const char *wildcard = wildcards; *wildcard; wildcard++)
        if (memchr(url->form.host.data, *wildcard, url->form.host.size) ||
            memchr(url->form.request.data, *wildcard, url->form.request.size))
            return EXPORT_CHARACTERS;
    /* These makers take HOST// and HOST/? for HOST/, which is the whole site. */
    return url->form.front && url->form.request.size > 1 ? EXPORT_SITE : EXPORT_FITS;
}

/* Different URLs may make the same line, so the lines are gathered, and written at the end. */
struct lines {
    struct bytes *list;
    size_t count, room;
    struct buf line;
};

static void line_keep(struct export *work, const struct export_url *url, bool whole) {
    struct lines *lines = export_state(work, sizeof *lines);
    if (!lines) return;
    buf_clear(&lines->line);
    if (whole) buf_put_text(&lines->line, url->secure ? "https://" : "http://");
    buf_put(&lines->line, url->form.host);
    if (whole && url->form.port != 0) buf_put_format(&lines->line, ":%u", url->form.port);
    buf_put(&lines->line, url->form.request);
    const struct bytes kept = export_keep(work, bytes_of_buf(&lines->line));
    struct bytes *list = array_room(lines->list, lines->count, &lines->room, sizeof *list);
    if (list) lines->list = list;
    if (list) list[lines->count++] = kept;
    export_out(work)->failed |= !list || lines->line.failed || kept.size != lines->line.size;
}

static int line_order(const void *a, const void *b) { return bytes_compare(*(const struct bytes *)a, *(const struct bytes *)b); }

static void lines_write(struct export *work) {
    struct lines *lines = export_state(work, sizeof *lines);
    if (!lines || lines->count == 0) return;
    qsort(lines->list, lines->count, sizeof *lines->list, line_order);
    for (size_t i = 0; i < lines->count; i++) {
        if (i > 0 && bytes_equal(lines->list[i - 1], lines->list[i])) continue;
        buf_put(export_out(work), lines->list[i]);
        buf_put_u8(export_out(work), '\n');
    }
}

static void lines_release(void *state) {
    struct lines *lines = state;
    free(lines->list);
    buf_free(&lines->line);
}

/* --- Palo Alto: no scheme and no port --- */

static enum export_reason paloalto_judge(struct observable value) {
    struct export_url url;
    const enum export_reason reason = url_read(&url, value, "*^");
    if (reason != EXPORT_FITS) return reason;
    if (url.form.host.size + url.form.request.size > PALO_ALTO_BYTES_MAX) return EXPORT_LONG;
    return url.form.port != 0 && url.form.front ? EXPORT_PORT : EXPORT_FITS;
}

static void paloalto_row(struct export *work, const struct export_row *row) {
    struct export_url url;
    if (export_url_read(&url, row->value.value) == EXPORT_FITS) line_keep(work, &url, false);
}

const struct export_format export_paloalto = {
    .name = "paloalto",
    .summary = "URLs for an external dynamic list of Palo Alto",
    .kinds = EXPORT_KIND(OBSERVABLE_URL),
    .blocking = true,
    .unique = true,
    .judge = paloalto_judge,
    .row = paloalto_row,
    .tail = lines_write,
    .release = lines_release,
};

/* --- Fortinet --- */

static enum export_reason fortinet_judge(struct observable value) {
    struct export_url url;
    return url_read(&url, value, "*");
}

static void fortinet_row(struct export *work, const struct export_row *row) {
    struct export_url url;
    if (export_url_read(&url, row->value.value) == EXPORT_FITS) line_keep(work, &url, true);
}

const struct export_format export_fortinet = {
    .name = "fortinet",
    .summary = "URLs for a threat feed of Fortinet",
    .kinds = EXPORT_KIND(OBSERVABLE_URL),
    .blocking = true,
    .unique = true,
    .judge = fortinet_judge,
    .row = fortinet_row,
    .tail = lines_write,
    .release = lines_release,
};
