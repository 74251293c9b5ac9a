/**
 * The post-mortem of a drill: each cause, how to find and fix it, and what only looked suspicious.
 *
 * It also cites a public report of a similar real failure, although the drill does not reproduce the system in that
 * report.
 */
import { useEffect, useRef } from 'preact/hooks'
import { TOPIC_NAMES } from '#exercises/drills/topics.ts'
import type { Outcome } from '../../features/drills/attempts.ts'
import type { DrillView } from '../../features/drills/service.ts'
import { DRILL_STRINGS } from '../../features/drills/strings.ts'
import type { Language } from '../../platform/language.ts'
import { pathTo } from '../../platform/paths.ts'
import { showPane } from '../../session/panes.ts'
import { suggestCommand } from '../../session/terminals.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { STRINGS } from '../../ui/strings.ts'

interface PostMortemProps {
  readonly view: DrillView
  readonly outcome: Outcome
  readonly language: Language
  readonly lessonTitles: Readonly<Record<string, string>>
}

export const Bullets = ({ lines }: { readonly lines: readonly string[] }) => (
  <ul class="drill-bullets">
    {lines.map((line) => (
      <li key={line}>
        <InlineCode text={line} />
      </li>
    ))}
  </ul>
)

export const Command = ({ line, language }: { readonly line: string; readonly language: Language }) => (
  <button
    type="button"
    class="drill-command"
    title={STRINGS[language].typeCommand}
    onClick={() => suggestCommand(line)}
  >
    <code>{line}</code>
  </button>
)

function Cause({ view, at, language, lessonTitles }: PostMortemProps & { readonly at: number }) {
  const strings = DRILL_STRINGS[language]
  const { topic, diagnosis, fix, lesson, source } = view.causes[at]!
  const { title, explanation, prevention } = view.text.causes[at]!
  return (
    <article class="exercise drill-cause">
      <p class="lesson-line">
        {strings.cause(at + 1, view.causes.length)} · {TOPIC_NAMES[topic][language]}
      </p>
      <h3>
        <InlineCode text={title} />
      </h3>
      <p>
        <InlineCode text={explanation} />
      </p>
      <h4>{strings.diagnosis}</h4>
      {diagnosis.map(({ command, shows }) => (
        <div key={command + shows}>
          <Command line={command} language={language} />
          <p class="shows">
            {strings.shows} <samp>{shows}</samp>
          </p>
        </div>
      ))}
      <h4>{strings.fix}</h4>
      {fix.map((line, place) => (
        <Command key={`${place} ${line}`} line={line} language={language} />
      ))}
      <h4>{strings.prevention}</h4>
      <p>
        <InlineCode text={prevention} />
      </p>
      <dl>
        <dt>{strings.lesson}</dt>
        <dd>
          <a href={pathTo(language, lesson)}>{lessonTitles[lesson] ?? lesson}</a>
        </dd>
        <dt>{strings.source}</dt>
        <dd>
          <a href={source.url} target="_blank" rel="noreferrer" lang="en">
            {source.title}
          </a>
        </dd>
      </dl>
    </article>
  )
}

/** It scrolls into view. It takes the focus too, unless the learner is typing in the workspace. */
export function PostMortem(props: PostMortemProps) {
  const { view, outcome, language } = props
  const strings = DRILL_STRINGS[language]
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    showPane('lesson')
    requestAnimationFrame(() => {
      if (!document.activeElement?.closest('.stage')) heading.current?.focus({ preventScroll: true })
      heading.current?.scrollIntoView()
    })
  }, [])
  return (
    <section class="post-mortem">
      <h2 ref={heading} tabIndex={-1}>
        {strings.postMortem}
      </h2>
      <p class={outcome === 'solved' ? 'verdict' : 'quiet'} role="alert">
        {strings[outcome]}
      </p>
      {view.causes.map(({ id }, at) => (
        <Cause key={id} at={at} {...props} />
      ))}
      {view.text.oddities.length > 0 && (
        <>
          <h3>{strings.oddities}</h3>
          <Bullets lines={view.text.oddities} />
        </>
      )}
    </section>
  )
}
