#include "node/formats/text/country.h"

#include <string.h>

/* Calling codes and trunk prefixes are from the metadata of libphonenumber 8.12.57 (Copyright The Libphonenumber Authors;
   Apache-2.0), the codes of three letters from ISO 3166-1. Keys are made from them, so no library supplies them. */
static const struct country countries[] = {
    {"US", "USA", "1", "1"},   {"AG", "ATG", "1", "1"},   {"AI", "AIA", "1", "1"},   {"AS", "ASM", "1", "1"},
    {"BB", "BRB", "1", "1"},   {"BM", "BMU", "1", "1"},   {"BS", "BHS", "1", "1"},   {"CA", "CAN", "1", "1"},
    {"DM", "DMA", "1", "1"},   {"DO", "DOM", "1", "1"},   {"GD", "GRD", "1", "1"},   {"GU", "GUM", "1", "1"},
    {"JM", "JAM", "1", "1"},   {"KN", "KNA", "1", "1"},   {"KY", "CYM", "1", "1"},   {"LC", "LCA", "1", "1"},
    {"MP", "MNP", "1", "1"},   {"MS", "MSR", "1", "1"},   {"PR", "PRI", "1", "1"},   {"SX", "SXM", "1", "1"},
    {"TC", "TCA", "1", "1"},   {"TT", "TTO", "1", "1"},   {"VC", "VCT", "1", "1"},   {"VG", "VGB", "1", "1"},
    {"VI", "VIR", "1", "1"},   {"RU", "RUS", "7", "8"},   {"KZ", "KAZ", "7", "8"},   {"EG", "EGY", "20", "0"},
    {"ZA", "ZAF", "27", "0"},  {"GR", "GRC", "30", ""},   {"NL", "NLD", "31", "0"},  {"BE", "BEL", "32", "0"},
    {"FR", "FRA", "33", "0"},  {"ES", "ESP", "34", ""},   {"HU", "HUN", "36", "06"}, {"IT", "ITA", "39", ""},
    {"VA", "VAT", "39", ""},   {"RO", "ROU", "40", "0"},  {"CH", "CHE", "41", "0"},  {"AT", "AUT", "43", "0"},
    {"GB", "GBR", "44", "0"},  {"GG", "GGY", "44", "0"},  {"IM", "IMN", "44", "0"},  {"JE", "JEY", "44", "0"},
    {"DK", "DNK", "45", ""},   {"SE", "SWE", "46", "0"},  {"NO", "NOR", "47", ""},   {"SJ", "SJM", "47", ""},
    {"PL", "POL", "48", ""},   {"DE", "DEU", "49", "0"},  {"PE", "PER", "51", "0"},  {"MX", "MEX", "52", "01"},
    {"CU", "CUB", "53", "0"},  {"AR", "ARG", "54", "0"},  {"BR", "BRA", "55", "0"},  {"CL", "CHL", "56", ""},
    {"CO", "COL", "57", "0"},  {"VE", "VEN", "58", "0"},  {"MY", "MYS", "60", "0"},  {"AU", "AUS", "61", "0"},
    {"CC", "CCK", "61", "0"},  {"CX", "CXR", "61", "0"},  {"ID", "IDN", "62", "0"},  {"PH", "PHL", "63", "0"},
    {"NZ", "NZL", "64", "0"},  {"SG", "SGP", "65", ""},   {"TH", "THA", "66", "0"},  {"JP", "JPN", "81", "0"},
    {"KR", "KOR", "82", "0"},  {"VN", "VNM", "84", "0"},  {"CN", "CHN", "86", "0"},  {"TR", "TUR", "90", "0"},
    {"IN", "IND", "91", "0"},  {"PK", "PAK", "92", "0"},  {"AF", "AFG", "93", "0"},  {"LK", "LKA", "94", "0"},
    {"MM", "MMR", "95", "0"},  {"IR", "IRN", "98", "0"},  {"SS", "SSD", "211", "0"}, {"MA", "MAR", "212", "0"},
    {"EH", "ESH", "212", "0"}, {"DZ", "DZA", "213", "0"}, {"TN", "TUN", "216", ""},  {"LY", "LBY", "218", "0"},
    {"GM", "GMB", "220", ""},  {"SN", "SEN", "221", ""},  {"MR", "MRT", "222", ""},  {"ML", "MLI", "223", ""},
    {"GN", "GIN", "224", ""},  {"CI", "CIV", "225", ""},  {"BF", "BFA", "226", ""},  {"NE", "NER", "227", ""},
    {"TG", "TGO", "228", ""},  {"BJ", "BEN", "229", ""},  {"MU", "MUS", "230", ""},  {"LR", "LBR", "231", "0"},
    {"SL", "SLE", "232", "0"}, {"GH", "GHA", "233", "0"}, {"NG", "NGA", "234", "0"}, {"TD", "TCD", "235", ""},
    {"CF", "CAF", "236", ""},  {"CM", "CMR", "237", ""},  {"CV", "CPV", "238", ""},  {"ST", "STP", "239", ""},
    {"GQ", "GNQ", "240", ""},  {"GA", "GAB", "241", ""},  {"CG", "COG", "242", ""},  {"CD", "COD", "243", "0"},
    {"AO", "AGO", "244", ""},  {"GW", "GNB", "245", ""},  {"IO", "IOT", "246", ""},  {"SC", "SYC", "248", ""},
    {"SD", "SDN", "249", "0"}, {"RW", "RWA", "250", "0"}, {"ET", "ETH", "251", "0"}, {"SO", "SOM", "252", "0"},
    {"DJ", "DJI", "253", ""},  {"KE", "KEN", "254", "0"}, {"TZ", "TZA", "255", "0"}, {"UG", "UGA", "256", "0"},
    {"BI", "BDI", "257", ""},  {"MZ", "MOZ", "258", ""},  {"ZM", "ZMB", "260", "0"}, {"MG", "MDG", "261", "0"},
    {"RE", "REU", "262", "0"}, {"YT", "MYT", "262", "0"}, {"ZW", "ZWE", "263", "0"}, {"NA", "NAM", "264", "0"},
    {"MW", "MWI", "265", "0"}, {"LS", "LSO", "266", ""},  {"BW", "BWA", "267", ""},  {"SZ", "SWZ", "268", ""},
    {"KM", "COM", "269", ""},  {"SH", "SHN", "290", ""},  {"ER", "ERI", "291", "0"}, {"AW", "ABW", "297", ""},
    {"FO", "FRO", "298", ""},  {"GL", "GRL", "299", ""},  {"GI", "GIB", "350", ""},  {"PT", "PRT", "351", ""},
    {"LU", "LUX", "352", ""},  {"IE", "IRL", "353", "0"}, {"IS", "ISL", "354", ""},  {"AL", "ALB", "355", "0"},
    {"MT", "MLT", "356", ""},  {"CY", "CYP", "357", ""},  {"FI", "FIN", "358", "0"}, {"AX", "ALA", "358", "0"},
    {"BG", "BGR", "359", "0"}, {"LT", "LTU", "370", "8"}, {"LV", "LVA", "371", ""},  {"EE", "EST", "372", ""},
    {"MD", "MDA", "373", "0"}, {"AM", "ARM", "374", "0"}, {"BY", "BLR", "375", "8"}, {"AD", "AND", "376", ""},
    {"MC", "MCO", "377", "0"}, {"SM", "SMR", "378", ""},  {"UA", "UKR", "380", "0"}, {"RS", "SRB", "381", "0"},
    {"ME", "MNE", "382", "0"}, {"XK", "XKX", "383", "0"}, {"HR", "HRV", "385", "0"}, {"SI", "SVN", "386", "0"},
    {"BA", "BIH", "387", "0"}, {"MK", "MKD", "389", "0"}, {"CZ", "CZE", "420", ""},  {"SK", "SVK", "421", "0"},
    {"LI", "LIE", "423", "0"}, {"FK", "FLK", "500", ""},  {"BZ", "BLZ", "501", ""},  {"GT", "GTM", "502", ""},
    {"SV", "SLV", "503", ""},  {"HN", "HND", "504", ""},  {"NI", "NIC", "505", ""},  {"CR", "CRI", "506", ""},
    {"PA", "PAN", "507", ""},  {"PM", "SPM", "508", "0"}, {"HT", "HTI", "509", ""},  {"GP", "GLP", "590", "0"},
    {"BL", "BLM", "590", "0"}, {"MF", "MAF", "590", "0"}, {"BO", "BOL", "591", "0"}, {"GY", "GUY", "592", ""},
    {"EC", "ECU", "593", "0"}, {"GF", "GUF", "594", "0"}, {"PY", "PRY", "595", "0"}, {"MQ", "MTQ", "596", "0"},
    {"SR", "SUR", "597", ""},  {"UY", "URY", "598", "0"}, {"CW", "CUW", "599", ""},  {"BQ", "BES", "599", ""},
    {"TL", "TLS", "670", ""},  {"NF", "NFK", "672", ""},  {"BN", "BRN", "673", ""},  {"NR", "NRU", "674", ""},
    {"PG", "PNG", "675", ""},  {"TO", "TON", "676", ""},  {"SB", "SLB", "677", ""},  {"VU", "VUT", "678", ""},
    {"FJ", "FJI", "679", ""},  {"PW", "PLW", "680", ""},  {"WF", "WLF", "681", ""},  {"CK", "COK", "682", ""},
    {"NU", "NIU", "683", ""},  {"WS", "WSM", "685", ""},  {"KI", "KIR", "686", "0"}, {"NC", "NCL", "687", ""},
    {"TV", "TUV", "688", ""},  {"PF", "PYF", "689", ""},  {"TK", "TKL", "690", ""},  {"FM", "FSM", "691", ""},
    {"MH", "MHL", "692", "1"}, {"KP", "PRK", "850", "0"}, {"HK", "HKG", "852", ""},  {"MO", "MAC", "853", ""},
    {"KH", "KHM", "855", "0"}, {"LA", "LAO", "856", "0"}, {"BD", "BGD", "880", "0"}, {"TW", "TWN", "886", "0"},
    {"MV", "MDV", "960", ""},  {"LB", "LBN", "961", "0"}, {"JO", "JOR", "962", "0"}, {"SY", "SYR", "963", "0"},
    {"IQ", "IRQ", "964", "0"}, {"KW", "KWT", "965", ""},  {"SA", "SAU", "966", "0"}, {"YE", "YEM", "967", "0"},
    {"OM", "OMN", "968", ""},  {"PS", "PSE", "970", "0"}, {"AE", "ARE", "971", "0"}, {"IL", "ISR", "972", "0"},
    {"BH", "BHR", "973", ""},  {"QA", "QAT", "974", ""},  {"BT", "BTN", "975", ""},  {"MN", "MNG", "976", "0"},
    {"NP", "NPL", "977", "0"}, {"TJ", "TJK", "992", ""},  {"TM", "TKM", "993", "8"}, {"AZ", "AZE", "994", "0"},
    {"GE", "GEO", "995", "0"}, {"KG", "KGZ", "996", "0"}, {"UZ", "UZB", "998", "8"},
};
#define COUNTRIES_END (countries + countof(countries))

const struct country *country_of(const char *nation) {
    for (const struct country *country = countries; *nation && country < COUNTRIES_END; country++)
        if (strcmp(country->two, nation) == 0 || strcmp(country->three, nation) == 0) return country;
    return NULL;
}

const struct country *country_called(const char *digits) {
    for (const struct country *country = countries; country < COUNTRIES_END; country++)
        if (country->calling[0] == digits[0] && strncmp(country->calling, digits, strlen(country->calling)) == 0) return country;
    return NULL;
}
