// The words of quarantine.js, in English and German.
import { words } from "./words.js";

words({
  "held.note": [
    "Quarantined values stay out of firewalls and alarms until somebody decides. Search and feeds still show them.",
    "Werte in Quarantäne bleiben aus Firewalls und Alarmen heraus, bis jemand entscheidet. Suche und Feeds zeigen sie weiterhin.",
  ],
  "held.none": ["Nothing is in quarantine.", "Nichts ist in Quarantäne."],
  "held.none.next": [
    "Objects come here when a partner sends far more than usual, or a list flags a value.",
    "Objekte landen hier, wenn ein Partner weit mehr sendet als üblich oder eine Liste einen Wert markiert.",
  ],
  "held.why.jump": ["far more than ever before", "weit mehr als je zuvor"],
  "held.why.flagged": ["flagged by lists", "von Listen beanstandet"],
  "held.by.list": ["on the list {list}", "auf der Liste {list}"],
  "held.why.sources": ["too few others confirm it", "zu wenige andere bestätigen es"],
  "held.why.errors": ["many of its reports are false", "viele ihrer Meldungen sind falsch"],
  "held.what": ["Value or objects", "Wert oder Objekte"],
  "held.contains": ["Value contains", "Wert enthält"],
  "held.list": ["List", "Liste"],
  "held.any": ["any", "alle"],
  "held.tick": ["Choose", "Auswählen:"],
  "held.ticked": [
    ["the ticked one", "the {count} ticked"],
    ["(1 gewählt)", "({count} gewählte)"],
  ],
  "held.shown": [
    ["this one", "all {count}"],
    ["(1)", "(alle {count})"],
  ],
  "held.no.match": ["No entry fits the filter.", "Kein Eintrag passt zum Filter."],
  "held.deciding": ["Deciding …", "Wird entschieden …"],
  "held.refused": [
    ["One entry is undecided.", "{count} entries are undecided."],
    ["Ein Eintrag ist nicht entschieden.", "{count} Einträge sind nicht entschieden."],
  ],
  "held.state.waits": ["waits", "wartet"],
  "held.state.refused": ["refused", "abgelehnt"],
  "held.state.released": ["released", "freigegeben"],
  "held.state.always": ["always released", "immer freigegeben"],
  "held.release": ["Release", "Freigeben"],
  "held.refuse": ["Refuse", "Ablehnen"],
  "held.undo": ["Undo", "Entscheidung zurücknehmen"],
  "held.release.note": ["Firewalls and alarms then get these values.", "Firewalls und Alarme bekommen diese Werte dann."],
  "held.refuse.note": ["These values then never block.", "Diese Werte sperren dann nie."],
  "held.undo.note": ["The values then wait for a decision again.", "Die Werte warten dann wieder auf eine Entscheidung."],
  "held.done": ["The decision is in force.", "Die Entscheidung gilt."],
  "held.show": ["Show every value", "Alle Werte zeigen"],
  "held.values": [
    ["One value", "{count} values"],
    ["Ein Wert", "{count} Werte"],
  ],
  "held.find": ["Find among the values", "In den Werten suchen"],
  "held.more": [
    "{count} more; search them, or download the list.",
    "{count} weitere; suchen Sie darin oder laden Sie die Liste herunter.",
  ],
  "held.download": ["Download the list", "Liste herunterladen"],
});
