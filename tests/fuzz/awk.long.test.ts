import fc from 'fast-check'
import { expect } from 'vitest'
import { quoted, runLine } from '../helpers/text-tools.ts'
import { fuzz, HARD_WORDS, mutations } from './fuzz.ts'

const SAMPLES = [
  '$2 > 5 { n++; s += $2 } END { printf "%5.2f %s\\n", s / n, $1 }',
  'function f(a, n) { a[n] = n; return n < 2 ? 1 : f(a, 1) } { print f(z, NF), length(z) }',
  'BEGIN { RS = "p+"; OFMT = "%.2f" } { gsub(/[ae]/, "<&>"); NF = 3; print $0, 1 / 3 }',
  '/pear/, /fig/ { getline x; print x | "sort"; "echo a" | getline; print > "out" }',
  '{ n = split($0, w, / /); for (k in w) if ((k, 1) in seen) next; else delete w[k] } END { exit n }',
]

const TOKENS = [...'(){}[];,$"/\\%<>|=!-\n', 'getline', 'NF', 'in', '++', 'printf', 'return', '%c', '%*d']

const LEAVES = [
  'x',
  'NF',
  'FS',
  'RS',
  'CONVFMT',
  '$0',
  '$x',
  'a[x]',
  'a',
  '-1',
  '0.5',
  '/a*/',
  '"%c%*.*e"',
  '"%s"',
  '"("',
]

const { expression } = fc.letrec<{ expression: string }>((tie) => {
  const inner = tie('expression')
  const combined = (...forms: string[]) =>
    fc
      .tuple(fc.constantFrom(...forms), inner, inner)
      .map(([form, first, second]) => `(${form.replace(/[AB]\b/g, (name) => (name === 'A' ? first : second))})`)
  return {
    expression: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom(...LEAVES, ...HARD_WORDS.slice(0, -2)),
      combined('A + B', 'A % B', 'A ^ B', 'A < B', 'A ~ B', 'A B', '$A = B', 'a[A] = B', 'CONVFMT = A', 'NF = A'),
      combined('substr(A, B)', 'sprintf(A, B, B, B)', 'gsub(A, B)', 'split(A, a, B)', 'strftime(A, B)', 'log(A)'),
    ),
  }
})

function check(program: string): void {
  const { err, code } = runLine(`awk ${quoted(program)} f`)
  expect(err).not.toContain('internal error')
  expect(code).toBeDefined()
}

fuzz('awk survives mutated programs', mutations(SAMPLES, TOKENS), check)

fuzz(
  'awk survives generated expressions',
  expression.map((text) => `{ print ${text} }`),
  check,
)
