// Shows the scene that the reader chooses, by pointer, by key or by playing. `page/picture.py` has worked out every scene.
// `tell` gets the id of the scene's step or fault. The result can `go` to such an id, `fit` its words, and `stop`.
function animated(picture, tell) {
  const all = (query) => [...picture.querySelectorAll(query)];
  const [captions, offices, links] = [".scenes p", ".office", ".link"].map(all);
  const [slider, play, knob] = [".axis .track", ".play", ".knob"].map((query) => picture.querySelector(query));
  const [, looks, stills] = JSON.parse(picture.dataset.scenes);
  const names = { play: play.textContent, pause: play.dataset.pause };
  let current = captions.findIndex((one) => one.classList.contains("now"));
  let [timer, isFresh] = [0, true];

  const show = (wanted) => {
    current = Math.max(0, Math.min(wanted, stills.length - 1));
    const [x, row, shown] = stills[current];
    offices.forEach((office, place) => {
      const [style, ...texts] = looks[shown[place]];
      office.setAttribute("class", `office is-${style}`);
      office.querySelectorAll(".sign, .word").forEach((text, at) => { text.textContent = texts[at]; });
    });
    const line = (place) => looks[shown[offices.length + Number(place)]];
    links.forEach((link, place) => link.setAttribute("class", `link ${line(place)}`));
    for (const cross of all(".cross")) cross.setAttribute("class", `cross ${line(cross.dataset.line)}`);
    for (const head of all(".playhead")) head.setAttribute("x", `${x}%`);
    knob.setAttribute("cx", `${x}%`);
    captions.forEach((caption, place) => caption.classList.toggle("now", place === current));
    slider.setAttribute("aria-valuenow", current + 1);
    slider.setAttribute("aria-valuetext", captions[current].textContent);
    tell(row);
  };
  const stop = () => { clearInterval(timer); timer = 0; play.textContent = names.play; };
  const choose = (wanted) => { stop(); isFresh = false; show(wanted); };
  const fit = () => {
    for (const bar of all(".bar")) {
      const [text, room] = [bar.querySelector("text"), bar.width.baseVal.value - 8];
      const words = [bar.querySelector("title").textContent, ...JSON.parse(bar.dataset.short ?? "[]"), ""];
      if (room > -8) words.some((word) => { text.textContent = word; return text.getComputedTextLength() <= room; });
    }
  };

  play.addEventListener("click", () => {
    if (timer) return stop();
    choose(isFresh || current === stills.length - 1 ? 0 : current + 1);
    if (current === stills.length - 1) return;
    play.textContent = names.pause;
    timer = setInterval(() => { show(current + 1); if (current === stills.length - 1) stop(); }, 2200);
  });
  const point = (event) => {
    if (event.buttons !== 1 || !event.target.closest(".track")) return;
    const { left, width } = slider.getBoundingClientRect();
    const distances = stills.map(([x]) => Math.abs(left + (width * x) / 100 - event.clientX));
    choose(distances.lastIndexOf(Math.min(...distances)));
  };
  for (const kind of ["pointerdown", "pointermove"]) picture.addEventListener(kind, point);
  picture.addEventListener("keydown", (event) => {
    const wanted = { ArrowLeft: current - 1, ArrowDown: current - 1, ArrowRight: current + 1, ArrowUp: current + 1, Home: 0, End: stills.length }[event.key];
    if (wanted === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    choose(wanted);
  });

  const roles = { role: "slider", tabindex: 0, "aria-label": slider.dataset.label, "aria-valuemin": 1, "aria-valuemax": stills.length };
  for (const [name, value] of Object.entries(roles)) slider.setAttribute(name, value);
  slider.removeAttribute("aria-hidden");
  picture.classList.add("responds");
  play.hidden = false;
  show(current);
  fit();
  const placeOf = (id) => stills.findIndex(([, row]) => id && row === id);
  return { fit, stop, has: (id) => placeOf(id) >= 0, go: (id) => placeOf(id) >= 0 && choose(placeOf(id)) };
}
