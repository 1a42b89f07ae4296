/** What the services are on the cluster that imitates Red Hat. services/red-hat.sh makes its root. */
import { LOCAL_FILE } from "./events/settings.ts";
import type { Service } from "./services.ts";

export const RED_HAT_PACKAGES = ["rpm", "firewalld"];

const [PROGRAMS, DATA] = ["/usr/pgsql-17/bin", "/var/lib/pgsql/17/data"];
const AS_POSTGRES = "cd /; setpriv --reuid postgres";
const PSQL = `${AS_POSTGRES} psql -XqAtc`;
const MARIADB = "/etc/my.cnf.d/90-cluster.cnf";
const HAPROXY = "/etc/haproxy/conf.d/web.cfg";

const DIFFERENCES: Record<string, (service: Service) => Partial<Service>> = {
  web: ({ settings }) => ({
    settings: {
      good: [HAPROXY, settings!.good[1]],
      typo: [HAPROXY, settings!.typo[1]],
      local: [HAPROXY, settings!.local[1]],
    },
  }),
  site: ({ example, settings }) => ({
    example: example.replace("php8.4-fpm", "php-fpm"),
    settings: {
      good: [MARIADB, settings!.good[1]],
      typo: [MARIADB, settings!.typo[1]],
      local: ["/etc/nginx/conf.d/shop.conf", `include ${LOCAL_FILE};`],
    },
  }),
  database: () => ({
    // The package creates no database.
    prepare: (world, [first]) =>
      world.must(
        first!,
        `${AS_POSTGRES} ${PROGRAMS}/initdb -D ${DATA} --auth-local peer
        echo 'host postgres app samenet trust' >>${DATA}/pg_hba.conf
        systemctl start postgresql-17
        ${PSQL} 'create user app; create table written (n int); grant all on written to app'
        systemctl stop postgresql-17`,
      ),
    signal: (name) =>
      `main=$(head -n 1 ${DATA}/postmaster.pid); kill -${name} $main $(pgrep -P $main)`,
    stored: `${PSQL} 'select n from written'`,
  }),
};

export function onRedHat(service: Service): Service {
  return { ...service, ...DIFFERENCES[service.name]?.(service) };
}
