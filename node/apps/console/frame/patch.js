// patch: draws a part of a page again while the user works in it. An element that is still wanted stays the same element, so a
// click that has begun on it arrives, and it keeps the focus.
import { el } from "./show.js";

// Siblings of one kind are matched in their order. A row's `data-key` makes it a kind of its own.
/** @param {Node} node */
const kind = (node) => (node instanceof HTMLElement ? [node.tagName, node.className, node.dataset.key].join() : node.nodeName);

/** @param {Node} kept @param {Node} fresh */
function renew(kept, fresh) {
  if (!(kept instanceof Element && fresh instanceof Element)) {
    if (kept.nodeValue !== fresh.nodeValue) kept.nodeValue = fresh.nodeValue;
    return;
  }
  for (const name of kept.getAttributeNames()) if (!fresh.hasAttribute(name)) kept.removeAttribute(name);
  for (const { name, value } of fresh.attributes) if (kept.getAttribute(name) !== value) kept.setAttribute(name, value);
  if (kept instanceof HTMLInputElement && fresh instanceof HTMLInputElement) kept.checked = fresh.checked;
  if (kept instanceof HTMLButtonElement && fresh instanceof HTMLButtonElement) kept.onclick = fresh.onclick;
  children_renew(kept, fresh);
}

/** @param {Node} parent @param {Node} fresh */
function children_renew(parent, fresh) {
  /** @type {Map<string, ChildNode[]>} */
  const spare = new Map();
  for (const each of [...parent.childNodes].reverse()) if (!spare.get(kind(each))?.push(each)) spare.set(kind(each), [each]);
  const wanted = [...fresh.childNodes].map((each) => {
    const kept = spare.get(kind(each))?.pop();
    if (kept) renew(kept, each);
    return kept ?? each;
  });
  for (const each of [...spare.values()].flat()) each.remove();
  let next = parent.firstChild;
  for (const each of wanted) {
    if (each === next) next = next.nextSibling;
    else parent.insertBefore(each, next);
  }
}

/**
 * Like put. An element that stays keeps its first listeners, so they must not depend on what was drawn; only a button's property
 * `onclick` is renewed.
 * @param {Element} parent @param {...Content} children
 */
export function patch(parent, ...children) {
  const focused = /** @type {HTMLElement} */ (document.activeElement);
  children_renew(parent, el("div", {}, children));
  if (focused !== document.activeElement && parent.contains(focused)) focused.focus(); // its row has moved
}
