"""oasis: judges STIX objects by OASIS's JSON schemas for STIX 2.1, which are in the folder COMITY_SHARED."""
import json
import os

SCHEMAS = os.path.abspath(os.path.join(os.environ.get("COMITY_SHARED", "../shared"), "data/stix21/schemas/schemas"))


def present():
    return os.path.isdir(SCHEMAS)


def errors(objects):
    """Each object is judged by the schema of its type; one of another type by that of the common properties."""
    import jsonschema
    store = {}
    for folder, _, names in os.walk(SCHEMAS):
        for name in (name for name in names if name.endswith(".json")):
            with open(os.path.join(folder, name), encoding="utf-8") as file:
                schema = json.load(file)
            schema.pop("$id", None)  # so that references between the files are those between their paths
            store["file://" + os.path.join(folder, name)] = schema
    of_type = {os.path.basename(path)[:-len(".json")]: path for path in store}
    found = []
    for each in objects:
        base = of_type.get(each["type"], of_type["core"])
        judge = jsonschema.Draft7Validator(store[base], resolver=jsonschema.RefResolver(base, store[base], store=store))
        found += ["%s: %s: %s" % (each["id"], "/".join(map(str, error.absolute_path)), error.message[:200])
                  for error in judge.iter_errors(each)]
    return found
