/** The inspector's views of what a kubectl command prints: a row, a description, YAML, Events or logs. */
import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Selection } from '../../session/state.ts'
import { suggestCommand } from '../../session/terminals.ts'
import type { Strings } from '../../ui/strings.ts'
import type { Inspection, InspectionFormat, LogChoice, LogSources } from './inspect.ts'
import { inspectorStrings } from './strings.ts'
import { eventRows, tableRows } from './table-rows.ts'
import { useInspection } from './use-inspection.ts'
import './inspection.css'

function Row({ output }: { readonly output: string }): JSX.Element {
  const cells = Object.entries(tableRows(output)[0] ?? {}).filter(([heading]) => heading !== 'NAME')
  return <dl>{cells.map(([name, value]) => [<dt key={name}>{name}</dt>, <dd key={`${name}=`}>{value}</dd>])}</dl>
}

function Events({ output }: { readonly output: string }): JSX.Element {
  return (
    <ol class="inspected-events">
      {eventRows(output).map((event, at) => (
        <li key={at} class={event.TYPE === 'Warning' ? 'is-warning' : ''}>
          <strong>{event.REASON}</strong>{' '}
          <span class="quiet">
            {event.TYPE} · {event['LAST SEEN']}
          </span>
          <div>{event.MESSAGE}</div>
        </li>
      ))}
    </ol>
  )
}

interface LogControlsProps {
  readonly sources: LogSources
  readonly choose: (choice: LogChoice) => void
}

function LogControls({ sources, choose }: LogControlsProps): JSX.Element {
  const { pods, hasAllPods, containers, pod, container, previous = false } = sources
  const words = inspectorStrings()
  const change = (choice: LogChoice) => choose({ pod, container, previous, ...choice })
  const optionsFor = (names: readonly string[]) => names.map((name) => <option key={name}>{name}</option>)
  return (
    <div class="log-controls">
      {pods.length > 1 && (
        <select aria-label="Pod" value={pod ?? ''} onChange={(event) => change({ pod: event.currentTarget.value })}>
          {hasAllPods && <option value="">{words.allPods}</option>}
          {optionsFor(pods)}
        </select>
      )}
      {containers.length > 1 && (
        <select
          aria-label={words.container}
          value={container ?? ''}
          onChange={(event) => change({ container: event.currentTarget.value })}
        >
          {pod === undefined && <option value="">{words.allContainers}</option>}
          {optionsFor(containers)}
        </select>
      )}
      <label>
        <input type="checkbox" checked={previous} onChange={() => change({ previous: !previous })} /> {words.previous}
      </label>
    </div>
  )
}

function Output({ inspection, as }: { readonly inspection: Inspection; readonly as: InspectionFormat }): JSX.Element {
  const { command, output, errors } = inspection
  const words = inspectorStrings()
  if (command === '') return <p class="quiet">{words.noPods}</p>
  if (output === '' && errors.startsWith('No events found')) return <p class="quiet">{words.noEvents}</p>
  if (output === '' && errors !== '') return <p class="inspected-error">{errors}</p>
  if (as === 'logs' && command.includes('--previous') && output.startsWith('unable to retrieve container logs'))
    return (
      <>
        <pre>{output}</pre>
        <p>{words.removedLog}</p>
      </>
    )
  if (as === 'events') return <Events output={output} />
  if (as === 'get') return <Row output={output} />
  return output === '' && as === 'logs' ? <p class="quiet">{words.emptyLog}</p> : <pre>{output}</pre>
}

/** Keeps the newest lines in view, unless the reader has scrolled up. */
function useFollowEnd(isWanted: boolean) {
  const ref = useRef<HTMLElement>(null)
  const isAtEnd = useRef(true)
  useLayoutEffect(() => {
    if (isWanted && isAtEnd.current && ref.current) ref.current.scrollTop = ref.current.scrollHeight
  })
  const onScroll = () => {
    const { scrollHeight, scrollTop, clientHeight } = ref.current!
    isAtEnd.current = scrollHeight - scrollTop - clientHeight < 8
  }
  return { ref, onScroll }
}

interface InspectionProps {
  readonly selected: Selection
  readonly strings: Strings
}

/** The summary of an object of any kind: its row of `kubectl get`. */
export function RowSummary({ selected, strings }: InspectionProps): JSX.Element | null {
  const inspection = useInspection({ ...selected, as: 'get' })
  if (inspection === 'loading') return null
  return inspection === 'gone' ? <p class="quiet">{strings.gone}</p> : <Output inspection={inspection} as="get" />
}

interface ViewProps extends InspectionProps {
  readonly as: InspectionFormat
  readonly label: string
}

export function InspectionView({ selected, as, label, strings }: ViewProps): JSX.Element {
  const [choice, setChoice] = useState<LogChoice>({})
  const inspection = useInspection({ ...selected, as, ...choice })
  const scrolling = useFollowEnd(as === 'logs' || as === 'events')
  const shown = typeof inspection === 'object' ? inspection : undefined
  return (
    <>
      {shown?.logs && shown.logs.pods.length > 0 && (
        <LogControls sources={{ ...shown.logs, previous: choice.previous }} choose={setChoice} />
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a text that scrolls must be reachable by keyboard */}
      <section class={`inspector-body inspected inspected-as-${as}`} aria-label={label} tabIndex={0} {...scrolling}>
        {inspection === 'gone' && <p class="quiet">{strings.gone}</p>}
        {shown && <Output inspection={shown} as={as} />}
      </section>
      {shown?.command && (
        <button type="button" class="same-command" title={strings.typeIt} onClick={() => suggestCommand(shown.command)}>
          <span class="quiet">{inspectorStrings().sameCommand}</span> <code>{shown.command}</code>
        </button>
      )}
    </>
  )
}
