/* The API's operations for news. */
#include "node/web/api/api_table.h"

#define SOME_NEWS "7d3a91c04be25f68"

static const struct api_field news_fields[] = {
    TEXT("id", "Its id.", SOME_NEWS),
    TEXT("kind", "Such as `answered`, `refused`, `comment`, `proposal` or `dispute`.", "answered"),
    TEXT("agency", "Whose.", "police.example"),
    TEXT("about", "The id of the object.", AN_ID, OPTIONAL),
    TEXT("request", "The id of the request.", "9c41d7e05b2a4f6e8d13a0c7b5e29f84", OPTIONAL),
    TEXT("comment", "The id of the comment.", "note--6b2f0d1c-52a7-4e0b-8a55-91c3e7d4b208", OPTIONAL),
    TEXT("title", "What it is about, for people.", "evil.example", OPTIONAL),
    TEXT("text", "The beginning of the partner's words.", "Two of our members.", OPTIONAL),
    TEXT("value", "A proposed value.", "evil.example", OPTIONAL),
    LABEL("Its label."),
    TIME("time", "When it happened."),
    {0},
};
SHAPE(news, "News", "A partner's reaction: an answer, a comment, a false positive or a decision.");

static const struct api_field news_out_fields[] = {
    ITEMS(news, .engine = "news"),
    FLAG("incomplete", "There is more. It is listed once these are marked as read.", .engine = "more"),
    {0},
};
SHAPE(news_out, "NewsPage", "What this token has not marked as read, newest first.");

static const struct api_field read_in_fields[] = {
    TEXT("ids", "Their ids.", SOME_NEWS, MANY, .least = 1, .most = ITEM_ID_BYTES_MAX, .count_max = 1000),
    {0},
};
SHAPE(read_in, "NewsReadInput", "News that this token has dealt with.");

static const struct api_field read_out_fields[] = {
    NUMBER("read", "How many were marked.", 1),
    {0},
};
SHAPE(read_out, "NewsRead", "They are no longer listed for this token. People still see them.");

static const struct api_operation operations[] = {
    {"list_news", "GET", "/news", "List partners' reactions", .out = &news_out, .request = "news list"},
    {"mark_news_read", "POST", "/news/read", "Mark news as read", .writes = true, .in = &read_in, .out = &read_out,
     .example = "{\"ids\":[\"" SOME_NEWS "\"]}", .request = "news read"},
    {0}};

const struct api_subject api_news = {91, "node", nullptr, operations};
