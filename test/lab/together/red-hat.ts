/** What the services are on the cluster that imitates Red Hat. services/red-hat.sh makes its root. */
import { LOCAL_FILE } from "./events/settings.ts";
import { databaseIn, type Service } from "./services.ts";

export const RED_HAT_PACKAGES = ["rpm", "firewalld"];

const DATA = "/var/lib/pgsql/17/data";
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
  database: () =>
    databaseIn({
      data: DATA,
      psql: "psql",
      // The package creates no database.
      start: `cd /; setpriv --reuid postgres /usr/pgsql-17/bin/initdb -D ${DATA} --auth-local peer
        echo 'host postgres app samenet trust' >>${DATA}/pg_hba.conf
        systemctl start postgresql-17`,
      stop: "systemctl stop postgresql-17",
    }),
};

export function onRedHat(service: Service): Service {
  return { ...service, ...DIFFERENCES[service.name]?.(service) };
}
