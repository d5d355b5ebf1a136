#include "node/formats/row_reader.h"

#include "node/formats/table/column.h"
#include "node/formats/table/survey.h"

#include <stdio.h>

static void on_refuse(void *reader, const struct intake_place *place, const char *id, const char *reason) {
    (void)id;
    row_sink_refuse(reader, place, reason);
}

/* A workbook's hidden rows, for example. */
static void on_leave_out(void *reader, const struct intake_place *place, const char *what, uint64_t count) {
    char reason[INTAKE_REASON_BYTES];
    snprintf(reason, sizeof reason, "left out: %llu %.200s", (unsigned long long)count, what);
    if (count > 0) row_sink_refuse(reader, place, reason);
}

enum err row_reader_read(struct row_reader *reader, struct intake_input input) {
    struct column_choices choices = reader->choices ? *reader->choices : (struct column_choices){0};
    struct survey survey = {0}; /* takes a workbook's own label */
    const struct intake_options options = {.format = INTAKE_CSV,
                                           .columns = &choices,
                                           .survey = &survey,
                                           .context = reader,
                                           .refuse = on_refuse,
                                           .leave_out = on_leave_out};
    choices.sink = reader;
    choices.count = 0;
    enum err err = intake_announced(&survey, input);
    if (err == OK) err = intake_read(&options, input, NULL);
    textlabel_merge(&reader->label, &survey.label);
    if (reader->refused && (err == ERR_TRUNCATED || err == ROW_SINK_FAILED)) err = ERR_SYNTAX;
    if (err == OK) row_sink_flush(reader);
    reader->refused = false;
    survey_free(&survey);
    arena_free(&reader->arena);
    return err;
}
