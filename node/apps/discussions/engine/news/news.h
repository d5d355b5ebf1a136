/* news: a matter is what this agency owes; news is what has happened to the things that it cares about. Say A asks B an urgent
   question, and B answers at night. Each analyst at A finds the answer in the inbox, until that analyst has read it (news_read.h).

   This file gathers what the modules offer (node/engine/base/runtime/news_lead.h). The partners take turns: the newest news of each
   comes before the second of any, so a flood from one hides nobody else's. happenings.h makes the news about objects that come,
   change and end. News has no effect on `status`. */
#ifndef NODE_NEWS_H
#define NODE_NEWS_H

#include "node/engine/base/runtime/news_lead.h"

#define NEWS_SHOWN_MAX   200
#define NEWS_LOOKED_MAX  2000 /* unread leads whose objects are read to learn who may see them */
#define NEWS_TITLE_BYTES 240
#define NEWS_TEXT_BYTES  600

/* `cut`: the news' text was longer. */
typedef void news_visit(void *context, const struct news *news, bool cut);
/* Visits what the client may see and has not read, newest first. *more: there is more than NEWS_SHOWN_MAX. */
enum err news_each(struct engine *engine, struct client *client, news_visit *visit, void *context, bool *more);

void exchange_news(struct news_desk *desk);

#endif
