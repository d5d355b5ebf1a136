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
  "period.before": ["the period before", "der Zeitraum davor"],
  "period.last.24": ["last 24 hours", "letzte 24 Stunden"],
  "period.last.168": ["last 7 days", "letzte 7 Tage"],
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
  "arrived": ["Reports that arrived", "Eingegangene Berichte"],
  "arrived.loose": [
    ["One object arrived, but no report.", "{count} objects arrived, but no report."],
    ["Ein Objekt ging ein, aber kein Bericht.", "{count} Objekte gingen ein, aber kein Bericht."],
  ],
  "arrived.feed": ["See them in the feed", "Im Feed ansehen"],
  "arrived.earlier": ["Browse earlier reports", "Frühere Berichte durchsehen"],
  "nothing.new": ["Nothing arrived in this period.", "In diesem Zeitraum ging nichts ein."],
  "concerns": ["What concerns us", "Was uns betrifft"],
  "concerns.none": ["Nothing names us or was seen here.", "Nichts nennt uns oder wurde hier gesehen."],
  "this.node": ["our name", "unser Name"],
  "seen.here": ["seen here on {when}", "hier gesehen am {when}"],
  "new.when": ["Arrivals", "Eingänge"],
  "new.by": ["All objects, by source", "Alle Objekte nach Quelle"],
  "rising": ["rising, from {before}", "steigend, zuvor {before}"],
  "others": ["others", "andere"],
  "chart": [
    ["One object in this period, {before} in the one before", "{count} objects in this period, {before} in the one before"],
    ["Ein Objekt in diesem Zeitraum, {before} in dem davor", "{count} Objekte in diesem Zeitraum, {before} in dem davor"],
  ],
  "chart.scale.24": ["{count} an hour", "{count} je Stunde"],
  "chart.scale.168": ["{count} in 7 hours", "{count} in 7 Stunden"],
});
