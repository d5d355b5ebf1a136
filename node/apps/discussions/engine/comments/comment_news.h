/* comment_news: comments and corrections as news (node/engine/base/runtime/news_lead.h), and the name of what any news is about. */
#ifndef NODE_COMMENT_NEWS_H
#define NODE_COMMENT_NEWS_H

#include "node/engine/base/runtime/news_lead.h"

void remarks_news(struct news_desk *desk);
/* Loads this object or request into desk->said->subject, and gives the news its id, title and secrecy. False: it has ended. */
bool news_subject_take(struct news_desk *desk, struct news *news, struct bytes id,
                       const uint8_t author[static AGENCY_ID_BYTES]) MUST_USE;

#endif
