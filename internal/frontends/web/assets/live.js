// Keeps a page up to date: at each event of the cluster it is fetched again, and changed in place.

const REST_MS = 600;
/** The server speaks every 5 s. */
const SILENCE_MS = 12_000;
const RETRY_MS = 3_000;
const FETCH_MS = 30_000;
/** For what changes without an event, such as the ring's timing. */
const REFRESH_MS = 30_000;

const banner = document.querySelector("#stale");
/** The answer to a form cannot be fetched again, so only this part of it follows the cluster. */
const outcome = document.querySelector("#outcome");
const places = new Map();
let eventId = document.body.dataset.event;
let events = null;
let silence = 0;
let busy = false;
let outdated = false;

function showLocalTimes(root) {
  for (const time of root.querySelectorAll("time")) {
    const moment = new Date(time.dateTime);
    const today = moment.toDateString() === new Date().toDateString();
    const style = {
      dateStyle: today ? undefined : "medium",
      timeStyle: "medium",
      hourCycle: "h23",
    };
    time.textContent = moment.toLocaleString(document.documentElement.lang, style);
  }
}

/** Leaves focus, scrolling, typed text and open details as they are. */
function update(old, fresh) {
  if (old.isEqualNode(fresh)) return;
  if (old.nodeName !== fresh.nodeName || !(old instanceof Element)) return old.replaceWith(fresh);
  for (const name of old.getAttributeNames()) {
    if (!fresh.hasAttribute(name) && name !== "open") old.removeAttribute(name);
  }
  for (const { name, value } of fresh.attributes) {
    if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  }
  const [olds, news] = [[...old.childNodes], [...fresh.childNodes]];
  for (const [i, child] of olds.entries()) {
    if (i < news.length) update(child, news[i]);
    else child.remove();
  }
  old.append(...news.slice(olds.length));
}

/** A resource glides from its old node's column to the new one. */
function showMoves() {
  if (matchMedia("(prefers-reduced-motion)").matches) return;
  for (const chip of document.querySelectorAll("[data-moves]")) {
    const cell = chip.closest("td");
    const from = cell.parentNode.cells[places.get(chip.dataset.moves)] ?? cell;
    places.set(chip.dataset.moves, cell.cellIndex);
    if (from === cell) continue;
    const translate = [`${from.offsetLeft - cell.offsetLeft}px`, "0px"];
    chip.animate({ translate }, { duration: 600, easing: "ease-in-out" });
  }
}

async function load() {
  const address = outcome?.dataset.address ?? location.href;
  const response = await fetch(address, { signal: AbortSignal.timeout(FETCH_MS) });
  if ([401, 403, 404].includes(response.status))
    return outcome ? location.assign(address) : location.reload();
  if (!response.ok) throw new Error(response.statusText);
  const fresh = new DOMParser().parseFromString(await response.text(), "text/html");
  showLocalTimes(fresh);
  document.title = fresh.title;
  for (const part of ["header", outcome ? "#outcome" : "main"]) {
    update(document.querySelector(part), fresh.querySelector(part));
  }
  showMoves();
  banner.hidden = true;
  // No event says that the cluster has come to rest.
  if (outcome?.hasAttribute("data-busy") && !document.hidden) outdated = true;
}

async function refresh() {
  outdated = true;
  if (busy) return;
  busy = true;
  while (outdated) {
    outdated = false;
    await load().catch(markStale);
    await new Promise((resolve) => setTimeout(resolve, REST_MS));
  }
  busy = false;
}

function markStale() {
  banner.hidden = false;
  document.title = banner.dataset.title;
  // The other nodes serve their pages on the same port.
  for (const link of banner.querySelectorAll("a")) link.hostname = link.textContent;
}

function expectNewsIn(ms) {
  clearTimeout(silence);
  silence = setTimeout(() => {
    markStale();
    listen();
    refresh();
  }, ms);
}

function hear(event) {
  eventId = event.lastEventId || eventId;
  expectNewsIn(SILENCE_MS);
  if (event.type !== "alive" || !banner.hidden) refresh();
}

function listen() {
  events?.close();
  clearTimeout(silence);
  // A browser has six connections to a site: hidden tabs must not hold them.
  if (document.hidden) return;
  events = new EventSource(`/api/v1/events?after=${eventId}`);
  for (const type of ["state", "change", "alive"]) events.addEventListener(type, hear);
  events.onerror = () => {
    events.close();
    expectNewsIn(RETRY_MS);
  };
  expectNewsIn(SILENCE_MS);
}

showLocalTimes(document);
if (eventId !== undefined) {
  showMoves();
  listen();
  document.addEventListener("visibilitychange", listen);
  setInterval(refresh, REFRESH_MS);
  if (outcome) refresh();
}
