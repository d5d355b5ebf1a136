/* comity decode: prints a protocol file field by field, and where it is invalid. For authors of other implementations. */
#include "gossip/codec/armour.h"
#include "node/base/dir.h"
#include "node/base/texts.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/cli/terminal.h"
#include "node/formats/explain/explain_file.h"
#include "node/formats/json/json_out.h"

#include <string.h>

#define FILE_BYTES_MAX (4 * 1024 * 1024)

/* Decodes hexadecimal text, ignoring white space. False if the text is not hexadecimal. */
static bool hex_read(struct buf *out, struct bytes text) {
    int high = -1;
    for (size_t i = 0; i < text.size; i++) {
        if (text.data[i] && strchr(" \t\r\n", text.data[i])) continue;
        int digit = hex_digit_value(text.data[i]);
        if (digit < 0) return false;
        if (high >= 0) buf_put_u8(out, (uint8_t)(high << 4 | digit));
        high = high >= 0 ? -1 : digit;
    }
    return out->size > 0 && high < 0;
}

static enum err bytes_read(struct buf *out, const char *path) {
    static const char *const armours[] = {"CARD", "REQUEST", "ROOT OFFER"};
    SCOPED struct buf text = {0};
    enum err err = dir_read_given(&text, path, FILE_BYTES_MAX);
    bool done = err != OK;
    for (size_t i = 0; !done && i < countof(armours); i++) {
        done = armour_read(out, armours[i], bytes_of_buf(&text)) == OK;
        if (!done) buf_clear(out);
    }
    if (!done && !hex_read(out, bytes_of_buf(&text))) {
        buf_clear(out);
        buf_put(out, bytes_of_buf(&text));
    }
    return err == OK ? buf_result(out) : err;
}

static enum outcome run(const struct invocation *invocation) {
    terminal_data();
    const char *path = invocation->arguments[0];
    struct buf file = {0}, out = {0};
    struct explain explain = {.out = &out};
    enum err err = bytes_read(&file, path);
    if (err != OK) return setup_unreadable(invocation, path, err);
    bool good = file.size > 0 && explain_file(&explain, command_value(invocation, "as"), bytes_of_buf(&file));
    if (invocation->json) {
        struct buf lines = out;
        out = (struct buf){0};
        struct json_out json = json_out_of(&out);
        json_out_object(&json);
        json_out_key(&json, "good");
        json_out_bool(&json, good);
        json_out_key(&json, "problem");
        if (good)
            json_out_null(&json);
        else
            json_out_text(&json, explain.problem);
        json_out_key(&json, "fields");
        json_out_array(&json);
        for (const char *at = (const char *)lines.data, *end = at + lines.size; at < end;) {
            const char *stop = memchr(at, '\n', (size_t)(end - at));
            json_out_string(&json, bytes_of(at, (size_t)(stop - at)));
            at = stop + 1;
        }
        json_out_array_end(&json);
        json_out_object_end(&json);
        buf_put_text(&out, "\n");
        buf_free(&lines);
    }
    command_print_buf(&out);
    command_show();
    buf_free(&file);
    buf_free(&out);
    return good ? OUTCOME_SUCCESS
                : command_fail(invocation, OUTCOME_REFUSED, "%s: %s", path, explain.problem[0] ? explain.problem : "it is empty");
}

static const struct command_option options[] = {
    {"as", "KIND", "the file's type: " EXPLAIN_KINDS},
    {0},
};

static const struct example examples[] = {
    {"Show the contents of a card, a key file or a message", "decode police.example.card"},
    {},
};

const struct command cmd_decode = {
    .name = "decode",
    .examples = examples,
    .forms = ONE_FORM("FILE", "[--as KIND]"),
    .summary = "show the fields of a card, a log entry or a protocol message, and the first invalid field",
    .details =
        "A tool for writing or debugging a node. Each line shows a field's offset in the file, its name in the protocol's tables,\n"
        "and its value.\n"
        "FILE may be binary, hexadecimal, or the text form of a card; - is standard input. Sealed data is not decrypted.",
    .prints_json = true,
    .options = options,
    .run = run,
};
