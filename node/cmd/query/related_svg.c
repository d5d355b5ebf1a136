#include "node/cmd/query/related_svg.h"

#include <stdlib.h>

#define COLUMN     280
#define ROW        26
#define MARGIN     20
#define TEXT_BYTES 44 /* the most bytes of a node's caption that are drawn */

struct place {
    /* position of a value or object in the drawn graph; rows count from 1, and row 0 means that it is not drawn */
    unsigned column, row;
};

/* Escapes untrusted text for XML: special characters become references, and control characters, which XML forbids, become
   spaces. */
static void text_put(struct buf *out, struct bytes text) {
    size_t size = text.size;
    bool cut = size > TEXT_BYTES;
    if (cut)
        for (size = TEXT_BYTES; size > 0 && (text.data[size] & 0xc0) == 0x80;) size--;
    for (size_t i = 0; i < size; i++) {
        uint8_t byte = text.data[i];
        if (byte == '<' || byte == '>' || byte == '&' || byte == '"' || byte == '\'')
            buf_put_format(out, "&#%u;", byte);
        else
            buf_put_u8(out, byte < ' ' || byte == 0x7f ? ' ' : byte);
    }
    if (cut) buf_put_text(out, "...");
}

static void place_find(const struct related *related, struct place *places, unsigned *rows, uint32_t node) {
    uint32_t from = related->nodes[node].from;
    if (places[node].row != 0) return;
    if (from != 0) place_find(related, places, rows, from);
    unsigned column = from != 0 ? places[from].column + 1 : 0;
    places[node] = (struct place){column, ++rows[column]};
}

static unsigned x_of(struct place place) { return MARGIN + place.column * COLUMN; }
static unsigned y_of(struct place place) { return MARGIN + place.row * ROW; }

static void node_put(struct buf *out, const struct related *related, const struct place *places, uint32_t number) {
    const struct related_node *node = &related->nodes[number];
    struct place at = places[number];
    buf_put_format(out, "<g><circle cx=\"%u\" cy=\"%u\" r=\"5\" class=\"%s\"/><text x=\"%u\" y=\"%u\">", x_of(at), y_of(at),
                   node->object ? "object" : "value", x_of(at) + 9, y_of(at) + 4);
    text_put(out, node->label);
    buf_put_format(out, "</text><title>%.0f %%</title></g>\n", 100 * node->strength);
}

void related_svg(struct buf *out, const struct related *related, uint32_t start, const uint32_t *list, size_t count) {
    struct place *places = calloc(related->count + 1, sizeof *places);
    unsigned *rows = calloc(related->count + 1, sizeof *rows), columns = 1, height = 1;
    out->failed = out->failed || places == NULL || rows == NULL;
    if (!out->failed) {
        place_find(related, places, rows, start);
        for (size_t i = 0; i < count; i++) place_find(related, places, rows, list[i]);
        for (; rows[columns - 1] > 0; columns++) height = rows[columns - 1] > height ? rows[columns - 1] : height;
        buf_put_format(
            out,
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%u\" height=\"%u\" font-family=\"sans-serif\" font-size=\"11\">\n"
            "<style>.value{fill:#b03a2e}.object{fill:#5d6d7e}line{stroke:#aab7b8}text{fill:#1b2631}</style>\n",
            2 * MARGIN + columns * COLUMN, 3 * MARGIN + height * ROW);
        for (uint32_t i = 1; i < related->count; i++) {
            const struct related_node *node = &related->nodes[i];
            if (places[i].row == 0 || node->from == 0) continue;
            struct place from = places[node->from];
            buf_put_format(out, "<line x1=\"%u\" y1=\"%u\" x2=\"%u\" y2=\"%u\" stroke-width=\"%.1f\"/>\n", x_of(from), y_of(from),
                           x_of(places[i]), y_of(places[i]), 0.5 + 3 * node->share);
        }
        for (uint32_t i = 1; i < related->count; i++)
            if (places[i].row != 0) node_put(out, related, places, i);
        buf_put_text(out, "</svg>\n");
    }
    free(places);
    free(rows);
}
