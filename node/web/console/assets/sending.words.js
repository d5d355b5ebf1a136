// The words of sending.js and share.js, in English and German.
import { words } from "./words.js";

words({
  "sending.recipients": ["Recipients", "Empfänger"],
  "sending.all": ["All partners", "Alle Partner"],
  "sending.find": ["Find a partner", "Partner suchen"],
  "sending.up.to": ["up to", "bis"],
  "sending.offline": ["off line", "nicht verbunden"],
  "sending.no.partner": ["This agency has no partner yet.", "Diese Behörde hat noch keinen Partner."],
  "sending.conditions": ["Conditions of use", "Nutzungsbedingungen"],
  "sending.pap": ["Permitted actions (PAP)", "Erlaubte Handlungen (PAP)"],
  "sending.purpose": ["Purpose", "Zweck"],
  "sending.basis": ["Legal basis", "Rechtsgrundlage"],
  "sending.retain": ["Keep until", "Speichern bis"],
  "sending.personal": ["Contains personal data", "Enthält personenbezogene Daten"],
  "sending.source": ["Our own source", "Unsere eigene Quelle"],
  "sending.source.note": [
    "Needed only for values that a partner reported under a stricter label. The ledger keeps it.",
    "Nur nötig für Werte, die ein Partner strenger gekennzeichnet gemeldet hat. Das Protokoll hält die Angabe fest.",
  ],
  "sending.preview": ["Who gets it", "Wer es bekommt"],
  "sending.hidden": [
    "The group is hidden: its admins pass this on to members that this node does not know.",
    "Die Gruppe ist verdeckt: Ihre Verwalter geben dies an Mitglieder weiter, die dieser Knoten nicht kennt.",
  ],
  "sending.choose": ["Choose at least one recipient.", "Wählen Sie mindestens einen Empfänger."],
  "sending.send": ["Send", "Senden"],
  "sending.going": ["Sending …", "Wird gesendet …"],
  "sending.will": [
    ["One object will be sent.", "{count} objects will be sent."],
    ["Ein Objekt wird gesendet.", "{count} Objekte werden gesendet."],
  ],
  "sending.done": [
    ["One object was sent.", "{count} objects were sent."],
    ["Ein Objekt wurde gesendet.", "{count} Objekte wurden gesendet."],
  ],
  "sending.will.none": ["Nothing will be sent.", "Es wird nichts gesendet."],
  "sending.done.none": ["Nothing was sent.", "Es wurde nichts gesendet."],
  "sending.known": [
    ["One had been sent before.", "{count} had been sent before."],
    ["Eines war schon gesendet.", "{count} waren schon gesendet."],
  ],
  "sending.refused": [
    ["One is refused.", "{count} are refused."],
    ["Eines ist abgelehnt.", "{count} sind abgelehnt."],
  ],
  "sending.all.or.none": [
    "An object that one recipient may not have goes to nobody. Change the label, or leave out:",
    "Ein Objekt, das ein Empfänger nicht haben darf, geht an niemanden. Ändern Sie die Kennzeichnung oder lassen Sie weg:",
  ],

  "share.what": ["What to share", "Was geteilt wird"],
  "share.whom": ["With whom", "Mit wem"],
  "share.text": ["Values, a report's text, CSV, STIX or a MISP event", "Werte, Berichtstext, CSV, STIX oder ein MISP-Ereignis"],
  "share.hint": ["Paste here, or drop a file", "Hier einfügen oder eine Datei ablegen"],
  "share.file": ["Choose a file", "Datei wählen"],
  "share.file.drop": ["Remove the file", "Datei entfernen"],
  "share.file.large": [
    "The console takes files of up to 4 MB. Publish this one with “comity publish”.",
    "Die Konsole nimmt Dateien bis 4 MB. Veröffentlichen Sie diese mit „comity publish“.",
  ],
  "share.file.binary": [
    "This file is not text. Paste its text here, or use “comity extract” or “comity publish --file”.",
    "Diese Datei ist kein Text. Fügen Sie den Text ein oder nutzen Sie „comity extract“ oder „comity publish --file“.",
  ],
  "share.review": ["What was read", "Was gelesen wurde"],
  "share.nothing": ["Nothing in this text can be shared.", "Nichts in diesem Text lässt sich teilen."],
  "share.prose": ["This is running text: take only its indicators", "Das ist Fließtext: nur seine Indikatoren übernehmen"],
  "share.label": [
    "The text is marked {label}. That covers all its values. The field Label counts if it is stricter.",
    "Der Text ist mit {label} gekennzeichnet. Das gilt für alle seine Werte. Ist die gewählte Kennzeichnung strenger, gilt sie.",
  ],
  "share.aside": [
    "Not taken ({count}): references, file names, fingerprints, and values that are not defanged although others are.",
    "Nicht übernommen ({count}): Quellen, Dateinamen, Fingerabdrücke und Werte, die anders als andere nicht entschärft sind.",
  ],
  "share.left.out": ["Left out ({count}):", "Ausgelassen ({count}):"],
  "share.object": ["Object", "Objekt"],
  "share.line": ["Line {line}", "Zeile {line}"],
  "share.values": ["and {count} more", "und {count} weitere"],
  "share.more": ["Show more ({count} left)", "Mehr zeigen (noch {count})"],
  "share.state.read": ["read", "gelesen"],
  "share.state.left": ["left out", "weggelassen"],
  "share.state.goes": ["may go", "darf gehen"],
  "share.state.known": ["sent before", "schon gesendet"],
  "share.state.refused": ["refused", "abgelehnt"],
  "share.same": [
    ["This and the next:", "This and the next {count}:"],
    ["Dieses und das nächste:", "Dieses und die nächsten {count}:"],
  ],
  "share.never": ["never block", "nie sperren"],
  "share.never.count": [
    [
      "One value is on a never-block list, and partners might block it.",
      "{count} values are on a never-block list, and partners might block them.",
    ],
    [
      "Ein Wert steht auf einer Nie-sperren-Liste; Partner könnten ihn sperren.",
      "{count} Werte stehen auf einer Nie-sperren-Liste; Partner könnten sie sperren.",
    ],
  ],
  "share.never.leave": [
    ["Leave it out", "Leave them out"],
    ["Weglassen", "Alle weglassen"],
  ],
  "share.never.unknown": [
    "The values could not be compared with the never-block lists.",
    "Die Werte ließen sich nicht mit den Nie-sperren-Listen vergleichen.",
  ],
  "share.withdrawn": [
    "The event marks {count} attributes as deleted. The console does not recall them; “comity publish” does.",
    "Das Ereignis markiert {count} Attribute als gelöscht. Die Konsole ruft sie nicht zurück; „comity publish“ tut es.",
  ],
  "share.open": ["Open the publication", "Veröffentlichung öffnen"],
  "share.title": ["Title", "Titel"],
  "share.title.note": [
    "With a title, partners get a report that holds these objects together.",
    "Mit einem Titel erhalten Partner einen Bericht, der diese Objekte zusammenhält.",
  ],
  "share.summary": ["Summary", "Zusammenfassung"],
  "share.source": ["Source", "Quelle"],
  "share.source.hint": ["A name, or an address", "Ein Name oder eine Adresse"],
  "share.again": ["Share more", "Mehr teilen"],
  "share.see": ["See all that was sent", "Alles Gesendete ansehen"],
  "share.answer": ["Answer to {agency}", "Antwort an {agency}"],
  "share.answer.send": ["Send as the answer", "Als Antwort senden"],
  "share.answered": ["The request is answered.", "Die Anfrage ist beantwortet."],
  "share.answer.open": [
    "The request stays open: part of the answer was refused, or did not go to the agency that asked.",
    "Die Anfrage bleibt offen: Ein Teil der Antwort wurde abgelehnt oder ging nicht an die anfragende Behörde.",
  ],
  "share.discard": ["Discard the draft", "Entwurf verwerfen"],
});
