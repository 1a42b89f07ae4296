/**
 * Gives the executable an entry point that hides the runtime's environment variables from it.
 *
 * Bun acts on BUN_OPTIONS, BUN_BE_BUN, BUN_INSPECT and others before any code of ours runs, and has
 * no switch against that; a launcher in front would cost a second file and a second exec. So a few
 * instructions come first: they walk the environment on the initial stack, apply the first rule that
 * fits each entry and go on to runtime-settings.ts. The rules follow the code, each as length, new letter,
 * text; a length of 0 ends them. The code stands here assembled, so that building needs no assembler.
 */
import { entryRules } from "../../internal/foundations/base/mod.ts";
import {
  entryOf,
  exportedSymbol,
  importSlot,
  Machine,
  machineCode,
  machineOf,
  setEntry,
  setFinalJump,
} from "./elf.ts";
import { procCheck } from "./proc-check.ts";
import { runtimeSettings } from "./runtime-settings.ts";

/** Its place is taken: only native add-ons call this function, and we load none. */
const UNUSED_FUNCTION = "napi_get_all_property_names";

/** Leaves rsp and rdx as the loader set them. */
const X86_64 = `
  488b0424                  mov rax,[rsp]
  4c8d44c408                lea r8,[rsp+rax*8+0x8]
  4983c008        variable: add r8,0x8
  4d8b08                    mov r9,[r8]
  4d85c9                    test r9,r9
  742d                      je done
  4c8d152b000000            lea r10,[rip+rules]
  410fb60a        rule:     movzx ecx,byte [r10]
  e3e7                      jrcxz variable
  4c89d7                    mov rdi,r10
  4d8d540a02                lea r10,[r10+rcx+0x2]
  31f6                      xor esi,esi
  418a0431        letter:   mov al,byte [r9+rsi]
  3a443702                  cmp al,byte [rdi+rsi+0x2]
  75e6                      jne rule
  ffc6                      inc esi
  e2f2                      loop letter
  8a4701                    mov al,byte [rdi+0x1]
  418801                    mov byte [r9],al
  ebc7                      jmp variable
  e900000000      done:     jmp (after the rules)`;

/** Leaves sp and x0 as the loader set them. */
const AARCH64 = `
  f94003e9            ldr x9, [sp]
  8b296fe9            add x9, sp, x9, lsl #3
  91004129            add x9, x9, #0x10
  f840852a  variable: ldr x10, [x9], #8
  b400020a            cbz x10, done
  1000020b            adr x11, rules
  3840156c  rule:     ldrb w12, [x11], #1
  34ffff8c            cbz w12, variable
  3840156d            ldrb w13, [x11], #1
  aa0b03ee            mov x14, x11
  8b0c016b            add x11, x11, x12
  aa0a03ef            mov x15, x10
  384015d0  letter:   ldrb w16, [x14], #1
  384015f1            ldrb w17, [x15], #1
  6b11021f            cmp w16, w17
  54fffee1            b.ne rule
  eb0b01df            cmp x14, x11
  54ffff61            b.ne letter
  3900014d            strb w13, [x10]
  17fffff0            b variable
  14000000  done:     b (after the rules)`;

const LISTINGS: Record<number, string> = { [Machine.x86_64]: X86_64, [Machine.aarch64]: AARCH64 };

/** Padded to whole words, since instructions follow. */
function ruleTable(): Buffer {
  const rules = entryRules().map(
    ({ begins, letter }) => String.fromCharCode(begins.length) + letter + begins,
  );
  const table = `${rules.join("")}\0`;
  return Buffer.from(table.padEnd(Math.ceil(table.length / 4) * 4, "\0"), "latin1");
}

/** Changes `file` in place; throws where a new runtime does not fit. */
export function replaceEntry(file: Buffer): void {
  const machine = machineOf(file);
  const listing = LISTINGS[machine];
  if (listing === undefined) throw new Error("muster is built for Linux on x86-64 and arm64 only");
  const place = exportedSymbol(file, UNUSED_FUNCTION);
  if (place === null) throw new Error(`the runtime has no ${UNUSED_FUNCTION}: name another`);
  const setenv = importSlot(file, "setenv");
  if (setenv === null) throw new Error("the runtime does not import setenv at a fixed address");
  const [code, rules] = [machineCode(machine, listing), ruleTable()];
  setFinalJump(machine, code, code.length + rules.length);
  const first = Buffer.concat([procCheck(machine), code, rules]);
  const distance = entryOf(file) - place.address - first.length;
  const entry = Buffer.concat([first, runtimeSettings(machine, setenv, distance)]);
  if (entry.length > place.size) throw new Error(`${UNUSED_FUNCTION} is too short: name another`);
  entry.copy(file, place.offset);
  setEntry(file, place.address);
}
