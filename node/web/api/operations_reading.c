/* The API's operations that read objects. */
#include "node/formats/values/observable.h"
#include "node/formats/values/within.h"
#include "node/web/api/api_objects.h"
#include "node/web/api/api_table.h"

static const struct api_field search_in_fields[] = {
    TEXT("value", "An address also finds the networks around it; a network or `*.name` also what is inside.", "evil.example",
         .least = 1, .most = ITEM_VALUE_BYTES_MAX),
    {0},
};
SHAPE(search_in, "SearchInput", "A value to search for.");

static const struct api_field objects_in_fields[] = {
    TEXT("words", "Words that all occur in the object.", "invoice", IN_QUERY, .most = 1024),
    TEXT("filter", "An expression of Comity's filter language (comity-filter(7)).", "type = indicator", IN_QUERY,
         .most = FILTER_BYTES_MAX),
    CURSOR(),
    LIMIT(),
    {0},
};
PARAMETERS(objects_in);

static const struct api_field id_in_fields[] = {
    OBJECT_ID(),
    {0},
};
PARAMETERS(id_in);

static void search(struct api_call *call) {
    struct observable values[OBSERVABLE_CANDIDATES_MAX];
    struct arena arena = {0};
    const size_t count = observable_guess(values, api_text(call, "value"), &arena);
    struct observable outer;
    if (!within_read(&outer, api_text(call, "value"), &arena)) outer = (struct observable){0};
    if (within_mistyped(api_text(call, "value")))
        (void)api_failed(call, &(struct link_end){.err = ERR_FORMAT, .why = WITHIN_MISTYPED});
    else if (count > 0)
        api_objects_with(call, values, count, outer);
    else
        (void)api_failed(call, &(struct link_end){.err = ERR_FORMAT, .why = "this is no value that can be searched for"});
    arena_free(&arena);
}

static void objects_list(struct api_call *call) { api_objects_newest(call, api_text(call, "filter")); }

static void object_get(struct api_call *call) {
    api_objects_with(call, &(struct observable){.value = api_text(call, "id")}, 1, (struct observable){0});
}

static const struct api_operation operations[] = {
    {"search", "POST", "/searches", "Find the objects that have a value",
     "Lists at most 200. The value stands in the body, and so in no proxy's log.", .in = &search_in, .out = &api_object_page,
     .example = "{\"value\":\"evil.example\"}", .make = search},
    {"list_objects", "GET", "/objects", "List objects, by words or a filter",
     "To keep a copy current, follow `/feed`: it also tells of recalls.", .in = &objects_in, .out = &api_object_page,
     .make = objects_list},
    {"get_object", "GET", "/objects/{id}", "Get an object by its id", "Has one item for each agency that has published this id.",
     .in = &id_in, .out = &api_object_page, .make = object_get},
    {0}};

const struct api_subject api_reading = {11, "reading", nullptr, operations};
