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

export const loadStored = (key: string) => tryStorage((storage) => storage.getItem(PREFIX + key));

/** Store a text, or remove it for null. False if that failed. */
export function store(key: string, text: string | null): boolean {
  tryStorage((storage) => (text === null ? storage.removeItem(PREFIX + key) : storage.setItem(PREFIX + key, text)));
  return loadStored(key) === text;
}

/** The id of the story that this tab showed last. Empty if it has shown another page since. */
export const loadShownId = () => tryStorage((storage) => storage.getItem(`${PREFIX}shown`), { ofTab: true });

export function storeShownId(id: string): void {
  tryStorage((storage) => storage.setItem(`${PREFIX}shown`, id), { ofTab: true });
}

/** List the stored keys that start with `beginning`, without it. */
export function listStoredKeys(beginning: string): string[] {
  const keys = tryStorage((storage) => Object.keys(storage)) ?? [];
  const fullPrefix = PREFIX + beginning;
  return keys.flatMap((key) => (key.startsWith(fullPrefix) ? [key.slice(fullPrefix.length)] : [])).sort();
}
