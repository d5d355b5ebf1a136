/* console_report: what the form for reports adds to console_share.c. Beside the values in the field `text`, it sends

       context     a STIX bundle with the report, its new actors, malware and so on, and their relationships
       continues   for a new version: the report's id, and in `modified` the date of the version that the user began with
       keep        for a new version: the ids of the parts that stay, with commas between

   The parts that stay go out again as they are stored, so that they reach a new recipient and belong to the publication. */
#ifndef NODE_CONSOLE_REPORT_H
#define NODE_CONSOLE_REPORT_H

#include "node/formats/cover.h"
#include "node/apps/console/web/console.h"

/* Zero-initialise. */
struct console_report {
    struct buf earlier; /* the encoded item of the version that is continued */
    struct buf kept;    /* the encoded items of this agency's parts that stay, each as MessagePack's bin */
    struct buf content; /* the same for the pieces of the files among them */
    enum tlp raised;    /* the new version's label if it is stricter than the earlier one's; the parts get it too */
};
void console_report_free(struct console_report *report);

/* Fetches what `continues` and `keep` name. The new version is bound as the earlier one was, so *tlp and *marks get that one's
   label and restrictions; `marks` then points into `report`. False: `out` has the refusal. */
bool console_report_load(struct console_report *report, struct console_ask *ask, enum tlp *tlp, struct marks *marks,
                         struct buf *out) MUST_USE;
/* The laxest of `tlp` and the labels of the parts that stay. The engine refuses an item that is laxer than its publication. */
enum tlp console_report_laxest(const struct console_report *report, enum tlp tlp);
/* Passes the parts that stay to options->accept, and returns its first error. */
enum err console_report_kept(const struct console_report *report, const struct intake_options *options);
/* The same for the pieces of the files among them, which a new recipient needs too. */
enum err console_report_content(const struct console_report *report, const struct intake_options *options);
/* Reads the context. Its objects describe the parts in `cover`, so they get the strictest label and restrictions of those. */
enum err console_report_context(struct bytes context, const struct cover *cover, const struct intake_options *options);

/* "objects": takes the field `ids`, and responds with an array of their current versions, as answer_json writes them. */
console_answer console_objects;

#endif
