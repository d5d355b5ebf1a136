/* The API's operations for what a reader says about an object: sightings, comments and objections. */
#include "node/apps/discussions/requests.h"
#include "node/control/requests_sharing.h"
#include "node/formats/stix/comment.h"
#include "node/formats/values/stixid.h"
#include "node/web/api/api_table.h"

/* --- sightings --- */

static const char *sighting_word(uint64_t number) { return sighting_kind_name((enum sighting_kind)number); }

static const struct api_field sighting_in_fields[] = {
    OBJECT_ID(.engine = "object"),
    AUTHOR(),
    TEXT("kind", "`seen` by default.", "seen", OPTIONAL, .word = sighting_word),
    NUMBER("count", "How often, since the last report. 0 takes back all reports of this kind.", 1, OPTIONAL, .most = 1000000000,
           .usual = 1),
    {0},
};
SHAPE(sighting_in, "SightingInput", "What was seen.");

static const struct api_field sighting_out_fields[] = {
    TEXT("object", "The object's id.", AN_ID),
    TEXT("author", "The agency that wrote the object.", AN_AGENCY),
    TEXT("kind", "As it was sent.", "seen"),
    NUMBER("total", "All that this node has reported of this kind.", 3),
    TEXT("to", "Who learns of it, as the author has chosen: `author`, `audience` or `nobody`.", "author", OPTIONAL),
    NUMBER("still_reported", "A false positive lifts no block if the indicator has several values: their number. Dispute one.", 3,
           OPTIONAL),
    {0},
};
SHAPE(sighting_out, "Sighting", "The sighting is on disk.");

/* --- comments --- */

#define A_COMMENT      "note--6b2f0d1c-52a7-4e0b-8a55-91c3e7d4b208"
#define SUBJECT        TEXT("id", "The id of an object or a request, or of a comment to reply to.", AN_ID, IN_PATH), AUTHOR()
#define ADDRESSEE(...) TEXT("to", "The agency that it went to.", AN_AGENCY, __VA_ARGS__)

static const struct api_field comments_in_fields[] = {
    SUBJECT,
    {0},
};
PARAMETERS(comments_in);

static const struct api_field comment_fields[] = {
    TEXT("id", "Its STIX id.", A_COMMENT),
    TEXT("about", "The object's id.", AN_ID),
    TEXT("agency", "Who said it.", "police.example"),
    FLAG("own", "That is this agency."),
    ADDRESSEE(OPTIONAL),
    TEXT("kind", "`comment`, `proposal` or `dispute`.", "comment"),
    TEXT("text", "Its words.", "We see this too."),
    TEXT("value", "The value that it proposes.", "evil.example", OPTIONAL),
    FLAG("accepted", "The author has published that value."),
    TEXT("replies_to", "The id of an earlier comment.", A_COMMENT, OPTIONAL),
    TEXT("readers",
         "Of a comment for all readers: `passed` on to them, or it `waits` for the author's node. Otherwise the author has said no "
         "(`closed`), the object is in a list or an `earlier` release's publication, or no other reader may have it (`held`).",
         "passed", OPTIONAL),
    LABEL("Its label."),
    TIME("time", "When it was written, or arrived."),
    {0},
};
SHAPE(comment, "Comment", "What one agency said to another about an object.");

static const struct api_field comments_out_fields[] = {
    ITEMS(comment, .engine = "comments"),
    FLAG("incomplete", "Earlier ones are left out.", .engine = "more"),
    {0},
};
SHAPE(comments_out, "CommentPage", "Comments, oldest first. Internal ones are left out.");

static const struct api_field comment_in_fields[] = {
    SUBJECT,
    TEXT("text", "Its words.", "We see this too.", .least = 1, .most = COMMENT_TEXT_BYTES_MAX),
    TEXT("value", "A value to propose to the author.", "evil.example", OPTIONAL, .most = ITEM_VALUE_BYTES_MAX),
    FLAG("disputes", "The object is wrong, and `value`, if given, is right.", OPTIONAL),
    FLAG("readers", "Of a group's object: it is for the other readers too, who learn this agency's name with it.", OPTIONAL),
    TEXT("harmless", "With `disputes`: this value of the indicator is harmless, so this agency stops blocking it.",
         "portal.example", OPTIONAL, .most = ITEM_VALUE_BYTES_MAX),
    FLAG("unblock", "With `disputes`: all values of the indicator are harmless. So is the one that `value` replaces.", OPTIONAL),
    OWN_SOURCE(),
    {0},
};
SHAPE(comment_in, "CommentInput", "A comment.");

