#include "node/apps/victims/portal/portal_words.h"

#include <string.h>

static const struct {
    const char *id, *text[PORTAL_LANGUAGES];
} WORDS[] = {
    {"language", {"English", "Deutsch"}},
    {"title", {"Security notice", "Sicherheitshinweis"}},
    {"intro",
     {"These systems of yours were reported to us. Tick those that you have dealt with, and tell us below.",
      "Diese Ihrer Systeme wurden uns gemeldet. Kreuzen Sie an, was Sie erledigt haben, und antworten Sie uns unten."}},
    {"label",
     {"TLP:AMBER. Pass this page or its link on only to those who look after these systems.",
      "TLP:AMBER. Geben Sie diese Seite oder ihren Link nur an die weiter, die diese Systeme betreuen."}},
    {"none", {"No system of yours is reported at present.", "Zurzeit ist keines Ihrer Systeme gemeldet."}},
    {"partial",
     {"The list is being brought up to date, and may lack systems. Please look again in a few minutes.",
      "Die Liste wird gerade aktualisiert, und es können Systeme fehlen. Bitte sehen Sie in einigen Minuten wieder nach."}},
    {"more",
     {"Lines not shown here, which move up as you answer:", "Hier nicht gezeigte Zeilen, die nach Ihrer Antwort nachrücken:"}},
    {"report", {"To report an incident:", "Einen Vorfall melden Sie hier:"}},
    {"host", {"System", "System"}},
    {"port", {"Port", "Port"}},
    {"seen", {"Last seen (UTC)", "Zuletzt gesehen (UTC)"}},
    {"kind", {"Kind", "Art"}},
    {"problem", {"Problem", "Problem"}},
    {"state", {"State", "Stand"}},
    {"open", {"open", "offen"}},
    {"back-again", {"back again", "wieder aufgetreten"}},
    {"no-longer-seen", {"no longer seen", "nicht mehr gesehen"}},
    {"fixed", {"fixed", "behoben"}},
    {"all", {"Tick all", "Alle ankreuzen"}},
    {"csv", {"Download as a table (CSV)", "Als Tabelle herunterladen (CSV)"}},
    {"say-fixed", {"We have fixed these", "Diese haben wir behoben"}},
    {"say-disowned", {"These are not ours", "Diese gehören uns nicht"}},
    {"disowned",
     {"Reports about systems that you have called not yours, and that we are checking:",
      "Meldungen zu Systemen, die Ihnen laut Ihrer Antwort nicht gehören und die wir prüfen:"}},
    {"say-ours", {"Take that back", "Das zurücknehmen"}},
    {"urgent", {"Urgent", "Dringend"}},
    {"systems", {"Your systems", "Ihre Systeme"}},
    {"advice", {"What to do", "Was zu tun ist"}},
};

const char *portal_words(const char *id, enum portal_language language) {
    for (size_t i = 0; i < countof(WORDS); i++)
        if (strcmp(WORDS[i].id, id) == 0) return WORDS[i].text[language];
    return "";
}

const char *portal_note_words(enum portal_note note, enum portal_language language) {
    static const char *const notes[NOTE_COUNT][PORTAL_LANGUAGES] = {
        [NOTE_NONE] = {"", ""},
        [NOTE_FIXED] = {"Thank you. We have noted these as fixed, and will write again if one comes back.",
                        "Danke. Wir haben diese als behoben vermerkt und melden uns, wenn eines wieder auftritt."},
        [NOTE_DISOWNED] = {"Thank you. We will check whose systems these are. You no longer see them here.",
                           "Danke. Wir prüfen, wem diese Systeme gehören. Sie sehen sie hier nicht mehr."},
        [NOTE_UNDONE] = {"You see these systems here again.", "Sie sehen diese Systeme hier wieder."},
        [NOTE_NOTHING] = {"Nothing was changed. Tick at least one system first.",
                          "Nichts wurde geändert. Kreuzen Sie zuerst mindestens ein System an."},
        [NOTE_NO_LINK] = {"This link is not valid, or not any more. Use the one in our latest mail, or ask us for a new one.",
                          "Dieser Link gilt nicht oder nicht mehr. Nehmen Sie den aus unserer letzten Mail, oder bitten Sie uns um "
                          "einen neuen."},
        [NOTE_BAD] = {"This request is not understood. Please open the link in our mail again.",
                      "Diese Anfrage ist unverständlich. Bitte öffnen Sie den Link aus unserer Mail noch einmal."},
        [NOTE_BUSY] = {"This cannot be done at the moment, and nothing was changed. Please try again later.",
                       "Das geht im Moment nicht, und nichts wurde geändert. Bitte versuchen Sie es später noch einmal."},
    };
    return notes[note][language];
}

