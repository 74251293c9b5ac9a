/**
 * The server of the HorizontalPodAutoscaler walkthrough. Each request takes 100 ms of CPU time, and responds more
 * slowly under a CPU limit below one core.
 *
 * Upstream: registry.k8s.io/hpa-example (index.php)
 * Left out: contention between concurrent requests.
 */
import { milliOf } from '../api/quantity-units.ts'
import { formatAccessLogLine } from './access-log.ts'
import type { ProgramHost } from './program.ts'
import { cpuTimePerRequest } from './resource-usage.ts'
import { htmlResponse, httpServer } from './web-server.ts'

/** The fraction of a CPU available to one request. */
const cpuShareOf = (host: ProgramHost): number => {
  const limit = host.container.resources?.limits?.cpu as string | undefined
  return limit === undefined ? 1 : Math.min(1, milliOf(limit) / 1000)
}

export const phpApache = httpServer({
  ports: [80],
  banner: "AH00558: apache2: Could not reliably determine the server's fully qualified domain name\n",
  handle: (_request, host) => ({
    ...htmlResponse('OK!'),
    after: Math.round(cpuTimePerRequest('php-apache') / cpuShareOf(host)),
  }),
  log: formatAccessLogLine,
})
