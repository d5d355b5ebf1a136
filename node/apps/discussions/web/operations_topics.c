/* The API's operations for a group's topics. */
#include "node/formats/stix/comment.h"
#include "node/formats/stix/title.h"
#include "node/web/api/api_table.h"

#define A_TOPIC "note--3d0a6c58-7e14-4b92-9f61-5c2e8b7a40d3"
#define A_TITLE "Phishing against ports"
#define A_FILE  "file--a41f7c02-9b3e-4d57-8c60-2e5d91b7f3a8"
#define GROUP   TEXT("name", "The group's name.", "nightfall", IN_PATH, .engine = "group")
#define TOPIC   TEXT("id", "The topic's id.", A_TOPIC, IN_PATH), AUTHOR()
#define POST_WORDS                                                                                                                 \
    TEXT("text", "Its words.", "Who else sees this?", .least = 1, .most = COMMENT_TEXT_BYTES_MAX),                                 \
        TEXT("files",                                                                                                              \
             "The ids of this agency's file objects that belong to it. Publish them to the group; they end with the post. "        \
             "Their content is not read.",                                                                                         \
             A_FILE, OPTIONAL, MANY, .least = 1, .most = ITEM_ID_BYTES_MAX, .count_max = COMMENT_FILES_MAX),                       \
        OWN_SOURCE()

static const struct api_field topics_in_fields[] = {
    GROUP,
    {0},
};
PARAMETERS(topics_in);

static const struct api_field topic_fields[] = {
    TEXT("id", "Its STIX id.", A_TOPIC),
    TEXT("title", "What it is about.", A_TITLE),
    TEXT("agency", "Who started it.", AN_AGENCY),
    LABEL("Its label."),
    NUMBER("replies", "How many.", 12),
    NUMBER("unread", "The posts since this token has last marked the topic's news as read; 100 at most.", 3),
    TIME("time", "When it was started."),
    TIME("last", "When its newest post was written."),
    {0},
};
SHAPE(topic, "Topic", "A thread of a group that is about no object.");

static const struct api_field topics_out_fields[] = {
    ITEMS(topic, .engine = "topics"),
    FLAG("incomplete", "Older ones are left out.", .engine = "more"),
    {0},
};
SHAPE(topics_out, "TopicPage", "Topics: first those with unread posts, then by their newest post.");

static const struct api_field posts_in_fields[] = {
    TOPIC,
    {0},
};
PARAMETERS(posts_in);

static const struct api_field post_fields[] = {
    TEXT("id", "Its STIX id.", A_TOPIC),
    TEXT("agency", "Who wrote it.", AN_AGENCY),
    TEXT("text", "Its words.", "Who else sees this?"),
    TEXT("files", "The ids of its file objects.", A_FILE, MANY),
    TIME("time", "When it was written."),
    {0},
};
SHAPE(post, "Post", "What one member has written in a topic.");

static const struct api_field posts_out_fields[] = {
    TEXT("title", "What the topic is about. Absent if the id is that of another object.", A_TITLE, OPTIONAL),
    ITEMS(post, .engine = "comments"),
    FLAG("incomplete", "Earlier ones are left out.", .engine = "more"),
    {0},
};
SHAPE(posts_out, "PostPage", "A topic's posts, oldest first.");

static const struct api_field start_in_fields[] = {
    GROUP,
    TEXT("title", "What it is about, in one line.", A_TITLE, .least = 1, .most = TITLE_BYTES_MAX),
    LABEL("The label of the topic and of all replies."),
    POST_WORDS,
    {0},
};
SHAPE(start_in, "TopicInput", "A topic with its first post.");

static const struct api_field reply_in_fields[] = {
    TOPIC,
    POST_WORDS,
    {0},
};
SHAPE(reply_in, "PostInput", "A reply.");

static const struct api_field excluded_fields[] = {
    TEXT("agency", "The member.", AN_AGENCY),
    TEXT("rule", "The rule of this agency's policy.", "reader.label"),
    TEXT("reason", "The same in words.", "its label is above the limit for this partner"),
    {0},
};
SHAPE(excluded, "PostExclusion", "A member that does not get a post.");

static const struct api_field posted_fields[] = {
    TEXT("id", "The post's STIX id.", A_TOPIC),
    TEXT("topic", "That of its topic.", A_TOPIC),
    LABEL("Its label."),
    TEXT("to", "The members that it goes to.", AN_AGENCY, MANY, UNKEPT),
    RECORD("left_out", "The members that the policy excludes.", excluded, MANY, UNKEPT),
    WARNING,
    {0},
};
SHAPE(posted, "PostSent", "The post is on disk.");

#define POSTS .right = RIGHT_SHARE, .writes = true, .reasoned = true, .out = &posted

static const struct api_operation operations[] = {
    {"list_topics", "GET", "/groups/{name}/topics", "List a group's topics", .in = &topics_in, .out = &topics_out,
     .request = "topic list"},
    {"start_topic", "POST", "/groups/{name}/topics", "Start a topic",
     "It goes to all members that the policy allows. A hidden group has no topics.", POSTS, .in = &start_in,
     .example = "{\"title\":\"" A_TITLE "\",\"text\":\"Who else sees this?\",\"tlp\":\"TLP:GREEN\"}", .request = "topic start"},
    {"list_posts", "GET", "/topics/{id}/posts", "Read a topic", .in = &posts_in, .out = &posts_out, .request = "comment list"},
    {"add_post", "POST", "/topics/{id}/posts", "Reply in a topic",
     "It goes to all members that the policy allows, under the topic's label.", POSTS, .in = &reply_in,
     .example = "{\"text\":\"Two of our ports.\"}", .request = "topic reply"},
    {0}};

const struct api_subject api_topics = {40, "topics", "A group's threads that are about no object.", operations};
