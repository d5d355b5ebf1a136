/* The API's operations for private tags. */
#include "node/control/requests_tags.h"
#include "node/web/api/api_objects.h"
#include "node/web/api/api_table.h"

#define A_VALUE "evil.example"
#define A_TAG   "owner=anna"

static const struct api_field show_in_fields[] = {
    TEXT("subject", "A value, or an object's id.", A_VALUE, .least = 1, .most = ITEM_VALUE_BYTES_MAX),
    {0},
};
SHAPE(show_in, "TagSearchInput", "A value or an object.");

static const struct api_field tag_fields[] = {
    TEXT("tag", "A name, or NAME=VALUE.", A_TAG),
    TEXT("subject", "The value, or the id of the object, that has it.", A_VALUE),
    TEXT("by", "Who wrote it.", "user anna"),
    TIME("time", "When it was written."),
    LABEL("That of the strictest object with its subject that the writer saw, or stricter if that object is by now."),
    {0},
};
const struct api_shape api_tag = {"Tag", "A private tag.", tag_fields};

static const struct api_field show_out_fields[] = {
    ITEMS(api_tag, .engine = "tags"),
    {0},
};
SHAPE(show_out, "TagPage", "The tags of a value and its objects, or of an object and its values.");

static const struct api_field change_in_fields[] = {
    TEXT("tags", "Each a name, or NAME=VALUE. A subject has one value for each name.", A_TAG, MANY, .least = 1,
         .most = TAG_BYTES_MAX, .count_max = TAGS_ASKED_MAX),
    TEXT("subjects", "Values, and ids of objects.", A_VALUE, MANY, .least = 1, .most = ITEM_VALUE_BYTES_MAX,
         .count_max = TAG_SUBJECTS_MAX),
    {0},
};
SHAPE(change_in, "TagInput", "Tags, and what they are about.");

static const struct api_field change_out_fields[] = {
    NUMBER("changed", "How many tags were written or removed on the subjects that were found.", 1),
    NUMBER("found", "How many of the subjects are objects, or values of objects.", 1, .engine = "subjects"),
    TEXT("unknown", "The subjects that no object has, as far as this token may know. Values among them are tagged too.", A_VALUE,
         MANY, UNKEPT, .pick = "subject"),
    {0},
};
SHAPE(change_out, "TagsChanged", "The change is on disk.");

#define CHANGE                                                                                                                     \
    .right = RIGHT_TAGS, .writes = true, .reasoned = true, .in = &change_in, .out = &change_out,                                   \
    .example = "{\"tags\":[\"lockbit\",\"" A_TAG "\"],\"subjects\":[\"" A_VALUE "\"]}"

static const struct api_operation operations[] = {
    {"add_tags", "POST", "/tags", "Tag values and objects",
     "A value needs no object. Without one, its tag is TLP:AMBER+STRICT, or as strict as the token reads.", CHANGE,
     .request = "tag add"},
    {"find_tags", "POST", "/tags/searches", "Get the tags of a value or an object",
     "To find objects by a tag, list them with a filter such as `private = lockbit`.", .right = RIGHT_TAGS, .reasoned = true,
     .in = &show_in, .out = &show_out, .example = "{\"subject\":\"" A_VALUE "\"}", .request = "tag show"},
    {"remove_tags", "POST", "/tags/removals", "Remove tags", "A name removes the tag whatever its value is.", CHANGE,
     .request = "tag remove"},
    {0}};

const struct api_subject api_tags = {50, "tags", "Private tags, which never leave this agency and block nothing.", operations};
