#include "node/formats/affected/finding_fate.h"

static const struct {
    const char *name, *text;
} fates[FATE_COUNT] = {
    [FATE_SENT] = {"sent", "it is sent"},
    [FATE_REPEATED] = {"repeated", "the member has had this row"},
    [FATE_UNROUTED] = {"unrouted", "no entry of the routing table fits"},
    [FATE_TIED] = {"tied", "the entries of two members fit equally well"},
    [FATE_PERSONAL] = {"personal", "an account is personal data"},
    [FATE_STRICTER] = {"stricter", "the words for its member name a restricted value"},
    [FATE_REFUSED] = {"refused", "its member may not get it"},
    [FATE_UNREAD] = {"unread", "its AS number or name cannot be read, and could choose another member"},
    [FATE_DISOWNED] = {"disowned", "its member has answered that the host is not its own"},
    [FATE_FUTURE] = {"future", "its time is more than a day ahead"},
};

const char *finding_fate_name(enum finding_fate fate) { return fates[fate].name; }

const char *finding_fate_text(enum finding_fate fate) { return fates[fate].text; }
