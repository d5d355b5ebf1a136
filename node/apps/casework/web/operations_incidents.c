/* The API's operations by which a state's portal, or a tool of the team, reports into incidents. */
#include "node/apps/casework/requests.h"
#include "node/formats/affected/constituent.h"
#include "node/web/api/api_table.h"

#define A_NAME "portal:2027-0014"
#define NAME   TEXT("name", "The incident's name. A portal may leave out its own name and the colon.", A_NAME, IN_PATH)

static const struct api_field duty_fields[] = {
    TEXT("step", "The step that is owed.", "notification"),
    FLAG("ours", "The team owes it, and not the constituent."),
    TEXT("state", "`waiting` until its clock starts; then `owed` or `overdue`; at last `done` or `late`.", "owed"),
    TIME("due", "Its deadline; or, with `at_once`, since when it is owed.", OPTIONAL),
    FLAG("at_once", "It is owed without delay, and has no period."),
    TIME("done", "When it was first done.", OPTIONAL),
    {},
};
SHAPE(duty, "IncidentDuty", "Who owes a step by when.");

static const struct api_field step_fields[] = {
    TEXT("step", "Its name.", "early-warning"),
    TIME("at", "When it happened."),
    TIME("entered", "When the node got it."),
    FLAG("revised", "The same step came before. Only the first starts and stops clocks."),
    FLAG("recalled", "It is a notice that was taken back."),
    TEXT("text", "The beginning of its text. A portal does not get it.", "Servers encrypted", UNKEPT),
    {},
};
SHAPE(step, "IncidentStep", "One step that was entered.");

static const struct api_field incident_fields[] = {
    TEXT("name", "Its name.", A_NAME),
    TEXT("state", "`open` or `closed`.", "open"),
    LABEL("Its label."),
    TEXT("constituent", "The organisation that it has hit.", "City clinic", UNKEPT),
    TEXT("sector", "Its sector. A portal does not get it.", "health", UNKEPT),
    TEXT("kind", "How the quarter's table counts it.", "significant", .word = incident_kind_name),
    TEXT("type", "Of the Reference Security Incident Taxonomy.", "system-compromise", OPTIONAL),
    TEXT("cause", "Its root cause.", "malicious-actions", OPTIONAL, .word = incident_cause_name),
    TEXT("abroad", "Does it concern other countries: `unknown`, `no`, `possible` or `yes`.", "yes"),
    TEXT("countries", "Those countries, with commas between.", "DE,IT", UNKEPT),
    TEXT("deadlines", "The name of its deadlines.", "nis2", OPTIONAL),
    TIME("aware", "When the constituent noticed it."),
    TIME("opened", "When it was opened here."),
    RECORD("duties", "One for each of its deadlines.", duty, MANY),
    RECORD("steps", "In the order of their times.", step, MANY),
    {},
};
SHAPE(incident, "Incident", "A case with a constituent and deadlines.");

static const struct api_field report_in_fields[] = {
    TEXT("name", "The incident's name. The node puts a portal's name and a colon in front, which count towards the limit.",
         "2027-0014", .least = 1, .most = CASE_NAME_BYTES_MAX),
    TEXT("constituent", "The organisation; a new incident needs it. One that the team does not know is accepted.", "City clinic",
         OPTIONAL, .most = CONSTITUENT_NAME_BYTES_MAX),
    LABEL("Of a new incident; TLP:AMBER by default.", OPTIONAL),
    TEXT("text", "What a new incident is about.", "Ransomware", OPTIONAL, .most = CASE_TEXT_BYTES_MAX),
    TEXT("sector", "By default that of the constituent.", "health", OPTIONAL, .most = CONSTITUENT_NAME_BYTES_MAX),
    TEXT("kind", "By default `significant` with deadlines, and otherwise `incident`.", "significant", OPTIONAL,
         .word = incident_kind_name),
    TEXT("type", "Of the Reference Security Incident Taxonomy.", "system-compromise", OPTIONAL, .most = 48),
    TEXT("cause", "Its root cause.", "malicious-actions", OPTIONAL, .word = incident_cause_name),
    TEXT("abroad", "`unknown`, `no`, `possible`, or countries with commas between.", "DE,IT", OPTIONAL, .most = 768),
    TEXT("deadlines", "`nis2`, `nis2-trust`, or the name of the operator's file.", "nis2", OPTIONAL, .most = 32),
    TIME("aware", "When the constituent noticed it; by default now. The earliest that was given counts.", OPTIONAL,
         .engine = "aware_ms"),
    {},
};
SHAPE(report_in, "IncidentInput", "A new incident, or what has changed in one.");

