/** Translates the values of a Pod to a drawing: the records above, and below them the variables and files that the kubelet makes of them. */
import { distinctBy } from '#engine/std/lists.ts'
import { type DrawnActor, drawnActor } from '#shared/drawing/acts/drawn-actors.ts'
import type { Area, Box, Drawing, Grid, Link, Tone } from '#shared/drawing/model.ts'
import { POD_TONES } from '#shared/drawing/pod-states.ts'
import { shortPodName } from '#shared/drawing/short-pod-name.ts'
import type { Language } from '../../../platform/language.ts'
import type { ViewProps } from '../picture.ts'
import { podStateText } from '../pod-state-text.ts'
import type { ConfigValue, ConfigValues } from './data.ts'
import { STRINGS } from './strings.ts'

const TONES: Readonly<Record<ConfigValue['state'], Tone>> = { current: 'good', outdated: 'warning', absent: 'gone' }
const MAX_LENGTH = 40

/** It is wide enough for the Pod's longest status. */
const SINGLE_VALUE: Grid = { rows: 1, columns: 1, lines: 5, width: 290 }

/** Where the kubelet stands, as a share of the width. */
const KUBELET_AT = 0.715

export const shortened = (text: string): string => (text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text)

export const keyText = ({ kind, key, stored }: ConfigValue, language: Language): string =>
  kind === 'Secret' && stored !== undefined ? STRINGS[language].encoded(key) : key

export const stateText = ({ state, isRunning }: ConfigValue, language: Language): string =>
  isRunning ? STRINGS[language].states[state] : STRINGS[language].notRunning

const recordId = ({ kind, name }: ConfigValue): string => `${kind} ${name}`

const valueId = (index: number): string => `value ${index}`

function recordCard(source: ConfigValue, values: readonly ConfigValue[], language: Language): Box {
  const own = values.filter((value) => recordId(value) === recordId(source))
  const lines = distinctBy(own, ({ key }) => key).flatMap((value) => [
    { text: keyText(value, language) },
    { text: shortened(value.stored ?? STRINGS[language].notFound), isData: value.stored !== undefined },
  ])
  const tone = own.some(({ stored }) => stored === undefined) ? 'gone' : 'normal'
  return { id: recordId(source), kind: source.kind, name: recordId(source), tone, lines }
}

function valueBox(value: ConfigValue, index: number, language: Language): Box {
  const { route, target, seen, state } = value
  const { places, updates } = STRINGS[language]
  const way = route === 'envFrom' ? 'env' : route
  return {
    id: valueId(index),
    kind: 'Note',
    caption: places[way],
    name: shortened(seen ?? '–'),
    status: stateText(value, language),
    tone: TONES[state],
    lines: [{ text: target }, { text: updates[way], wraps: true }],
  }
}

/**
 * The kubelet points at the file that it will rewrite, or else at the first variable. When it starts a container, it says which kind
 * of record it has read. While it is idle, it says when it will next read one.
 */
function kubeletOf({ data: { node, values }, language, cast }: ViewProps<ConfigValues>): DrawnActor | undefined {
  const shown = cast?.actors.find((actor) => actor.name === 'kubelet' && actor.node === node)
  if (!cast || !shown) return undefined
  const file = values.findIndex(({ route }) => route === 'volume')
  const target = valueId(Math.max(file, 0))
  const { box, links } = drawnActor({ ...cast.context, targetOf: () => target }, shown)
  const { jobs, starts } = STRINGS[language]
  const state = box.actor?.state
  if (state === 'idle') return { box: { ...box, status: jobs[file < 0 ? 'variables' : 'files'] }, links }
  const hasStarted = state !== 'waiting' && cast.context.activity.steps.at(-1)?.acts[0]?.action.type === 'start'
  return { box: hasStarted ? { ...box, status: starts(values[0]!.kind) } : box, links }
}

export function configDrawing(props: ViewProps<ConfigValues>): Drawing {
  const { data, language } = props
  const { values } = data
  const kubelet = kubeletOf(props)
  const records = distinctBy(values, recordId).map((source) => recordCard(source, values, language))
  const pod: Area = {
    id: 'pod',
    kind: 'Pod',
    caption: 'Pod',
    name: shortPodName(data.pod),
    status: podStateText(data, language),
    tone: POD_TONES[data.health],
    // Only kubectl's status tells a Pod that waits for a volume from one that is about to run.
    lines: [{ text: data.health === 'starting' ? `STATUS: ${data.status}` : '' }],
    grid: values.length === 1 ? SINGLE_VALUE : undefined,
    boxes: values.map((value, index) => valueBox(value, index, language)),
  }
  if (!kubelet) {
    const copies = values.map(
      (value, index): Link => ({
        id: `copy ${index}`,
        from: recordId(value),
        to: valueId(index),
        type: value.state === 'current' ? 'reference' : 'idle',
      }),
    )
    return { knowledge: [records], rows: [[pod]], links: copies }
  }
  return { knowledge: [records], rows: [[{ ...kubelet.box, at: KUBELET_AT }], [pod]], links: kubelet.links }
}
