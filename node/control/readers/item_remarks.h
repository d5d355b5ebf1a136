/* item_remarks: what the engine says of an item beside its verdict, as a told_item without an error. It counts nothing. */
#ifndef NODE_ITEM_REMARKS_H
#define NODE_ITEM_REMARKS_H

#define CONTROL_REMARK_STALE     "remark.stale"     /* it is accepted, but too old to be blocked */
#define CONTROL_REMARK_LABEL     "remark.label"     /* it is accepted under another label than its own; the reason is that label */
#define CONTROL_REMARK_KEPT      "remark.kept"      /* the same, because the node holds its value under that label */
#define CONTROL_REMARK_CORRECTED "remark.corrected" /* its value was corrected, and stays so; the reason is the right value */

#endif
