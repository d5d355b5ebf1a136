#include "node/formats/table/announced.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/text/fold.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>

static bool is_comment_sign(uint8_t sign) { return sign == '#' || sign == '!' || sign == ';'; }

/* "4500 subnets, 610000 unique IPs" counts lines first. A number of addresses alone says nothing about the lines. */
static uint64_t line_number(struct bytes line) {
    static const char *const names[] = {"entries",           "number of entries", "total entries", "number of unique domains",
                                        "number of domains", "number of records", "records",       NULL};
    char name[32];
    uint64_t number = 0;
    const char *const *known = names;
    if (!fold(name, sizeof name, fields_split(&line, ':'), false)) return 0;
    while (*known && strcmp(*known, name) != 0) known++;
    line = bytes_trimmed(line);
    for (; line.size > 0 && (isdigit(line.data[0]) || line.data[0] == ',') && number < UINT32_MAX;
         line = bytes_of(line.data + 1, line.size - 1))
        if (line.data[0] != ',') number = 10 * number + (uint64_t)(line.data[0] - '0');
    return *known && (line.size == 0 || bytes_begins(line, " subnets")) ? number : 0;
}

static void head_read(struct announced *announced, struct bytes head) {
    if (bytes_begins(head, "\xef\xbb\xbf")) head = bytes_of(head.data + 3, head.size - 3);
    for (uint64_t number = 1; head.size > 0 && announced->entries == 0; number++) {
        const struct bytes line = bytes_trimmed(fields_split(&head, '\n'));
        if (line.size == 0 || bytes_begins(line, "[Adblock")) continue;
        if (!is_comment_sign(line.data[0])) return;
        announced->entries = line_number(line);
        announced->line = number;
    }
}

static void word_end(struct announced *announced) {
    const struct bytes word = bytes_of(announced->word, announced->word_size);
    announced->words += word.size > 0 && !bytes_equal_text(word, "0.0.0.0") && !bytes_equal_text(word, "127.0.0.1");
    announced->word_size = 0;
}

void announced_feed(struct announced *announced, struct bytes piece) {
    if (!announced->begun) head_read(announced, piece);
    announced->begun = true;
    if (piece.size == 0) word_end(announced);
    for (size_t i = 0; i < piece.size && announced->words < announced->entries; i++) {
        const uint8_t sign = piece.data[i];
        if (sign == '\n' || sign == '\r') announced->passed = false;
        /* A sign alone begins a comment, but an ad blocker's rule may begin with "##". */
        if (announced->word_size == 1 && sign <= ' ' && is_comment_sign(announced->word[0])) {
            announced->passed = sign == ' ';
            announced->word_size = 0;
        }
        if (sign <= ' ') word_end(announced);
        if (sign == ',' && !announced->passed) {
            announced->words += announced->word_size == 0 || !is_comment_sign(announced->word[0]);
            announced->word_size = 0;
            announced->passed = true;
        }
        if (sign > ' ' && !announced->passed && announced->word_size < sizeof announced->word)
            announced->word[announced->word_size++] = sign;
    }
}

bool announced_missed(const struct announced *announced, char reason[static INTAKE_REASON_BYTES]) {
    if (announced->words >= announced->entries) return false;
    snprintf(reason, INTAKE_REASON_BYTES,
             "the file announces %" PRIu64 " entries, and has at most %" PRIu64
             ": it seems to be cut short, so nothing of it is taken. "
             "If you have shortened it yourself, remove this line",
             announced->entries, announced->words);
    return true;
}
