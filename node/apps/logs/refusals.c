/* This application's refusals (node/refusals/refusal_rows.h). */
#include "node/refusals/refusal.h"

const struct refusal_row refusals_of_logs[] = {
    {"observed.busy", "too many clients are scanning logs at once; try again", NULL},
    {"observed.day", "the day must be one of the last {days}, which this node remembers", NULL},
    {"observed.day-erased", "that day was erased meanwhile", NULL},
    {"observed.day-unknown", "nothing is remembered of that day", NULL},
    {"observed.folder", "{path} cannot be created: {why}", NULL},
    {"observed.off", "this node does not record values from logs", "; turn that on with `comity observed start --purpose TEXT`"},
    {"observed.order", "the values are not in order", NULL},
    {"observed.terms", "give a purpose of at most {most} bytes, and 1 to {days} days", NULL},
    {"observed.unreadable", "the observed values cannot be read: {why}", NULL},
    {"observed.unstored", "the observed values cannot be stored: {why}", NULL},
    {"observed.value", "the value is not valid, or it was never seen", NULL},
    {},
};
