import { PassThrough } from 'node:stream'
import { expect, test } from 'vitest'
import { confirmSecondReplicas } from './confirm-replicas.ts'

async function ask(typed, { workloads = ['Deployment default/web in eu'], env = {}, piped } = {}) {
  const [stdin, stdout, stderr] = ['stdin', 'stdout', 'stderr'].map((name) =>
    Object.assign(new PassThrough(), { isTTY: name !== piped }),
  )
  const answer = confirmSecondReplicas(workloads, { stdin, stdout, stderr, env })
  stdin.end(typed)
  return { answer: await answer, shown: String(stderr.read() ?? '') }
}

test.each([
  ['y\n', 'yes'],
  [' Yes \n', 'yes'],
  ['\n', 'no'],
  ['n\n', 'no'],
  ['yesterday\n', 'no'],
  ['\x03', 'cancelled'],
  ['', 'cancelled'],
])('typing %j means %s', async (typed, answer) => {
  expect(await ask(typed)).toEqual({ answer, shown: expect.stringContaining('Deployment default/web in eu') })
})

test.each([{ piped: 'stdin' }, { piped: 'stdout' }, { piped: 'stderr' }, { env: { CI: 'true' } }, { workloads: [] }])(
  'there is no question with %j',
  async (setting) => expect(await ask('n\n', setting)).toEqual({ answer: 'yes', shown: '' }),
)
