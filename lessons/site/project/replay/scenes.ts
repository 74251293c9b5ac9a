/** Derives from a trial's recording what the board and a customer show at each moment. */

import type { Pod } from '../../../../engine/api/types.generated.ts'
import { POD_TEMPLATE_HASH_LABEL, REVISION_HASH_LABEL } from '../../../../engine/api/well-known-names.ts'
import { type PodBackend, proxyBackendsOf } from '../../../../engine/cluster/traffic/observer/backends.ts'
import { requestFailuresAt } from '../../../../engine/cluster/traffic/observer/failures.ts'
import { withProxyCache } from '../../../../engine/cluster/traffic/observer/slowest-proxy.ts'
import { storeOf, type World } from '../../../../engine/cluster/world.ts'
import type { Service } from '../../../../engine/node/proxy/objects.ts'
import { servicePorts } from '../../../../engine/node/proxy/service-port.ts'
import { OTHER_NAMESPACE } from '../../../../exercises/project/cluster.ts'
import type { Moment } from '../../../../exercises/project/replay/recording.ts'
import type { TrialStep } from '../../../../exercises/project/result.ts'
import { SHOP_PORTS, shopService } from '../../../../exercises/project/trials/shop.ts'
import { type ShopVisit, visitShop } from '../../../../exercises/project/visit.ts'
import type { Figure } from '../../figures/file/figure.ts'
import type { Measures } from '../../figures/protocol.ts'
import { frameNodes, podCardOf } from '../../figures/run/frame.ts'
import { faultOf, shownPods } from '../../figures/run/objects.ts'
import { hasTraffic, loadDetail, otherTeamPods, saleMeasures } from './load.ts'
import { type Destination, type Scene, TONES } from './replay.ts'

/** Enough to meet a failing Pod among a few. */
const SAMPLED_VISITS = 12
const DATABASE_IMAGE = /mysql|mariadb/
const REVISION_LABELS = [POD_TEMPLATE_HASH_LABEL, REVISION_HASH_LABEL]

function webBackends({ world, proxyCache = storeOf(world) }: Moment): readonly PodBackend[] {
  const service = shopService(world, 'web') as Service | undefined
  const port = service && servicePorts(service).find((one) => one.port === SHOP_PORTS.web)
  return port ? proxyBackendsOf(proxyCache, { service, port }) : []
}

function sampleVisit(world: World, attempts: number): ShopVisit {
  const first = visitShop(world)
  for (let attempt = 1; attempt < attempts && first.outcome === 'shop'; attempt++) {
    const visit = visitShop(world, attempt)
    if (visit.outcome !== 'shop') return visit
  }
  return first
}

/** A failure that no single Pod explains, such as a missing database or a NetworkPolicy, is that of all Pods. */
function customersOf(
  moment: Moment,
  backends: readonly PodBackend[],
  traffic: Measures | undefined,
): Pick<Scene, 'destinations' | 'visit'> {
  const world = moment.proxyCache ? withProxyCache(moment.world, moment.proxyCache) : moment.world
  const broken = requestFailuresAt(world, backends).flatMap(({ backend, path }) => (path === undefined ? backend : []))
  const refusing = backends.filter((backend) => faultOf(world, backend.node) || broken.includes(backend))
  const visit = sampleVisit(world, refusing.length > 0 || Number(traffic?.errors) > 0 ? SAMPLED_VISITS : 2)
  const failsEverywhere = !traffic && refusing.length === 0 && visit.outcome !== 'shop'
  const destinations: readonly Destination[] = backends.map((backend) => ({
    pod: backend.name,
    isFailing: failsEverywhere || refusing.includes(backend),
  }))
  return { visit, destinations: backends.length > 0 ? destinations : [{ pod: undefined, isFailing: true }] }
}

const revisionOf = ({ metadata }: Pod): string => REVISION_LABELS.map((label) => metadata.labels?.[label]).join()

function toneOf(pod: Pod, initialPods: readonly Pod[]): number {
  if (pod.metadata.namespace === OTHER_NAMESPACE) return TONES.otherTeam
  if (pod.spec.containers.some(({ image = '' }) => DATABASE_IMAGE.test(image))) return TONES.db
  const isNew = initialPods.length > 0 && !initialPods.some((initial) => revisionOf(initial) === revisionOf(pod))
  return isNew ? TONES.newWeb : TONES.web
}

/** What the trial has found out about the order in this Pod: `order-stored`, `order-missing` or nothing. */
const orderIn = ({ metadata }: Pod, steps: readonly TrialStep[]): string =>
  steps.findLast(({ says, values }) => isAboutOrder(says) && values?.pod === metadata.name)?.says ?? ''

export const isAboutOrder = (says: TrialStep['says']): boolean => says === 'order-stored' || says === 'order-missing'

/** A scene for each moment at which the picture changes. The first moment comes before the trial, at minus infinity. */
export function scenesOf(figure: Figure, moments: readonly Moment[], steps: readonly TrialStep[]): readonly Scene[] {
  const start = moments[0]!.world
  const initialPods = shownPods(figure, start)
  const scenes: Scene[] = []
  let previous = ''
  for (const [index, moment] of moments.entries()) {
    const { world } = moment
    if (index > 0 && moments[index + 1]?.world.now === world.now) continue
    const at = index === 0 ? Number.NEGATIVE_INFINITY : world.now - start.now
    const past = steps.filter((step) => step.at <= Math.max(0, at))
    const backends = webBackends(moment)
    const traffic = hasTraffic(world) ? saleMeasures(world, past, at) : undefined
    const { destinations, visit } = customersOf(moment, backends, traffic)
    const pods = [...shownPods(figure, world), ...(traffic ? otherTeamPods(world) : [])].map((pod) => ({
      ...podCardOf(world, pod),
      tone: toneOf(pod, initialPods),
      details: figure.show.pods.map((detail) =>
        detail === 'load' ? loadDetail(world, pod, start, past) : orderIn(pod, past),
      ),
      containers: [],
      isEndpoint: backends.some(({ name }) => name === pod.metadata.name),
      isFailing: destinations.some((one) => one.pod === pod.metadata.name && one.isFailing),
      isDimmed: false,
    }))
    // The database comes last, so that the Service's wires need not pass it.
    pods.sort((a, b) => Number(a.tone === TONES.db) - Number(b.tone === TONES.db))
    const measures = { endpoints: backends.filter(({ isReady }) => isReady).length, ...traffic }
    const hasService = shopService(world, 'web') !== undefined
    const picture = { nodes: frameNodes(figure, world), pods, hasService, destinations, measures }
    const key = JSON.stringify([picture, visit.outcome])
    if (key !== previous) scenes.push({ ...picture, at, visit })
    previous = key
  }
  return scenes
}
