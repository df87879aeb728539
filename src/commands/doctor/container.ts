// Names the checks that `doctor` has to leave out in a container that does not see corosync's host.
import type { ConfigReport } from "../../api/config.ts";
import { isSeparateContainer } from "../../state/health/down-reason.ts";
import { type CheckResult, warning } from "./check.ts";
import type { HostAccess } from "./host.ts";

const NOT_VISIBLE =
  "Not checked, because this container cannot see them: corosync.conf, the cluster manager, its watchdogs, and whether corosync was started after a reset. See docs/container.md.";
const NO_CONTROL_SOCKET =
  'The configuration of the exporter was not checked, because its control socket does not answer. Run "docker exec" without "-u", or see the log of the container.';

/** @param report what the running exporter says about its files, if it could be asked */
export async function checkContainer(
  host: HostAccess,
  report: ConfigReport | undefined,
): Promise<readonly CheckResult[]> {
  if (!isSeparateContainer(await host.installation())) return [];
  return [warning("container", NOT_VISIBLE), ...(report ? [] : [warning("config", NO_CONTROL_SOCKET)])];
}
