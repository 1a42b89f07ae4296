/**
 * The first instructions of the executable. Without /proc the runtime cannot find its stack and aborts
 * before any code of ours runs; these say what is missing instead, and exit with crm_exit_t's OSFILE.
 */
import { Machine, machineCode } from "./elf.ts";

/** They follow the code, which knows their lengths. */
const PATH = "/proc/self/maps\0";
const TEXT = `${"muster: /proc is not mounted. Run 'mount -t proc proc /proc' and try again.".padEnd(95)}\n`;

const LISTINGS: Record<number, string> = {
  [Machine.x86_64]: `
  488d3d36000000  lea rdi,[rip+PATH]
  31f6            xor esi,esi
  b815000000      mov eax,SYS_access
  0f05            syscall
  83f8fe          cmp eax,-ENOENT
  0f8594000000    jne (after TEXT)
  bf02000000      mov edi,2
  488d3528000000  lea rsi,[rip+TEXT]
  ba60000000      mov edx,96
  b801000000      mov eax,SYS_write
  0f05            syscall
  bf48000000      mov edi,72
  b8e7000000      mov eax,SYS_exit_group
  0f05            syscall`,
  [Machine.aarch64]: `
  aa0003e9  mov x9, x0
  100001e1  adr x1, PATH
  d2800002  mov x2, #0
  d2800608  mov x8, SYS_faccessat
  d4000001  svc #0
  b100081f  cmn x0, ENOENT
  aa0903e0  mov x0, x9
  540004a1  b.ne (after TEXT)
  d2800040  mov x0, #2
  10000161  adr x1, TEXT
  d2800c02  mov x2, #96
  d2800808  mov x8, SYS_write
  d4000001  svc #0
  d2800900  mov x0, #72
  d2800bc8  mov x8, SYS_exit_group
  d4000001  svc #0`,
};

/** With /proc it goes on behind its last byte, and leaves what the loader set. */
export function procCheck(machine: number): Buffer {
  return Buffer.concat([machineCode(machine, LISTINGS[machine]!), Buffer.from(PATH + TEXT)]);
}
