#include "node/formats/markings/markdefs.h"

#include "node/base/contains.h"
#include "node/formats/markings/stixmarks.h"
#include "node/formats/text/input.h"

#include <string.h>

#define PREFIX       "marking-definition--"
#define PREFIX_BYTES (sizeof PREFIX - 1)
#define CLEAR        PREFIX "94868c89-83c2-464b-929b-a1a8aa3c8487"
#define HEAD(uuid, created)                                                                                                        \
    "{\"type\":\"marking-definition\",\"spec_version\":\"2.1\",\"id\":\"" PREFIX uuid "\",\"created\":\"" created "\","

/* Creation time of the TLP 2.0 markings, from OASIS's STIX extension definition. */
#define TLP_20_CREATED "2022-10-01T00:00:00.000Z"
#define TLP_20(label, uuid, shown, word)                                                                                           \
    {                                                                                                                              \
        PREFIX uuid, shown, TLP_20_CREATED, label, PAP_NONE,                                                                       \
            HEAD(uuid, TLP_20_CREATED) "\"name\":\"" shown                                                                         \
                                       "\",\"extensions\":{\"extension-definition--60a3c5c5-0d10-413e-aab3-9e08dde9e88d\":"        \
                                       "{\"extension_type\":\"property-extension\",\"tlp_2_0\":\"" word "\"}}}"                    \
    }

/* Creation time of the TLP 1.0 markings, from STIX 2.1, 7.2.1.4. */
#define TLP_10_CREATED "2017-01-20T00:00:00.000Z"
#define TLP_10(label, uuid, shown, word)                                                                                           \
    {                                                                                                                              \
        PREFIX uuid, shown, TLP_10_CREATED, label, PAP_NONE,                                                                       \
            HEAD(uuid, TLP_10_CREATED) "\"definition_type\":\"tlp\",\"name\":\"" shown "\",\"definition\":{\"tlp\":\"" word "\"}}" \
    }

/* Creation time of Comity's PAP marking definitions. They are STIX statement markings, which every STIX tool and every version of
   this program can read. A definition's id is a version 5 UUID of its name, in the namespace GENERATE_SPACE
   (node/formats/table/generate.h). The definition itself is TLP:CLEAR, so it can be published again. */
#define PAP_CREATED "2022-10-01T00:00:00.000Z"
#define PAP(label, uuid, shown)                                                                                                    \
    {                                                                                                                              \
        PREFIX uuid, shown, PAP_CREATED, TLP_NONE, label,                                                                          \
            HEAD(uuid, PAP_CREATED) "\"definition_type\":\"statement\",\"name\":\"" shown                                          \
                                    "\",\"definition\":{\"statement\":\"" shown "\"},\"object_marking_refs\":[\"" CLEAR "\"]}"     \
    }

/* The PAP markings of OASIS's extension, with their ids and dates from its repository cti-stix-common-objects. */
#define PAP_OASIS(label, uuid, created, shown, word)                                                                               \
    {                                                                                                                              \
        PREFIX uuid, shown, created, TLP_NONE, label,                                                                              \
            HEAD(uuid, created) "\"name\":\"" shown                                                                                \
                                "\",\"extensions\":{\"extension-definition--f8d78575-edfd-406e-8e84-6162a8450f5b\":"               \
                                "{\"extension_type\":\"property-extension\",\"pap\":\"" word "\"}}}"                               \
    }

/* Creation time of Comity's own STIX extension definitions and of the identity that they name as creator. STIX 2.1, 7.3 requires a
   creator, and allows an extension's schema to be a description in words. */
#define OWN_CREATED "2026-01-01T00:00:00.000Z"
#define CREATOR     "identity--c0a1b7d4-3e5f-4a69-8b2c-7d914e6f0a35"
#define OWN(type, id, name, members)                                                                                               \
    {                                                                                                                              \
        id, name, OWN_CREATED, TLP_NONE, PAP_NONE,                                                                                 \
            "{\"type\":\"" type "\",\"spec_version\":\"2.1\",\"id\":\"" id "\",\"created\":\"" OWN_CREATED                         \
            "\",\"modified\":\"" OWN_CREATED "\",\"name\":\"" name "\"," members ",\"object_marking_refs\":[\"" CLEAR "\"]}"       \
    }
