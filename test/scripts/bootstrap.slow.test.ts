// Runs the script with the real apt, in an overlay of this host that is thrown away. It needs a Debian mirror.
// @needs root lab
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { run } from "../../lab/process.ts";
import { folderOf } from "../helpers/folder.ts";

/** One has a SysV script and the name of the host's own unit. The unit of the other is not named after its package. */
const PACKAGES = "prometheus prometheus-hacluster-exporter";

const ENTER_OVERLAY = `
  mkdir overlay
  mount -t tmpfs tmpfs overlay
  cd overlay
  mkdir upper work root
  mount -t overlay overlay -o lowerdir=/,upperdir=upper,workdir=work root
  mount -t proc proc root/proc
  mount --rbind /dev root/dev
  mount -t tmpfs tmpfs root/run
  cp -L --remove-destination /etc/hosts /etc/resolv.conf root/etc/
  mkdir root/run/test
  mount --bind .. root/run/test
  chroot root sh -ec 'cd /run/test; . ./steps'`;

const STEPS = `
  enabled() {
    systemctl --root=/ list-unit-files --state=enabled --no-legend
    find /etc/rc?.d -name 'S*' | sort
  }
  export DEBIAN_FRONTEND=noninteractive
  printf '#!/bin/sh\\nexit 101\\n' >/usr/sbin/policy-rc.d
  chmod +x /usr/sbin/policy-rc.d
  dpkg --purge --force-depends ${PACKAGES}
  printf '[Service]\\nExecStart=/bin/true\\n[Install]\\nWantedBy=multi-user.target\\n' >/etc/systemd/system/prometheus.service
  systemctl --root=/ enable prometheus
  enabled >before

  # Only the installation of Debian packages is of interest.
  mkdir bin node_modules scripts
  ln -s /bin/true bin/node
  ln -s /bin/true bin/npm
  mv bootstrap.sh scripts
  touch scripts/build-native.sh
  PATH=$PWD/bin:$PATH sh scripts/bootstrap.sh bench
  enabled >installed

  apt-get install -y -qq --reinstall ${PACKAGES}
  enabled >reinstalled`;

test("the host has the same units enabled after the installation, and after an upgrade of those packages", async (t) => {
  const script = readFileSync("scripts/bootstrap.sh", "utf8");
  const folder = folderOf(t, { "bootstrap.sh": script, enter: ENTER_OVERLAY, steps: STEPS });
  await run(`cd ${folder} && unshare --mount --pid --fork sh -e enter`);
  const enabled = (when: string) => readFileSync(`${folder}/${when}`, "utf8").replaceAll(/ +/g, " ");
  assert.match(enabled("before"), /^prometheus\.service enabled/m);
  assert.equal(enabled("installed"), enabled("before"));
  assert.equal(enabled("reinstalled"), enabled("before"));
});
