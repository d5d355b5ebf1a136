/* budget: how much work one input may cause: processor time of the calling thread, and objects after unpacking. A limit on bytes
   cannot do that: 100 KB of rules that name each other take minutes.

   A reader that needs a budget calls budget_limit with its defaults, and reads the input once without delivering anything. If the
   budget lasts, it calls budget_pass. So an input is taken or refused as a whole, however often it is read. */
#ifndef NODE_BUDGET_H
#define NODE_BUDGET_H

#include <stdint.h>

#define BUDGET_WHY_BYTES   120
#define BUDGET_WORK_MS_MAX 3600000

struct budget_limits {
    uint64_t objects, work_ms;
};

/* Zero-initialise; it limits nothing until budget_limit is called. A null budget limits nothing either. */
struct budget {
    struct budget_limits asked; /* by the operator, in place of the defaults; 0: not asked */
    struct budget_limits limits;
    uint64_t until_ns;
    bool passed;
    char why[BUDGET_WHY_BYTES]; /* "": not spent. A budget that is spent stays so */
};

/* The time counts from now. Of several calls the lowest limits hold. */
void budget_limit(struct budget *budget, struct budget_limits defaults);
/* Is the time used up? Reads the clock. */
bool budget_spent(struct budget *budget);
/* May the input have so many objects? If not, the budget is spent. */
bool budget_takes(struct budget *budget, uint64_t objects);
/* The whole input was read within the budget: later readings are not limited. */
void budget_pass(struct budget *budget);

#endif
