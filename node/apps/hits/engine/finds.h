/* finds: the hits of this agency's questions: one for each case, partner and value, until that partner answers "no hit". They are
   open matters, and each has a drafted request for information. The partner knows nothing of them. */
#ifndef NODE_FINDS_H
#define NODE_FINDS_H

#include "node/apps/hits/engine/hit_notes.h"
#include "node/formats/json/document_map.h"

struct matter_visitor;

/* An index of the rows of the kind NOTE_HIT, sorted by case and partner. */
struct finds {
    struct find_place {
        uint8_t case_id[CASE_ID_BYTES];
        uint8_t agency_id[AGENCY_ID_BYTES];
        uint64_t row;
    } * places;
    size_t count, capacity;
    uint64_t after;
};
MODULE_STATE(finds);

/* Views are valid until the next change of any case. */
struct find {
    struct case_file file;
    struct hit_found found;
    struct bytes text;
    uint8_t key[CASE_KEY_BYTES]; /* the key of the case row that stores this hit */
    struct secrecy secrecy;
};
/* finds_work brings the index of hits up to date. finds_at reads the hit at `index`, and returns false if that hit or its value is
   gone. */
void finds_work(struct engine *engine);
bool finds_at(struct engine *engine, size_t index, struct find *out);
void finds_free(struct engine *engine);
void finds_matters(struct engine *engine, const struct matter_visitor *visitor);

/* Records one partner's result: adds its hits, and removes earlier hits that it no longer confirms. */
enum err finds_note(struct engine *engine, struct store_batch *batch, const uint8_t case_id[static CASE_ID_BYTES],
                    const struct hit_asked *asked, const struct hit_points *points, const struct hit_result *result);
/* The secrecy of a value that was asked under this case; `record`: the key of the own record that it is from, or empty. */
struct secrecy find_secrecy(struct engine *engine, const struct case_file *file, struct bytes record);
/* Adds a hit, with its drafted request, to the rows of a document. */
void find_put(const struct engine *engine, struct document_rows *rows, const struct find *find);

#endif
