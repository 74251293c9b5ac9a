/**
 * Each lint finds what it is for in its example, and nothing once the example is mended: a line is replaced by what it says after
 * `# instead:`.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { beginHistory } from '../../cluster/history.ts'
import { newCluster, nodes } from '../../cluster/presets/cluster.ts'
import { settle } from '../../cluster/run.ts'
import '../../parts/index.ts'
import { base64OfText } from '../../std/base64.ts'
import { certificateText } from '../../std/certificate.ts'
import { minutes } from '../../std/time.ts'
import { waitUntilReady } from '../cluster/wait.ts'
import { applyManifests } from '../manifests/apply.ts'
import type { Finding } from '../manifests/finding.ts'
import { readManifests } from '../manifests/manifest.ts'
import { refOf } from '../manifests/readiness.ts'
import { findLints } from './find.ts'
import { type Choice, GROUPS, LINTS } from './lints.ts'

const CLUSTER = settle(newCluster({ seed: 1, machines: nodes(3) }), minutes(5))

function lint(text: string, choice: Choice): readonly Finding[] {
  const { manifests } = readManifests(text, 'example.yaml')
  const { history, applied, findings } = applyManifests(beginHistory('', 1, CLUSTER), manifests)
  expect(findings.filter(({ severity }) => severity === 'error')).toEqual([])
  const { world } = waitUntilReady(history.world, applied.map(refOf), minutes(1))
  return findLints({ world, applied }, [choice])
}

/** For `CERTIFICATE` in an example. */
const CERTIFICATE = base64OfText(
  certificateText({ commonName: 'shop', names: ['shop.example'], from: 0, days: 90, key: [1, 2, 3, 4, 5, 6, 7, 8] }),
)

const INSTEAD = /^( *)(?! ).*# instead: ?(.*)$/gm

const examples = Object.keys(GROUPS).flatMap((group) => {
  const path = join(import.meta.dirname, 'examples', `${group}.yaml`)
  const text = readFileSync(path, 'utf8').replaceAll('CERTIFICATE', CERTIFICATE)
  const [, ...sections] = text.split(/^### /m)
  return sections.map((section) => {
    const [name = ''] = section.split('\n')
    return { name, text: section.slice(name.length + 1) }
  })
})

test('every lint has an example', () => {
  expect(examples.map(({ name }) => name).sort()).toEqual(LINTS.map(({ name }) => name).sort())
})

/** Of each lint, the line that it points at, and what it says there. */
const said: string[] = []

test.each(examples)('$name', ({ name, text }) => {
  const choice = { all: false, [name]: true }
  const found = lint(text, choice)
  expect([...new Set(found.map((one) => one.lint))]).toEqual([name])
  expect(lint(text.replace(INSTEAD, '$1$2'), choice)).toEqual([])
  const [{ place, message, because = [] }] = found as [Finding]
  const line = text.split('\n')[place.line - 1]!.replace(/# instead:.*/, '')
  said.push(`### ${name}\n${line.trim()}\n    ${[message, ...because].join('\n    ')}\n`)
})

test('what they say', async () => {
  await expect(said.join('\n')).toMatchFileSnapshot('examples/said.txt')
})
