// The words of mesh.js, in English and German.
import { words } from "./words.js";

words({
  "linked.count": ["{count} of {all} nodes linked", "{count} von {all} Knoten verbunden"],
  "nodes": ["Nodes", "Knoten"],
  "mesh.none": ["No partner is pinned yet.", "Noch ist kein Partner eingetragen."],
  "delay": ["Delay", "Verzögerung"],
  "since": ["Linked for", "Verbunden seit"],
  "map.title": ["Map", "Karte"],
  "map": [
    "{linked} of {count} partner nodes are linked with this one",
    "{linked} von {count} Knoten der Partner sind mit diesem verbunden",
  ],
});