#define EXTENSION(id, name, schema)                                                                                                \
    OWN("extension-definition", id, name,                                                                                          \
        "\"created_by_ref\":\"" CREATOR "\",\"description\":\"" name ", as Comity writes them.\",\"schema\":\"" schema             \
        "\",\"version\":\"1.0.0\",\"extension_types\":[\"property-extension\"]")

const struct markdef markdefs[MARKDEFS_COUNT] = {
    TLP_20(TLP_CLEAR, "94868c89-83c2-464b-929b-a1a8aa3c8487", "TLP:CLEAR", "clear"),
    TLP_20(TLP_GREEN, "bab4a63c-aed9-4cf5-a766-dfca5abac2bb", "TLP:GREEN", "green"),
    TLP_20(TLP_AMBER, "55d920b0-5e8b-4f79-9ee9-91f868d9b421", "TLP:AMBER", "amber"),
    TLP_20(TLP_AMBER_STRICT, "939a9414-2ddd-4d32-a0cd-375ea402b003", "TLP:AMBER+STRICT", "amber+strict"),
    TLP_20(TLP_RED, "e828b379-4e03-4974-9ac4-e53a884c97c1", "TLP:RED", "red"),
    PAP(PAP_CLEAR, "9a880d46-bf62-54e5-878c-41195ae0ac8c", "PAP:CLEAR"),
    PAP(PAP_GREEN, "79396ac2-3e58-50e5-a528-9b66fc05033f", "PAP:GREEN"),
    PAP(PAP_AMBER, "0da8b2e0-5400-5a88-8302-f85a6a060323", "PAP:AMBER"),
    PAP(PAP_RED, "3951075c-8c31-50eb-b87f-4b379f6a1aba", "PAP:RED"),
    TLP_10(TLP_CLEAR, "613f2e26-407d-48c7-9eca-b8e91df99dc9", "TLP:WHITE", "white"),
    TLP_10(TLP_GREEN, "34098fce-860f-48ae-8e50-ebd3cc5e41da", "TLP:GREEN", "green"),
    TLP_10(TLP_AMBER, "f88d31f6-486f-44da-b317-01333bde0b82", "TLP:AMBER", "amber"),
    TLP_10(TLP_RED, "5e57c739-391a-4eb3-b6be-7d15ca92d5ed", "TLP:RED", "red"),
    PAP_OASIS(PAP_CLEAR, "ad15a0cd-55b6-4588-a14c-a66105329b92", "2022-10-01T00:00:00.000Z", "PAP:CLEAR", "clear"),
    PAP_OASIS(PAP_GREEN, "c43594d1-4b11-4c59-93ab-1c9b14d53ce9", "2022-10-09T00:00:00.000Z", "PAP:GREEN", "green"),
    PAP_OASIS(PAP_AMBER, "60f8932b-e51e-4458-b265-a2e8be9a80ab", "2022-10-02T00:00:00.000Z", "PAP:AMBER", "amber"),
    PAP_OASIS(PAP_RED, "740d36e5-7714-4c30-961a-3ae632ceee0e", "2022-10-06T00:00:00.000Z", "PAP:RED", "red"),
    EXTENSION(STIXMARKS_EXTENSION, "Conditions of use",
              "Optional properties that limit the use of an object: classification levels, handling codes, grading, purposes, "
              "legal basis, case, time limit, and whether it is personal or police data. See comity-policy(5)."),
    EXTENSION(MISP_EXTENSION, "Fields of a MISP attribute",
              "The objects event, attribute and object hold the fields of the MISP attribute from which this object was made. "
              "See comity-misp(7)."),
    EXTENSION(PERSON_EXTENSION, "Particulars of a person",
              "Lists of texts about an individual: full_name, first_name, middle_name, last_name, alias, date_of_birth, "
              "place_of_birth, nationality, gender, phone, person_email, iban, wallet, plate, vin, passport and id_document."),
    OWN("identity", CREATOR, "Comity",
        "\"description\":\"The software that defines these extensions.\",\"identity_class\":\"system\""),
};

#define PAP_FIRST       5
#define TLP_10_FIRST    9
#define PAP_OASIS_FIRST 13
#define EXTENSION_FIRST 17
#define CREATOR_INDEX   20

