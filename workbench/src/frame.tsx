// An iframe does not report a failed load, so its file is fetched once more to see whether the server has it.
import { useEffect, useState } from "preact/hooks";

import { downloadPage } from "./download";
import { asNoResult, type NoResult } from "./python";
import { address } from "./site";
import { say, explainNoResult } from "./words";

/** Why the file is missing; null if it is there, or cannot be checked. It is fetched again when `tries` changes. */
export function useMissing(file: string, tries: number): NoResult | null {
  const [missing, setMissing] = useState<NoResult | null>(null);
  useEffect(() => {
    setMissing(null);
    if (location.protocol !== "file:") downloadPage(address(file)).catch((error) => setMissing(asNoResult(error)));
  }, [file, tries]);
  return missing;
}

/** The message that replaces a frame whose file is missing. */
export function Missing({ why, onAgain }: { why: NoResult; onAgain: () => void }) {
  return (
    <p class="none missing" role="status">
      {explainNoResult(why)}{" "}
      <button class="link" onClick={onAgain}>
        {say("again")}
      </button>
    </p>
  );
}