static const struct api_field step_in_fields[] = {
    NAME,
    TEXT("step", "Its name. Without one, only the text and the values are added.", "early-warning", OPTIONAL, .most = 32),
    TIME("at", "When it happened; by default now.", OPTIONAL, .engine = "at_ms"),
    TEXT("text", "It becomes a note of the case.", "Servers encrypted", OPTIONAL, .most = STEP_TEXT_BYTES_MAX),
    TEXT("values", "The attacker's domains, URLs, addresses and hashes.", "evil.example", MANY, OPTIONAL, .least = 1,
         .most = ITEM_VALUE_BYTES_MAX, .count_max = STEP_VALUES_MAX),
    {},
};
SHAPE(step_in, "IncidentStepInput", "A report, or a revision of one.");

static const struct api_field name_in_fields[] = {NAME, {}};
PARAMETERS(name_in);

static const struct api_field closed_fields[] = {
    TEXT("name", "Its name.", A_NAME),
    TEXT("owed", "The steps that were still owed.", "final", MANY, OPTIONAL),
    {},
};
SHAPE(closed, "IncidentClosed", "The incident is closed.");

static const struct api_field list_in_fields[] = {CURSOR(.engine = "after"), LIMIT(), {}};
PARAMETERS(list_in);

static const struct api_field listed_fields[] = {
    TEXT("name", "Its name.", A_NAME),
    TEXT("state", "`open` or `closed`.", "open"),
    LABEL("Its label."),
    TEXT("constituent", "The organisation that it has hit.", "City clinic"),
    TIME("opened", "When it was opened here."),
    TEXT("step", "The step that is due first.", "notification", OPTIONAL),
    TIME("due", "Its deadline.", OPTIONAL),
    FLAG("ours", "The team owes that step."),
    {},
};
SHAPE(listed, "IncidentSummary", "An incident, and what is due next.");

static const struct api_field list_out_fields[] = {ITEMS(listed, .engine = "incidents"), NEXT, {}};
SHAPE(list_out, "IncidentPage", "Incidents, the newest first.");

#define CHANGE .right = RIGHT_CASES, .writes = true, .resumable = true

static const struct api_operation operations[] = {
    {"list_incidents", "GET", "/incidents", "List incidents", .right = RIGHT_CASES, .reasoned = true, .in = &list_in,
     .out = &list_out, .request = "case incidents"},
    {"report_incident", "POST", "/incidents", "Open an incident, or change its fields",
     "A repeated call adds nothing. A portal changes neither the constituent nor the deadlines, and takes no country away.", CHANGE,
     .in = &report_in, .out = &incident,
     .example = "{\"name\":\"2027-0014\",\"constituent\":\"City clinic\",\"deadlines\":\"nis2\"}", .request = "case incident"},
    {"get_incident", "GET", "/incidents/{name}", "Read an incident with its deadlines", .right = RIGHT_CASES, .reasoned = true,
     .in = &name_in, .out = &incident, .request = "case course"},
    {"add_incident_step", "POST", "/incidents/{name}/steps", "Add a report, a note or values",
     "A repeated call adds nothing, and a revised step restarts no deadline. A portal cannot enter a step that the team owes.",
     CHANGE, .in = &step_in, .out = &incident, .example = "{\"step\":\"early-warning\",\"text\":\"Servers encrypted\"}",
     .request = "case step"},
    {"close_incident", "POST", "/incidents/{name}/closure", "Close an incident", "A portal cannot while a step is owed.", CHANGE,
     .in = &name_in, .out = &closed, .request = "case close"},
    {}};

const struct api_subject api_incidents = {79, "incidents",
                                          "Cases with a constituent and deadlines. A token without the right `records` is a "
                                          "portal: it reaches only those that it has opened.",
                                          operations};