/* Further ids of PAP labels: OASIS's PAP:WHITE, the old name of CLEAR, and those that OpenCTI makes. */
static const struct {
    char uuid[MARKDEFS_ID_BYTES - PREFIX_BYTES + 1];
    enum pap pap;
} published[] = {
    {"a3bea94c-b469-41dc-9cfe-d6e7daba7730", PAP_CLEAR}, {"4cdff7eb-acb8-543f-8573-829eb9fe8b34", PAP_CLEAR},
    {"acec93c6-8507-5244-80f9-adf8e4157040", PAP_CLEAR}, {"89484dde-e3d2-547f-a6c6-d14824429eb1", PAP_GREEN},
    {"a6f20d4d-0360-59b6-ba22-3b48707828b1", PAP_AMBER}, {"4e4e3b84-de45-53df-9d9b-b21207699fd8", PAP_RED},
};

/* Copyright statements to which objects refer without including them: those of MITRE ATT&CK (its own id, and the one that OpenCTI
   gives it) and CAPEC. */
static const char *const statements[] = {"fa42a846-8d90-4e51-bc29-71d5b4802168", "e8afcdc4-be08-5e57-a3b6-c24d2396d3de",
                                         "17d82bb2-eeeb-4898-bda5-3ddbcd2b799d"};

/* Compares `size` bytes of a marking's id with the lower-case text `known`, ignoring case, as is done for the ids of TLP markings
   (gossip/records/label.h). */
static bool same(const uint8_t *id, const char *known, size_t size) {
    for (size_t i = 0; i < size; i++)
        if ((id[i] >= 'A' && id[i] <= 'Z' ? id[i] | 0x20 : id[i]) != (uint8_t)known[i]) return false;
    return true;
}

size_t markdefs_find(struct bytes id) {
    size_t i = 0;
    if (id.size != MARKDEFS_ID_BYTES || !same(id.data, PREFIX, PREFIX_BYTES)) {
        for (i = EXTENSION_FIRST; i < MARKDEFS_COUNT && !bytes_equal_text(id, markdefs[i].id);) i++;
        return i;
    }
    while (i < EXTENSION_FIRST && !same(id.data + PREFIX_BYTES, markdefs[i].id + PREFIX_BYTES, MARKDEFS_ID_BYTES - PREFIX_BYTES))
        i++;
    return i < EXTENSION_FIRST ? i : MARKDEFS_COUNT;
}

unsigned markdefs_extensions_in(struct bytes text) {
    unsigned set = 0;
    for (size_t i = EXTENSION_FIRST; text.size > 0 && i < CREATOR_INDEX; i++)
        if (bytes_contain_text(text, markdefs[i].id)) set |= 1u << i;
    return set;
}

unsigned markdefs_complete(unsigned set) {
    const unsigned statements_of_pap = (1u << TLP_10_FIRST) - (1u << PAP_FIRST);
    if (set >> EXTENSION_FIRST) set |= 1u << CREATOR_INDEX;
    if (set >> EXTENSION_FIRST || set & statements_of_pap) set |= 1u << markdefs_of_tlp(TLP_CLEAR, false);
    return set;
}

size_t markdefs_of_tlp(enum tlp tlp, bool old) {
    if (tlp < TLP_CLEAR || tlp > TLP_RED) return MARKDEFS_COUNT;
    for (size_t i = TLP_10_FIRST; old && i < MARKDEFS_COUNT; i++)
        if (markdefs[i].tlp == tlp) return i;
    return (size_t)(tlp - TLP_CLEAR);
}

size_t markdefs_of_pap(enum pap pap, bool old) {
    if (pap < PAP_CLEAR || pap > PAP_RED) return MARKDEFS_COUNT;
    return (size_t)((old ? PAP_OASIS_FIRST : PAP_FIRST) + pap - PAP_CLEAR);
}

enum pap markdefs_pap_of(struct bytes id) {
    size_t at = markdefs_find(id);
    if (at < MARKDEFS_COUNT) return markdefs[at].pap;
    if (id.size != MARKDEFS_ID_BYTES || !same(id.data, PREFIX, PREFIX_BYTES)) return PAP_NONE;
    for (size_t i = 0; i < countof(published); i++)
        if (same(id.data + PREFIX_BYTES, published[i].uuid, MARKDEFS_ID_BYTES - PREFIX_BYTES)) return published[i].pap;
    return PAP_NONE;
}

bool markdefs_statement(struct bytes id) {
    if (id.size != MARKDEFS_ID_BYTES || !same(id.data, PREFIX, PREFIX_BYTES)) return false;
    for (size_t i = 0; i < countof(statements); i++)
        if (same(id.data + PREFIX_BYTES, statements[i], MARKDEFS_ID_BYTES - PREFIX_BYTES)) return true;
    return false;
}
