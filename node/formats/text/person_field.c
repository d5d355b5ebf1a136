#include "node/formats/text/person_field.h"

#include "node/formats/text/fold.h"

#define NAME_BYTES 96

/* Names as fold() writes them: English and MISP's, then German, French, Spanish, Portuguese, Italian, Dutch and Polish. */
static const struct {
    const char *word, *text, *relation, *names;
} fields[PERSON_FIELD_COUNT] = {
    [IDENTIFIER_PHONE] = {"phone", "telephone numbers", "phone-number",
                          "|phone|phones|telephone|tel|mobile|mobile phone|cell|cell phone|cellphone|msisdn|prtn|contact phone"
                          "|whois registrant phone|telefon|telefonnummer|rufnummer|handy|handynummer|mobil|mobilnummer|téléphone"
                          "|portable|teléfono|telefono|móvil|telefone|telemóvel|cellulare|telefoon|telefoonnummer|numer telefonu|"},
    [IDENTIFIER_IBAN] = {"iban", "IBANs", "iban", "|iban|ibans|bank account iban|account iban|"},
    [IDENTIFIER_WALLET] =
        {"wallet", "wallet addresses", "wallet-address",
         "|wallet|wallets|wallet address|crypto wallet|crypto address|cryptocurrency wallet|cryptocurrency address"
         "|coin address|btc|btc address|btc wallet|bitcoin|bitcoin address|bitcoin wallet|eth|eth address|ethereum"
         "|ethereum address|xmr|monero|dash|wallet adresse|"},
    [IDENTIFIER_PLATE] = {"plate", "number plates", "license-plate-number",
                          "|plate|plates|license plate|licence plate|number plate|registration plate|vehicle plate|vehicle"
                          " registration|vrm|kennzeichen|kfz kennzeichen|plaque|immatriculation|plaque d immatriculation|matrícula"
                          "|matricula|targa|kenteken|numer rejestracyjny|"},
    [IDENTIFIER_VIN] = {"vin", "vehicle identification numbers", "vin",
                        "|vin|vins|chassis|vehicle identification|fahrgestellnummer|chassisnummer|bastidor|telaio|"},
    [IDENTIFIER_DOCUMENT] = {"id_document", "numbers of identity documents", "identity-card-number",
                             "|identity card|id card|national id|identity document|id document|travel document|document number"
                             "|document no|visa number|ausweis|ausweisnummer|personalausweis|carte d identité|dni|"},
    [PERSON_PASSPORT] = {"passport", "passport numbers", "passport-number",
                         "|passport|passports|reisepass|passnummer|reisepassnummer|passeport|pasaporte|passaporte|passaporto"
                         "|paspoort|paspoortnummer|paszport|"},
    [PERSON_FULL_NAME] = {"full_name", "names of persons", "full-name",
                          "|full name|fullname|person|person name|suspect|suspect name|name of suspect|account holder"
                          "|whois registrant name|vollständiger name|verdächtiger|beschuldigter|nom complet|nombre completo"
                          "|nome completo|nominativo|volledige naam|imię i nazwisko|"},
    [PERSON_FIRST_NAME] = {"first_name", "first names", "first-name",
                           "|first name|first names|firstname|given name|given names|forename|forenames|vorname|vornamen|prénom"
                           "|prénoms|prenom|voornaam|voornamen|imię|"},
    [PERSON_MIDDLE_NAME] = {"middle_name", "middle names", "middle-name", "|middle name|middle names|patronymic|vatersname|"},
    [PERSON_LAST_NAME] = {"last_name", "last names", "last-name",
                          "|last name|lastname|surname|family name|nachname|familienname|zuname|nom de famille|apellido|apellidos"
                          "|apelido|sobrenome|cognome|achternaam|nazwisko|"},
    [PERSON_ALIAS] = {"alias", "aliases", "alias",
                      "|alias|aliases|aka|a k a|also known as|other names|nickname|aliasname|aliasnamen|spitzname|surnom|apodo"
                      "|bijnaam|pseudonim|"},
    [PERSON_BORN] = {"date_of_birth", "dates of birth", "date-of-birth",
                     "|date of birth|birth date|birthdate|birthday|dob|d o b|born|year of birth|birth year|geburtsdatum|geboren"
                     "|geboren am|geb|geb datum|geburtsjahr|date de naissance|fecha de nacimiento|data de nascimento"
                     "|data di nascita|geboortedatum|data urodzenia|"},
    [PERSON_BIRTHPLACE] = {"place_of_birth", "places of birth", "place-of-birth",
                           "|place of birth|birthplace|birth place|geburtsort|lieu de naissance|lugar de nacimiento"
                           "|luogo di nascita|geboorteplaats|miejsce urodzenia|"},
    [PERSON_NATIONALITY] = {"nationality", "nationalities", "nationality",
                            "|nationality|nationalities|citizenship|staatsangehörigkeit|nationalität|nationalité|nacionalidad"
                            "|nacionalidade|nazionalità|cittadinanza|nationaliteit|obywatelstwo|"},
    [PERSON_GENDER] = {"gender", "genders", "gender", "|gender|sex|geschlecht|sexe|sexo|sesso|geslacht|płeć|"},
    [PERSON_EMAIL] = {"person_email", "e-mail addresses of persons", "e-mail", "|person email|"},
    [PERSON_ROLE] = {"role", "who is a witness, victim or minor", "role", NULL},
};