static const struct api_field comment_out_fields[] = {
    TEXT("id", "Its STIX id.", A_COMMENT),
    LABEL("Its label: that of the object."),
    ADDRESSEE(),
    TEXT("readers", "The members that may get it, if they have the object.", AN_AGENCY, MANY, UNKEPT),
    NUMBER("still_reported", "Of a disputed indicator: how many of its values the dispute does not call harmless.", 2, OPTIONAL),
    TEXT("alone_rule", "It was meant for all readers, but goes to the author alone because of this rule.", "reader.label",
         OPTIONAL),
    TEXT("alone_agency", "The member for which that rule refuses it.", AN_AGENCY, OPTIONAL),
    WARNING,
    {0},
};
SHAPE(comment_out, "CommentSent", "The comment is on disk.");

static const struct api_field closing_in_fields[] = {
    OBJECT_ID(.engine = "name"),
    {0},
};
PARAMETERS(closing_in);

static const struct api_field closing_out_fields[] = {
    TEXT("id", "The object's STIX id.", AN_ID, .engine = "closed"),
    {0},
};
SHAPE(closing_out, "CommentsClosed", "Comments stay with this agency from now on.");

/* --- objections --- */

#define AN_OBJECTION "5e0b7c41d2a9"
#define WHICH        "The id of an objection, a comment, an object or an own publication."

static const struct api_field objections_in_fields[] = {
    TEXT("about", WHICH " It may also be a value.", AN_ID, IN_QUERY, .most = ITEM_VALUE_BYTES_MAX),
    {0},
};
PARAMETERS(objections_in);

static const struct api_field objection_fields[] = {
    TEXT("id", "Its id.", AN_OBJECTION),
    TEXT("kind", "`dispute`, `false-positive`, `disagreement` or `proposal`.", "dispute"),
    TEXT("state", "`open`, `accepted`, `declined`, or `unknown` if it is between two other agencies.", "open"),
    TEXT("about", "The object's id.", AN_ID),
    TEXT("author", "The agency that wrote the object.", AN_AGENCY),
    TEXT("publication", "The id of its publication, if that is this agency's.", "3fa85f6457174562", OPTIONAL),
    TEXT("agency", "Who objects.", "police.example"),
    FLAG("own", "That is this agency."),
    FLAG("former_member", "The objector has left the object's group, or was removed from it."),
    TEXT("claims", "The domain or network by which its profile claims the object's value.", "gov.example", OPTIONAL),
    TEXT("text", "Its words.", "This is our portal.", OPTIONAL),
    TEXT("value", "The value that it proposes.", "evil.example", OPTIONAL),
    TEXT("harmless", "The one of the indicator's several values that it calls harmless.", "portal.example", OPTIONAL),
    TEXT("comment", "The id of its comment.", A_COMMENT, OPTIONAL),
    TEXT("effect", "What accepting does here: `recall`, `correct`, `add`, or `by-hand` if it is refused.", "recall", OPTIONAL),
    TEXT("answer", "Why it was declined.", "We have checked it again.", OPTIONAL),
    LABEL("Its label."),
    TIME("time", "When it was made, or arrived."),
    {0},
};
SHAPE(objection, "Objection", "A reader says that an object is wrong, or proposes a further value.");

static const struct api_field objections_out_fields[] = {
    ITEMS(objection, .engine = "objections"),
    FLAG("incomplete", "Some are left out: ask with `about`.", .engine = "more"),
    {0},
};
SHAPE(objections_out, "ObjectionPage", "Objections and proposals. They end with their object.");

#define ANSWERED                                                                                                                   \
    TEXT("id", WHICH " The last two mean all that are open.", AN_OBJECTION, IN_PATH),                                              \
        FLAG("proposals", "Of an object or publication, the proposals are meant, and not the objections.", OPTIONAL), OWN_SOURCE()

static const struct api_field accept_in_fields[] = {
    ANSWERED,
    TEXT("reason", "What was wrong, for the recipients.", "It is a portal.", OPTIONAL, .most = OBJECTION_REASON_BYTES_MAX),
    {0},
};
SHAPE(accept_in, "AcceptanceInput", "What is accepted.");

