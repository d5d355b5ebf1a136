#include "node/formats/text/person_field.h"

#include "node/formats/text/fold.h"

#define NAME_BYTES 96

const struct person_field_row person_fields[PERSON_FIELD_COUNT] = {
    [IDENTIFIER_PHONE] =
        {.word = "phone",
         .text = "telephone numbers",
         .plain = "telephone number",
         .misp = {"phone-number", "phone-number", "Person", "phone_number"},
         .own_property = "contact_information",
         .compared = COMPARISON_PHONE,
         .names = "|phone|phones|telephone|tel|mobile|mobile phone|cell|cell phone|cellphone|msisdn|prtn|contact phone"
                  "|whois registrant phone|telefon|telefonnummer|rufnummer|handy|handynummer|mobil|mobilnummer|téléphone"
                  "|portable|teléfono|telefono|móvil|telefone|telemóvel|cellulare|telefoon|telefoonnummer|numer telefonu|",
         .other_names = "|τηλεφωνο|τηλ|κινητο|κινητο τηλεφωνο|αριθμος τηλεφωνου|телефон|тел|телефонен номер|мобилен телефон"
                        "|номер телефону|мобільний телефон|номер телефона|мобильный телефон|الهاتف|هاتف|رقم الهاتف|الجوال"
                        "|رقم الجوال|"},
    [IDENTIFIER_IBAN] = {.word = "iban",
                         .text = "IBANs",
                         .plain = "bank account",
                         .misp = {"iban", "iban", "Financial fraud", "iban"},
                         .own_property = "x_iban",
                         .compared = COMPARISON_IBAN,
                         .names = "|iban|ibans|bank account iban|account iban|",
                         .other_names = "|ιβαν|αριθμος iban|ибан|номер iban|الايبان|رقم الايبان|"},
    [IDENTIFIER_WALLET] =
        {.word = "wallet",
         .text = "wallet addresses",
         .plain = "cryptocurrency address",
         .misp = {"wallet-address", "text", "Financial fraud", "wallet_address"},
         .own_property = "x_wallet",
         .compared = COMPARISON_WALLET,
         .names = "|wallet|wallets|wallet address|crypto wallet|crypto address|cryptocurrency wallet|cryptocurrency address"
                  "|coin address|btc|btc address|btc wallet|bitcoin|bitcoin address|bitcoin wallet|eth|eth address|ethereum"
                  "|ethereum address|xmr|monero|dash|wallet adresse|"},
    [IDENTIFIER_PLATE] =
        {.word = "plate",
         .text = "number plates",
         .plain = "number plate",
         .misp = {"license-plate-number", "text", "Other", "license_plate_number"},
         .own_property = "x_plate",
         .compared = COMPARISON_VEHICLE,
         .names = "|plate|plates|license plate|licence plate|number plate|registration plate|vehicle plate|vehicle"
                  " registration|vrm|kennzeichen|kfz kennzeichen|plaque|immatriculation|plaque d immatriculation|matrícula"
                  "|matricula|targa|kenteken|numer rejestracyjny|",
         .other_names = "|πινακιδα|αριθμος κυκλοφοριας|номерний знак|номерной знак|госномер|гос номер|رقم اللوحة|"},
    [IDENTIFIER_VIN] = {.word = "vin",
                        .text = "vehicle identification numbers",
                        .plain = "vehicle's chassis number",
                        .misp = {"vin", "text", "Other", "vin"},
                        .own_property = "x_vin",
                        .compared = COMPARISON_VEHICLE,
                        .names = "|vin|vins|chassis|vehicle identification|fahrgestellnummer|chassisnummer|bastidor|telaio|",
                        .other_names = "|αριθμος πλαισιου|номер на рама|номер кузова|رقم الهيكل|"},
    [IDENTIFIER_DOCUMENT] =
        {.word = "id_document",
         .text = "numbers of identity documents",
         .plain = "number of an identity document",
         .misp = {"identity-card-number", "identity-card-number", "Person", "identity_card_number"},
         .own_property = "x_passport_number",
         .compared = COMPARISON_DOCUMENT,
         .names = "|identity card|id card|national id|identity document|id document|travel document|document number"
                  "|document no|visa number|ausweis|ausweisnummer|personalausweis|carte d identité|dni|",
         .other_names = "|αδτ|α δ τ|ταυτοτητα|αριθμος ταυτοτητας|егн|лична карта|номер на лична карта|رقم الهوية|الرقم الوطني"
                        "|الرقم القومي|"},
    [PERSON_PASSPORT] = {.word = "passport",
                         .text = "passport numbers",
                         .plain = "passport number",
                         .misp = {"passport-number", "passport-number", "Person", "passport_number"},
                         .names =
                             "|passport|passports|reisepass|passnummer|reisepassnummer|passeport|pasaporte|passaporte|passaporto"
                             "|paspoort|paspoortnummer|paszport|",
                         .other_names =
                             "|διαβατηριο|αριθμος διαβατηριου|паспорт|номер на паспорт|номер паспорта|جواز السفر|رقم جواز السفر"
                             "|رقم الجواز|"},
    [PERSON_FULL_NAME] = {.word = "full_name",
                          .text = "names of persons",
                          .plain = "name",
                          .misp = {"full-name", "full-name", "Person", NULL},
                          .names =
                              "|full name|fullname|person|person name|suspect|suspect name|name of suspect|account holder"
                              "|whois registrant name|vollständiger name|verdächtiger|beschuldigter|nom complet|nombre completo"
                              "|nome completo|nominativo|volledige naam|imię i nazwisko|",
                          .other_names =
                              "|ονοματεπωνυμο|πληρες ονομα|имена|три имена|трите имена|име и фамилия|име презиме фамилия|піб|п і б"
                              "|прізвище ім я по батькові|прізвище та ім я|повне ім я|фио|ф и о|фамилия имя отчество|фамилия и имя"
                              "|полное имя|الاسم الكامل|الاسم الثلاثي|الاسم الرباعي|الاسم واللقب|"},
    [PERSON_FIRST_NAME] = {.word = "first_name",
                           .text = "first names",
                           .misp = {"first-name", "first-name", "Person", NULL},
                           .names =
                               "|first name|first names|firstname|given name|given names|forename|forenames|vorname|vornamen|prénom"
                               "|prénoms|prenom|voornaam|voornamen|imię|",
                           .other_names = "|μικρο ονομα|собствено име|ім я|імʼя|الاسم الاول|الاسم الشخصي|"},
    [PERSON_MIDDLE_NAME] = {.word = "middle_name",
                            .text = "middle names",
                            .misp = {"middle-name", "middle-name", "Person", NULL},
                            .names = "|middle name|middle names|patronymic|vatersname|",
                            .other_names = "|презиме|бащино име|по батькові|отчество|اسم الاب|الاسم الاوسط|"},
    [PERSON_LAST_NAME] =
        {.word = "last_name",
         .text = "last names",
         .misp = {"last-name", "last-name", "Person", NULL},
         .names = "|last name|lastname|surname|family name|nachname|familienname|zuname|nom de famille|apellido|apellidos"
                  "|apelido|sobrenome|cognome|achternaam|nazwisko|",
         .other_names = "|επωνυμο|επιθετο|фамилия|фамилно име|прізвище|اللقب|اسم العائلة|الاسم العائلي|الاسم الاخير|"},
    [PERSON_ALIAS] = {.word = "alias",
                      .text = "aliases",
                      .plain = "also known as",
                      .misp = {"alias", "text", "Person", NULL},
                      .names =
                          "|alias|aliases|aka|a k a|also known as|other names|nickname|aliasname|aliasnamen|spitzname|surnom|apodo"
                          "|bijnaam|pseudonim|",
                      .other_names = "|ψευδωνυμο|псевдоним|прякор|псевдонім|прізвисько|кличка|прозвище|الاسم المستعار|اسم الشهرة|"},
    [PERSON_BORN] = {.word = "date_of_birth",
                     .text = "dates of birth",
                     .plain = "date of birth",
                     .misp = {"date-of-birth", "date-of-birth", "Person", NULL},
                     .names =
                         "|date of birth|birth date|birthdate|birthday|dob|d o b|born|year of birth|birth year|geburtsdatum|geboren"
                         "|geboren am|geb|geb datum|geburtsjahr|date de naissance|fecha de nacimiento|data de nascimento"
                         "|data di nascita|geboortedatum|data urodzenia|",
                     .other_names =
                         "|ημερομηνια γεννησης|ημερομηνια γεννησεως|ημ νια γεννησης|ημ γεννησης|ημερ γεννησης|ετος γεννησης"
                         "|дата на раждане|рождена дата|година на раждане|дата народження|рік народження|дата рождения|год рождения"
                         "|роден на|родена на|дата рожд|дата нар"
                         "|تاريخ الميلاد|تاريخ الولادة|تاريخ الازدياد|سنة الميلاد|"},
    [PERSON_BIRTHPLACE] = {.word = "place_of_birth",
                           .text = "places of birth",
                           .misp = {"place-of-birth", "place-of-birth", "Person", NULL},
                           .names = "|place of birth|birthplace|birth place|geburtsort|lieu de naissance|lugar de nacimiento"
                                    "|luogo di nascita|geboorteplaats|miejsce urodzenia|",
                           .other_names =
                               "|τοπος γεννησης|τοπος γεννησεως|място на раждане|месторождение|місце народження|место рождения"
                               "|مكان الميلاد|مكان الولادة|محل الميلاد|"},
    [PERSON_NATIONALITY] = {.word = "nationality",
                            .text = "nationalities",
                            .misp = {"nationality", "nationality", "Person", NULL},
                            .names =
                                "|nationality|nationalities|citizenship|staatsangehörigkeit|nationalität|nationalité|nacionalidad"
                                "|nacionalidade|nazionalità|cittadinanza|nationaliteit|obywatelstwo|",
                            .other_names = "|υπηκοοτητα|ιθαγενεια|гражданство|громадянство|الجنسية|"},
    [PERSON_GENDER] = {.word = "gender",
                       .text = "genders",
                       .misp = {"gender", "gender", "Person", NULL},
                       .names = "|gender|sex|geschlecht|sexe|sexo|sesso|geslacht|płeć|",
                       .other_names = "|φυλο|пол|стать|الجنس|"},
    [PERSON_EMAIL] = {.word = "person_email",
                      .text = "e-mail addresses of persons",
                      .plain = "e-mail address",
                      .misp = {"e-mail", "email-src", "Payload delivery", NULL},
                      .names = "|person email|"},
    [PERSON_ROLE] = {.word = "role", .text = "who is a witness, victim or minor", .misp = {"role", NULL, NULL, NULL}},
};

static enum person_field field_find(const char *folded) {
    for (enum person_field field = 1; field < PERSON_FIELD_COUNT; field++)
        if (fold_among((uint8_t)folded[0] < 0xce ? person_fields[field].names : person_fields[field].other_names, folded))
            return field;
    return PERSON_FIELD_NONE;
}

enum person_field person_field_of(struct bytes name) {
    static const char *const prefixes[] = {"x ", "misp ", "opencti ", "comity "};
    char room[NAME_BYTES], *folded = room;
    if (!fold_scripts(room, sizeof room, name, true)) return PERSON_FIELD_NONE;
    for (size_t i = 0; i < countof(prefixes); i++)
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
