// The words of inbox.js, in English and German.
import { words } from "./words.js";

words({
  "inbox.sum": [
    ["1 object received, {own} shared", "{count} objects received, {own} shared"],
    ["1 Objekt empfangen, {own} geteilt", "{count} Objekte empfangen, {own} geteilt"],
  ],
  "period": ["Period", "Zeitraum"],
  "hours.24": ["24 hours", "24 Stunden"],
  "hours.168": ["7 days", "7 Tage"],
  "counting": [
    "Still counting objects that arrived before the node started …",
    "Was vor dem Start des Knotens kam, wird noch gezählt …",
  ],
  "waiting": ["Needs attention", "Zu erledigen"],
  "waiting.more": [
    ["One more", "{count} more"],
    ["Eine weitere Aufgabe", "{count} weitere Aufgaben"],
  ],
  "waiting.seen": [
    ["One that somebody has seen", "{count} that somebody has seen"],
    ["Eine, die jemand gesehen hat", "{count}, die jemand gesehen hat"],
  ],
  "waiting.cut": [
    "{count} less pressing matters show when these are settled.",
    "{count} weniger dringende Aufgaben erscheinen, wenn diese erledigt sind.",
  ],
  "matter.urgent": ["urgent", "dringend"],
  "matter.unlinked": ["{name} is not linked", "{name} ist nicht verbunden"],
  "matter.link": ["link", "Verbindung"],
  "matter.acknowledged": ["seen by {name}", "gesehen von {name}"],
  "matter.shell": ["In the shell:", "In der Shell:"],
  "backup.made": ["Last backup of this node: {when}", "Letzte Sicherung dieses Knotens: {when}"],
  "backup.never": ["This node has no backup.", "Dieser Knoten hat keine Sicherung."],
  "backup.failing": ["the last attempt failed", "der letzte Versuch schlug fehl"],
  "arrived": ["What arrived", "Was einging"],
  "nothing.new": ["Nothing arrived in this period.", "In diesem Zeitraum ging nichts ein."],
  "concerns": ["What concerns us", "Was uns betrifft"],
  "concerns.ours": ["names something of ours", "nennt etwas von uns"],
  "concerns.none": ["Nothing names us or was seen here.", "Nichts nennt uns oder wurde hier gesehen."],
  "this.node": ["our name", "unser Name"],
  "seen.here": ["seen here on {when}", "hier gesehen am {when}"],
  "new.by": ["All objects, by source", "Alle Objekte nach Quelle"],
  "rising": ["rising, from {before}", "steigend, zuvor {before}"],
  "others": ["others", "andere"],
  "waiting.urgent": ["Urgent", "Dringend"],
  "waiting.partners": ["Others wait for us", "Andere warten auf uns"],
  "waiting.ours": ["To check and decide", "Zu prüfen und zu entscheiden"],
  "waiting.node": ["About this node", "Zu diesem Knoten"],
  "waiting.held": [
    "{count} entries of the quarantine wait for a decision",
    "{count} Einträge der Quarantäne warten auf eine Entscheidung",
  ],
});
