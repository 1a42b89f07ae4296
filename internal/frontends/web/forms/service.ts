/** The form for a whole service. Its fields are the words of `muster example service`. */
import type { Field, Form } from "./form.ts";

const SERVICE: Field[] = [
  {
    name: "unit",
    label: "systemd unit",
    help: "A service, a container's unit or a timer, installed and disabled on every node. Separate several with commas; they start in this order.",
    required: true,
  },
  {
    name: "address",
    label: "Floating addresses",
    help: "Separate several with commas. A timer needs none.",
    placeholder: "192.0.2.10",
  },
  {
    name: "check",
    label: "Health check",
    help: "Without one, a service that hangs goes unnoticed. For several units, give a list in their order.",
    placeholder: "http://localhost/",
  },
];

const DATA: Field[] = [
  {
    name: "data",
    label: "Where do its data live?",
    choices: [
      { value: "" },
      { value: "none", label: "It has no data" },
      { value: "nfs", label: "On an NFS server" },
      { value: "disk", label: "On a shared disk" },
      { value: "drbd", label: "On a mirror by DRBD" },
    ],
    required: true,
  },
  {
    name: "directory",
    label: "Folder of the data",
    help: "Separate several with commas.",
    placeholder: "/var/lib/shop",
  },
  {
    name: "device",
    label: "What is mounted there",
    help: "SERVER:/FOLDER for NFS, or a disk's path in /dev/disk/by-id.",
  },
];

const MORE: Field[] = [
  {
    name: "address-first",
    label: "Start the address first",
    help: "For a service that binds its floating address. By default, it does if the check names that address.",
    choices: [{ value: "" }, { value: "yes" }, { value: "no" }],
  },
  { name: "fstype", label: { name: "fstype" }, placeholder: "ext4" },
  { name: "drbd", label: "DRBD resource", placeholder: "r0" },
  { name: "nodes", label: "Only on these nodes", help: "Separate several with commas." },
];

export function newService(): Form {
  return {
    title: ["Add a service"],
    sections: [
      { legend: "Service", fields: SERVICE },
      { legend: "Data", fields: DATA },
      { legend: "More parameters", fields: MORE, folded: true },
    ],
    example: (input) =>
      new Map(
        [...SERVICE, ...DATA, ...MORE]
          .map(({ name }) => [name, input.get(name).trim()] as const)
          .filter(([, value]) => value !== ""),
      ),
  };
}
