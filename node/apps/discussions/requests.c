/* The field tables of the bodies in requests_comments.h. */
#include "node/apps/discussions/requests.h"

#include "gossip/codec/schema_table.h"

SCHEMA(ask_news_read, WORD("read"), BOOL(all), STRS(ids));
SCHEMA(ask_comments, WORD("list"), STR(id), STR(author), STRS(parts));
SCHEMA_WITH(ask_comment, 8, NULL, STR(verb), STR(id), STR(author), STR(text), STR(value), STR(own_source), BOOL(disputes),
            BOOL(inside), BOOL(readers), BOOL(unblock), STR(harmless), BOOL(keeps));
SCHEMA(ask_comment_accept, WORD("accept"), STR(id), STR(author), STR(reason), STR(own_source));
SCHEMA(ask_topics, WORD("topics"), STR(group));
SCHEMA_SHORT(ask_topic_start, 8, NULL, WORD("start"), STR(group), STR(title), STR(text), UINT(tlp, 0, TLP_RED), BIN(marks),
             STRS(files), STR(own_source), STR(key));
SCHEMA_SHORT(ask_topic_reply, 6, NULL, WORD("reply"), STR(id), STR(author), STR(text), STRS(files), STR(own_source), STR(key));

/* The field tables of the bodies in requests_objections.h. */

SCHEMA(ask_objections, WORD("list"), STR(about), STRS(further));
SCHEMA(ask_objection_answer, STR(verb), STR(id), STRS(further), STR(reason), STR(own_source), BOOL(proposals));
