// The words of ledger.js, in English and German.
import { words } from "./words.js";

words({
  "older": ["Older rows", "Ältere Zeilen"],
  "ledger.all": ["all kinds", "alle Arten"],
  "ledger.begin": ["begin", "Beginn"],
  "ledger.look": ["queried", "gelesen"],
  "ledger.out": ["sent", "gesendet"],
  "ledger.in": ["received", "empfangen"],
  "ledger.act": ["changed", "geändert"],
  "ledger.erase": ["erased", "gelöscht"],
  "by": ["By", "Wer"],
  "by.hint": ["user anna", "user anna"],
  "details.gone": ["(erased)", "(gelöscht)"],
});
