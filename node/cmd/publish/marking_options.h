/* marking_options: marks (gossip/records/marks.h) as the command line says them. */
#ifndef NODE_MARKING_OPTIONS_H
#define NODE_MARKING_OPTIONS_H

#include "gossip/records/marks.h"
#include "node/cmd/cli/command.h"

/* Rows for the table of options of a command that publishes. */
#define MARKING_OPTIONS                                                                                                            \
    {"pap", "LABEL", "PAP:CLEAR, GREEN, AMBER or RED: which actions are permitted"},                                               \
        {"handling", "CODES", "handling codes of police data: H0,H1,H2,H3"},                                                       \
        {"handling-text", "TEXT", "the other restrictions that H3 stands for"},                                                    \
        {"level", "AUTHORITY:LEVEL", "a national or organisation level, such as EU:R-UE/EU-R"},                                    \
        {"caveat", "NAMES", "caveats of that level, such as NOFORN,ORCON"},                                                        \
        {"releasable-to", "NATIONS", "the nations that it may be released to: FR,DE"},                                             \
        {"purpose", "NAMES", "purposes, comma-separated"}, {"legal-basis", "TEXT", "the legal basis"},                             \
        {"case", "TEXT", "the case it belongs to"},                                                                                \
        {"grading", "SCHEME:CODE", "the grade of source and information: B2, europol-4x4:A1 or uk-3x5x2:1AP"},                     \
        {"retain-until", "TIME", "no agency keeps the data after this time: 2027-01-31T00:00:00Z"},                                \
        {"sightings", "WHOM", "the recipients of readers' sightings and opinions: author (the default) or audience"},              \
        {"personal", NULL,                                                                                                         \
         "contains personal data, so rows about people are published too, and marked so; purpose, legal basis and retention "      \
         "are required"},                                                                                                          \
    {                                                                                                                              \
        "police-data", NULL, "contains police data: the same is required, and only police may receive it"                          \
    }

/* Reads the options; says what is wrong with them and returns the exit code. Views point into argv. */
enum outcome marking_options(const struct invocation *invocation, struct marks *out) MUST_USE;
/* The same without --purpose and --legal-basis, for a command that takes longer texts there. The code that encodes the marks
   validates them. */
enum outcome marking_options_without_grounds(const struct invocation *invocation, struct marks *out) MUST_USE;

#endif
