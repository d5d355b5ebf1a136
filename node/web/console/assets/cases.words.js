// The words of cases.js, in English and German.
import { words } from "./words.js";

words({
  "case": ["Case", "Vorgang"],
  "case.open": ["open", "offen"],
  "case.closed": ["closed", "abgeschlossen"],
  "case.label": ["Label", "Stufe"],
  "case.records": ["Own records", "Eigene Einträge"],
  "case.until": ["Kept until", "Gespeichert bis"],
  "case.no.end": ["no date set", "kein Datum"],
  "case.note": [
    "A case's records are compared with what partners send. An operator opens a case with",
    "Die Einträge eines Vorgangs werden mit Meldungen der Partner verglichen. Einen Vorgang eröffnet",
  ],
  "case.none": ["There is no case that you may see.", "Es gibt keinen Vorgang, den Sie sehen dürfen."],
  "case.none.next": [
    "Cases show here if the policy lets own records into the console. An operator opens one with",
    "Vorgänge erscheinen hier, wenn die Richtlinie eigene Einträge in der Konsole erlaubt. Angelegt werden sie mit",
  ],
  "case.rest": ["{count} more are at the command line.", "{count} weitere zeigt die Kommandozeile."],
  "case.theirs": ["The partner's object", "Objekt des Partners"],
  "case.ours": ["Our record", "Unser Eintrag"],
  "case.match": ["They share", "Gemeinsam"],
  "case.match.same-value": ["a value", "ein Wert"],
  "case.match.no-country": ["possibly a telephone number", "möglicherweise eine Telefonnummer"],
  "case.match.name-and-date": ["name and date of birth", "Name und Geburtsdatum"],
  "case.match.name-and-year": ["name and year of birth", "Name und Geburtsjahr"],
  "case.purpose": ["Purpose", "Zweck"],
  "case.basis": ["Legal basis", "Rechtsgrundlage"],
  "case.opened": ["Opened", "Angelegt"],
  "case.meetings": ["What partners know", "Was Partner wissen"],
  "case.meetings.none": ["No object of a partner meets these records.", "Kein Objekt eines Partners passt zu diesen Einträgen."],
  "case.empty": ["This case has no records yet.", "Dieser Vorgang hat noch keine Einträge."],
});
