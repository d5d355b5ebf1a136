// The words of login.js, in English and German.
import { words } from "./words.js";

words({
  "passphrase": ["Passphrase", "Passphrase"],
  "passphrase.again": ["Repeat the passphrase", "Noch einmal"],
  "passphrase.note": [
    "At least 12 characters. Several words that nobody would guess are easy to remember.",
    "Mindestens 12 Zeichen. Mehrere Wörter, die niemand errät, merken sich leicht.",
  ],
  "passphrase.set": ["Set the passphrase", "Passphrase festlegen"],
  "passphrase.differs": ["The passphrases do not match.", "Die beiden Eingaben sind verschieden."],
  "welcome": ["Welcome, {name}", "Willkommen, {name}"],
  "welcome.note": [
    "Choose your passphrase. This link works once.",
    "Wählen Sie die Passphrase, mit der Sie sich künftig anmelden. Dieser Link gilt einmal.",
  ],
});
