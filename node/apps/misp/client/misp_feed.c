/* misp_feed: gets the files of the engine's MISP feed (engine/catalogue.h), for a command or a hook that writes them into a
   folder. */
#include "node/apps/misp/requests.h"
#include "node/export/export_maker.h"
#include "node/formats/misp/misp_manifest.h"

#include <stdio.h>

/* the longest that one request waits for the feed to become current; short, because all hooks share one connection to the engine */
#define WAIT_MS 200

struct writing {
    const struct export_wish *wish;
    const struct export_sink *sink;
    struct ask_misp_feed ask;
    struct told_misp_feed told;
};

/* Asks the engine for the next piece of the MISP feed's file that writing->ask names, and appends that piece to `out`. */
static enum err piece_ask(struct writing *writing, struct buf *out) {
    const struct link_question question = {ASK_OF(MISP_FEED, ask_misp_feed, &writing->ask), TOLD(told_misp_feed, &writing->told),
                                           .part = link_bytes, .context = out};
    const enum err err = writing->wish->ask(writing->wish->context, &question);
    writing->ask.after = writing->told.more ? writing->told.after : 0;
    return err;
}

static enum err file_write(struct writing *writing, enum misp_feed_file file, const char *name) {
    SCOPED struct buf text = {0};
    enum err err = writing->sink->open(writing->sink->context, name);
    writing->ask.file = file;
    for (bool more = true; err == OK && more; more = writing->told.more) {
        buf_clear(&text);
        err = piece_ask(writing, &text);
        if (err == OK && text.size > 0) err = writing->sink->write(writing->sink->context, bytes_of_buf(&text));
    }
    return err;
}

/* Waits until the engine's MISP feed is up to date, then fetches and parses its manifest. Later requests do not wait for further
   updates, so that the feed's files agree with each other. */
static enum err manifest_ask(struct writing *writing, struct buf *text, struct misp_manifest *listed) {
    struct intake_place place;
    char reason[INTAKE_REASON_BYTES];
    enum err err = OK;
    writing->ask.file = MISP_FEED_NOTHING;
    writing->ask.wait_ms = WAIT_MS;
    while (err == OK && !writing->told.current) err = piece_ask(writing, text);
    writing->ask.file = MISP_FEED_MANIFEST;
    writing->ask.wait_ms = 0;
    for (bool more = true; err == OK && more; more = writing->told.more)
        err = text->size > MISP_MANIFEST_BYTES_MAX ? ERR_LIMIT : piece_ask(writing, text);
    if (err == OK) err = misp_manifest_read(listed, bytes_of_buf(text), &place, reason);
    return err == ERR_TOO_BIG ? ERR_LIMIT : err;
}

/* The manifest comes last, so that it names no missing file. */
static enum err feed_write(const struct export_wish *wish, const struct export_sink *sink) {
    const struct ask_misp_feed ask = {
        .others = !wish->for_source,
        .published = wish->published,
        .distribution = wish->distribution,
        .choice = {wish->tlp_max, wish->kinds, wish->type, wish->author, wish->filter, wish->subscription}};
    struct writing writing = {.wish = wish, .sink = sink, .ask = ask};
    SCOPED struct buf manifest = {0};
    char name[UUID_CHARS + 8];
    struct misp_manifest listed = {0};
    enum err err = manifest_ask(&writing, &manifest, &listed);
    for (size_t i = 0; err == OK && i < listed.event_count; i++) {
        /* cannot fail: the UUID was validated when the manifest was parsed */
        (void)uuid_parse(writing.ask.uuid, bytes_of_text(listed.events[i].uuid));
        snprintf(name, sizeof name, "%s.json", listed.events[i].uuid);
        err = file_write(&writing, MISP_FEED_EVENT, name);
    }
    if (err == OK) err = file_write(&writing, MISP_FEED_HASHES, "hashes.csv");
    if (err == OK) err = sink->open(sink->context, "manifest.json");
    if (err == OK) err = sink->write(sink->context, bytes_of_buf(&manifest));
    misp_manifest_free(&listed);
    return err;
}

const struct export_maker misp_exports[] = {{&export_misp_feed, feed_write}, {}};
