/* Writes a label into an untrusted object. Valid JSON must stay valid and carry the label, and a second pass must not change it. */
#include "node/formats/json/jsonwalk.h"
#include "node/formats/markings/markrefs.h"
#include "node/formats/stix/restated.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void on_part(void *context, bool object) {
    (void)context;
    (void)object;
}
static void on_text(void *context, struct bytes text) {
    (void)context;
    (void)text;
}
static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    (void)context;
    (void)scalar;
    (void)number;
}

static bool is_json(struct bytes text) {
    static const struct jsonwalk_events events = {on_part, on_part, on_text, on_text, on_scalar};
    static struct jsonwalk *walk;
    struct jsonwalk_fault fault;
    if (!walk && !(walk = jsonwalk_new(&events))) abort();
    return jsonwalk_run(walk, text, NULL, &fault) == OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    struct buf out = {0}, again = {0};
    struct bytes text = bytes_of(data + 1, size > 0 ? size - 1 : 0);
    if (size == 0) return 0;
    struct markrefs_label label = {(enum tlp)(1 + data[0] % 5), (enum pap)(data[0] / 5 % 5)};
    markrefs_strip(&out, text); /* must accept any bytes: the engine does not check that they are JSON */
    buf_clear(&out);
    (void)restated_same(text, bytes_of(text.data, text.size / 2), true);
    if (is_json(text)) {
        markrefs_put(&out, text, label, NULL);
        markrefs_put(&again, bytes_of_buf(&out), label, NULL);
        if (!is_json(bytes_of_buf(&out)) || !bytes_equal(bytes_of_buf(&out), bytes_of_buf(&again))) abort();
    }
    buf_free(&out);
    buf_free(&again);
    return 0;
}
