// Comfort only: everything is on the page without this. Opens and closes folds, filters the checks, copies the command.
// Nothing is loaded, stored or sent.
"use strict";
(() => {
  const all = (query, within = document) => [...within.querySelectorAll(query)];
  for (const tools of all(".tools, [data-copy]")) tools.hidden = false;

  for (const button of all("[data-fold]")) {
    const opens = button.dataset.fold === "open";
    const folds = all(opens ? ".fold, details:not(.on-screen)" : ".fold");
    button.addEventListener("click", () => { for (const fold of folds) fold.open = opens; });
  }
  const reveal = () => {
    const target = location.hash && document.getElementById(decodeURIComponent(location.hash.slice(1)));
    for (let at = target; at; at = at.parentElement) if (at.tagName === "DETAILS") at.open = true;
    const fold = target && target.querySelector(":scope > details.fold");
    if (fold) fold.open = true;
  };
  addEventListener("hashchange", reveal);
  addEventListener("click", (event) => { if (event.target.closest("a")?.hash === location.hash) reveal(); });
  reveal();
  let closed = [];
  addEventListener("beforeprint", () => { closed = all("details:not(.on-screen, [open])"); for (const one of closed) one.open = true; });
  addEventListener("afterprint", () => { for (const one of closed) one.open = false; });

  const filters = all("[data-filter]");
  for (const button of filters) {
    button.addEventListener("click", () => {
      for (const other of filters) other.setAttribute("aria-pressed", String(other === button));
      const wanted = button.dataset.filter;
      for (const row of all("tr[data-tone]")) row.hidden = wanted === "attention" && row.dataset.tone === "holds";
    });
  }

  for (const button of all("[data-copy]")) {
    const said = button.textContent;
    button.addEventListener("click", () => {
      const text = button.parentElement.querySelector("code");
      const range = document.createRange();
      range.selectNodeContents(text);
      const selection = getSelection();
      selection.removeAllRanges();
      selection.addRange(range);
      if (document.execCommand("copy")) {
        button.textContent = button.dataset.copied;
        setTimeout(() => { button.textContent = said; }, 2000);
      }
    });
  }
})();
