/* What a client of MISP's API sends: a path, and after the first line a body. A refusal has a reason, and a path becomes valid
   JSON. */
#include "node/formats/json/json_out.h"
#include "node/formats/misp/misp_query.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    static struct misp_query query;
    const uint8_t *end = size > 0 ? memchr(data, '\n', size) : NULL;
    const struct bytes path = bytes_of(data, end ? (size_t)(end - data) : size);
    const struct bytes body = end ? bytes_of(end + 1, size - path.size - 1) : bytes_of(NULL, 0);
    struct buf address = {0};
    struct json_out json = json_out_of(&address);
    json_out_object(&json);
    const bool understood = misp_query_path(&json, path);
    json_out_object_end(&json);
    for (int kind = MISP_QUERY_ATTRIBUTES; understood && kind <= MISP_QUERY_SIGHTING; kind++) {
        const enum err err = misp_query_read(&query, (enum misp_query_kind)kind, bytes_of_buf(&address), body, 1767225600);
        if (err != OK && !query.why[0]) abort();
        if (err == OK && (query.page == 0 || query.page > UINT32_MAX || query.limit > UINT32_MAX)) abort();
        for (size_t i = 0; err == OK && i < query.term_count && i < 8; i++) {
            const struct misp_term *term = &query.terms[i];
            /* Every pattern matches its own text. */
            if (term->use == MISP_TERM_NOT && misp_query_passes(&query, term->filter, &term->text, 1)) abort();
            (void)misp_query_passes(&query, term->filter, &path, 1);
        }
        misp_query_free(&query);
    }
    buf_free(&address);
    return 0;
}
