#include "node/apps/casework/engine/incidents/sector.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/holdings/own_records/victim.h"

/* Annexes I and II of Directive 2022/2555, and then short forms and sectors that states add. */
static const char LISTED[] =
    "energy|transport|banking|financial market infrastructures|health|drinking water|waste water|digital infrastructure|"
    "ict service management|public administration|space|postal and courier services|waste management|chemicals|food|manufacturing|"
    "digital providers|research|"
    "defence|education|finance|government|insurance|media|postal|telecommunications|trust services|water";

/* Forms write "Drinking water", "drinking-water" or "DRINKING_WATER". Empty: it is not listed. */
static struct bytes listed_as(struct bytes sector) {
    char plain[CONSTITUENT_NAME_BYTES_MAX + 1];
    text_cut_copy(plain, sizeof plain, sector);
    for (char *at = plain; *at; at++) *at = *at == '-' || *at == '_' ? ' ' : (char)ascii_lower((uint8_t)*at);
    for (struct bytes rest = bytes_of_text(LISTED); rest.size > 0;) {
        const struct bytes word = fields_split(&rest, '|');
        if (bytes_equal_text(word, plain)) return word;
    }
    return (struct bytes){};
}

static bool has_sector(const struct constituent *row, struct bytes sector) {
    return row && row->sector.size == sector.size && constituent_id(row->sector) == constituent_id(sector);
}

static bool in_table(const struct engine *engine, const struct incident *incident, struct bytes sector) {
    const struct constituents *table = constituents_of(engine);
    bool found = has_sector(constituent_named(engine, incident->constituent), sector);
    for (size_t i = 0; !found && i < table->count; i++) found = has_sector(&table->rows[i], sector);
    return found;
}

struct bytes sector_of(const struct engine *engine, const struct incident *incident) {
    const struct constituent *known = incident->sector.size == 0 ? constituent_named(engine, incident->constituent) : nullptr;
    return known ? known->sector : incident->sector;
}

struct bytes sector_anonymous(const struct engine *engine, const struct incident *incident) {
    const struct bytes sector = sector_of(engine, incident), listed = listed_as(sector);
    if (sector.size == 0 || listed.size > 0) return listed;
    const bool harmless = in_table(engine, incident, sector) && !constituent_named(engine, sector) &&
                          victim_in_text(engine, incident, sector, nullptr) == VICTIM_ABSENT;
    return harmless ? sector : bytes_of_text("other");
}
