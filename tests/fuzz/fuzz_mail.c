/* Any bytes as a mail or mailbox: for a search, and for a report whose values are then taken out. */
#include "node/formats/mail/mail.h"
#include "node/formats/table/report.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    for (int purpose = CONVERSION_SEARCH; purpose <= CONVERSION_REPORT; purpose++) {
        struct conversion out = {.purpose = (enum conversion_purpose)purpose};
        struct report report = {0};
        const enum err err = mail_read(&out, bytes_of(data, size));
        if (err != OK && err != ERR_CORRUPT && err != ERR_LIMIT) abort();
        if (purpose == CONVERSION_REPORT && report_read(&report, bytes_of_buf(&out.text)) != OK) abort();
        report_free(&report);
        buf_free(&out.text);
    }
    return 0;
}
