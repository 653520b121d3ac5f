// The web worker that runs Python. It answers one request at a time with `Workbench.call` of ipchain/tools/workbench/calls.py.
import sodium from "libsodium-wrappers";
import { loadPyodide, type PyodideAPI, type PyodideConfig } from "pyodide";
import type { PyProxy } from "pyodide/ffi";
import lock from "pyodide/pyodide-lock.json";
// @ts-expect-error The module has no types. Bundled here, it needs no web server that knows the ending .mjs.
import createPyodideModule from "pyodide/pyodide.asm.mjs";

import { download, NotServed } from "./download";

export interface Request {
  name: string;
  argumentsJson: string;
  files: Map<string, Uint8Array>;
}

export type Message =
  | { is: "loading" }
  | { is: "ready" }
  | { is: "unavailable" | "not-served"; cause: string }
  | { is: "progress"; done: number; total: number; trial?: string }
  | { is: "result"; json: string }
  | { is: "error"; cause: string };

type Call = (name: string, argumentsJson: string, files: Request["files"]) => string;

interface Archive {
  file: string;
  frame: Uint8Array;
}

const ZSTANDARD_MAGIC = "\x28\xb5\x2f\xfd";

const DECOMPRESS_SCRIPT = `
from compression import zstd

lambda frame: zstd.decompress(frame.to_bytes())
`;

const START_SCRIPT = `
import gc

gc.disable()  # imports make no garbage
from ipchain.tools.workbench.calls import Workbench
gc.freeze()
gc.set_threshold(20_000)  # as the command does
gc.enable()

def start(progress):
    workbench = Workbench(progress)
    return lambda name, arguments, files: workbench.call(name, arguments, {n: files[n].to_bytes() for n in files})

start
`;

const post = (message: Message) => postMessage(message);
const lastLine = (error: unknown) => String(error).trim().split("\n").at(-1) ?? "";

const address = (file: string) => new URL(file + new URL(import.meta.url).search, import.meta.url).href;
const reportLoading = () => post({ is: "loading" });

async function start(): Promise<Call> {
  const [pyodide, ...archives] = await Promise.all([
    loadPython(),
    downloadArchive("libraries.bin"),
    downloadArchive("ipchain.bin"),
  ]);
  reportLoading();
  await sodium.ready;
  pyodide.registerJsModule("sodium", sodium);
  const packages = pyodide.runPython("import site; site.getsitepackages()[0]") as string;
  for (const archive of archives) unpack(pyodide, decompress(pyodide, archive), packages);
  reportLoading();
  const started = pyodide.runPython(START_SCRIPT) as (
    progress: (done: number, total: number, trial?: string) => void,
  ) => Call;
  return started((done, total, trial) => post({ is: "progress", done, total, trial }));
}

/**
 * Pyodide would fetch its files without the build in their address, and only log a failure. So they are read here, and
 * it gets them from memory.
 */
async function loadPython(): Promise<PyodideAPI> {
  const [code, library] = await Promise.all([
    download(address("pyodide.asm.wasm"), "\0asm", reportLoading).then((file) => file.arrayBuffer()),
    download(address("python_stdlib.zip"), "PK", reportLoading),
  ]);
  const folder = new URL(".", import.meta.url).href;
  return new Promise((resolve, reject) => {
    const { fetch } = globalThis;
    const downloaded = { [`${folder}pyodide.asm.wasm`]: null, [`${folder}python_stdlib.zip`]: library };
    globalThis.fetch = (resource, options) => {
      const content = downloaded[new Request(resource).url];
      return content === undefined ? fetch(resource, options) : Promise.resolve(new Response(content));
    };
    WebAssembly.instantiateStreaming = (_response, imports) => {
      const instance = WebAssembly.instantiate(code, imports);
      instance.catch(reject);
      return instance;
    };
    loadPyodide({
      indexURL: folder,
      packageBaseUrl: folder,
      lockFileContents: JSON.stringify({ info: lock.info, packages: {} }),
      createPyodideModule: createPyodideModule as PyodideConfig["createPyodideModule"],
    }).then(resolve, reject);
  });
}

async function downloadArchive(file: string): Promise<Archive> {
  const frame = await download(address(file), ZSTANDARD_MAGIC, reportLoading);
  return { file, frame: new Uint8Array(await frame.arrayBuffer()) };
}

/** Python decompresses, since not every browser can read Zstandard. */
function decompress(pyodide: PyodideAPI, { file, frame }: Archive): Uint8Array {
  const decompressFrame = pyodide.runPython(DECOMPRESS_SCRIPT) as (frame: Uint8Array) => PyProxy;
  try {
    const content = decompressFrame(frame);
    const bytes = content.toJs() as Uint8Array;
    content.destroy();
    return bytes;
  } catch {
    throw new NotServed(address(file), `${frame.length} B`);
  }
}

/** The counterpart of `_pack` in build.py. */
function unpack(pyodide: PyodideAPI, bytes: Uint8Array, folder: string): void {
  const system = pyodide.FS as { mkdirTree(path: string): void; writeFile(path: string, bytes: Uint8Array): void };
  let offset = bytes.indexOf("\n".charCodeAt(0)) + 1;
  for (const [name, size] of JSON.parse(new TextDecoder().decode(bytes.subarray(0, offset))) as [string, number][]) {
    const path = `${folder}/${name}`;
    system.mkdirTree(path.slice(0, path.lastIndexOf("/")));
    system.writeFile(path, bytes.subarray(offset, offset + size));
    offset += size;
  }
}

start().then(
  (call) => {
    onmessage = ({ data }: MessageEvent<Request>) => {
      try {
        post({ is: "result", json: call(data.name, data.argumentsJson, data.files) });
      } catch (error) {
        post({ is: "error", cause: lastLine(error) });
      }
    };
    post({ is: "ready" });
  },
  (error) =>
    post(
      error instanceof NotServed
        ? { is: "not-served", cause: error.message }
        : { is: "unavailable", cause: lastLine(error) },
    ),
);
