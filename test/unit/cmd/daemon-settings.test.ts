import { expect, test } from "bun:test";
import { listenAddress } from "../../../cmd/remoted/main.ts";
import { logFile } from "../../../internal/command-support/daemon/environment.ts";
import { parseDefaults } from "../../../internal/host/os/defaults-file.ts";
import { anyAddress } from "../../../internal/host/sockets/any-address.ts";

test("an empty variable of the defaults file means its default", () => {
  const empty = parseDefaults('PCMK_remote_address=""\nPCMK_remote_port=\nPCMK_logfile=\n');
  expect(listenAddress(empty)).toEqual({ address: anyAddress(), port: 3121 });
  expect(logFile(empty)).toEndWith("/pacemaker.log");
});
