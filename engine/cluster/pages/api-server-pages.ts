/** The API server's `/metrics` and `/metrics/slis`. */
import { CHECKS } from '../../apiserver/http/endpoints.ts'
import { kindsIn } from '../../apiserver/resources.ts'
import type { BehindAnswer } from '../../apiserver/server.ts'
import { apiServerMetrics, healthMetrics } from '../../metrics/exposition/api-server.ts'
import { processMetrics, programMetrics } from '../../metrics/exposition/program.ts'
import { expositionText } from '../../metrics/exposition/text.ts'
import { storeOf, type World } from '../world.ts'
import { METRICS, stored } from './asked.ts'

/** livez has no SLI metrics. */
const MEASURED = { healthz: CHECKS['healthz']!, readyz: CHECKS['readyz']! }

export function apiServerPage(world: World, path: string): BehindAnswer {
  const startedAt = world.server.bootstrap?.at ?? 0
  const families = path.endsWith('/slis')
    ? [processMetrics(startedAt), ...healthMetrics(MEASURED)]
    : [...programMetrics(startedAt), ...apiServerMetrics(kindsIn(storeOf(world)), stored(world))]
  return { code: 200, body: expositionText(families), contentType: METRICS }
}
