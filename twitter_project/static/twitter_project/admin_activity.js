// Replaces the link to the charts with the charts. After a failure, the link stays.
const placeholder = document.querySelector("#activity");
fetch(placeholder.querySelector("a").href)
  .then((response) => response.text())
  .then((html) => {
    const charts = new DOMParser().parseFromString(html, "text/html").querySelector("#activity");
    if (charts) placeholder.replaceWith(charts);
  })
  .catch(() => {});
