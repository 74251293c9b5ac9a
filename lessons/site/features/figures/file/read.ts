/** Reads a figure's file: a `kind: Figure` document, followed by the manifests that it runs. */

import { isSelectorError, parseSelector } from '#engine/api/selector-parser.ts'
import { validate } from '#engine/check/schema/problems.ts'
import type { JsonValue } from '#engine/std/json-value.ts'
import { TRAFFIC_LIMITS } from '#engine/traffic/settings.ts'
import { fieldPathOf } from '../../pictures/field-path.ts'
import { TICK_MILLIS } from '../protocol.ts'
import { parseFigureDocuments } from './documents.ts'
import {
  type Claim,
  type Client,
  type Figure,
  leadOf,
  type Option,
  optionIndex,
  optionName,
  type Setting,
  serviceNameOf,
  showsActor,
  showsBoard,
  showsTimeline,
} from './figure.ts'
import { optionYaml, referenceTo } from './manifest.ts'
import { measureNamesOf, usedMeasures, usedPictureMeasures } from './measure-names.ts'
import { pictureProblems } from './picture-options.ts'
import { podCountProblems } from './pod-counts.ts'
import { type FigureFile, figureSchema } from './schema.ts'

export interface FigureWithClaims {
  readonly figure: Figure
  readonly claims: readonly Claim[]
}

const MAX_CONTROLS = 3

/** With long requests, every tick of the time before the first frame is computed. */
const MAX_TICKS_BEFORE_START = 500

const unknownName = (place: string, name: string, known: readonly string[]): readonly string[] =>
  known.includes(name) ? [] : [`${place}: there is no "${name}". Use one of: ${known.join(', ')}.`]

function settingOf(written: FigureFile['settings'][number], objects: readonly JsonValue[]): Setting {
  const object = objects.find((one) => referenceTo(one) === written.object)
  const isBound = object !== undefined && (written.field === undefined || fieldPathOf(written.field) !== undefined)
  const options = written.options.map((option): Option => {
    const full = typeof option === 'object' ? option : { label: option, value: option, steps: [] }
    const value = (full.value ?? null) as JsonValue
    return { ...full, value, yaml: isBound ? optionYaml(object, written.field, value) : '' }
  })
  return { ...written, options, initial: written.initial === undefined ? 0 : optionIndex(options, written.initial) }
}

function settingProblems({ objects, buttons }: Figure, setting: Setting, place: string): readonly string[] {
  const { object, field, initial, options, press } = setting
  const problems: string[] = []
  if (object !== undefined) problems.push(...unknownName(`${place}.object`, object, objects.map(referenceTo)))
  else if (field !== undefined) problems.push(`${place}: "field" needs an "object", such as Deployment/web.`)
  if (field !== undefined && !fieldPathOf(field))
    problems.push(`${place}.field: "${field}" is not a path. Write one such as spec.containers[0].image.`)
  for (const own of options.flatMap((option) => option.object ?? []))
    problems.push(...unknownName(`${place}.options`, own, objects.map(referenceTo)))
  if (!setting.restart && options.some((option) => option.object !== undefined))
    problems.push(`${place}: an option with an "object" needs a new cluster. Add "restart: true".`)
  if (initial < 0) problems.push(`${place}.initial: use one of: ${options.map(optionName).join(', ')}.`)
  const buttonNames = buttons.map(({ name }) => name)
  if (press !== undefined) problems.push(...unknownName(`${place}.press`, press, buttonNames))
  return problems
}

function clientProblems({ clients }: Figure): readonly string[] {
  const problems = clients.flatMap(({ service, pod, command }, index) => {
    const targets = [service, pod, command].filter((target) => target !== undefined)
    return targets.length === 1 ? [] : [`clients[${index}]: set exactly one of "service", "pod" and "command".`]
  })
  const services = new Set(clients.flatMap(({ service }) => service ?? []))
  return services.size > 1 ? [...problems, 'clients: a figure draws one Service. Use the same in each.'] : problems
}

function loadProblems(client: Client, place: string): readonly string[] {
  const { rate, timeout, service, from, takes, keepsAddress, path = '/' } = client
  if (rate === undefined) return timeout === undefined ? [] : [`${place}: "timeout" needs a "rate", such as 10/s.`]
  const problems: string[] = []
  if (service === undefined) problems.push(`${place}: "rate" needs a "service".`)
  if (from !== undefined || takes > 0 || keepsAddress)
    problems.push(`${place}: "from", "takes" and "keepsAddress" do not apply to a client with a "rate". Remove them.`)
  if (!path.startsWith('/')) problems.push(`${place}.path: "${path}" must start with a slash.`)
  return problems
}

