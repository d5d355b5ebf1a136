#include "node/formats/office/conversion.h"

void conversion_label_put(struct conversion *out) {
    if (out->purpose != CONVERSION_REPORT || out->text.size == 0 || !textlabel_said(&out->label)) return;
    buf_put_u8(&out->text, '\n');
    textlabel_put(&out->text, &out->label);
    buf_put_u8(&out->text, '\n');
}
