/* open_office: Word documents, workbooks, presentations and OpenDocument files, with the files that are embedded in them. */
#define _GNU_SOURCE /* memmem */
#include "node/reader/opening.h"

#include "node/base/texts.h"
#include "node/formats/office/markup.h"
#include "node/formats/office/paragraphs.h"
#include "node/formats/office/workbook.h"

#include <ctype.h>

struct office {
    struct opening *opening;
    struct package package;
    struct conversion conversion;
    bool word, workbook; /* the reader of that kind has read its main parts */
    bool pictures;
};

static bool has_part(const struct package *package, const char *start) {
    for (size_t i = 0; i < package->count; i++)
        if (package_named(&package->members[i], start, ".xml")) return true;
    return false;
}

static bool named_any(const struct package_member *member, const char *const *parts) {
    while (*parts && !memmem(member->name.data, member->name.size, *parts, strlen(*parts))) parts++;
    return *parts != NULL;
}

static enum err piece_take(void *content, struct bytes piece) {
    buf_put(content, piece);
    return buf_result(content);
}

static enum err member_read(struct office *office, const struct package_member *member) {
    static const char *const pictures[] = {"/media/", "pictures/", "thumbnail", "objectreplacements/", NULL};
    static const char *const textless[] = {"/theme/", "settings.xml", "calcchain.xml", "meta-inf/", "[content_types]",
                                           "fonts/",  "manifest.rdf", "mimetype",      NULL};
    static const char *const binary[] = {"vbaproject", "printersettings", "activex", "layout-cache", NULL};
    SCOPED struct buf content = {};
    const bool xml = package_named(member, "", ".xml") || package_named(member, "", ".rels") || package_named(member, "", ".fpage");
    const bool read = (office->word && package_named(member, "word/document", ".xml")) ||
                      (office->workbook && package_named(member, "xl/worksheets/", ".xml"));
    office->pictures |= named_any(member, pictures) && !named_any(member, (const char *const[]){"thumbnail", NULL});
    if (member->size == 0 || read || named_any(member, pictures) || named_any(member, textless)) return OK;
    if (xml) return markup_text(&office->conversion.text, &office->package, member, true);
    const enum err err = package_read(&office->package, member, piece_take, &content);
    if (named_any(member, binary))
        opening_strings(office->opening, bytes_of_buf(&content));
    else
        opening_member(office->opening, member->name, bytes_of_buf(&content));
    return err;
}

/* Has it a body, and not one letter in it? */
static bool is_wordless(struct package *package) {
    SCOPED struct buf text = {};
    bool body = false, worded = false;
    for (const struct package_member *part = package->members; !worded && part < package->members + package->count; part++) {
        if (!package_named(part, "word/document", ".xml") && !package_named(part, "ppt/slides/slide", ".xml") &&
            !bytes_equal_text(part->name, "content.xml"))
            continue;
        body = true;
        buf_clear(&text);
        worded = markup_text(&text, package, part, false) != OK;
        for (size_t at = 0; !worded && at < text.size; at++) worded = isalpha(text.data[at]) || text.data[at] >= 0x80;
    }
    return body && !worded;
}

static void parts_read(struct office *office, struct bytes name) {
    struct package *package = &office->package;
    uint64_t size = 0;
    for (size_t i = 0; i < package->count; i++)
        size += package->members[i].size < UINT32_MAX ? package->members[i].size : UINT32_MAX;
    if (!opening_spend(office->opening, name, size)) return;
    enum err err = office->workbook ? workbook_read(&office->conversion, package)
                   : office->word   ? paragraphs_word(&office->conversion, package)
                                    : OK;
    office->workbook &= err == OK;
    office->word &= err == OK;
    package->unpacked = 0; /* some parts are read twice */
    for (size_t i = 0; i < package->count; i++) {
        const enum err of_member = member_read(office, &package->members[i]);
        if (err == OK) err = of_member;
    }
    opening_conversion(office->opening, name, &office->conversion, err);
    if (package_find(package, "xl/workbook.bin")) opening_fault(office->opening, name, FILE_FORMAT);
    if (office->pictures && is_wordless(package)) opening_fault(office->opening, name, FILE_SCAN);
}

bool open_office(struct opening *opening, struct bytes name, struct bytes content) {
    struct office office = {.opening = opening, .conversion.purpose = CONVERSION_SEARCH};
    struct package *package = &office.package;
    char comment[PACKAGE_COMMENT_BYTES];
    if (!bytes_begins(content, "PK")) return false;
    const bool open = package_open(package, content) == OK;
    /* libarchive tells no comments of a ZIP archive. */
    for (size_t i = 0; package->zip && i <= package->count; i++)
        opening_text(opening, name, package_comment(package, i < package->count ? &package->members[i] : NULL, comment), true);
    office.word = open && has_part(package, "word/document");
    office.workbook = open && package_find(package, WORKBOOK_PART);
    const bool open_document = open && package_find(package, "content.xml") &&
                               (package_find(package, "mimetype") || has_part(package, "meta-inf/manifest"));
    const bool is = office.word || office.workbook || open_document ||
                    (open && (package_find(package, "[content_types].xml") || has_part(package, "ppt/slides/")));
    if (is) parts_read(&office, name);
    package_close(package);
    return is;
}
