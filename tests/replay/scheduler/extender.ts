/**
 * The extender that the recorder ran beside the real scheduler: what it answers stands in the Pod's annotations. All that it was asked is
 * kept, as the recorder kept it. At any other address nobody listens.
 */
import type { Key } from '../../../engine/api/object.ts'
import type { Status } from '../../../engine/api/status.ts'
import type { ExtenderRequest, ExtenderResponse } from '../../../engine/scheduler/configured/extender.ts'
import type { Json } from './cases.ts'

type Bind = (key: Key, node: string) => Status | undefined

const notes = (body: Json, name: string): readonly string[] =>
  (body.Pod.metadata.annotations?.[`ext/${name}`] ?? '').split(',').filter((one: string) => one !== '')

const namesIn = ({ NodeNames, Nodes }: Json): readonly string[] =>
  NodeNames ?? Nodes.items.map(({ metadata }: Json) => metadata.name)

interface Answered {
  readonly answer: Json
  readonly row: Json
}

function filter(body: Json): Answered {
  const names = namesIn(body)
  const saying = (name: string, reason: string) =>
    Object.fromEntries(notes(body, name).flatMap((node) => (names.includes(node) ? [[node, reason]] : [])))
  const [failed, never] = [saying('fail', 'not today'), saying('never', 'never here')]
  const good = names.filter((name) => !(name in failed) && !(name in never))
  const left = body.NodeNames
    ? { NodeNames: good }
    : { Nodes: { items: body.Nodes.items.filter(({ metadata }: Json) => good.includes(metadata.name)) } }
  const error = body.Pod.metadata.annotations?.['ext/error'] ?? ''
  return {
    answer: { FailedNodes: failed, FailedAndUnresolvableNodes: never, Error: error, ...left },
    row: { nodes: [...names].sort(), good: [...good].sort() },
  }
}

function prioritize(body: Json): Answered {
  const names = namesIn(body)
  const wanted = Object.fromEntries(notes(body, 'scores').map((one) => one.split('=')))
  const scoreOf = (name: string) => Number(wanted[name] ?? 0)
  const sorted = [...names].sort()
  return {
    answer: names.map((name) => ({ Host: name, Score: scoreOf(name) })),
    row: { nodes: sorted, scores: Object.fromEntries(sorted.map((name) => [name, scoreOf(name)])) },
  }
}

function preempt(body: Json): Answered {
  const asked = { ...body.NodeNameToMetaVictims, ...body.NodeNameToVictims }
  const kept = notes(body, 'keep')
  const left = Object.keys(asked).filter((node) => kept.length === 0 || kept.includes(node))
  const victims = left.map((node) => {
    const { Pods, NumPDBViolations } = asked[node]
    return [node, { Pods: Pods.map((pod: Json) => ({ UID: pod.UID ?? pod.metadata.uid })), NumPDBViolations }]
  })
  return {
    answer: { NodeNameToMetaVictims: Object.fromEntries(victims) },
    row: { nodes: Object.keys(asked).sort(), kept: left.sort() },
  }
}

const VERBS: Readonly<Record<string, (body: Json) => Answered>> = { filter, prioritize, preempt }

function answer(path: string, body: Json, calls: Json[], bind: Bind): Json {
  const verb = path.slice(path.lastIndexOf('/') + 1)
  if (verb === 'bind') {
    const { PodUID: _, ...row } = body
    calls.push({ path, ...row })
    const refused = bind(`${body.PodNamespace}/${body.PodName}`, body.Node)
    return refused ? { Error: JSON.stringify(refused).slice(0, 200) } : {}
  }
  const answered = VERBS[verb]!(body)
  const keys = Object.keys(body).filter((field) => body[field] !== null)
  calls.push({ path, keys: keys.sort(), pod: body.Pod.metadata.name, ...answered.row })
  return answered.answer
}

export function askExtender({ url, body }: ExtenderRequest, calls: Json[], bind: Bind): ExtenderResponse {
  const { hostname, port, pathname } = new URL(url)
  if (port !== '23009') return { problem: `dial tcp ${hostname}:${port}: connect: connection refused` }
  return { code: 200, body: JSON.stringify(answer(pathname, JSON.parse(body), calls, bind)) }
}
