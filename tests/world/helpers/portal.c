#define _GNU_SOURCE /* memmem */
#include "tests/world/helpers/portal.h"

#include "node/apps/victims/requests.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document.h"
#include "node/hook/settings/hook_settings.h"
#include "node/apps/victims/portal/portal_page.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"

#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static struct buf answer, shown;

void portal_turn_on(struct world *world, size_t node) {
    world_must(world, node, "config set constituents.listen 127.0.0.1:8444");
    world_must(world, node, "config set constituents.url https://hosts.example:8444/");
    world_stop(world, node);
    world_start(world, node);
    world_run(world, 10 * SECOND);
}

/* Leaves the documents in `answer`. */
static enum err ask(struct world *world, size_t node, enum principal_role role, const struct schema *schema, const void *record) {
    struct asker asker;
    struct told_error told = {0};
    struct frame frame;
    asker_of_principal(&asker, world, node, &(struct principal){.role = role, .name = "post"});
    buf_clear(&answer);
    assert_int_equal(schema_write(&answer, schema, record), OK);
    assert_int_equal(channel_send(&asker.channel, FRAME_ASK_CONSTITUENT, 1, bytes_of_buf(&answer)), OK);
    buf_clear(&answer);
    do {
        assert_int_equal(channel_wait(&asker.channel, &frame, MINUTE), OK);
        if (frame.type == FRAME_ANSWER_DOCUMENT) buf_put(&answer, frame.body);
    } while (frame.type == FRAME_ANSWER_DOCUMENT);
    if (frame.type == FRAME_ANSWER_ERROR) assert_true(told_error_read(&told, frame.body));
    asker_close(&asker);
    return told.err;
}

static const char *shown_text(void) {
    for (size_t i = 0; i < shown.size; i++) shown.data[i] = shown.data[i] ? shown.data[i] : ' ';
    buf_put_u8(&shown, 0);
    shown.size--;
    return (const char *)shown.data;
}

/* As a mail program shows it. */
static void decoded_put(struct bytes text) {
    const bool quoted = memmem(text.data, text.size, ": quoted-printable", strlen(": quoted-printable")) != NULL;
    const uint8_t *body = memmem(text.data, text.size, "\r\n\r\n", 4), *end = text.data + text.size;
    for (const uint8_t *at = text.data; at < end; at++) {
        uint8_t byte = *at;
        assert_true(byte < 0x80);
        const bool escape = quoted && at > body && byte == '=';
        if (!escape || hex_decode(&byte, 1, bytes_of(at + 1, 2))) buf_put_u8(&shown, byte);
        at += escape ? 2 : 0;
    }
}

struct relay {
    struct world *world;
    size_t node;
    const char *refused;
};

static void mail_keep(void *context, struct bytes mail) {
    const struct relay *relay = context;
    const size_t from = shown.size;
    decoded_put(document_string(mail, "text"));
    const struct ask_mail_done done = {document_string(mail, "ticket"),
                                       !relay->refused || !strstr(shown_text() + from, relay->refused)};
    if (relay->refused == portal_cut_off) return;
    assert_int_equal(ask(relay->world, relay->node, BY_HOOK, ask_mail_done_schema(), &done), OK);
}

const char portal_cut_off[] = "(cut off)";

const char *portal_mails(struct world *world, size_t node, const char *refused) {
    const struct hook_settings hooks = {.dir = "/node", .file = bytes_of_text("version: 1\nhooks:\n  post: {mail: [/bin/true]}\n")};
    struct ask_verb_number next = {bytes_of_text("mail"), 0};
    SCOPED struct buf mails = {};
    buf_clear(&shown);
    assert_int_equal(hook_settings_write(&shown, &hooks), OK);
    principals_hooks(world->nodes[node].engine, bytes_of_buf(&shown));
    buf_clear(&shown);
    for (bool more = true; more;) {
        assert_int_equal(ask(world, node, BY_HOOK, ask_verb_number_schema(), &next), OK);
        buf_clear(&mails);
        buf_put(&mails, bytes_of_buf(&answer));
        next.number = document_number(bytes_of_buf(&mails), "last");
        more = document_flag(bytes_of_buf(&mails), "more");
        (void)document_each(bytes_of_buf(&mails), "mails", mail_keep, &(struct relay){world, node, refused});
    }
    return shown_text();
}

struct portal_link portal_link_in(const char *text) {
    struct portal_link link = {0};
    const char *at = strstr(text, "https://hosts.example:8444/?link=");
    if (!at || sscanf(strchr(at, '=') + 1, "%64[0-9a-f]", link.text) != 1) fail_msg("no link in: %s", text);
    return link;
}

const char *portal_shown(struct world *world, size_t node, struct portal_link link) {
    const enum err err =
        ask(world, node, BY_PORTAL, ask_portal_page_schema(), &(struct ask_portal_page){bytes_of_text(link.text), 0});
    if (err == ERR_NOT_FOUND) return NULL;
    assert_int_equal(err, OK);
    buf_clear(&shown);
    portal_page(&shown, &(struct portal_view){.link = bytes_of_text(link.text), .answer = bytes_of_buf(&answer)});
    portal_csv(&shown, bytes_of_buf(&answer));
    buf_put(&shown, bytes_of_buf(&answer));
    return shown_text();
}

struct portal_key portal_key_of(const char *page, const char *host) {
    uint8_t key[12] = {0};
    char cell[300];
    snprintf(cell, sizeof cell, "\"> %s</label>", host);
    const char *at = page ? strstr(page, cell) : NULL;
    if (!at || !hex_decode(key, sizeof key, bytes_of((const uint8_t *)at - 2 * sizeof key, 2 * sizeof key)))
        fail_msg("no %s in: %s", host, page ? page : "");
    return (struct portal_key){.host = get_be64(key), .problem = get_be32(key + 8)};
}

int portal_answer(struct world *world, size_t node, struct portal_link link, struct portal_key key, bool disowns) {
    struct buf keys = {0};
    pack_write_uint(&keys, key.host);
    pack_write_uint(&keys, key.problem);
    const struct ask_portal_answer said = {bytes_of_text(link.text), disowns, {2, bytes_of_buf(&keys)}, false};
    const enum err err = ask(world, node, BY_PORTAL, ask_portal_answer_schema(), &said);
    buf_free(&keys);
    return err == OK ? (int)document_number(bytes_of_buf(&answer), "answered") : -1;
}

int portal_undo(struct world *world, size_t node, struct portal_link link) {
    const struct ask_portal_answer said = {.link = bytes_of_text(link.text), .undoes = true};
    return ask(world, node, BY_PORTAL, ask_portal_answer_schema(), &said) == OK
               ? (int)document_number(bytes_of_buf(&answer), "answered")
               : -1;
}
