/* advice: a reader of files says what is wrong, and then which option or command helps. The web process reads what users of the
   console and the API send, and they have neither, so there a message ends after its cause:

       return ADVISED("could be two dates", "; say which with --dates day-first or --dates month-first");

   Both parts are literals. They may be a format of printf, whose last arguments then belong to the advice. */
#ifndef NODE_ADVICE_H
#define NODE_ADVICE_H

/* For the rest of this process's life. Call it before threads start. */
void advice_omit(void);
bool advice_wanted(void);

#define ADVISED(cause, advice) FOR_SHELL(cause advice, cause)
/* For a sentence that has an option in its middle. */
#define FOR_SHELL(sentence, otherwise) (advice_wanted() ? (sentence) : (otherwise))

#endif
