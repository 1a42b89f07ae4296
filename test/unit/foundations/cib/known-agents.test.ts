import { expect, test } from "bun:test";
import {
  isDatabaseType,
  isStorageType,
  knownAgent,
  knownFamily,
} from "../../../../internal/foundations/cib/mod.ts";

test("a database is known by its units too, and its helpers are not taken for it", () => {
  const own = ["postgresql-17.service", "postgresql@17-main", "mariadb@a:b", "valkey-server"];
  const others = ["mysql-proxy", "postgresql-exporter", "drbd", "constructor"];
  expect([...own, ...others].filter(isDatabaseType)).toEqual(own);
  expect(["srv.mount", "drbd", "drbd@r0.target"].map(isStorageType)).toEqual([true, true, false]);
});

test("a row is found by an agent's full name, and by the name of a variant", () => {
  expect(knownAgent("ocf:linbit:drbd").needsAllPeers).toBe(true);
  expect(knownFamily("oracle-xe").user).toBe("oracle");
  expect(knownFamily("rabbitmq-server@b.service").replicates).toBe(true);
});
