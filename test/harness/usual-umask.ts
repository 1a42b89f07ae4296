/** A tool that a test calls sets the umask of the whole process, which the following test files share. */
import { beforeEach } from "bun:test";

beforeEach(() => {
  process.umask(0o022);
});
