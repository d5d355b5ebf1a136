#include "node/formats/markings/legend.h"

#include "node/formats/values/prose.h"

#define GAP_BYTES    600 /* between two labels: FIRST's definition of a colour is shorter */
#define REPEATS_MAX  8   /* of a colour in its own definition */
#define EXPLAINS_MIN 40  /* bytes for each label, where colours repeat: with fewer they are a table's cells */

static void passage_end(struct legend *legend, struct passage *passage) {
    const bool sentences = passage == &legend->sentences;
    unsigned named = 0, repeated = 0, total = 0;
    bool often = false;
    for (enum tlp tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++) {
        named |= (unsigned)(passage->counts[tlp] > 0) << tlp;
        repeated |= (unsigned)(passage->counts[tlp] > 1) << tlp;
        often |= passage->counts[tlp] > REPEATS_MAX;
        total += passage->counts[tlp];
    }
    const int colours = __builtin_popcount(named & ~(1u << TLP_AMBER_STRICT));
    const bool defines = __builtin_popcount(repeated) >= 3; /* as FIRST's own text does, with each colour in several sentences */
    const bool whole =
        colours == 4 &&
        (!defines || (sentences && !often && !passage->mixed && passage->last - passage->first >= (size_t)total * EXPLAINS_MIN));
    if (whole || (colours == 3 && sentences && !passage->paragraphs && repeated == 0)) {
        if (!whole || !sentences || defines) legend->doubted |= named;
        if (!defines) legend->own |= repeated;
        legend->banner |= !defines && repeated != 0;
    } else {
        legend->own |= named;
        legend->banner |= passage->banner;
    }
    *passage = (struct passage){0};
}

static bool has_empty_line(struct bytes text) {
    size_t breaks = 0;
    for (size_t i = 0; i < text.size && breaks < 2; i++)
        breaks = text.data[i] == '\n' ? breaks + 1 : text.data[i] > ' ' ? 0 : breaks;
    return breaks == 2;
}

void legend_note(struct legend *legend, size_t offset, enum tlp tlp, enum legend_place place) {
    struct passage *passage = place == LEGEND_STATEMENT ? &legend->statements : &legend->sentences;
    const struct bytes between = bytes_of(legend->text.data + passage->last, offset - passage->last);
    if (passage->latest != TLP_NONE && (between.size > GAP_BYTES || prose_valued(between))) passage_end(legend, passage);
    const enum tlp colour = tlp == TLP_AMBER_STRICT ? TLP_AMBER : tlp;
    if (passage->latest == TLP_NONE)
        passage->first = offset;
    else
        passage->paragraphs |= has_empty_line(between);
    passage->mixed |= colour != passage->latest && passage->counts[colour] > 0;
    passage->banner |= place != LEGEND_WITHIN;
    passage->counts[tlp]++;
    passage->latest = colour;
    passage->last = offset;
}

unsigned legend_end(struct legend *legend) {
    passage_end(legend, &legend->sentences);
    passage_end(legend, &legend->statements);
    return legend->own | (legend->banner ? 0 : legend->doubted);
}
