/** The report of a crash shows its cause, however long the stack is. */
import { expect, test } from 'vitest'
import { findCrash } from './crash.ts'
import { failureOf } from './failure.ts'

const many = (line) => `${line}\n`.repeat(40)
const TRACEBACK = `Traceback (most recent call last):\n${many('  File "a.py", line 1, in f')}`

test.each([
  ['Go', `panic: CAUSE\n\ngoroutine 7 [running]:\n${many('main.f()\n\t/a.go:1')}`],
  ['the Go runtime', `fatal error: CAUSE\n${many('main.f()')}`],
  ['Python', `${TRACEBACK}KeyError: handled\n${TRACEBACK}KeyError: CAUSE\n${many('stopping')}`],
  ['Node.js', `Error: handled\n    at f\nError: CAUSE\nmore\n${many('    at f (a.js:1:1)')}`],
  ['Java', `Exception in thread "main" a.B\n${many('\tat a.f')}Caused by: a.C: CAUSE\n${many('\tat a.f')}`],
  ['Rust', `thread 'main' panicked at a.rs:1:1:\nCAUSE\nstack backtrace:\n${many('  0: f\n     at a.rs:1')}`],
])('%s', (_language, output) => {
  const lines = `${many('working')}${output}`.split('\n')
  expect(lines[findCrash(lines).cause]).toContain('CAUSE')
  const log = lines.map((text) => ({ text, wall: 1 }))
  const run = {
    log,
    exitLog: log,
    point: {},
    firedAt: 0,
    startedAt: 0,
    steps: [{}],
    problems: [],
    earlierPoints: [],
    timeline: [],
  }
  expect(failureOf(run, 1, 1).log.join('\n')).toContain('CAUSE')
})

test('a logged error is no crash', () => {
  expect(findCrash(['Error: conflict', 'retrying'])).toBeUndefined()
})
