// The limits on a link, a dropped file and a run. docs/guides/workbench.md states them.

export const MAX_TEXT_BYTES = 500_000;
export const MAX_FILE_BYTES = 20_000_000;

/** Python ends a run after this time. */
export const RUN_TIMEOUT_S = 30;

/** The page terminates Python if it is silent for this long: loading and checking cannot be interrupted from within. */
export const SILENCE_TIMEOUT_S = 45;

/** The same while Python starts: each piece of a file and each stage of the start is a sign of life. */
export const START_TIMEOUT_S = 90;

/** An edited comparison is run with this many seeds, until the user asks for all. */
export const COMPARED_SEEDS = 1;
export const ALL_SEEDS = 0;

export const formatSize = (bytes: number) => (bytes < 1e6 ? `${bytes / 1e3} kB` : `${bytes / 1e6} MB`);
