/* Fuzzes the intake with a file of unknown format and encoding, as `comity publish` gets it. Every resulting object must be
   encodable. */
#include "node/formats/intake.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct buf out = {0};
    (void)context;
    (void)place;
    assert(item_encode(&out, item) == OK);
    buf_free(&out);
    return OK;
}

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    (void)place;
    (void)id;
    assert(reason[0] != 0);
    *(bool *)context = true;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    bool refused = false;
    const struct intake_options options = {.now_ms = 1790000000000, .context = &refused, .accept = on_accept, .refuse = on_refuse};
    struct intake *intake = intake_new(&options);
    enum err err = intake_feed(intake, bytes_of(data, size));
    if (err == OK) err = intake_finish(intake);
    assert(err != ERR_SYNTAX || refused);
    intake_free(intake);
    return 0;
}
