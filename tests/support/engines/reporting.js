// The test proxy runs this script first on each page. It sends the page's errors to the proxy.
(() => {
  // A browser rejects a page's open requests when it leaves the page. That is no fault of the page.
  let isLeaving = false;
  addEventListener("beforeunload", () => (isLeaving = true));
  addEventListener("pagehide", () => (isLeaving = true));
  addEventListener("pageshow", () => (isLeaving = false));

  function report(problem) {
    if (isLeaving) return;
    const request = new XMLHttpRequest();
    request.open("POST", "/test-proxy/problem", false); // synchronous, so that a test cannot end before it
    request.send(`${location.pathname}: ${problem}`);
  }

  addEventListener("error", (event) => {
    if (event instanceof ErrorEvent) report(`${event.message} (${event.filename}:${event.lineno})`);
    else if (event.target.matches?.("script, link[rel=stylesheet]")) report(`cannot load ${event.target.outerHTML}`);
  }, true);
  addEventListener("unhandledrejection", ({ reason }) => report(`${reason} ${reason?.stack ?? ""}`));
  addEventListener("securitypolicyviolation", (event) => report(`${event.violatedDirective} blocks ${event.blockedURI}`));

  const logError = console.error;
  console.error = (...values) => {
    logError(...values);
    report(values.join(" "));
  };
})();
