/** The parts of a result that are lists of text. The checker writes its findings in English. */
import type { ComponentChildren, JSX } from 'preact'
import type { ShownFinding, ShownResult } from './state.ts'
import type { SearchStrings } from './strings.ts'

interface Props {
  readonly result: ShownResult
  readonly strings: SearchStrings
}

const Findings = ({
  findings,
  strings,
}: {
  readonly findings: readonly ShownFinding[]
  readonly strings: SearchStrings
}) =>
  findings.length === 0 ? null : (
    <ul class="search-findings">
      {findings.map(({ severity, file, line, headline, details, fix, isFixUntried }, index) => (
        <li key={index} data-severity={severity}>
          <code>{`${file}:${line}`}</code> <span lang="en">{headline}</span>
          {details.length > 0 && <pre lang="en">{details.join('\n')}</pre>}
          {fix && (
            <p>
              <strong>{isFixUntried ? strings.untriedFix : strings.fix}</strong> <span lang="en">{fix}</span>
            </p>
          )}
        </li>
      ))}
    </ul>
  )

/** A violation is folded only if the player shows it, and advice only if there is a Check to talk about. */
function unfoldedFindingsOf({ findings, playbacks, summary }: ShownResult): readonly ShownFinding[] {
  const arePlayed = playbacks.length >= findings.filter(({ role }) => role === 'violation').length
  return findings.filter(
    ({ role }) => summary !== undefined || role === 'obstacle' || (role === 'violation' && !arePlayed),
  )
}

const withCode = (sentence: string): ComponentChildren =>
  sentence.split('`').map((part, index) => (index % 2 === 1 ? <code key={index}>{part}</code> : part))

interface ReasonsProps extends Props {
  readonly isDone: boolean
  readonly titles: readonly (string | undefined)[] | undefined
}

/** What a reader needs in order to understand the verdict. */
export function Reasons({ result, isDone, titles, strings }: ReasonsProps): JSX.Element {
  const { expectations, bound, outcome, playbacks } = result
  const findings = unfoldedFindingsOf(result)
  // The player names the broken expectation, and an undecided one adds nothing to that.
  const isInPlayer = playbacks.length > 0 && expectations.filter(({ verdict }) => verdict !== 'undecided').length === 1
  const isExplained = !isDone || findings.some(({ role }) => role === 'obstacle')
  return (
    <>
      {expectations.length > 0 && !isInPlayer && (
        <ul class="search-expectations">
          {expectations.map(({ name, says, verdict, reason }, index) => (
            <li key={index} data-verdict={verdict}>
              <b>{strings.verdicts[verdict]}</b>
              <span>
                {titles?.[index] ? withCode(titles[index]) : (name ?? <code>{says}</code>)}
                {reason && (verdict === 'held' || !isExplained) && <small lang="en">{reason}</small>}
              </span>
            </li>
          ))}
        </ul>
      )}
      {outcome === 'held' && bound && (
        <p class="search-note">
          {bound.kinds.length > 0 && strings.kinds(bound.kinds)} {strings.boundNotes[bound.type]}
        </p>
      )}
      <Findings findings={findings} strings={strings} />
    </>
  )
}

function TitledList({
  title,
  lines,
}: {
  readonly title: string
  readonly lines: readonly string[]
}): JSX.Element | null {
  if (lines.length === 0) return null
  return (
    <div>
      <strong>{title}</strong>
      <ul lang="en">
        {lines.map((line, index) => (
          <li key={index}>{line}</li>
        ))}
      </ul>
    </div>
  )
}

/** The rest of what the command would print. */
export function FoldedDetails({ result, strings }: Props): JSX.Element | null {
  const { details, assumptions } = result
  const unfolded = unfoldedFindingsOf(result)
  const findings = result.findings.filter((finding) => !unfolded.includes(finding))
  if (findings.length + details.length + assumptions.length === 0) return null
  return (
    <details class="search-report">
      <summary>{strings.report}</summary>
      <Findings findings={findings} strings={strings} />
      <TitledList title={strings.coverage} lines={details} />
      <TitledList
        title={strings.assumptions}
        lines={assumptions.map(({ subject, message }) => `${subject}: ${message}`)}
      />
    </details>
  )
}
