/* comity card: this agency's card, and what any card says. */
#include "node/cmd/cli/terminal.h"
#include "node/identity/card_text.h"
#include "node/base/clock.h"
#include "node/cmd/cli/cmd.h"
#include "node/base/dir.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/cli/out_option.h"

#include <string.h>

static enum outcome facts_print(const struct invocation *invocation, const struct card *card) {
    struct buf out = {0};
    uint64_t now_ms = clock_wall_ms();
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_object(&json);
        card_json(&json, card, now_ms);
        json_out_object_end(&json);
        buf_put_text(&out, "\n");
    } else {
        card_text(&out, card, now_ms, !terminal_present());
        buf_put_format(&out, "\nEverything in this card is signed. %s\n",
                       card_usable(card, now_ms)
                           ? "It is usable today."
                           : "It is NOT usable today: objects for this agency wait until one of its nodes sends a key.");
    }
    command_print_buf(&out);
    buf_free(&out);
    return OUTCOME_SUCCESS;
}

static enum outcome own_write(const struct invocation *invocation) {
    terminal_data();
    struct card_file own;
    struct buf text = {0};
    enum outcome outcome = setup_own_card(invocation, &own);
    if (outcome == OUTCOME_SUCCESS) {
        if (invocation->json) {
            outcome = facts_print(invocation, &own.card);
        } else if (card_armour(&text, bytes_of_buf(&own.binary)) == OK) {
            command_print_buf(&text);
        } else {
            outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
        }
    }
    buf_free(&text);
    card_file_free(&own);
    return outcome;
}

static enum outcome show(const struct invocation *invocation, const char *path) {
    struct card_file file;
    enum err err = card_file_read(&file, path);
    enum outcome outcome = OUTCOME_SUCCESS;
    if (err == ERR_NOT_FOUND || err == ERR_DENIED || err == ERR_IO)
        outcome = setup_unreadable(invocation, path, err);
    else if (err != OK)
        outcome = command_fail(invocation, OUTCOME_REFUSED, "%s: invalid card: %s. Ask your partner to send it again", path,
                               err_text(err));
    else
        outcome = facts_print(invocation, &file.card);
    card_file_free(&file);
    return outcome;
}

static enum outcome own_show(const struct invocation *invocation) {
    struct card_file own;
    enum outcome outcome = setup_own_card(invocation, &own);
    if (outcome == OUTCOME_SUCCESS) outcome = facts_print(invocation, &own.card);
    card_file_free(&own);
    return outcome;
}

static enum outcome print(const struct invocation *invocation) {
    if (invocation->argument_count == 0) return own_write(invocation);
    return invocation->argument_count == 1 ? own_show(invocation) : show(invocation, invocation->arguments[1]);
}

static enum outcome run(const struct invocation *invocation) { return out_printed_public(invocation, print); }

static const struct command_option options[] = {{"out", "FILE", "write to FILE instead of standard output"}, {0}};

static const struct command_form forms[] = {
    {NULL, "", "[--out FILE]"},
    {"show", "[FILE]", "", .means = "fingerprint"},
    {0},
};

static const struct example examples[] = {
    {"Write this agency's card, for a partner to trust", "card > cert.example.card"},
    {"Show this agency's own fingerprint", "card show"},
    {"Show whose card a file is", "card show police.example.card"},
    {},
};

const struct command cmd_card = {
    .name = "card",
    .examples = examples,
    .forms = forms,
    .summary = "write this agency's card to standard output, or show the contents of a card",
    .details =
        "Partners trust an agency by importing its card: the agency's keys, its nodes and their keys, all signed. A card\n"
        "contains no secret, but its fingerprint must be compared over another channel. --json prints facts about the card\n"
        "instead of the card itself. FILE may be - for standard input. Without it, `show` gives this agency's own fingerprint.",
    .prints_json = true,
    .options = options,
    .run = run,
};
