// Shows the scene that the reader chooses, by click, by key or by playing. `page/picture.py` has worked out every scene.
(() => {
  const picture = document.getElementById("picture");
  const all = (query) => [...picture.querySelectorAll(query)];
  const [items, offices, links, dots, heads] = [".scenes li", ".office", ".link", ".dot", ".playhead"].map(all);
  const [list, now, play] = [".scenes", ".now", ".play"].map((query) => picture.querySelector(query));
  const stills = items.map((item) => JSON.parse(item.dataset.still));
  const names = { play: play.textContent, pause: play.dataset.pause };
  let current = items.findIndex((item) => item.hasAttribute("aria-current"));
  let timer = 0;

  const buttons = items.map((item) => {
    const button = document.createElement("button");
    button.type = "button";
    button.append(...item.childNodes);
    item.append(button);
    return button;
  });

  const tell = (item) => {
    for (const part of [".time", ".what", ".state"]) {
      now.querySelector(part).replaceChildren(...item.querySelector(part).cloneNode(true).childNodes);
    }
  };
  const show = (wanted) => {
    current = Math.max(0, Math.min(wanted, items.length - 1));
    const [looks, lines, x] = stills[current];
    offices.forEach((office, place) => {
      const [classes, sign, word] = looks[place];
      office.setAttribute("class", `office ${classes}`);
      office.querySelector(".sign").textContent = sign;
      office.querySelector(".word").textContent = word;
    });
    links.forEach((link, place) => link.setAttribute("class", `link ${lines[place]}`));
    for (const head of heads) head.setAttribute("x", `${x}%`);
    items.forEach((item, place) => {
      for (const one of [item, buttons[place]]) place === current ? one.setAttribute("aria-current", "step") : one.removeAttribute("aria-current");
      buttons[place].tabIndex = place === current ? 0 : -1;
      dots[place].classList.toggle("current", place === current);
    });
    tell(items[current]);
    // Only the list scrolls, never the page.
    const { offsetTop, offsetHeight } = items[current];
    if (offsetTop < list.scrollTop || offsetTop + offsetHeight > list.scrollTop + list.clientHeight) {
      list.scrollTop = offsetTop - (list.clientHeight - offsetHeight) / 2;
    }
  };
  const stop = () => { clearInterval(timer); timer = 0; play.textContent = names.play; };
  const choose = (wanted) => { stop(); show(wanted); };

  let isFresh = true;
  play.addEventListener("click", () => {
    if (timer) return stop();
    show(isFresh || current === items.length - 1 ? 0 : current + 1);
    play.textContent = names.pause;
    timer = setInterval(() => { show(current + 1); if (current === items.length - 1) stop(); }, 2200);
  });
  for (const kind of ["click", "keyup"]) picture.addEventListener(kind, (event) => { if (kind === "click" || event.key.startsWith("Arrow")) isFresh = false; });
  buttons.forEach((button, place) => button.addEventListener("click", () => choose(place)));
  for (const button of all("[data-move]")) button.addEventListener("click", () => choose(current + Number(button.dataset.move)));
  for (const track of all(".track")) {
    const point = (event) => {
      const { left, width } = track.getBoundingClientRect();
      const distances = stills.map(([, , x]) => Math.abs(left + (width * x) / 100 - event.clientX));
      choose(distances.indexOf(Math.min(...distances)));
    };
    track.addEventListener("click", point);
    track.addEventListener("mousemove", (event) => { if (event.buttons === 1) point(event); });
  }
  picture.addEventListener("keydown", (event) => {
    const wanted = { ArrowLeft: current - 1, ArrowUp: current - 1, ArrowRight: current + 1, ArrowDown: current + 1, Home: 0, End: items.length }[event.key];
    if (wanted === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    choose(wanted);
    if (list.contains(event.target)) buttons[current].focus({ preventScroll: true });
  });

  picture.classList.add("responds");
  picture.querySelector(".player").hidden = false;
  list.removeAttribute("tabindex");
  // The caption gets the height of the longest, so that the buttons below it stay in place.
  const tallest = Math.max(...items.map((item) => { tell(item); return now.offsetHeight; }));
  now.style.setProperty("--tallest", `${tallest}px`);
  show(current);
  now.setAttribute("aria-atomic", "true");
  now.setAttribute("aria-live", "polite");
})();