static const struct api_field accept_out_fields[] = {
    TEXT("recalled", "The objects that were recalled.", AN_ID, MANY, UNKEPT),
    TEXT("added", "The values that were published.", "evil.example", MANY, UNKEPT),
    TEXT("corrected", "The object whose value was replaced.", AN_ID, OPTIONAL, .engine = "object"),
    TEXT("left", "The objections that stay open. Accepting one by its id does it, or says why not.", AN_OBJECTION, MANY, UNKEPT,
         .pick = "id"),
    FLAG("incomplete", "More may be open: repeat it, with another Idempotency-Key.", .engine = "more"),
    WARNING,
    {0},
};
SHAPE(accept_out, "Acceptance", "What was done. It is on disk.");

static const struct api_field decline_in_fields[] = {
    ANSWERED,
    TEXT("reason", "Why not, for the objector.", "We have checked it again.", .least = 1, .most = OBJECTION_REASON_BYTES_MAX),
    {0},
};
SHAPE(decline_in, "DeclineInput", "What is declined, and why.");

static const struct api_field declined_fields[] = {
    TEXT("id", "The objection's id.", AN_OBJECTION),
    TEXT("agency", "Who objected.", "police.example"),
    TEXT("untold", "Why it does not learn of the answer: `hidden-group`, `unpinned`, `suspended` or `policy`.", "suspended",
         OPTIONAL),
    {0},
};
SHAPE(declined, "Declined", "One objection that was declined.");

static const struct api_field decline_out_fields[] = {
    RECORD("declined", "The objections.", declined, MANY, UNKEPT),
    FLAG("incomplete", "More may be open: repeat it, with another Idempotency-Key.", .engine = "more"),
    {0},
};
SHAPE(decline_out, "Declines", "What was declined. It is on disk.");

static const struct api_operation operations[] = {
    {"report_sighting", "POST", "/objects/{id}/sightings", "Report a sighting or a false positive",
     "It goes to the object's author, who must be among the token's recipients unless the object is a group's.",
     .right = RIGHT_SHARE, .writes = true, .in = &sighting_in, .out = &sighting_out, .example = "{\"kind\":\"seen\",\"count\":3}",
     .request = "sighting"},
    {"list_comments", "GET", "/objects/{id}/comments", "List the comments on an object or request", .in = &comments_in,
     .out = &comments_out, .request = "comment list"},
    {"add_comment", "POST", "/objects/{id}/comments", "Comment on an object, or reply to a comment",
     "It goes to one agency: the object's author, or that of the comment. With `readers` the author's node passes it on.",
     .right = RIGHT_SHARE, .writes = true, .reasoned = true, .in = &comment_in, .out = &comment_out,
     .example = "{\"text\":\"We see this too.\"}", .request = "comment add"},
    {"close_comments", "POST", "/objects/{id}/comments/closing", "Pass no further comment on an own publication on to its readers",
     "It holds for every publication to a group that has this object, and cannot be undone.", .right = RIGHT_SHARE, .writes = true,
     .in = &closing_in, .out = &closing_out, .request = "comment close"},
    {"list_objections", "GET", "/objections", "List objections and proposals",
     "A comment with `disputes` or a `value`, and a sighting of the kind `false-positive`, make one.", .in = &objections_in,
     .out = &objections_out, .request = "objection list"},
    {"accept_objection", "POST", "/objections/{id}/acceptance", "Accept objections or proposals",
     "It recalls the object, corrects its value, or publishes the proposed values. All who have the object must be among the "
     "token's recipients, unless it is a group's.",
     .right = RIGHT_SHARE, .writes = true, .in = &accept_in, .out = &accept_out, .example = "{}", .request = "objection accept"},
    {"decline_objection", "POST", "/objections/{id}/refusal", "Decline objections or proposals",
     "The reason goes to the objector, who must be among the token's recipients unless the object is a group's.",
     .right = RIGHT_SHARE, .writes = true, .in = &decline_in, .out = &decline_out,
     .example = "{\"reason\":\"We have checked it again.\"}", .request = "objection decline"},
    {0}};

const struct api_subject api_comments = {
    30, "exchanges", "Sightings, comments, objections, requests for information and their answers.", operations};
