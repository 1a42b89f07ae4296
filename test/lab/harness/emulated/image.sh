#!/bin/bash
# Makes OUT/vmlinuz, OUT/initrd and OUT/root.disk for the emulated machines: a copy of the Debian root
# ROOT, in which the script SETUP has run. The machines load the MODULES at boot, with those they need.
# Usage: unshare --mount image.sh ROOT BUSYBOX KERNEL.deb MUSTER.deb SETUP OUT [MODULE …]
set -euo pipefail
lower=$1 busybox=$2 kernel=$3 muster=$4 setup=$5
cd "$6"
shift 6
# All but the results goes with this mount namespace.
mkdir work
mount -t tmpfs work work
mkdir -p work/{kernel,initrd/{dev,root},upper,overlay,root}
initrd=work/initrd root=work/root

dpkg-deb -x "$kernel" work/kernel
cp "$(find work/kernel -name 'vmlinuz-*' -type f | head -1)" vmlinuz
add_module() {
  local file need
  [[ ! -e $initrd/$1.ko ]] || return 0
  file=$(find work/kernel -name "${1//[-_]/[-_]}.ko.xz")
  [[ -n $file ]] || { echo "The kernel has no module $1" >&2; exit 1; }
  xzcat "$file" >"$initrd/$1.ko"
  for need in $(grep -aoP '(?<![a-z])depends=\K[\w,-]*' "$initrd/$1.ko" | tr , ' '); do add_module "$need"; done
  echo "$1" >>$initrd/modules
}
for module in virtio_blk virtio_net crc32c_generic ext4 i6300esb "$@"; do add_module "$module"; done

# NODE and NODES come from the kernel's command line.
cp "$busybox" $initrd/busybox
install /dev/stdin $initrd/init <<'END'
#!/busybox sh
/busybox mkdir -p /bin
/busybox --install -s /bin
mount -t devtmpfs dev /dev
for module in $(cat /modules); do insmod "/$module.ko"; done
ip addr add "192.0.2.$NODE/24" dev eth0; ip link set eth0 up
ip addr add "198.51.100.$NODE/24" dev eth1; ip link set eth1 up
ip addr add "203.0.113.$NODE/24" dev eth2; ip link set eth2 up
mount -t ext4 /dev/vda /root
echo "node$NODE" >/root/etc/hostname
printf '%032d\n' "$NODE" >/root/etc/machine-id
{ echo 127.0.0.1 localhost; for id in $(seq "$NODES"); do echo "192.0.2.$id node$id"; done; } >/root/etc/hosts
exec switch_root /root /sbin/init
END
(cd $initrd && find . | ./busybox cpio -o -H newc 2>/dev/null) >initrd

mount -t overlay root -o "lowerdir=$lower,upperdir=work/upper,workdir=work/overlay" $root
cp "$busybox" $root/opt/busybox
cp "$muster" $root/tmp/muster.deb
# modprobe and modinfo find those modules too, and softdog. More would only make depmod slow.
version=$(basename work/kernel/usr/lib/modules/*)
for module in $(cat $initrd/modules) softdog; do
  find work/kernel -name "${module//[-_]/[-_]}.ko.xz" -exec install -D -m 644 -t "$root/usr/lib/modules/$version/kernel" {} +
done
cp work/kernel/usr/lib/modules/*/modules.{order,builtin}* "$root/usr/lib/modules/$version"
cp "$setup" $root/tmp/setup
cp /etc/resolv.conf $root/etc/resolv.conf
printf '#!/bin/sh\nexit 101\n' | install /dev/stdin $root/usr/sbin/policy-rc.d
cat >$root/etc/systemd/system/shell.service <<'END'
[Service]
Environment=HOME=/root
# nc ignores SIGCHLD, which the commands would inherit.
ExecStart=/opt/busybox nc -ll -p 23 -e /usr/bin/env --default-signal /bin/bash
[Install]
WantedBy=multi-user.target
END
# Emulated, the ring would take its own slowness for a runaway.
echo 'f /run/muster/ring.runaway' >$root/etc/tmpfiles.d/slow.conf
printf '[Service]\nTimeoutStartSec=600\nTimeoutStopSec=600\n' | install -D -m 644 /dev/stdin $root/etc/systemd/system/service.d/slow.conf
# What udev would make for DLM.
echo "L /dev/misc - - - - ." >$root/etc/tmpfiles.d/dlm.conf
mount -t proc proc $root/proc
mount --rbind /dev $root/dev
DEBIAN_FRONTEND=noninteractive PATH=/usr/sbin:/usr/bin chroot $root bash -ec '
  dpkg -i /tmp/muster.deb
  echo hacluster:lab | chpasswd
  systemctl -q disable lab-net pcsd
  systemctl -q enable shell
  bash -e /tmp/setup
  if command -v depmod; then depmod $(ls /usr/lib/modules); fi
  # Each program that a boot starts costs seconds.
  rm /usr/lib/systemd/system-generators/*
  systemctl -q mask ldconfig systemd-{logind,sysusers,journal-catalog-update,update-done,random-seed,sysctl,binfmt,pstore,user-sessions}
  rm /tmp/{muster.deb,setup} /usr/sbin/policy-rc.d /etc/resolv.conf'
umount -l $root/proc $root/dev
mkfs.ext4 -q -E lazy_itable_init=0,lazy_journal_init=0 -d $root root.disk 2G
