import { dlopen, FFIType, JSCallback, type Pointer, ptr, toArrayBuffer } from "bun:ffi";
import { installed } from "../os/libraries.ts";
import { withoutWriting } from "./read-only.ts";

const PAM_SUCCESS = 0;
const PAM_BUF_ERR = 5;
const PAM_PERM_DENIED = 6;
const PAM_AUTH_ERR = 7;
const PAM_NEW_AUTHTOK_REQD = 12;
const PAM_ACCT_EXPIRED = 13;
const PAM_CONV_ERR = 19;
const PAM_PROMPT_ECHO_OFF = 1;
const PAM_PROMPT_ECHO_ON = 2;
const PAM_SILENT = 0x8000;
/** Overrides `nullok`, by which any password opens an account that has none, and each is hashed twice. */
const PAM_DISALLOW_NULL_AUTHTOK = 1;

/**
 * Checks a password by PAM. Blocks for seconds on a wrong one (PAM means to), so it is called in a
 * short-lived process of its own. Throws when libpam is not there. Without a password it checks only the
 * account, and a password that is due for a change does not count against that.
 */
export function checkPassword(service: string, user: string, password: string | null): boolean {
  const { i32, ptr: pointer, u64 } = FFIType;
  const pam = dlopen(installed("libpam.so.0"), {
    pam_start: { args: [pointer, pointer, pointer, pointer], returns: i32 },
    pam_authenticate: { args: [pointer, i32], returns: i32 },
    pam_acct_mgmt: { args: [pointer, i32], returns: i32 },
    pam_end: { args: [pointer, i32], returns: i32 },
  });
  const libc = dlopen("libc.so.6", {
    calloc: { args: [u64, u64], returns: pointer },
    strdup: { args: [pointer], returns: pointer },
  });
  const secret = Buffer.from(`${password ?? ""}\0`);

  // int conversation(int count, const struct pam_message **, struct pam_response **, void *)
  const conversation = new JSCallback(
    (count: number, messages: Pointer, responses: Pointer) => {
      if (count < 1 || count > 32) return PAM_CONV_ERR;
      // struct pam_response { char *text; int code; }, freed by PAM: so it must be malloc's.
      const answers = libc.symbols.calloc(count, 16);
      if (answers === null) return PAM_BUF_ERR;
      const list = new BigUint64Array(toArrayBuffer(messages, 0, count * 8));
      const out = new BigUint64Array(toArrayBuffer(answers, 0, count * 16));
      for (let i = 0; i < count; i++) {
        const style = new Int32Array(toArrayBuffer(Number(list[i]!) as Pointer, 0, 4))[0];
        if (style !== PAM_PROMPT_ECHO_OFF && style !== PAM_PROMPT_ECHO_ON) continue;
        out[i * 2] = BigInt(libc.symbols.strdup(ptr(secret)) ?? 0);
      }
      new BigUint64Array(toArrayBuffer(responses, 0, 8))[0] = BigInt(answers);
      return PAM_SUCCESS;
    },
    { args: [i32, pointer, pointer, pointer], returns: i32 },
  );
  const handlers = new BigUint64Array([BigInt(conversation.ptr ?? 0), 0n]);
  const handle = new BigUint64Array(1);
  const text = (value: string) => Buffer.from(`${value}\0`);
  const [serviceText, userText] = [text(service), text(user)];
  let code = pam.symbols.pam_start(ptr(serviceText), ptr(userText), ptr(handlers), ptr(handle));
  if (code !== PAM_SUCCESS) return false;
  const session = Number(handle[0]) as Pointer;
  const account = (): number => pam.symbols.pam_acct_mgmt(session, PAM_SILENT);
  if (password === null) code = withoutLogin(account);
  else
    code =
      pam.symbols.pam_authenticate(session, PAM_SILENT | PAM_DISALLOW_NULL_AUTHTOK) || account();
  pam.symbols.pam_end(session, code);
  secret.fill(0);
  conversation.close();
  return code === PAM_SUCCESS || (password === null && code === PAM_NEW_AUTHTOK_REQD);
}

/** pam_faillock takes the account phase for a login, and erases the failures if it can write its file. */
function withoutLogin(account: () => number): number {
  const code = withoutWriting(account);
  const verdicts = [
    PAM_SUCCESS,
    PAM_PERM_DENIED,
    PAM_AUTH_ERR,
    PAM_NEW_AUTHTOK_REQD,
    PAM_ACCT_EXPIRED,
  ];
  // A module that cannot work without writing must not shut everybody out.
  return verdicts.includes(code) ? code : account();
}
