// The button "Preview link". Only a press sends the links, because one may be for one use or for a message.
const WAIT = 1000;
const ATTEMPTS = 40;
const LINKS = /\S+\.\S{2,}/g;

export function startLinkChoice(form) {
  const text = form.elements.content;
  const button = form.querySelector(".link-choice button");
  const result = form.querySelector(".link-choice [role=status]");
  const readLinks = () => text.value.match(LINKS)?.join(" ") ?? "";
  let asked; // the press whose result is awaited or shown

  function forget() {
    asked = undefined;
    result.replaceChildren();
  }

  async function ask() {
    const press = (asked = { content: readLinks() });
    result.textContent = "Fetching the page…";
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const request = { method: "POST", headers: { "HX-Request": "true" }, body: new URLSearchParams(press) };
      const response = await fetch("/compose/preview", request).catch(() => {});
      const html = await response?.text();
      if (asked !== press) return;
      if (response?.status === 200) return (result.innerHTML = html);
      if (response?.status === 204) return (result.textContent = "This text gets no preview.");
      if (response?.status !== 202) return (result.textContent = `${decodeURIComponent(response?.headers.get("X-Reason") || "That did not work. Try again")}.`);
      await new Promise((resolve) => setTimeout(resolve, WAIT));
      if (asked !== press || !result.offsetParent) return asked === press && forget(); // changed, declined or closed
    }
    result.textContent = "The preview is not ready yet. Try again.";
  }

  button.hidden = false;
  button.addEventListener("click", ask);
  form.addEventListener("input", () => asked && asked.content !== readLinks() && forget());
  form.addEventListener("reset", forget);
}
