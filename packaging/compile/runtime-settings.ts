/**
 * Instructions that give the runtime its {@link RUNTIME_SETTINGS} before it starts. It takes them only
 * from the environment, so they call the C library's setenv for each, and then jump to the runtime.
 */
import { RUNTIME_SETTINGS } from "../../internal/foundations/base/mod.ts";
import { Machine, machineCode, setFinalJump } from "./elf.ts";

/** Each setting follows the code as a name and a value, padded with zeros. An empty name ends them. */
const NAME_BYTES = 48;
const VALUE_BYTES = 16;

/** Both keep what the loader set. `slot` holds the address of the loader's pointer to setenv. */
const LISTINGS: Record<number, string> = {
  [Machine.x86_64]: `
  4989d4                mov r12,rdx
  488d1d2e000000        lea rbx,[rip+settings]
  4889df          next: mov rdi,rbx
  488d7330              lea rsi,[rbx+NAME_BYTES]
  ba01000000            mov edx,1
  488b0513000000        mov rax,[rip+slot]
  ff10                  call [rax]
  4883c340              add rbx,NAME_BYTES+VALUE_BYTES
  803b00                cmp byte [rbx],0
  75e2                  jne next
  4c89e2                mov rdx,r12
  e900000000            jmp (the runtime)`,
  [Machine.aarch64]: `
  aa0003f3        mov x19, x0
  100001b4        adr x20, settings
  aa1403e0  next: mov x0, x20
  9100c281        add x1, x20, NAME_BYTES
  52800022        mov w2, #1
  580000f0        ldr x16, slot
  f9400211        ldr x17, [x16]
  d63f0220        blr x17
  38440e89        ldrb w9, [x20, NAME_BYTES+VALUE_BYTES]!
  35ffff29        cbnz w9, next
  aa1303e0        mov x0, x19
  14000000        b (the runtime)`,
};

/** Code and data. The runtime's entry is `distance` bytes from their beginning. */
export function runtimeSettings(machine: number, setenvSlot: number, distance: number): Buffer {
  const code = setFinalJump(machine, machineCode(machine, LISTINGS[machine]!), distance);
  const slot = Buffer.alloc(8);
  slot.writeBigUInt64LE(BigInt(setenvSlot));
  const settings = Object.entries(RUNTIME_SETTINGS).map(
    ([name, value]) => name.padEnd(NAME_BYTES, "\0") + value.padEnd(VALUE_BYTES, "\0"),
  );
  return Buffer.concat([code, slot, Buffer.from(`${settings.join("")}\0`, "latin1")]);
}
