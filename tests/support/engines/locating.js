// The body of a function that returns the visible matches of a selector. A modal dialog hides all other elements.
const [selector, name, text] = arguments;

const squeeze = (words) => words.replace(/\s+/g, " ").trim();

function isVisible(element) {
  const closed = element.closest("details:not([open])");
  if (closed && closed !== element && !closed.querySelector("summary")?.contains(element)) return false;
  const { width, height } = element.getBoundingClientRect();
  return width > 1 && height > 1 && getComputedStyle(element).visibility === "visible";
}

// This covers the sources of an accessible name that the site uses.
function nameOf(node) {
  if (node.nodeType === Node.TEXT_NODE) return node.data;
  if (node.nodeType !== Node.ELEMENT_NODE || node.ariaHidden === "true" || getComputedStyle(node).display === "none") return "";
  const contents = (parent) => [...parent.childNodes].filter((child) => child !== node).map(nameOf).join("");
  if (node.ariaLabel) return node.ariaLabel;
  if (node.matches("input[type=submit]")) return node.value;
  return (node.labels?.length ? contents(node.labels[0]) : contents(node)) || node.alt || node.title || "";
}

const root = [...document.querySelectorAll("dialog[open]")].reverse().find((dialog) => dialog.matches(":modal")) ?? document;
return [...root.querySelectorAll(selector)].filter((element) => isVisible(element)
  && (name === null || new RegExp(`^(?:${name})$`).test(squeeze(nameOf(element))))
  && (text === null || squeeze(element.innerText).includes(text)));
