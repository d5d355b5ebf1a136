/* A request that a page of the console names: its first line is the name, and the rest is the JSON. Whatever is accepted is a
   request of the table. */
#include "node/base/fields.h"
#include "node/web/request_json.h"
#include "node/engine/requests.h"

#include <assert.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    struct bytes json = bytes_of(data, size);
    const struct bytes name = fields_split(&json, '\n');
    struct request_json made;
    if (request_json_read(&made, name, json) == OK) {
        const struct request *request =
            request_find(requests_all(), &(struct frame){.type = made.type, .body = bytes_of_buf(&made.body)});
        assert(request && bytes_equal_text(name, request->name));
    } else {
        assert(made.problem[0]);
    }
    buf_free(&made.body);
    return 0;
}