function rateSettingProblems({ clients, settings }: Figure, setting: Setting, place: string): readonly string[] {
  const { rateOf, object, options } = setting
  if (rateOf === undefined) return []
  const problems: string[] = []
  if (!clients.some(({ name, rate }) => name === rateOf && rate !== undefined))
    problems.push(`${place}.rateOf: there is no client "${rateOf}" with a "rate".`)
  if (settings.find((other) => other.rateOf === rateOf) !== setting)
    problems.push(`${place}.rateOf: another setting already sets the rate of "${rateOf}". Remove one.`)
  if (object !== undefined) problems.push(`${place}: set only one of "object" and "rateOf".`)
  if (!options.every(({ value }) => typeof value === 'number' && value >= 0 && value <= TRAFFIC_LIMITS.rate))
    problems.push(
      `${place}.options: each value must be a number of requests per second, from 0 to ${TRAFFIC_LIMITS.rate}.`,
    )
  return problems
}

function longRequestProblems(figure: Figure): readonly string[] {
  const { clients, narration, speed } = figure
  const slowest = Math.min(speed, ...narration.flatMap((line) => line.speed ?? []))
  const ticksFor = (takes: number): number => Math.max(takes, leadOf(figure)) / (TICK_MILLIS * slowest)
  return clients.flatMap(({ takes }, index) =>
    takes > 0 && ticksFor(takes) > MAX_TICKS_BEFORE_START
      ? [`clients[${index}].takes: too many requests to compute. Shorten "takes" and "duration", or raise "speed".`]
      : [],
  )
}

function selectorProblems({ clients, buttons, show }: Figure): readonly string[] {
  const selectors = [
    ['show.only', show.only],
    ...show.groups.map(({ pods }, index) => [`show.groups[${index}].pods`, pods]),
    ...clients.map(({ pod = '' }, index) => [`clients[${index}].pod`, pod]),
    ...buttons.map(({ pods }, index) => [`buttons[${index}].pods`, pods]),
  ]
  return selectors
    .filter(([, selector]) => isSelectorError(parseSelector(selector!)))
    .map(([place, selector]) => `${place}: "${selector}" is not a label selector. Write one such as app=web.`)
}

function measureProblems(figure: Figure): readonly string[] {
  const own = measureNamesOf(figure)
  const known = [...new Set([...own, ...usedPictureMeasures(figure)])]
  const { pipeline, store } = figure.show.picture ?? {}
  const defined = [...own, ...Object.keys((pipeline ?? store)?.values ?? {})]
  const repeated = defined.filter((name, index) => defined.indexOf(name) < index)
  return [
    ...repeated.map((name) => `"${name}" already names a measure. Rename the control, client, reading or value.`),
    ...usedMeasures(figure).flatMap(({ place, names }) => names.flatMap((name) => unknownName(place, name, known))),
  ]
}

function triggerProblems({ clients, show: { picture } }: Figure): readonly string[] {
  const { actors = [], messages = [] } = picture?.sequence ?? {}
  const triggers = [...messages, ...(picture?.['control-loop']?.rules ?? [])]
  const among = (named: readonly { readonly name?: string | undefined }[], field: string, used?: string) => {
    const known = named.flatMap(({ name }) => name ?? [])
    return used === undefined ? [] : unknownName(`show.picture.${picture?.name}, "${field}"`, used, known)
  }
  return [
    ...messages.flatMap(({ from, to }) => [...among(actors, 'from', from), ...among(actors, 'to', to)]),
    ...messages.flatMap(({ after }) => among(messages, 'after', after)),
    ...triggers.flatMap(({ client }) => among(clients, 'client', client)),
    ...(!picture?.live && triggers.some(({ on }) => on)
      ? ['show.picture: a diagram that uses "on" must follow the cluster. Remove "live: false".']
      : []),
  ]
}