/* Names as fold_scripts() writes them: Greek, Bulgarian, Ukrainian, Russian and Arabic. */
static const char *const other_scripts[PERSON_FIELD_COUNT] = {
    [IDENTIFIER_PHONE] = "|τηλεφωνο|τηλ|κινητο|κινητο τηλεφωνο|αριθμος τηλεφωνου|телефон|тел|телефонен номер|мобилен телефон"
                         "|номер телефону|мобільний телефон|номер телефона|мобильный телефон|الهاتف|هاتف|رقم الهاتف|الجوال"
                         "|رقم الجوال|",
    [IDENTIFIER_IBAN] = "|ιβαν|αριθμος iban|ибан|номер iban|الايبان|رقم الايبان|",
    [IDENTIFIER_PLATE] = "|πινακιδα|αριθμος κυκλοφοριας|номерний знак|номерной знак|госномер|гос номер|رقم اللوحة|",
    [IDENTIFIER_VIN] = "|αριθμος πλαισιου|номер на рама|номер кузова|رقم الهيكل|",
    [IDENTIFIER_DOCUMENT] = "|αδτ|α δ τ|ταυτοτητα|αριθμος ταυτοτητας|егн|лична карта|номер на лична карта|رقم الهوية|الرقم الوطني"
                            "|الرقم القومي|",
    [PERSON_PASSPORT] = "|διαβατηριο|αριθμος διαβατηριου|паспорт|номер на паспорт|номер паспорта|جواز السفر|رقم جواز السفر"
                        "|رقم الجواز|",
    [PERSON_FULL_NAME] = "|ονοματεπωνυμο|πληρες ονομα|имена|три имена|трите имена|име и фамилия|име презиме фамилия|піб|п і б"
                         "|прізвище ім я по батькові|прізвище та ім я|повне ім я|фио|ф и о|фамилия имя отчество|фамилия и имя"
                         "|полное имя|الاسم الكامل|الاسم الثلاثي|الاسم الرباعي|الاسم واللقب|",
    [PERSON_FIRST_NAME] = "|μικρο ονομα|собствено име|ім я|імʼя|الاسم الاول|الاسم الشخصي|",
    [PERSON_MIDDLE_NAME] = "|презиме|бащино име|по батькові|отчество|اسم الاب|الاسم الاوسط|",
    [PERSON_LAST_NAME] = "|επωνυμο|επιθετο|фамилия|фамилно име|прізвище|اللقب|اسم العائلة|الاسم العائلي|الاسم الاخير|",
    [PERSON_ALIAS] = "|ψευδωνυμο|псевдоним|прякор|псевдонім|прізвисько|кличка|прозвище|الاسم المستعار|اسم الشهرة|",
    [PERSON_BORN] = "|ημερομηνια γεννησης|ημερομηνια γεννησεως|ημ νια γεννησης|ημ γεννησης|ημερ γεννησης|ετος γεννησης"
                    "|дата на раждане|рождена дата|година на раждане|дата народження|рік народження|дата рождения|год рождения"
                    "|роден на|родена на|дата рожд|дата нар"
                    "|تاريخ الميلاد|تاريخ الولادة|تاريخ الازدياد|سنة الميلاد|",
    [PERSON_BIRTHPLACE] = "|τοπος γεννησης|τοπος γεννησεως|място на раждане|месторождение|місце народження|место рождения"
                          "|مكان الميلاد|مكان الولادة|محل الميلاد|",
    [PERSON_NATIONALITY] = "|υπηκοοτητα|ιθαγενεια|гражданство|громадянство|الجنسية|",
    [PERSON_GENDER] = "|φυλο|пол|стать|الجنس|",
};

const char *person_field_word(enum person_field field) { return fields[field].word; }
const char *person_field_text(enum person_field field) { return fields[field].text; }
const char *person_field_relation(enum person_field field) { return fields[field].relation; }

static bool listed(const char *names, const char *folded) {
    const size_t size = strlen(folded);
    for (const char *at = names; at && size > 0 && (at = strstr(at, folded)) != NULL; at++)
        if (at[-1] == '|' && at[size] == '|') return true;
    return false;
}

static enum person_field field_find(const char *folded) {
    for (enum person_field field = 1; field < PERSON_FIELD_COUNT; field++)
        if (listed((uint8_t)folded[0] < 0xce ? fields[field].names : other_scripts[field], folded)) return field;
    return PERSON_FIELD_NONE;
}

enum person_field person_field_of(struct bytes name) {
    static const char *const prefixes[] = {"x ", "misp ", "opencti ", "comity "};
    char room[NAME_BYTES], *folded = room;
    if (!fold_scripts(room, sizeof room, name, true)) return PERSON_FIELD_NONE;
    for (size_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++)
        if (strncmp(folded, prefixes[i], strlen(prefixes[i])) == 0) folded += strlen(prefixes[i]);
    /* strips a trailing number, as in the column name "Phone 2" */
    for (size_t size = strlen(folded); size > 0 && strchr(" 0123456789", folded[size - 1]);) folded[--size] = 0;
    const enum person_field field = field_find(folded);
    char *last = strrchr(folded, ' ');
    if (field != PERSON_FIELD_NONE || !last || !fold_find("number numbers no nr nummer", last + 1)) return field;
    *last = 0;
    const enum person_field numbered = field_find(folded);
    return person_field_identifier(numbered) != IDENTIFIER_NONE ? numbered : PERSON_FIELD_NONE;
}
