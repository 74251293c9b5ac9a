/** Shows the run in which a task of an exercise fails. After the learner's next action, it offers to repeat it. */
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import styles from '#shared/player/player.css?inline'
import { Player } from '#shared/player/player.ts'
import { queriesOf } from '../../session/cluster-worker.ts'
import { getState } from '../../session/state.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { PlayerPanel } from '../player/PlayerPanel.tsx'
import type { TaskRunQuery } from './task-run.ts'

const failedRunQueries = queriesOf<typeof import('./queries.ts')>('failed-run/queries')

interface TaskRunPanelProps extends TaskRunQuery {
  readonly text: string
  readonly onClose: () => void
}

const EN = {
  title: 'The run that failed',
  running: 'Repeating the run…',
  passes: 'This run does not fail with your cluster as it is now.',
  failed: 'The run could not be repeated. Check your connection.',
  outdated: 'This is from before your last action.',
  again: 'Repeat the run',
}

const ZH_CN: typeof EN = {
  title: '失败的那次运行',
  running: '正在重现这次运行…',
  passes: '以集群现在的状态，这次运行不会失败。',
  failed: '无法重现这次运行。请检查网络连接。',
  outdated: '这是你上一次操作之前的结果。',
  again: '重新运行',
}

const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const

export function TaskRunPanel({ task, language, messages, text, onClose }: TaskRunPanelProps): JSX.Element {
  const strings = STRINGS[language]
  const [result, setResult] = useState<RecordedRun | 'running' | 'passes' | 'failed'>('running')
  const [askedAt, setAskedAt] = useState(0)
  const isOutdated = useUiState((state) => state.sessionChanges) !== askedAt && result !== 'running'
  const repeat = () => {
    setAskedAt(getState().sessionChanges)
    setResult('running')
    failedRunQueries.taskRun({ task, language, messages }).then(
      (run) => setResult(run ?? 'passes'),
      () => setResult('failed'),
    )
  }
  useEffect(repeat, [])
  return (
    <PlayerPanel title={strings.title} language={language} onClose={onClose}>
      <style>{styles}</style>
      <p>
        <InlineCode text={text} />
      </p>
      <p role="status">
        <strong>{isOutdated ? strings.outdated : typeof result === 'string' && strings[result]}</strong>{' '}
        {(isOutdated || result === 'failed') && (
          <button type="button" class="run-button" onClick={repeat}>
            {strings.again}
          </button>
        )}
      </p>
      {typeof result === 'object' && <Player run={result} language={language} />}
    </PlayerPanel>
  )
}
