#include "node/formats/table/column_names.h"

#include "node/formats/text/fold.h"

#include <string.h>

/* Known column names, normalised by fold(): English, then German, French, Spanish, Portuguese, Italian, Dutch and Polish, also
   without accents where people omit them. */
static const struct {
    enum column_use use;
    unsigned kinds;
    const char *names;
    bool cells; /* accept this column name only if the column's cells fit, because the name means something else in some language */
} columns[] = {
    {COLUMN_VALUE, KINDS_ANY,
     "|value|values|indicator|indicators|indicator value|ioc|iocs|ioc value|observable|observables|observable value"
     "|wert|werte|indikator|indikatoren|valeur|valeurs|indicateur|indicateurs|valor|valores|indicador|indicadores"
     "|valore|valori|indicatore|indicatori|waarde|waarden|indicatoren|wartość|wartości|wskaźnik|wskaźniki|",
     false},
    {COLUMN_VALUE, KINDS_ANY, "|data|", true}, /* "data" means a date in Italian, Polish and Portuguese */
    {COLUMN_VALUE, KINDS_ADDRESS, "|start|start ip|", false},
    {COLUMN_END, 0, "|end|end ip|", false},
    {COLUMN_TYPE, 0,
     "|type|kind|indicator type|indicator kind|ioc type|observable type|entity type|value type|data type|attribute type|type of "
     "indicator|type of ioc"
     "|typ|indikatortyp|type d indicateur|tipo|tipo de indicador|tipo di indicatore|soort|rodzaj|typ wskaźnika|",
     false},
    {COLUMN_PREFIX, 0, "|netmask|mask|prefix length|prefixlen|netzmaske|", false},
    {COLUMN_VALID_UNTIL, 0,
     "|valid until|valid to|expires|expires at|expiry|expiry date|expiration|expiration date|expiration time|expiration date time"
     "|gültig bis|gueltig bis|ablaufdatum|läuft ab am|gültigkeitsende|verfallsdatum|valable jusqu au|fin de validité|fin de "
     "validite|valide jusqu au|date d expiration|expire le"
     "|válido hasta|valido hasta|fecha de caducidad|fecha de expiración|fecha de expiracion|caduca el"
     "|válido até|valido até|valido ate|data de validade|data de expiração|data de expiracao"
     "|valido fino al|valido fino a|scadenza|data di scadenza|geldig tot|vervaldatum|verloopt op"
     "|ważny do|wazny do|ważne do|wazne do|data ważności|data waznosci|data wygaśnięcia|",
     false},
    {COLUMN_DESCRIPTION, 0,
     "|description|comment|comments|note|notes|remark|remarks|beschreibung|kommentar|kommentare|bemerkung|bemerkungen|anmerkung|"
     "anmerkungen|hinweis|hinweise"
     "|commentaire|commentaires|remarque|remarques|descripción|descripcion|comentario|comentarios|observaciones|nota|notas"
     "|descrição|descricao|comentário|comentários|observações|descrizione|commento|commenti"
     "|beschrijving|omschrijving|opmerking|opmerkingen|opis|komentarz|uwagi|",
     false},
    {COLUMN_LABELS, 0, "|labels|tags|schlagwörter|schlagworte|étiquettes|etiquettes|etiquetas|etichette|etykiety|", false},
    {COLUMN_CONFIDENCE, 0,
     "|confidence|confidence level|confidence score|konfidenz|confiance|niveau de confiance|confianza|nivel de "
     "confianza|confiança|nível de confiança|",
     false},
    {COLUMN_TO_IDS, 0, "|to ids|", false},
    {COLUMN_ACTION, 0, "|action|aktion|acción|accion|ação|azione|actie|", false},
    {COLUMN_MARKING, 0, "|meta desc|conditions of use|",
     /* "meta desc" is the column of Zeek files in which `comity export` writes label and id; "conditions of use" is a column of
        `comity export csv` */
     false},
    {COLUMN_ID, 0, "|id|", false},
};

/* Is the name that begins at `name` and ends at a bar the same as `folded`? Blanks do not count: "VALIDUNTIL" has lost its. */
static bool same(const char *name, const char *folded) {
    for (;; name++, folded++) {
        name += *name == ' ';
        folded += *folded == ' ';
        if (*name != *folded || *name == 0) return *name == '|' && *folded == 0;
    }
}

bool column_named(const char *folded, struct column *out) {
    for (size_t i = 0; i < countof(columns) && folded[0]; i++)
        for (const char *at = columns[i].names; at; at = strchr(at + 1, '|'))
            if (at[1] == folded[0] && same(at + 1, folded)) {
                *out = (struct column){.use = columns[i].use, .kinds = columns[i].kinds, .exact = !columns[i].cells};
                return true;
            }
    return false;
}

/* Does one of the stems stand anywhere in the text? */
static bool has_stem(const char *text, const char *const *stems) {
    while (*stems && !strstr(text, *stems)) stems++;
    return *stems != NULL;
}

bool column_names_expiry(struct bytes name) {
    static const char *const ends[] = {
        "expir",       "expdate",       "exptime",     "validuntil", "validtil",     "validto",     "validthr",
        "validityend", "endofvalidity", "activeuntil", "blockuntil", "blockeduntil", "banneduntil", "ablauf",
        "verfall",     "ltigbis",       "caduc",       "scadenza",   "verval",       "geldigtot",   NULL};
    static const char *const others[] = {"domain",   "whois",  "rdap",   "regist",  "cert",      "zertifikat", "ssl",
                                         "tls",      "x509",   "dns",    "passw",   "passport",  "licen",      "card",
                                         "document", "visa",   "permit", "account", "token",     "cookie",     "session",
                                         "lease",    "reason", "status", "days",    "expiresin", "isexpired",  NULL};
    char joined[128];
    size_t size = 0;
    if (!fold(joined, sizeof joined, name, false)) return false;
    for (const char *at = joined; *at; at++)
        if (*at != ' ') joined[size++] = *at;
    joined[size] = 0;
    return has_stem(joined, ends) && !has_stem(joined, others);
}

bool column_names_path(struct bytes name) {
    static const char words[] = "path paths pathname pfad chemin ruta caminho percorso pad ścieżka stem";
    static const char fronts[] = "url uri http web request requested cs c2 download payload malicious";
    char folded[64];
    bool path = false;
    if (!fold(folded, sizeof folded, name, true)) return false;
    for (char *rest, *word = strtok_r(folded, " ", &rest); word; word = strtok_r(NULL, " ", &rest)) {
        if (!fold_find(words, word) && !fold_find(fronts, word)) return false;
        path = path || fold_find(words, word);
    }
    return path;
}
