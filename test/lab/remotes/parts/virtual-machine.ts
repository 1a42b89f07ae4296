/** libvirt on the lab's machines, and an emulated Debian with Pacemaker's daemon whose disk they share. */
import { join } from "node:path";
import { ensure } from "../../harness/checks.ts";
import { lab, must, on, type Ran } from "../../harness/machines.ts";
import { MEMBER_PACKAGES } from "./cluster.ts";
import { SHARED } from "./stock-tools.ts";

export const HOST_PACKAGES = `${MEMBER_PACKAGES} libvirt-daemon-system libvirt-clients qemu-system-x86 libxml2-utils`;
const GUEST_PACKAGES =
  "pacemaker-remote pacemaker-cli-utils pacemaker-resource-agents iproute2 dbus udev linux-image-cloud-amd64 sbd";
export const GUEST_ADDRESS = "10.77.0.50";
export const DOMAIN_FILE = "/lab/vm.xml";
/** Its process, for a shell on its host. */
export const QEMU = "$(cat /run/libvirt/qemu/vm.pid)";
/** An emulated machine boots slowly. */
export const LIMIT_S = 600;
const SHELL_PORT = 23;

/** The machines have no cgroup controllers for libvirt, and must not be locked out of their own disk. */
const HOST = `set -e
printf '%s\\n' 'user="root"' 'group="root"' 'security_driver="none"' 'cgroup_controllers=[]' 'namespaces=[]' 'remember_owner=0' >>/etc/libvirt/qemu.conf
printf 'auth_tcp="none"\\nhost_uuid_source="machine-id"\\n' >>/etc/libvirt/libvirtd.conf
systemctl stop libvirtd
systemctl enable --now libvirtd-tcp.socket
cat >>/etc/lab-net <<'X'
address=$(ip -o -4 addr show eth0 | awk '{print $4; exit}')
ip link add br0 address $(cat /sys/class/net/eth0/address) type bridge
ip addr flush eth0; ip link set eth0 master br0; ip addr add $address dev br0; ip link set br0 up
X
tail -3 /etc/lab-net | sh -e
`;

/** Run in a copy of the guest's root. */
const GUEST = `
printf '#!/bin/sh\\nuntil ip addr add ${GUEST_ADDRESS}/24 dev eth0; do sleep 1; done; ip link set eth0 up\\n' >etc/lab-net
chmod 755 etc/lab-net
echo guest >etc/hostname
cd etc/systemd/system
printf '[Socket]\\nListenStream=${SHELL_PORT}\\nAccept=yes\\n[Install]\\nWantedBy=sockets.target\\n' >shell.socket
printf '[Service]\\nExecStart=-/bin/sh\\nStandardInput=socket\\n' >shell@.service
cd ../../..
chroot . systemctl -q disable sbd sbd_remote
chroot . systemctl -q enable shell.socket pacemaker_remote
chroot . install -D -m 640 -g haclient /authkey /etc/pacemaker/authkey
chroot . chgrp haclient /etc/pacemaker
`;

const DOMAIN = `<domain type="qemu">
<name>vm</name>
<uuid>6d757374-6572-4000-8000-000000000001</uuid>
<memory unit="MiB">512</memory><features><acpi/></features>
<os><type arch="x86_64">hvm</type><kernel>/lab/vmlinuz</kernel><initrd>/lab/initrd.img</initrd>
<cmdline>root=/dev/vda rw net.ifnames=0 console=ttyS0 quiet</cmdline></os>
<devices><disk type="file"><driver type="raw" cache="none"/><source file="/lab/vm.disk"/><target dev="vda" bus="virtio"/></disk>
<interface type="bridge"><mac address="02:77:00:00:00:50"/><source bridge="br0"/><model type="virtio"/><driver name="qemu"/></interface>
<rng model="virtio"><backend model="random">/dev/urandom</backend></rng>
<serial type="file"><source path="/var/log/vm-console.log"/></serial></devices></domain>`;

/** `more` is run in the guest's root too. */
export async function installMachine(nodes: string[], more = ""): Promise<void> {
  for (const node of nodes) must(node, HOST);
  const root = lab("rootfs", "guest", ...GUEST_PACKAGES.split(" "))
    .out.trim()
    .split("\n")
    .at(-1);
  must("node1", "cp /etc/pacemaker/authkey /lab/authkey");
  const script = `set -e; cp -a ${root} guest; mv authkey guest; cd guest; ${GUEST}${more}
    cp boot/vmlinuz-* ../vmlinuz; cp boot/initrd.img-* ../initrd.img
    cd ..; mke2fs -q -t ext4 -d guest vm.disk 2G; rm -r guest`;
  const made = Bun.spawnSync(["sh", "-c", script], { cwd: SHARED });
  ensure(made.success, String(made.stderr));
  await Bun.write(join(SHARED, "vm.xml"), DOMAIN);
}

export function inGuest(line: string): Ran {
  return on("node1", `echo '${line}' | nc -N -w 20 ${GUEST_ADDRESS} ${SHELL_PORT}`);
}
