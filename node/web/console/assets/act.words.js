// Words of all pages that act, in English and German.
import { words } from "./words.js";

words({
  "act.reason.title": ["Give a reason", "Grund angeben"],
  "act.reason": ["Reason", "Grund"],
  "act.reason.note": [
    "Your agency's policy asks for one. The ledger keeps it under your name.",
    "Die Richtlinie Ihrer Behörde verlangt ihn. Das Protokoll hält ihn unter Ihrem Namen fest.",
  ],
  "act.reason.go": ["Continue", "Weiter"],
  "act.reason.none": ["This needs a reason. Nothing was done.", "Dafür ist ein Grund nötig. Es wurde nichts getan."],
  "act.refused": ["Refused: {why}", "Abgelehnt. Der Knoten meldet: {why}"],
  "error.SECOND_PERSON": [
    "Nothing is done yet: a second person has to confirm it. It is now among the open matters.",
    "Noch ist nichts geschehen: Eine zweite Person muss bestätigen. Der Vorgang steht nun bei den offenen Aufgaben.",
  ],
  "act.label": ["Label", "Kennzeichnung"],
  "act.label.0": ["anybody", "alle"],
  "act.label.1": ["the community", "die Gemeinschaft"],
  "act.label.2": ["recipients and their clients", "Empfänger und ihre Kunden"],
  "act.label.3": ["recipients only", "nur die Empfänger"],
  "act.lacking": ["Your account only reads.", "Ihr Konto darf nur lesen."],
  "act.lacking.next": [
    "Whoever manages the accounts can give it more rights.",
    "Wer die Konten verwaltet, kann ihm weitere Rechte geben.",
  ],
  "act.actions": ["Actions", "Aktionen"],
  "act.looking": ["Looking …", "Suche läuft …"],
  "act.older": ["Show older ones", "Ältere zeigen"],
});
