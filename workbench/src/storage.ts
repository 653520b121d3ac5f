// Changed stories stay in this browser, so that a closed tab loses none. Without storage they last as long as the page.

/** Several workbenches can share a host. */
const PREFIX = `ipchain:${location.pathname.replace(/[^/]*$/, "")}:`;

function tryStorage<T>(use: (storage: Storage) => T, { ofTab = false } = {}): T | null {
  try {
    return use(ofTab ? sessionStorage : localStorage);
  } catch {
    return null; // forbidden or full
  }
}

export const loadStored = (key: string, { ofTab = false } = {}) =>
  tryStorage((storage) => storage.getItem(PREFIX + key), { ofTab });

/** Store a text, or remove it for null. False if that failed. With `ofTab`, it lasts only as long as this tab. */
export function store(key: string, text: string | null, { ofTab = false } = {}): boolean {
  const write = (storage: Storage) =>
    text === null ? storage.removeItem(PREFIX + key) : storage.setItem(PREFIX + key, text);
  tryStorage(write, { ofTab });
  return loadStored(key, { ofTab }) === text;
}

/** The id of the story that this tab showed last. Empty if that is not stored, or it has shown another page since. */
export const loadShownId = () => loadStored("shown", { ofTab: true });
export const storeShownId = (id: string) => store("shown", id, { ofTab: true });

/** List the stored keys that start with `beginning`, without it. */
export function listStoredKeys(beginning: string): string[] {
  const keys = tryStorage((storage) => Object.keys(storage)) ?? [];
  const fullPrefix = PREFIX + beginning;
  return keys.flatMap((key) => (key.startsWith(fullPrefix) ? [key.slice(fullPrefix.length)] : [])).sort();
}
