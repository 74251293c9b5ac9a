import { expect, test } from 'vitest'
import { parseProgram } from './parse.ts'
import { runProgram, type SleepingProgram } from './run.ts'

const CONTEXT = { environment: new Map([['JOB_COMPLETION_INDEX', '4']]), hostname: 'worker-4', argv: ['-c', 'a'] }

const run = (text: string, from: SleepingProgram | number = 0) => runProgram(parseProgram(text), CONTEXT, from)

const PROGRAMS: readonly (readonly [text: string, printed: string, exit: number])[] = [
  ['import os, sys\nif int(os.environ.get("JOB_COMPLETION_INDEX")) % 2 == 0:\n  sys.exit(1)\nprint("odd")', '', 1],
  ['print(1 + 2 * 3, "x" * 3, [1, "a"], not True, 7 // 2, -7 % 3, sep="|")', "7|xxx|[1, 'a']|False|3|2\n", 0],
  ['for i in range(1, 6, 2):\n  if i == 3: continue\n  print(i, end=" ")', '1 5 ', 0],
  ['n = 0\nwhile True:\n  n += 1\n  if n > 3:\n    break\nelse_ = n\nprint(f"{else_} of {n + 1}")', '4 of 5\n', 0],
  ['import socket; print(socket.gethostname().upper())', 'WORKER-4\n', 0],
  ['x = "b"\nif x == "a":\n  print(1)\nelif x in ("b"):\n  print(2)\nelse:\n  print(3)', '2\n', 0],
  ['print("%s has %d" % ("a", 2))', 'a has 2\n', 0],
  ['print(4 / 2, 1.5 + 0.5, 7.0 // 2, [-1.0], float("3"), 1 / 100000)', '2.0 2.0 3.0 [-1.0] 3.0 1e-05\n', 0],
  ['print(int(4 / 2), 2.0 == 2, 2.0 in [2], not 0.0, "%d" % 2.5, 1.0 < 2)', '2 True True True 2 True\n', 0],
]

for (const [text, printed, exit] of PROGRAMS)
  test(`python: ${text.split('\n')[0]}`, () => expect(run(text)).toEqual([printed, { exit }]))

test('a program saved as its number of sleeps resumes without repeating output', () => {
  const text = 'import time\nfor i in range(2):\n  print(i)\n  time.sleep(1.5)\nprint("end")'
  expect([0, 1, 2].map((sleeps) => run(text, sleeps))).toMatchObject([
    ['0\n', { sleep: 1500 }],
    ['1\n', { sleep: 1500 }],
    ['end\n', { exit: 0 }],
  ])
})

test('runtime errors use the messages of CPython', () => {
  expect(run('import os\nos.environ["NONE"]')).toEqual(['', { exit: 1, error: "KeyError: 'NONE'" }])
  expect(run('print(missing)')).toEqual(['', { exit: 1, error: "NameError: name 'missing' is not defined" }])
  expect(run('print("%s %s" % "a")')).toEqual([
    '',
    { exit: 1, error: 'TypeError: not enough arguments for format string' },
  ])
  expect(() => parseProgram('def f(): pass')).toThrow()
})

test.each(['for x in 5: print(x)', 'print(5[0])', 'print("a".join(5))', 'break'])(
  'misusing a value fails the program without throwing: %s',
  (text) => {
    const [printed, rest] = run(text)
    expect([printed, rest]).toEqual(['', { exit: 1, error: expect.stringMatching(/Error: /) }])
  },
)

test('a program resumes inside nested loops and branches', () => {
  const text =
    'import time\nn = 0\nwhile n < 2:\n  n += 1\n  for i in range(1000000000):\n    if i == 2: break\n    else: time.sleep(1)\n    print(n, i)'
  const printed: string[] = []
  for (let from: SleepingProgram | number | undefined = 0; from !== undefined;) {
    const [out, outcome] = run(text, from)
    printed.push(out)
    from = 'saved' in outcome ? (JSON.parse(JSON.stringify(outcome.saved)) as SleepingProgram) : undefined
  }
  expect(printed).toEqual(['', '1 0\n', '1 1\n', '2 0\n', '2 1\n'])
})

test.each([
  'while True: pass',
  's = "a"\nwhile True: s = s + s',
  'a = [1]\nwhile True: a = [a, a]',
  'print("a" * 9999999999)',
  'x = range(9999999999)',
])('a runaway program ends at a limit: %j', (text) =>
  expect(run(text)[1]).toEqual({ exit: 1, error: expect.stringContaining("kubefold's limit of") }),
)

test('deep nesting ends at a limit', () => {
  expect(() => parseProgram(`${'('.repeat(5000)}1${')'.repeat(5000)}`)).toThrow('levels of nesting')
})

test('names of JavaScript object members are ordinary names', () => {
  expect(run('constructor = None\n__proto__ = [1] + [2]\nprint(constructor, __proto__)')).toEqual([
    'None [1, 2]\n',
    { exit: 0 },
  ])
})
