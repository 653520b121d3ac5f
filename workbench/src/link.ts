// A link holds a whole story: `#name/1/` and the deflated text in base64. Browsers send no fragment to a server.
import { MAX_TEXT_BYTES } from "./limits";

export class TooLarge extends Error {}

export const fromBase64 = (text: string) =>
  Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));

export const fragmentOf = (name: string) => `#${encodeURIComponent(name)}`;

/** The start of a link, without the text. */
export const linkPrefixOf = (name: string) => `${fragmentOf(name)}/1/`;

export const CERTIFICATE_FRAGMENT = "#/certificate";
export const HARMONISATION_FRAGMENT = "#/harmonisation";
export const START_FRAGMENT = "#/start";

export async function buildLink(name: string, text: string): Promise<string> {
  const deflated = new Blob([text]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  const bytes = new Uint8Array(await new Response(deflated).arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  const packed = base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  return new URL(linkPrefixOf(name) + packed, location.href).href;
}

/** The text in a link. Throws TooLarge as soon as it has unpacked too much, and another error for a damaged link. */
export async function unpackLink(packed: string): Promise<string> {
  if (packed.length > 2 * MAX_TEXT_BYTES) throw new TooLarge();
  const bytes = fromBase64(packed);
  // Feed small chunks: a browser inflates each chunk at once, and one byte can expand to a thousand.
  let offset = 0;
  const chunks = new ReadableStream<BufferSource>({
    pull(controller) {
      if (offset < bytes.length) controller.enqueue(bytes.subarray(offset, (offset += 1024)));
      else controller.close();
    },
  });
  let size = 0;
  const counted = new TransformStream<Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>>({
    transform(chunk, controller) {
      size += chunk.length;
      if (size > MAX_TEXT_BYTES) controller.terminate();
      else controller.enqueue(chunk);
    },
  });
  const inflated = chunks.pipeThrough(new DecompressionStream("deflate-raw")).pipeThrough(counted);
  const content = await new Response(inflated).arrayBuffer();
  if (size > MAX_TEXT_BYTES) throw new TooLarge();
  return new TextDecoder("utf-8", { fatal: true }).decode(content);
}
