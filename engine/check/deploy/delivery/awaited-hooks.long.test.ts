/** From a chart to the init containers that wait for a hook which runs only after them. */
import { test } from 'vitest'
import { expectFindings } from '../../../../tests/helpers/rule-tables.ts'
import { annotated, configMap, deployment, job, named } from '../../rules/fixtures.ts'

const hook = (events = 'post-install', object = job({ name: 'migrate' })) =>
  annotated({ 'helm.sh/hook': events }, object)

const WAITS = { command: ['kubectl', 'wait', '--for=condition=complete', 'job/migrate'] }

const waiting = (fields, { workload = deployment, ...shape } = {}) =>
  workload({ ...shape, podSpec: { initContainers: [{ name: 'init', image: 'example.com/tools:1', ...fields }] } })

const chart = (...objects) => ({ objects })
const table = (name) => ({
  rules: ['hook-failed'],
  wording: `wording/${name}.txt`,
  common: { tool: 'Helm', flags: ['--static'] },
})

test('an init container waits for a Job if its command says so and names the Job', () => {
  const loop = ['sh', '-c', 'until kubectl get job $JOB; do sleep 1; done']
  return expectFindings(table('awaited-hook-commands'), [
    ['kubectl wait', chart(waiting(WAITS), hook()), 'warning waits-for-later-hook at command:'],
    [
      'an image that waits for its arguments',
      chart(waiting({ image: 'example.com/k8s-wait-for:1', args: ['job', 'migrate'] }), hook()),
      'warning waits-for-later-hook at args:',
    ],
    [
      'a loop with the name in a variable',
      chart(waiting({ command: loop, env: [{ name: 'JOB', value: 'migrate' }] }), hook()),
      'warning waits-for-later-hook at command:',
    ],
    ['a command that does not wait', chart(waiting({ command: ['kubectl', 'get', 'job/migrate'] }), hook())],
    ['a wait for another kind', chart(waiting({ command: ['kubectl', 'wait', 'pod/migrate'] }), hook())],
    ['a wait for another Job', chart(waiting({ command: ['kubectl', 'wait', 'job/seed'] }), hook())],
    ['a sidecar', chart(waiting({ ...WAITS, restartPolicy: 'Always' }), hook())],
  ])
})

test('it deadlocks only if the tool waits for its Pods before it creates that Job', () =>
  expectFindings(table('awaited-hook-order'), [
    ['Argo CD', { ...chart(waiting(WAITS), hook()), tool: 'Argo CD' }, 'warning waits-for-later-hook at command:'],
    ['a hook that runs before the installation', chart(waiting(WAITS), hook('pre-install'))],
    ['a hook that runs before and after it', chart(waiting(WAITS), hook('pre-install,post-install'))],
    ['a Job that is no hook', chart(waiting(WAITS), job({ name: 'migrate' }))],
    ['a hook of another kind', chart(waiting(WAITS), hook('post-install', named('migrate', configMap())))],
    ['a workload without replicas', chart(waiting(WAITS, { replicas: 0 }), hook())],
    ['a Job that waits', chart(waiting(WAITS, { workload: job }), hook())],
  ]))
