/* policy_gain: undoes everything that one change of the policy file newly permitted, but keeps the restrictions that the change
   added. No I/O. */
#ifndef NODE_POLICY_GAIN_H
#define NODE_POLICY_GAIN_H

#include "gossip/policy/policy_facts.h"

/* Undoes the widening effects of a policy change: narrows `now` wherever `after` permits more than `before`. Settings that are
   neither wider nor narrower when they change, such as an agency's nation or the score, return to `before`. ERR_MEMORY. */
enum err policy_take_back(struct policy_settings *now, const struct policy_settings *before, const struct policy_settings *after);

/* Undoes what the policy change from `before` to `after` permitted (policy_take_back), working on the texts of the three policy
   files; an empty text stands for the defaults. Appends the resulting file to `out`: the text of `now` or `before` if it has the
   same settings as the result, otherwise a new file without comments. Appends `before` if a file cannot be parsed. */
void policy_file_take_back(struct buf *out, struct bytes now, struct bytes before, struct bytes after);

/* Parses the text of a policy file; an empty text gives the defaults. Null: it is invalid. Release the result with
   policy_text_free. */
struct policy_settings *policy_text_parse(struct bytes file);
void policy_text_free(struct policy_settings *settings);

#endif
