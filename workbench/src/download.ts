// Reads a file of the workbench's folder, for the page and for the worker.

/** The web server did not send this file, or sent something else in its place. */
export class NotServed extends Error {
  constructor(address: string, detail: string) {
    super(`${new URL(address).pathname.replace(/.*\//, "")} (${detail})`);
  }
}

/** Download a file that must start with `beginning`, since a proxy may send its own page. Content-Type is ignored. */
export async function download(address: string, beginning = "", onChunk = () => {}): Promise<Blob> {
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  try {
    const { ok, status, body, headers } = await fetch(address);
    if (!ok || !body) throw new NotServed(address, `HTTP ${status}`);
    const reader = body.getReader();
    for (let read = await reader.read(); !read.done; read = await reader.read()) {
      chunks.push(read.value);
      onChunk();
    }
    const content = new Blob(chunks);
    const start = String.fromCharCode(...new Uint8Array(await content.slice(0, beginning.length).arrayBuffer()));
    if (start !== beginning) throw new NotServed(address, headers.get("Content-Type") ?? `HTTP ${status}`);
    return content;
  } catch (error) {
    throw error instanceof NotServed ? error : new NotServed(address, String(error));
  }
}

/** Download a text file, which must match `expected`. */
export async function downloadText(address: string, expected: RegExp): Promise<string> {
  const text = await (await download(address)).text();
  if (!expected.test(text)) throw new NotServed(address, `${text.length} B`);
  return text;
}

/** Download a report or a frame, and check that it is ipchain's and complete. */
export const downloadPage = (address: string) =>
  downloadText(address, /(<title>ipchain<|<meta name="generator" content="ipchain ).*<\/html>/s);
