// The words of login.js, factor.js and account.js, in English and German.
import { words } from "./words.js";

/** @type {import("./words.js").Texts} */
const wrong = [
  "The code is wrong. Check it, and the clock of your device.",
  "Der Code ist falsch. Prüfen Sie ihn und die Uhr Ihres Geräts.",
];
/** @type {import("./words.js").Texts} */
const used = [
  "This code was used already. Wait for the next one.",
  "Dieser Code wurde schon benutzt. Warten Sie auf den nächsten.",
];
/** @type {import("./words.js").Texts} */
const limit = ["Too many attempts. Try again in {count} seconds.", "Zu viele Versuche. Warten Sie {count} Sekunden."];
/** @type {import("./words.js").Texts} */
const code_first = ["This needs a code from your app.", "Dafür ist ein Code aus Ihrer App nötig."];

words({
  "passphrase": ["Passphrase", "Passphrase"],
  "passphrase.yours": ["Your passphrase", "Ihre Passphrase"],
  "passphrase.new": ["New passphrase", "Neue Passphrase"],
  "passphrase.again": ["Repeat the passphrase", "Passphrase wiederholen"],
  "passphrase.note": [
    "At least 12 characters. Several words that nobody would guess are easy to remember.",
    "Mindestens 12 Zeichen. Mehrere Wörter, die niemand errät, merken sich leicht.",
  ],
  "passphrase.set": ["Set the passphrase", "Passphrase festlegen"],
  "passphrase.change": ["Change the passphrase", "Passphrase ändern"],
  "passphrase.changed": [
    "The passphrase is changed, and your other sessions have ended.",
    "Die Passphrase ist geändert, und Ihre anderen Sitzungen sind beendet.",
  ],
  "passphrase.differs": ["The passphrases do not match.", "Die beiden Eingaben sind verschieden."],
  "welcome": ["Welcome, {name}", "Willkommen, {name}"],
  "welcome.note": [
    "Choose your passphrase. This link works once.",
    "Wählen Sie die Passphrase, mit der Sie sich künftig anmelden. Dieser Link gilt einmal.",
  ],
  "welcome.failed": ["This link does not work", "Dieser Link funktioniert nicht"],
  "welcome.ERR_SIGNATURE": wrong,
  "welcome.ERR_EXISTS": used,
  "welcome.ERR_LIMIT": limit,
  "login.provider": ["Log in with {name}", "Anmelden mit {name}"],
  "login.or": ["or with a local account", "oder mit einem lokalen Konto"],
  "login.ERR_PASSPHRASE": ["The name or the passphrase is wrong.", "Name oder Passphrase ist falsch."],
  "login.ERR_UNCONFIRMED": code_first,
  "login.ERR_SIGNATURE": wrong,
  "login.ERR_EXISTS": used,
  "login.ERR_LIMIT": limit,
  "credentials.ERR_PASSPHRASE": ["Your passphrase is wrong.", "Ihre Passphrase ist falsch."],
  "credentials.ERR_UNCONFIRMED": code_first,
  "credentials.ERR_SIGNATURE": wrong,
  "credentials.ERR_LIMIT": limit,
  "credentials.ERR_EXPIRED": [
    "The node was restarted meanwhile. Close this window and begin again.",
    "Der Knoten wurde inzwischen neu gestartet. Schließen Sie dieses Fenster und beginnen Sie von vorn.",
  ],
  "factor.title": ["Second factor", "Zweiter Faktor"],
  "factor.code": ["One-time code", "Einmalcode"],
  "factor.code.note": ["The six digits in your authenticator app.", "Die sechs Ziffern aus Ihrer Authenticator-App."],
  "factor.confirm": ["Confirm that it is you", "Bestätigen Sie, dass Sie es sind"],
  "factor.go": ["Confirm", "Bestätigen"],
  "factor.fresh": [
    "This action needs a fresh code. It then holds for five minutes.",
    "Diese Aktion braucht einen frischen Code. Er gilt dann fünf Minuten lang.",
  ],
  "factor.former": [
    "Give a code from the device that you have used so far.",
    "Geben Sie einen Code des Geräts ein, das Sie bisher benutzt haben.",
  ],
  "factor.enrol": ["Set up one-time codes", "Einmalcodes einrichten"],
  "factor.enrol.go": ["Turn on", "Einschalten"],
  "factor.why": [
    "To act, you need a second factor. From now on you will also give a code when you log in.",
    "Zum Handeln brauchen Sie einen zweiten Faktor. Künftig geben Sie auch beim Anmelden einen Code ein.",
  ],
  "factor.replace": ["Move to a new device", "Auf ein neues Gerät umziehen"],
  "factor.replace.why": [
    "The codes of your present device will stop working.",
    "Die Codes Ihres jetzigen Geräts gelten dann nicht mehr.",
  ],
  "factor.scan": [
    "Scan this with an authenticator app, or type the key.",
    "Mit einer Authenticator-App scannen oder den Schlüssel abtippen.",
  ],
  "factor.key": ["Key", "Schlüssel"],
  "factor.qr": ["The key as a QR code", "Der Schlüssel als QR-Code"],
  "factor.none": ["not set up", "nicht eingerichtet"],
  "factor.kind.code": ["one-time codes", "Einmalcodes"],
  "factor.kind.provider": ["single sign-on", "Single Sign-on"],
  "factor.note.none": [
    "Your passphrase alone opens this account. With codes from an app, a stolen passphrase is not enough.",
    "Ihre Passphrase allein öffnet dieses Konto. Mit Codes aus einer App genügt eine gestohlene Passphrase nicht.",
  ],
  "factor.note.code": [
    "If you lose the device, somebody who manages users resets your account.",
    "Wenn Sie das Gerät verlieren, setzt jemand mit dem Recht zur Kontenverwaltung Ihr Konto zurück.",
  ],
  "factor.note.provider": [
    "Your agency's provider checks who you are, and your groups there give you your role.",
    "Der Anmeldedienst Ihrer Behörde prüft, wer Sie sind; Ihre Gruppen dort bestimmen Ihre Rolle.",
  ],
  "factor.shown": ["Last shown in this session: {when}", "Zuletzt in dieser Sitzung gezeigt: {when}"],
  "factor.enrolled": ["One-time codes are on.", "Einmalcodes sind eingeschaltet."],
  "sso.again": [
    "This action needs a fresh login with a second factor. A window of your agency's provider will open.",
    "Diese Aktion braucht eine frische Anmeldung mit zweitem Faktor. Dazu öffnet sich ein Fenster Ihres Anmeldedienstes.",
  ],
  "sso.open": ["Open the window", "Fenster öffnen"],
  "sso.confirmed": ["Confirmed", "Bestätigt"],
  "sso.close": ["You can close this window.", "Sie können dieses Fenster schließen."],
  "sso.refused": ["The provider has not logged you in.", "Der Anmeldedienst hat Sie nicht angemeldet."],
  "sso.ERR_IO": [
    "The node cannot reach the provider. Its operator finds the reason in the log.",
    "Der Knoten erreicht den Anmeldedienst nicht. Den Grund findet der Betrieb im Log.",
  ],
  "sso.ERR_TIMEOUT": ["The provider did not answer in time. Try again.", "Der Anmeldedienst hat nicht rechtzeitig geantwortet."],
  "sso.ERR_EXPIRED": [
    "This login is not valid here, or not any more. Begin again.",
    "Diese Anmeldung gilt hier nicht oder nicht mehr. Beginnen Sie von vorn.",
  ],
  "sso.ERR_SIGNATURE": [
    "The node has refused the provider's answer. Its operator finds the reason in the log.",
    "Der Knoten hat die Antwort des Anmeldedienstes abgelehnt. Den Grund findet der Betrieb im Log.",
  ],
  "sso.ERR_DENIED": [
    "The provider names no group of yours that may use this console. The node's log says what it named.",
    "Der Anmeldedienst nennt keine Gruppe von Ihnen, die diese Konsole benutzen darf. Was er nannte, steht im Log des Knotens.",
  ],
  "account.sessions": ["Sessions", "Sitzungen"],
  "account.address": ["From", "Von"],
  "account.began": ["Logged in", "Angemeldet"],
  "account.asked": ["Last used", "Zuletzt benutzt"],
  "account.this": ["this browser", "dieser Browser"],
  "account.end": ["Log out there", "Dort abmelden"],
});
