// The words of matter_deeds.js, in English and German.
import { words } from "./words.js";

words({
  "settle.open.request": ["Open the request", "Anfrage öffnen"],
  "settle.open.alert": ["Read the alert", "Alarm lesen"],
  "settle.open.permission": ["Grant or deny", "Erlauben oder verweigern"],
  "settle.open.held": ["Review the values", "Werte prüfen"],
  "settle.open.case": ["Open the case", "Vorgang öffnen"],
  "settle.open.group": ["Open the group", "Gruppe öffnen"],
  "settle.open.search": ["Look it up", "Nachschlagen"],
  "settle.joined": [
    "{by} made this agency a member of the group {group}: agree, or leave",
    "{by} hat diese Behörde in die Gruppe {group} aufgenommen",
  ],
  "settle.open.hit": ["See the hits", "Treffer ansehen"],
  "settle.seen": ["Mark as seen", "Als gesehen markieren"],
  "settle.acknowledge": ["Acknowledge", "Zur Kenntnis nehmen"],
  "settle.note": ["Note (optional)", "Notiz (freiwillig)"],
  "settle.note.note": ["Your colleagues see it with your name.", "Ihre Kollegen sehen sie mit Ihrem Namen."],
  "settle.confirm": ["Confirm as second person", "Als zweite Person bestätigen"],
  "settle.confirm.go": ["Confirm and carry out", "Bestätigen und ausführen"],
  "settle.confirmed": ["The action was carried out.", "Die Handlung wurde ausgeführt."],
  "settle.refuse": ["Refuse", "Ablehnen"],
  "settle.refuse.note": ["The action is then dropped.", "Die Handlung entfällt dann."],
  "settle.by": ["Asked for by", "Beantragt von"],
  "settle.action": ["Action", "Handlung"],
  "settle.text": ["Text", "Text"],
  "settle.act.group close": ["Close the group", "Gruppe schließen"],
  "settle.act.agreement sign": ["Sign the agreement", "Vereinbarung unterzeichnen"],
  "settle.act.agreement propose": ["Propose an agreement", "Vereinbarung vorschlagen"],
  "settle.act.grant one-person": ["Let one person do this again", "Dies wieder einer Person allein erlauben"],
});
