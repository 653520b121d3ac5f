// Fetches the page again every two seconds while it is visible, and replaces the parts that have changed.
(async () => {
  const address = new URL(location.pathname, location.origin);
  address.searchParams.set("lang", document.forms[0].lang.value);
  for (;;) {
    await new Promise((done) => setTimeout(done, 2000));
    if (document.hidden) continue;
    let fresh = null;
    try {
      const answer = await fetch(address, { signal: AbortSignal.timeout(10000) });
      fresh = new DOMParser().parseFromString(await answer.text(), "text/html");
    } catch {
      // The notice below says it.
    }
    const isLost = !fresh?.getElementById("top");
    document.getElementById("lost").hidden = !isLost;
    for (const part of isLost ? [] : document.querySelectorAll("[data-live]")) {
      const next = fresh.getElementById(part.id);
      if (!part.isEqualNode(next)) part.replaceWith(next ?? ""); // a gateway of another version may lack the part
    }
  }
})();
