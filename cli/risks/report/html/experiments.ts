/** Lets the reader choose an experiment, and shows it in the player with the graph of the application. It runs in the command and in the page. */
import { type ComponentChildren, h } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Drawing } from '#shared/drawing/model.ts'
import { el } from '#shared/markup.ts'
import { Player } from '#shared/player/player.ts'
import { propertyStateAt } from '#shared/player/run.ts'
import type { Headline } from '#shared/player/story.ts'
import type { ExperimentResult, Health } from '../../../../engine/check/model/risks/risk-report.ts'
import type { RecordedRun } from '../../../../engine/check/model/runs/recorded-run.ts'
import { graphView } from './graph-view.ts'

export interface RecordedExperiment {
  readonly verdict: ExperimentResult['verdict']
  readonly headline: Headline
  readonly run: RecordedRun
  /** For each property of the run, the card of the graph that it belongs to. */
  readonly cards: readonly (string | null)[]
  /** The cards that the experiment hits directly. */
  readonly targets: readonly string[]
  /** A harm that the health of Pods does not show. From `frame` on, it is the status of the cards. */
  readonly lasting?: { readonly status: string; readonly cards: readonly string[]; readonly frame: number }
}

interface ExperimentsProps {
  readonly graph: Drawing
  readonly experiments: readonly RecordedExperiment[]
  readonly first: number
}

export const VERDICTS = [
  ['harmed', 'Did harm', 'bad'],
  ['undecided', 'Undecided', 'warning'],
  ['survived', 'Survived', 'good'],
] as const

const HEALTH_BY_STATE = { holds: 'up', waiting: 'degraded', broken: 'down', idle: 'up' } as const

/** An entry point with several sources of traffic is down only if all of them are. */
function healthAt({ run, cards }: RecordedExperiment, card: string, frame: number): Health {
  const tracks = run.properties.filter((_track, index) => cards[index] === card)
  const [first = 'up', ...others] = tracks.map((track) => HEALTH_BY_STATE[propertyStateAt(track, frame).type])
  return others.every((health) => health === first) ? first : 'degraded'
}

/** A button elsewhere in the page that chooses an experiment. `name` tells it from the others for a screen reader. */
export const playButton = (experiment: number, text: string, name: string): ComponentChildren =>
  h('button', { type: 'button', 'data-experiment': experiment, 'aria-label': `${text}: ${name}` }, text)

/** Scrolls a large graph, but not the page, to what the experiment hits. */
function revealTarget(root: Element): void {
  const target = root.querySelector('[data-emphasis="strong"]') ?? root.querySelector('[data-tone="bad"]')
  const region = target?.closest('.picture-scroll')
  if (!target || !region) return
  const inner = target.getBoundingClientRect()
  const outer = region.getBoundingClientRect()
  region.scrollBy(
    inner.x - outer.x - (outer.width - inner.width) / 2,
    inner.y - outer.y - (outer.height - inner.height) / 2,
  )
}

/** Where the player is not beside the button, the reader has to follow it. */
function follow(root: Element): void {
  const { top } = root.getBoundingClientRect()
  if (top >= 0 && top < innerHeight / 2) return
  // A sticky element moves with the page, so the target is the place where it rests.
  const section = root.closest('#application')!
  const target = getComputedStyle(section).position === 'sticky' ? section.parentElement! : root
  target.scrollIntoView()
  root.querySelector<HTMLElement>('.player')!.focus({ preventScroll: true })
}

export function Experiments({ graph, experiments, first }: ExperimentsProps): ComponentChildren {
  const [choice, choose] = useState({ chosen: first, isFollowed: false })
  const { chosen } = choice
  const root = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    revealTarget(root.current!)
    for (const button of document.querySelectorAll<HTMLElement>('[data-experiment]')) {
      const index = Number(button.dataset.experiment)
      button.setAttribute('aria-current', String(index === chosen))
      button.onclick = () => choose({ chosen: index, isFollowed: true })
    }
    // The position of the player depends on its height, which is known only now.
    if (choice.isFollowed) follow(root.current!)
  }, [choice])
  const groups = VERDICTS.map(([verdict, label]) => {
    const options = [...experiments.entries()]
      .filter(([, one]) => one.verdict === verdict)
      .map(([value, { headline }]) => h('option', { value }, headline.title))
    return options.length > 0 && h('optgroup', { label }, options)
  })
  const onChange = (event: Event): void =>
    choose({ chosen: Number((event.target as HTMLSelectElement).value), isFollowed: false })
  const experiment = experiments[chosen]!
  const { run, headline, targets, lasting } = experiment
  const picture = (frame: number): ComponentChildren =>
    graphView(graph, {
      targets,
      lasting: lasting && frame >= lasting.frame ? lasting : undefined,
      healthOf: (card) => healthAt(experiment, card, frame),
    })
  return h(
    'div',
    { ref: root },
    el('label.experiment-choice', 'Experiment', h('select', { value: chosen, onChange }, groups)),
    h(Player, { run, language: 'en', headline, picture, stateNames: HEALTH_BY_STATE }),
  )
}
