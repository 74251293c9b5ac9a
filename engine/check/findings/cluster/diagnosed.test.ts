import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { diagnosisPart } from '../../../diagnosis/part.ts'
import { describeDiagnosed, diagnosedBy } from './diagnosed.ts'

test.each(['Job', 'CronJob'])('only the advice for a cluster deletes the Job that a sidecar of a %s holds', (kind) => {
  const object = { kind, namespace: 'default', name: 'report' }
  const cause = { type: 'job-held-by-sidecar', workload: object, finished: 'main', running: 'proxy' }
  const chain = [{ cause, object, field: ['containers', 1], evidence: [] }]
  expect(
    diagnosisPart()
      .answerOf(chain, 'en')
      .fix.match(/delete the (?:running )?Job/g),
  ).toHaveLength(1)
  expect(diagnosisPart().answerOf(chain, 'zh-cn').fix.match(/删除/g)).toHaveLength(1)
  expect(describeDiagnosed(diagnosedBy(chain)).fix).toMatch(/stops it at the end\.$/)
})
