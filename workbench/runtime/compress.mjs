// node compress.mjs FILE: replace the file by its Zstandard frame. Pyodide has the library; Python 3.11 and Node 20 do not.
import { readFileSync, writeFileSync } from "node:fs";

import { loadPyodide } from "pyodide";

const file = process.argv[2];
const pyodide = await loadPyodide();
const compress = pyodide.runPython(`
from compression import zstd

OPTIONS = {zstd.CompressionParameter.compression_level: 22, zstd.CompressionParameter.checksum_flag: 1}
lambda content: zstd.compress(content.to_bytes(), options=OPTIONS)
`);
writeFileSync(file, compress(new Uint8Array(readFileSync(file))).toJs());
