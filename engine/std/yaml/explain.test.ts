import { expect, test } from 'vitest'
import { parseYaml } from '../yaml.ts'
import { explainYaml } from './explain.ts'

test.each([
  ['a:\n\tb: c', 2, 'tab'],
  ['a: {{ b }} c', 1, 'template'],
  ['a:\n  b: [c]\n d: e', 3, 'misaligned'],
  ['Save this\n```yaml\na: b\n```', 2, 'code-fence'],
  ['a: b\n```', 2, 'code-fence'],
  ['a: |\n  ```sh\n  \tls\n  ```\nb: "c', 5, 'unclosed-quote'],
  ['a: b\nc:\u00a0d\ne: f', 2, 'unusual-space'],
  ['a:\n  b:c\n  d: e', 2, 'no-space-after-colon'],
  ['a: b\nc：d\ne: f', 2, 'full-width-colon'],
  ['a: "b\nc: d\ne: f\ng: h\ni: j\nk: "l"', 1, 'unclosed-quote'],
  ['a: b: c', 1, 'colon-in-value'],
  ['a: b\n  c: d', 2, 'misplaced-colon'],
  ['a: *b', 1, 'unknown-anchor'],
  ['a: b\na: c', 2, 'repeated-key'],
])('%j is explained at line %i as %s', (text, line, mistake) => {
  const parsed = parseYaml(text)
  expect(!parsed.ok && explainYaml(text, parsed.problem)).toMatchObject({ line, mistake })
})
