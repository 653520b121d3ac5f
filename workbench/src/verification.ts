// The certificate and keys being verified, and the result. Python verifies them with the code of `ipchain verify`.
import { CERTIFICATE_FRAGMENT } from "./link";
import { asNoResult, type NoResult, python } from "./python";
import { update } from "./screen";
import type { Verification } from "./site";

export const ROLES = ["certificate", "keys"] as const;
export type Role = (typeof ROLES)[number];

interface GivenFile {
  name: string;
  bytes: Uint8Array;
  /** Which example it belongs to, if it is not the user's own. */
  example?: string;
}

export const check = { given: new Map<Role, GivenFile>(), result: null as Verification | NoResult | null };
let latestCall: unknown;

/** Accept one of the user's two files. An example's file is dropped: a verdict with its keys would mean nothing. */
export function provideFile(role: Role, name: string, bytes: Uint8Array): Promise<void> {
  return verify(new Map([...check.given].filter(([, file]) => !file.example)).set(role, { name, bytes }));
}

/** Verify the files once both are there. The verdict on the earlier files is cleared at once. */
export async function verify(given: Map<Role, GivenFile>): Promise<void> {
  check.given = given;
  check.result = latestCall = null;
  if (location.hash !== CERTIFICATE_FRAGMENT) history.pushState(null, "", CERTIFICATE_FRAGMENT);
  update({ story: null, page: "certificate", note: "" });
  if (given.size < ROLES.length) return;
  const files = new Map([...given].map(([role, file]) => [role, file.bytes]));
  const call = python.call<Verification>("verify", {}, files);
  latestCall = call;
  const result = await call.catch(asNoResult);
  if (call === latestCall) check.result = result;
  update();
}
