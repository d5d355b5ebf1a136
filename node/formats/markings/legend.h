/* legend: tells a text's own TLP labels from those that it only explains. Say an advisory is headed TLP:CLEAR, and ends with a
   paragraph on what TLP:RED, TLP:AMBER, TLP:GREEN and TLP:CLEAR mean. Its label is TLP:CLEAR.

   A *passage* is a run of labels that stand close together, with no value between them. A *banner* is a label that begins or ends
   its line, outside any legend. A passage is a legend if it names
   - all four colours, in sentences;
   - all four colours, each as a line of its own, in a text with a banner;
   - three colours in one paragraph, in a text with a banner.
   A colour that a legend names once more than the others is the text's own. Pure. */
#ifndef NODE_LEGEND_H
#define NODE_LEGEND_H

#include "gossip/records/item.h"

enum legend_place {
    LEGEND_WITHIN,    /* a sentence */
    LEGEND_BEGINS,    /* a line that goes on */
    LEGEND_STATEMENT, /* it is its line's only label, and ends that line or begins the text: "Classification: TLP:RED" */
};

struct passage {
    unsigned counts[TLP_RED + 1];
    size_t first, last; /* offsets of its labels */
    enum tlp latest;
    bool banner;     /* one of them could be one */
    bool paragraphs; /* an empty line lies within */
    bool mixed;      /* a colour returns after another */
};

/* Set `text`, and zero the rest. */
struct legend {
    struct bytes text;
    struct passage sentences, statements;
    unsigned own, doubted; /* bits of enum tlp: those outside any legend; those of legends that need a banner */
    bool banner;
};

/* Call for each label, in the text's order. */
void legend_note(struct legend *legend, size_t offset, enum tlp tlp, enum legend_place place);
/* The labels that count, as bits of enum tlp. */
unsigned legend_end(struct legend *legend);

#endif
