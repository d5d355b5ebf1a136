// The words of value.js, in English and German.
import { words } from "./words.js";

words({
  "verdict.others": ["Not all reports agree:", "Nicht alle Meldungen stimmen überein:"],
  "value.claimed": ["Members that claim it as their constituency", "Mitglieder, die sich dafür zuständig erklären"],
  "value.sources": ["Sources", "Quellen"],
  "value.dossiers": ["Belongs to", "Gehört zu"],
  "value.objects": ["What the agencies say", "Was die Behörden melden"],
  "timeline": ["Timeline", "Verlauf"],
  "timeline.label": [
    ["One event, and the score over time", "{count} events, and the score over time"],
    ["Ein Ereignis und der Verlauf der Punkte", "{count} Ereignisse und der Verlauf der Punkte"],
  ],
  "timeline.cut": ["There are too many events to show all.", "Es sind zu viele Ereignisse, um alle zu zeigen."],
  "timeline.score": ["Score since the last event", "Punkte seit dem letzten Ereignis"],
  "timeline.ahead": [
    "bar: valid; dashed: the score if nothing else happens",
    "Balken: gültig; gestrichelt: Punkte, wenn nichts weiter geschieht",
  ],
  "timeline.logs": ["Our own logs", "Unsere eigenen Logs"],
  "timeline.event": ["Event", "Ereignis"],
  "timeline.until": ["Until", "Bis"],
  "timeline.points": ["score {count}", "{count} Punkte"],
  "event.reported": ["reported", "gemeldet"],
  "event.updated": ["updated", "aktualisiert"],
  "event.mentioned": ["mentioned", "erwähnt"],
  "event.revoked": ["revoked", "widerrufen"],
  "event.harmless": ["called harmless", "als harmlos gemeldet"],
  "event.seen": ["sighted", "gesichtet"],
  "event.false-positive": ["false positive", "Fehlalarm"],
  "event.expired": ["no longer in use", "nicht mehr in Gebrauch"],
  "event.logs": ["in our logs", "in unseren Logs"],
});
