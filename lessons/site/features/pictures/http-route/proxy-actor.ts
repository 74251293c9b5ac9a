/** The proxy as an actor, which says what it does with the request at each stage, and why. */
import { CAST } from '#shared/drawing/acts/cast.ts'
import type { ActorLook, Box } from '#shared/drawing/model.ts'
import { type Scene, serviceLabel } from './scene.ts'

function decisionOf({ data: { rules, services }, trip, strings: { decisions } }: Scene): string {
  const rule = rules[trip.rule ?? -1]
  if (!rule) return (rules.every(({ ignored }) => ignored) ? decisions.noRule : decisions.noMatch)(trip.code!)
  const service = services[trip.service ?? -1]
  if (!service || trip.pod === undefined) {
    const isForbidden = rule.backends.some(({ isGranted }) => isGranted === false)
    return (isForbidden ? decisions.forbidden : decisions.noBackend)(trip.code!)
  }
  const name = serviceLabel(service.key)
  if (rule.backends.length > 1 || !rule.isChosen) return decisions.picks(name)
  const matching = rules.filter(({ ignored, conditions }) => !ignored && conditions.every(({ isMet }) => isMet))
  return matching.length > 1 ? decisions.prefers(name) : decisions.matches(name)
}

function speechOf(scene: Scene): readonly [string, ActorLook['state']] {
  const { data, trip, passed, ended, strings } = scene
  const { decisions } = strings
  if (trip.code === undefined && !trip.certificate) return [decisions.silent, 'stopped']
  if (!passed.includes('proxy')) return [decisions.job, 'idle']
  if (trip.code === undefined) return [decisions.presents, 'acting']
  if (!passed.includes('rule')) return [decisions.compares, 'acting']
  // The choices for a stream of requests follow each other too fast to be read.
  const isSplit = new Set(data.trips.map(({ service }) => service)).size > 1
  return [isSplit ? decisions.splits : decisionOf(scene), ended.length === data.trips.length ? 'acted' : 'acting']
}

export function proxyActor(scene: Scene): Box {
  const { gatewayProxy, controller } = scene.strings
  const name = scene.data.gateway === undefined ? controller : gatewayProxy
  const [status, state] = speechOf(scene)
  return { id: 'proxy', kind: 'Proxy', name, status, actor: { icon: CAST['kube-proxy'].icon, state } }
}
