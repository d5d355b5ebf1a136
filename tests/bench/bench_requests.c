/* bench_requests: the engine's table of requests, for questions.py and turns.py.
   bench_requests          prints a line of JSON for each request that only reads: its name, who may make it, and its fields
   bench_requests writing  the same for each other request
   bench_requests encode   turns each line "NAME<tab>JSON" into a line "FRAME-TYPE BODY-IN-HEX", or "-" if it is not well formed */
#include "node/control/bodies.h"
#include "node/web/request_json.h"
#include "node/engine/requests.h"
#include "node/formats/values/observable.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static bool reads(const struct request *request) {
    return !(request->flags & (REQUEST_CHANGES | REQUEST_OWN_ROW | REQUEST_EFFECTS | REQUEST_THEFT));
}

/* Null: questions.py leaves such a field empty. */
static const char *kind_of(const struct schema_field *field) {
    if (!field->name || field->size == 0 || field->rows > 0) return NULL;
    if (field->kind == SCHEMA_RECORD) return field->many && field->of == observable_schema ? "values" : NULL;
    if (field->kind == SCHEMA_UINT) return field->many ? "numbers" : "number";
    const bool text =
        field->kind == SCHEMA_STR || field->kind == SCHEMA_NAME || field->kind == SCHEMA_BIN || field->kind == SCHEMA_CHARS;
    return !text ? NULL : field->many ? "texts" : "text";
}

/* A field of a nested record is named "OUTER/INNER". */
static void fields_print(const struct schema *schema, size_t first, const char *outer, bool *comma) {
    for (const struct schema_field *field = schema->fields + first; field < schema->fields + schema->count; field++) {
        if (field->kind == SCHEMA_RECORD && !field->many && field->rows == 0 && !outer[0])
            fields_print(field->of(), 0, field->name, comma);
        if (!kind_of(field)) continue;
        printf("%s{\"name\":\"%s%s%s\",\"kind\":\"%s\",\"least\":%" PRIu64 ",\"most\":%" PRIu64 "}", *comma ? "," : "", outer,
               outer[0] ? "/" : "", field->name, kind_of(field), field->limits[0], field->limits[1]);
        *comma = true;
    }
}

static void table_print(bool writing) {
    for (const struct request *request = requests_all(); request->type != 0; request++) {
        bool comma = false;
        if (!request->table || reads(request) == writing) continue;
        const char *asker = request->roles & BY_LOGIN ? "login" : request->roles & BY_OPERATOR ? "user" : "process";
        const bool ends = (request->flags & (REQUEST_DESTROYS | REQUEST_CORRECTS | REQUEST_CLOSES)) != 0;
        printf("{\"name\":\"%s\",\"asker\":\"%s\",\"ends\":%s,\"fields\":[", request->name, asker, ends ? "true" : "false");
        fields_print(request->table(), request->verb ? 1 : 0, "", &comma);
        puts("]}");
    }
}

static void lines_encode(void) {
    char *line = NULL, *json;
    size_t room = 0;
    while (getline(&line, &room, stdin) > 0 && (json = strchr(line, '\t'))) {
        struct request_json made;
        const bool good = request_json_read(&made, bytes_of(line, (size_t)(json - line)), bytes_of_text(json + 1)) == OK;
        if (good) printf("%d ", (int)made.type);
        for (size_t i = 0; good && i < made.body.size; i++) printf("%02x", made.body.data[i]);
        puts(good ? "" : "-");
        buf_free(&made.body);
    }
    free(line);
}

int main(int argc, char **argv) {
    const bool encodes = argc == 2 && strcmp(argv[1], "encode") == 0;
    const bool writing = argc == 2 && strcmp(argv[1], "writing") == 0;
    if (argc > 1 && !encodes && !writing) {
        fprintf(stderr, "usage: bench_requests [writing|encode]\n");
        return 2;
    }
    if (encodes) lines_encode();
    if (!encodes) table_print(writing);
    return 0;
}
