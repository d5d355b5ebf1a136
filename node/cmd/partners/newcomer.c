#include "node/cmd/partners/newcomer.h"

#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/identity/card_text.h"
#include "node/identity/passphrase.h"

#include <qrencode.h>
#include <stdio.h>
#include <unistd.h>

#define QR_MARGIN 2 /* light border around the QR code, in modules; the standard wants four, but the terminal adds its own margin */

enum outcome newcomer_confirm(const struct invocation *invocation, const struct card *card, const char *name) {
    SCOPED struct buf text = {0};
    char prompt[256], answer[16] = "";
    if (command_has(invocation, "yes")) return OUTCOME_SUCCESS;
    card_text(&text, card, clock_wall_ms(), false);
    buf_put_u8(&text, 0);
    if (!text.failed) fprintf(stderr, "\n%s\n", (const char *)text.data);
    snprintf(prompt, sizeof prompt, "Trust this agency as %s? [y/N] ", name);
    if (terminal_ask(prompt, answer, sizeof answer) != OK)
        return command_usage(invocation, "there is no terminal to ask on: --yes trusts without asking");
    if (answer[0] == 'y' || answer[0] == 'Y') return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_REFUSED, "no agency was trusted");
}

void newcomer_removed_note(const struct invocation *invocation, const char *name) {
    command_fail(invocation, OUTCOME_SUCCESS, "note: %s was trusted here before, and was removed", name);
}

/* Each character shows two modules of the QR code. Dark modules are left blank, because most terminals have a dark background. */
void newcomer_qr(const char *text) {
    static const char *const blocks[] = {"\u2588", "\u2584", "\u2580", " "};
    QRcode *code = isatty(STDOUT_FILENO) ? QRcode_encodeString8bit(text, 0, QR_ECLEVEL_L) : NULL;
    SCOPED struct buf out = {0};
    if (!code) return;
    for (int y = -QR_MARGIN; y < code->width + QR_MARGIN; y += 2) {
        buf_put_text(&out, "  ");
        for (int x = -QR_MARGIN; x < code->width + QR_MARGIN; x++) {
            unsigned dark = 0;
            for (int half = 0; half < 2; half++) {
                int row = y + half;
                if (x >= 0 && row >= 0 && x < code->width && row < code->width && (code->data[row * code->width + x] & 1) != 0)
                    dark |= half == 0 ? 1u : 2u;
            }
            buf_put_text(&out, blocks[dark]);
        }
        buf_put_text(&out, "\n");
    }
    command_print_buf(&out);
    QRcode_free(code);
}
