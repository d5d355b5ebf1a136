// The words of deeds.js and sent.js, in English and German.
import { words } from "./words.js";

words({
  "deed.correct": ["Correct", "Berichtigen"],
  "deed.recall": ["Recall", "Zurückrufen"],
  "deed.sight": ["Report a sighting", "Sichtung melden"],
  "deed.evidence": ["Export evidence", "Beweis exportieren"],
  "deed.ask": ["Ask a partner", "Partner fragen"],
  "deed.hit": ["Ask hit/no-hit", "Treffer abfragen"],
  "deed.alert": ["Send an alert", "Alarm senden"],
  "deed.share.unknown": [
    ["Share the unknown one", "Share the {count} unknown ones"],
    ["Den unbekannten Wert teilen", "Die {count} unbekannten Werte teilen"],
  ],
  "recall.title": ["Recall one object", "Ein Objekt zurückrufen"],
  "recall.note": [
    "Every recipient's node erases all versions and confirms it. This cannot be undone.",
    "Der Knoten jedes Empfängers löscht alle Fassungen und bestätigt es. Das lässt sich nicht rückgängig machen.",
  ],
  "recall.parts": [
    "A report or grouping is recalled alone. Its indicators and other parts stay with the recipients: recall them under Sent.",
    "Ein Bericht oder eine Gruppierung wird allein zurückgerufen. Indikatoren und andere Teile bleiben bei den Empfängern: " +
      "Rufen Sie sie unter „Gesendet“ zurück.",
  ],
  "recall.reason.note": ["The recipients read it.", "Die Empfänger lesen ihn."],
  "correct.title": ["Correct {name}", "{name} berichtigen"],
  "correct.value": ["Value", "Wert"],
  "correct.description": ["Description", "Beschreibung"],
  "correct.confidence": ["Confidence, 0 to 100", "Sicherheit, 0 bis 100"],
  "correct.to": ["With the same label and conditions, it goes to:", "Mit denselben Bedingungen geht es an:"],
  "correct.send": ["Send the correction", "Berichtigung senden"],
  "correct.done": ["The correction was sent.", "Die Berichtigung wurde gesendet."],
  "correct.recalled": [
    "The correction was sent. These agencies may no longer have the object, and get a recall instead: {agencies}",
    "Die Berichtigung wurde gesendet. Diese Behörden dürfen das Objekt nicht mehr haben und bekommen einen Rückruf: {agencies}",
  ],
  "correct.no.versions": [
    "This kind of object has no versions. Recall it, and share the right one.",
    "Diese Art von Objekt hat keine Fassungen. Rufen Sie es zurück und teilen Sie das richtige.",
  ],
  "sight.what": ["What happened", "Was geschah"],
  "sight.seen": ["We saw it", "Wir haben es gesehen"],
  "sight.false_positive": ["It was a false positive", "Es war ein Fehlalarm"],
  "sight.expired": ["It is no longer in use", "Es wird nicht mehr benutzt"],
  "sight.count": ["How often", "Wie oft"],
  "sight.objects": ["For these reports", "Für diese Meldungen"],
  "sight.note": [
    "The author learns of it, and tells its other recipients if the object says so.",
    "Der Urheber erfährt davon und teilt es seinen anderen Empfängern mit, wenn das Objekt das vorsieht.",
  ],
  "sight.choose": ["Choose at least one report.", "Wählen Sie mindestens eine Meldung."],
  "sight.send": ["Report", "Melden"],
  "sight.done": ["The sighting was reported.", "Die Sichtung wurde gemeldet."],
  "evidence.done": [
    ["The file has one version, with its author's signature.", "The file has {count} versions, with their author's signature."],
    ["Die Datei enthält eine Fassung mit der Signatur des Urhebers.", "Die Datei enthält {count} signierte Fassungen."],
  ],
  "evidence.parts": [
    "A file's content is not included: “comity evidence export” adds it.",
    "Der Inhalt einer Datei fehlt darin: „comity evidence export“ fügt ihn hinzu.",
  ],
  "evidence.unproved": [
    "Versions in the file that cannot be proved to be their author's: {count}. The file says why.",
    "Fassungen in der Datei, deren Urheber sich nicht beweisen lässt: {count}. Die Datei nennt den Grund.",
  ],

  "sent.none": ["This agency has sent nothing that you may see.", "Diese Behörde hat nichts gesendet, was Sie sehen dürfen."],
  "sent.none.next": ["Share something", "Etwas teilen"],
  "sent.recalls": ["Recalls", "Rückrufe"],
  "sent.erased": ["Who has erased it", "Wer es gelöscht hat"],
  "sent.gone": ["No longer stored here", "Hier nicht mehr gespeichert"],
  "sent.open": ["Open the object", "Objekt öffnen"],
  "correct.stale": [
    "Nothing was sent: the object has changed since you opened it. The form now has the current version with your changes. " +
      "Check it, and send again.",
    "Nichts wurde gesendet: Das Objekt wurde inzwischen geändert. Das Formular enthält nun die aktuelle Fassung mit Ihren " +
      "Änderungen. Prüfen Sie es, und senden Sie erneut.",
  ],
  "correct.difference": ["What has changed", "Was sich geändert hat"],
  "correct.property": ["Changed", "Geändert"],
  "correct.then": ["When you opened it", "Beim Öffnen"],
  "correct.now": ["Now", "Jetzt"],
  "correct.of.pattern": ["Pattern", "Muster"],
  "correct.of.name": ["Name", "Name"],
  "correct.of.description": ["Description", "Beschreibung"],
  "correct.of.confidence": ["Confidence", "Sicherheit"],
  "correct.of.x_comity_correction": ["Reason", "Grund"],
  "publication.objects": [
    ["1 object", "{count} objects"],
    ["1 Objekt", "{count} Objekte"],
  ],
  "publication.to": ["to", "an"],
  "publication.to.all": ["to all partners", "an alle Partner"],
  "publication.recalled": ["recalled", "zurückgerufen"],
  "publication.find": ["Title, value or agency", "Titel, Wert oder Behörde"],
  "publication.search": ["Search", "Suchen"],
  "publication.unfound": ["No publication has these words.", "Keine Veröffentlichung enthält diese Wörter."],
  "publication.none": ["Nothing has arrived yet.", "Bisher ist nichts eingegangen."],
  "publication.parts": ["Its parts", "Ihre Teile"],
  "publication.part": ["Value or name", "Wert oder Name"],
  "publication.read": ["Read the report", "Bericht lesen"],
  "publication.open": ["All that came with it", "Alles, was dazugehört"],
  "publication.recall": ["Recall all of it", "Ganz zurückrufen"],
  "publication.recall.title": ["Recall a publication", "Eine Veröffentlichung zurückrufen"],
  "publication.recall.parts": [
    ["Its one object is recalled.", "All its {count} objects are recalled."],
    ["Ihr einziges Objekt wird zurückgerufen.", "Alle ihre {count} Objekte werden zurückgerufen."],
  ],
  "publication.recall.kept": [
    [
      "One of them is also in another publication, and stays with its readers.",
      "{count} of them are also in other publications, and stay with their readers.",
    ],
    [
      "Eines davon gehört auch zu einer anderen Veröffentlichung und bleibt bei deren Empfängern.",
      "{count} davon gehören auch zu anderen Veröffentlichungen und bleiben bei deren Empfängern.",
    ],
  ],
});