function figureProblems(figure: Figure): readonly string[] {
  const { cluster, settings, buttons, show, duration } = figure
  const problems = [
    ...settings.flatMap((setting, index) => settingProblems(figure, setting, `settings[${index}]`)),
    ...settings.flatMap((setting, index) => rateSettingProblems(figure, setting, `settings[${index}]`)),
    ...clientProblems(figure),
    ...figure.clients.flatMap((client, index) => loadProblems(client, `clients[${index}]`)),
    ...longRequestProblems(figure),
    ...selectorProblems(figure),
    ...measureProblems(figure),
    ...pictureProblems(figure),
    ...triggerProblems(figure),
  ]
  const controls = settings.length + buttons.length
  if (controls < 1 || controls > MAX_CONTROLS)
    problems.push(`the figure has ${controls} settings and buttons. Give it 1 to ${MAX_CONTROLS}.`)
  if ([...settings, ...buttons].some(({ name }) => name === 'start'))
    problems.push('"start" names the time before the first input. Rename the control.')
  if (cluster.preset && cluster.nodes !== undefined)
    problems.push('cluster: a preset has its own nodes. Remove "nodes".')
  if (show.members && !cluster.preset?.includes('control-plane'))
    problems.push('show.members: the cluster has no etcd members. Set cluster.preset to three-control-planes.')
  if (show.components.length > 0 && !cluster.preset?.includes('control-plane'))
    problems.push('show.components: the control plane has no nodes. Set cluster.preset to control-plane.')
  if (!show.workers && show.components.length === 0)
    problems.push('show.workers: no node is left to draw. Add show.components.')
  if (show.volume !== undefined && show.containers === 0)
    problems.push('show.volume: the volume is drawn beside the containers. Add show.containers.')
  if (show.runs !== undefined && show.lanes === 0)
    problems.push('show.runs: each run is drawn in a lane. Add show.lanes.')
  if (show.selector && serviceNameOf(figure) === undefined)
    problems.push('show.selector: the figure draws no Service. Add a client with a "service".')
  const needsNodes = show.members || show.nodeNotes || show.components.length > 0 || show.nodes.length > 0
  if (show.groups.length > 0 && needsNodes)
    problems.push('show.groups: the groups replace the nodes. Remove "components", "members", "nodes" and "nodeNotes".')
  if (show.records.length > 0 && !showsBoard(figure))
    problems.push('show: "records" are drawn on the board. Remove them, or show the board.')
  if (showsActor(figure, 'kubelet') && !showsBoard(figure) && !show.picture)
    problems.push('show.actors: a kubelet is drawn on the board or with a picture. Remove it, or show one of those.')
  if (show.groups.length > 0 && showsActor(figure, 'kubelet'))
    problems.push('show.actors: a kubelet is drawn on its node, and the groups replace the nodes. Remove one of them.')
  if (show.nodeLabel !== undefined && (cluster.preset || (cluster.nodes ?? 1) !== 1))
    problems.push('show.nodeLabel: the cluster has several nodes, which need their names. Remove it.')
  if (show.colorBy === 'cpu' || show.colorBy === 'memory')
    problems.push('show.colorBy: a meter cannot decide the colour. Use a line of text, such as version.')
  if (!duration && (show.lanes > 0 || show.chart.length > 0 || show.results))
    problems.push('show: "lanes", "chart" and "results" need a "duration", such as 30s.')
  if (
    !(showsBoard(figure) || showsTimeline(figure) || show.picture || show.steps.length > 0 || show.members === 'logs')
  )
    problems.push('show.board: nothing is left to draw. Remove "board: false", or add a picture, steps or a timeline.')
  return problems
}

/** Returns the problems, one on each line, if the file is invalid. */
export function readFigure(text: string): FigureWithClaims | string {
  const documents = parseFigureDocuments(text)
  if (typeof documents === 'string') return documents
  const { definition, manifests } = documents
  const objects = manifests.map(({ object }) => object)
  const validated = validate(figureSchema, definition)
  if ('problems' in validated)
    return validated.problems.map(({ message, fix }) => (fix ? `${message}. ${fix}` : message)).join('\n')
  const { apiVersion: _apiVersion, kind: _kind, claims, settings, ...fields } = validated.value
  const figure = { ...fields, objects, settings: settings.map((setting) => settingOf(setting, objects)) }
  const problems = [...figureProblems(figure), ...podCountProblems(validated.value, documents)]
  return problems.length > 0 ? problems.join('\n') : { figure, claims }
}
