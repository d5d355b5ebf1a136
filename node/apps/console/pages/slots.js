// slots: the places where the pages for reading show what can be done. A slot's function returns its elements at once.
import { comment_button } from "./comments.js";
import { object_buttons, value_buttons, values_buttons } from "./deeds.js";
import { matter_buttons } from "./matter_deeds.js";
import { community_button, object_reach } from "./reach.js";
import { tags_of } from "./tags.js";
import { hold_mark, kept_evidence } from "./wholes.js";

/**
 * An object. Of a MISP event, `id` is an attribute's and `whole` the event's.
 * @typedef {{id: string, whole?: string, type: string, title: string, author: string, own?: boolean, tlp?: string}} Shown
 */

/**
 * @typedef {object} Slots
 * @property {(matter: Matter, page: Page) => Content} [matter] the buttons of a matter in the inbox
 * @property {(object: Shown, page: Page) => Content} [object] the buttons of one object
 * @property {(object: Shown, page: Page) => Content} [reach] who has an object
 * @property {(id: string, page: Page) => Promise<Content>} [kept] what a legal hold keeps of an object that has ended
 * @property {(found: {value: string, verdict: string, objects: Shown[]}, page: Page) => Content} [value] the buttons of a value
 * @property {(found: {shown: string[], unknown: string[]}, page: Page) => Content} [values] the buttons of a bulk look-up
 */

/** @type {Slots} */
export const slots = {
  matter: matter_buttons,
  kept: kept_evidence,
  object: (object, page) => [
    hold_mark(object, page),
    comment_button(object, page),
    object_buttons(object, page),
    tags_of(object.whole ?? object.id, page, object.author),
  ],
  reach: object_reach,
  value: (found, page) => [
    community_button([found.value]),
    value_buttons(found, page),
    tags_of(found.value, page),
  ],
  values: (found) => [community_button(found.shown), values_buttons(found)],
};
