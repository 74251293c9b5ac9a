/** The learner's results by topic. */
import { useEffect, useState } from 'preact/hooks'
import { TOPIC_NAMES } from '#exercises/drills/topics.ts'
import { type DrillResult, loadDrillProgress, progressByTopic } from '../../features/drills/progress.ts'
import { DRILL_STRINGS } from '../../features/drills/strings.ts'
import { ProgressMenu } from '../../features/progress-menu/ProgressMenu.tsx'
import type { Language } from '../../platform/language.ts'
import { STRINGS } from '../../ui/strings.ts'

export function TopicTable({ language }: { readonly language: Language }) {
  const strings = DRILL_STRINGS[language]
  const [results, setResults] = useState<readonly DrillResult[]>([])
  useEffect(() => setResults(loadDrillProgress().results), [])
  return (
    <section class="exercise drill-progress">
      <header>
        <h2 id="drill-progress">{strings.progress}</h2>
        <ProgressMenu strings={STRINGS[language]} />
      </header>
      <table aria-labelledby="drill-progress">
        <thead>
          <tr>
            {strings.columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {progressByTopic(results).map(({ topic, solved, hints, givenUp, standing }) => (
            <tr key={topic} class={standing}>
              <th scope="row">{TOPIC_NAMES[topic][language]}</th>
              <td>{solved}</td>
              <td>{hints}</td>
              <td>{givenUp}</td>
              <td>{strings.standings[standing]}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p class="quiet">{strings.progressHelp}</p>
    </section>
  )
}
