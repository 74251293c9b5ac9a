/**
 * The page that the example of autoscaling asks for: each request makes the server reckon for a tenth of a second, and longer where its
 * container may have less than a processor.
 *
 * Upstream: registry.k8s.io/hpa-example (index.php)
 * Left out: requests that come at the same time do not wait for one another.
 */
import { milliOf } from '../api/quantity-units.ts'
import { accessLine } from './access-log.ts'
import { workFor } from './habits.ts'
import type { ProgramHost } from './program.ts'
import { page, serving } from './web-server.ts'

/** The share of a processor that one request may have. */
const speedOf = (host: ProgramHost): number => {
  const limit = host.container.resources?.limits?.cpu as string | undefined
  return limit === undefined ? 1 : Math.min(1, milliOf(limit) / 1000)
}

export const phpApache = serving({
  ports: [80],
  banner: "AH00558: apache2: Could not reliably determine the server's fully qualified domain name\n",
  answer: (_request, host) => ({ ...page('OK!'), after: Math.round(workFor('php-apache') / speedOf(host)) }),
  log: accessLine,
})
