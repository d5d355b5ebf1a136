/* The label and the marks that an event's tags and distributions give to each of its parts. */
#include "node/formats/markings/marklabel.h"
#include "node/formats/misp/misp_distribution.h"
#include "node/formats/misp/misp_private.h"

enum tlp misp_tags_tlp(const struct misp_event *event, struct misp_span tags) {
    struct marks marks = {0};
    enum tlp tlp = TLP_NONE;
    for (size_t i = 0; i < tags.count; i++) {
        /* The STIX reader refuses by name what is not understood. */
        (void)!marklabel_read(event->all_tags[tags.first + i].name, &marks, &tlp);
    }
    return tlp;
}

/* The label comes from the tags. If there is a label at all, it is at least as strict as the distribution. Tokens read by label,
   so a kept list has what MISP shows to few under a label that few may read. */
const char *misp_label_of(struct misp_put *put, enum tlp event_tlp, enum tlp given, bool *closed) {
    const struct misp_event *event = put->event;
    enum tlp least = TLP_NONE;
    const char *first = NULL;
    const struct bytes values[] = {event->distribution, put->object ? put->object->distribution : bytes_of(NULL, 0),
                                   put->attribute->distribution};
    for (size_t i = 0; i < countof(values); i++) {
        enum tlp one = TLP_NONE;
        const char *bar = misp_distribution_bar(values[i], &one);
        if (bar && !misp_distribution_keeps_back(bar)) return bar;
        if (!first) first = bar;
        least = tlp_stricter(least, one);
    }
    *closed = first != NULL;
    put->tlp = tlp_stricter(event_tlp, misp_tags_tlp(event, put->attribute->tags));
    if (put->object) put->tlp = tlp_stricter(put->tlp, misp_tags_tlp(event, put->object->tags));
    if (*closed) put->tlp = tlp_stricter(put->tlp, TLP_AMBER_STRICT);
    if (put->tlp != TLP_NONE || given != TLP_NONE) put->tlp = tlp_stricter(put->tlp, least);
    return first;
}

const char *misp_label_find(const struct misp *misp, struct misp_put *put) {
    bool closed = false;
    const enum tlp least = misp->archive.draft ? TLP_AMBER_STRICT : TLP_NONE;
    const char *bar = misp_label_of(put, tlp_stricter(misp->event_tlp, least), misp->options->tlp, &closed);
    return closed && misp_keeps(misp) ? NULL : bar;
}

static void marks_own(struct misp *misp) {
    if (misp->inner.marks != &misp->marks) misp->marks = misp->options->marks ? *misp->options->marks : (struct marks){0};
    misp->inner.marks = &misp->marks;
}

/* Tags that may not leave are no labels of the object; the classification that they say holds all the same. */
bool misp_marks_find(struct misp *misp, struct misp_put *put) {
    const struct misp_event *event = put->event;
    const struct misp_span spans[] = {event->tags, put->attribute->tags, put->object ? put->object->tags : (struct misp_span){0}};
    misp->inner.marks = misp->options->marks;
    misp->unclear.count = 0;
    /* The terms of personal data bind the persons alone, or their retention would erase the whole archive. */
    if (misp_keeps(misp) && intake_personal(misp->options) && !misp->options->marks->police && !put->personal) {
        marks_own(misp);
        misp->marks.personal = false;
        misp->marks.retain_until_ms = 0;
        misp->marks.purposes.count = 0;
        misp->marks.legal_basis = bytes_of(NULL, 0);
    }
    for (size_t k = 0; k < countof(spans); k++)
        for (size_t i = spans[k].first; i < spans[k].first + spans[k].count; i++) {
            if (event->all_tags[i].leaves || event->all_tags[i].plain) continue;
            struct marks said = {0};
            marks_own(misp);
            if (scheme_tag(event->all_tags[i].name, &said, &put->tlp) == SCHEME_UNKNOWN)
                unknown_markings_add(&misp->unclear, event->all_tags[i].name, bytes_of(NULL, 0), &misp->marks, &put->tlp);
            else
                unknown_markings_merge(&misp->marks, &said);
        }
    return !unknown_markings_report(&misp->unclear, &misp->place, put->attribute->uuid);
}