/* Types stand before classes. */
const struct portal_advice portal_advices[] = {
    {"ddos-amplifier",
     {"Can be misused for attacks", "Für Angriffe missbrauchbar"},
     {"The service answers anybody, so others can use it to flood third parties. Turn it off, or limit it to your own networks.",
      "Der Dienst antwortet jedem, sodass andere damit Dritte überlasten können. Schalten Sie ihn ab, oder beschränken Sie ihn auf "
      "Ihre Netze."}},
    {"potentially-unwanted-accessible",
     {"Open to the Internet", "Aus dem Internet erreichbar"},
     {"The service should not be reachable from outside. Close the port, or put it behind a VPN, and check its logs for strangers.",
      "Der Dienst sollte von außen nicht erreichbar sein. Schließen Sie den Port, oder legen Sie ihn hinter ein VPN, und prüfen "
      "Sie "
      "seine Protokolle auf Fremde."}},
    {"weak-crypto",
     {"Weak encryption", "Schwache Verschlüsselung"},
     {"Update the service, and turn off old versions of its protocol and weak ciphers.",
      "Aktualisieren Sie den Dienst, und schalten Sie alte Protokollversionen und schwache Verfahren ab."}},
    {"vulnerable",
     {"Vulnerable", "Verwundbar"},
     {"Install the maker's update, or take the service off the Internet until you can. Then check whether somebody has already "
      "broken in: an update does not remove an intruder.",
      "Spielen Sie das Update des Herstellers ein, oder nehmen Sie den Dienst bis dahin vom Netz. Prüfen Sie dann, ob schon jemand "
      "eingedrungen ist: Ein Update entfernt keinen Angreifer."}},
    {"malicious-code",
     {"Malware", "Schadsoftware"},
     {"Find the device by the address and time; behind a router, its logs tell which. Disconnect it, keep its logs, install it "
      "anew, "
      "and change the passwords that were used on it.",
      "Finden Sie das Gerät anhand von Adresse und Zeit; hinter einem Router helfen dessen Protokolle. Trennen Sie es vom Netz, "
      "sichern Sie seine Protokolle, setzen Sie es neu auf, und ändern Sie die dort benutzten Passwörter."}},
    {"intrusions",
     {"Broken into", "Kompromittiert"},
     {"Disconnect the system, but do not turn it off or wipe it, and call us. Change its passwords and keys from another device.",
      "Trennen Sie das System vom Netz, ohne es auszuschalten oder zu löschen, und rufen Sie uns an. Ändern Sie seine Passwörter "
      "und "
      "Schlüssel von einem anderen Gerät aus."}},
    {"fraud",
     {"Used for fraud", "Für Betrug missbraucht"},
     {"The system serves a fraud, such as a false login page. Keep a copy of the content and the logs, remove the content, and "
      "close "
      "the hole by which it came.",
      "Das System dient einem Betrug, etwa mit einer falschen Anmeldeseite. Sichern Sie Inhalt und Protokolle, entfernen Sie den "
      "Inhalt, und schließen Sie die Lücke, durch die er kam."}},
    {"information-content-security",
     {"Data exposed", "Daten offengelegt"},
     {"End the access, and find out from the logs who has read or changed the data. If they are personal data, tell your data "
      "protection officer at once.",
      "Beenden Sie den Zugriff, und stellen Sie anhand der Protokolle fest, wer die Daten gelesen oder geändert hat. Informieren "
      "Sie "
      "bei personenbezogenen Daten sofort Ihre Datenschutzbeauftragten."}},
    {"test", {"Test", "Test"}, {"This is a test. Nothing is wrong.", "Dies ist ein Test. Es ist nichts passiert."}},
    {NULL,
     {"Suspicious activity", "Verdächtige Aktivität"},
     {"Check what the system did at that time. If you cannot explain it, treat the system as infected, and ask us.",
      "Prüfen Sie, was das System zu dieser Zeit getan hat. Wenn Sie es nicht erklären können, behandeln Sie es als infiziert, und "
      "fragen Sie uns."}},
};

const struct portal_advice *portal_advice_for(struct bytes class_name, struct bytes type) {
    const struct portal_advice *advice = portal_advices;
    while (advice->id && !bytes_equal_text(type, advice->id) && !bytes_equal_text(class_name, advice->id)) advice++;
    return advice;
}
