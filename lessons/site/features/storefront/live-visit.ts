/** A visit to the shop in the learner's own cluster, with its orders or with the cause of its failure. It runs in the worker. */

import { isDeleting } from '#engine/api/object.ts'
import type { Pod } from '#engine/api/types.generated.ts'
import { newTerminal } from '#engine/cluster/terminal/terminal.ts'
import { type World, withTerminal } from '#engine/cluster/world.ts'
import { diagnose } from '#engine/diagnosis/diagnose.ts'
import { rootOf } from '#engine/diagnosis/model/chain.ts'
import { wordpressImage } from '#engine/diagnosis/model/shop.ts'
import type { Subject } from '#engine/diagnosis/model/subject.ts'
import { wordingOf } from '#engine/diagnosis/text/texts.ts'
import type { HttpResponse } from '#engine/std/http.ts'
import { countOrders, settingOf } from '#exercises/project/trials/orders.ts'
import { podsBehind, SHOP_PORTS, shopPods } from '#exercises/project/trials/shop.ts'
import { type ShopVisit, visitOf, visitShop } from '#exercises/project/visit.ts'
import type { Language } from '../../platform/language.ts'
import type { TimedVisit } from './recent-visits.ts'
import { STOREFRONT_STRINGS } from './strings.ts'

export interface LiveVisit extends TimedVisit {
  /** One sentence that says what is wrong. It never contains the fix, which is the learner's task. */
  readonly cause?: string | undefined
  /** A Pod is being created or deleted, so a failure may last less than a second. */
  readonly isChanging?: boolean
}

function databaseUrl(world: World): string {
  const host = (podsBehind(world, 'web').length > 0 && settingOf(world, 'web', 'WORDPRESS_DB_HOST')) || 'db'
  return host.includes(':') ? `tcp://${host}` : `tcp://${host}:${SHOP_PORTS.db}`
}

/** The connection that failed: that of WordPress to its database, or the customer's. */
function failedRequest(world: World, { outcome, pod }: ShopVisit): Subject {
  if (outcome === 'database-error' && pod !== undefined) {
    const from = { resource: 'pods', kind: 'Pod', namespace: 'default', name: pod }
    return { type: 'request', url: databaseUrl(world), from }
  }
  return { type: 'shop' }
}

function causeOf(world: World, visit: ShopVisit, language: Language): string | undefined {
  if (visit.policy !== undefined) return STOREFRONT_STRINGS[language].blocked(visit.policy)
  const ofLoad =
    visit.outcome === 'http-error' || visit.outcome === 'timeout' ? diagnose(world, { type: 'traffic' }) : []
  const chains = [...diagnose(world, failedRequest(world, visit)), ...ofLoad]
  const root = chains.map(rootOf).find(({ cause }) => cause.type !== 'unknown')
  // The general text advises a new attempt, which the page makes by itself.
  if (root?.cause.type === 'service-rules-updating') return STOREFRONT_STRINGS[language].rulesUpdating
  return root && wordingOf(root, language).statement
}

const isBeingCreated = ({ status }: Pod): boolean =>
  status?.containerStatuses?.some(({ state }) => state?.waiting?.reason === 'ContainerCreating') ?? false

/** The learner's terminal may be busy, or be set to another namespace. */
const withIdleTerminal = (world: World): World => withTerminal(world, 'main', newTerminal({}))

/** Undefined unless the response is the shop's page or its database error, from a WordPress Pod behind the Service `web`. */
export function shopPageOf(world: World, pod: Pod, response: HttpResponse): ShopVisit | undefined {
  const isShop = podsBehind(world, 'web').some(({ metadata }) => metadata.uid === pod.metadata.uid)
  const visit = visitOf(response, wordpressImage(pod) !== undefined)
  if (!isShop || visit.outcome !== 'shop') return isShop && visit.outcome === 'database-error' ? visit : undefined
  const orders = countOrders(withIdleTerminal(world))
  return orders === undefined ? visit : { ...visit, orders }
}

export function liveVisit(viewed: World, attempt: number, language: Language): LiveVisit {
  const world = withIdleTerminal(viewed)
  const visit = visitShop(world, attempt)
  if (visit.outcome !== 'shop') {
    const cause = causeOf(world, visit, language)
    // The text of a stand-in is an explanation, which a customer would not see.
    const { text: _text, ...plain } = visit
    return { visit: world.traffic && cause !== undefined ? plain : visit, at: world.now, cause }
  }
  const orders = countOrders(world)
  const isChanging = shopPods(world).some((pod) => isDeleting(pod) || isBeingCreated(pod))
  return { visit: orders === undefined ? visit : { ...visit, orders }, at: world.now, isChanging }
}
