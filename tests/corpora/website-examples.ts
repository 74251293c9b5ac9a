/**
 * Applies each example from the Kubernetes documentation that contains a Deployment, Service, ConfigMap or Pod to a
 * fresh cluster. The objects that do not become ready, and the reasons, must match `expectations.json` exactly.
 * This is a script and not a test, because the examples are not part of this repository.
 */
import assert from 'node:assert/strict'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { readinessIn } from '../../engine/diagnosis/readiness/readiness.ts'
import { type Cluster, cluster } from '../../engine/index.ts'
import { minutes, seconds } from '../../engine/std/time.ts'
import { parseYamlDocuments } from './manifests.ts'

const USAGE = `Usage: node tests/corpora/website-examples.ts DIR [--update]

DIR is content/en/examples of a checkout of github.com/kubernetes/website.
--update rewrites tests/corpora/expectations.json.`

const EXPECTATIONS = fileURLToPath(new URL('./expectations.json', import.meta.url))

const RESOURCES: Readonly<Record<string, string>> = {
  Deployment: 'deployments.apps',
  Service: 'services',
  ConfigMap: 'configmaps',
  Pod: 'pods',
}

interface Example {
  readonly path: string
  readonly text: string
  /** The objects whose readiness is checked. */
  readonly objects: readonly { readonly kind: string; readonly key: string }[]
}

function readExample(directory: string, path: string): Example {
  const text = readFileSync(`${directory}/${path}`, 'utf8')
  const objects = parseYamlDocuments(text).flatMap(
    ({ kind = '', metadata: { name = '', namespace = 'default' } = {} }) =>
      Object.hasOwn(RESOURCES, kind) ? [{ kind, key: `${namespace}/${name}` }] : [],
  )
  return { path, text, objects }
}

const examplesIn = (directory: string): readonly Example[] =>
  readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.(ya?ml|json)$/.test(path))
    .sort()
    .map((path) => readExample(directory, path))
    .filter(({ objects }) => objects.length > 0)

/** Removes the parts of a message that vary between runs. */
const normalizeMessage = (text: string): string =>
  text
    .replace(/Pod \S+(?: and \d+ more)?: /g, '')
    .replace(/back-off \S+ /g, 'back-off ')
    .replace(/pod=\S+/g, 'the Pod')
    .replace(/\([0-9a-f-]{36}\)/g, '')

/** Applies an example and returns the reasons why its objects are not ready. */
function notReadyReasons(base: Cluster, { path, text, objects }: Example): readonly string[] {
  const { act, advance, run, settle, world } = base.fork()
  const file = `example.${path.split('.').at(-1)}`
  act({ type: 'file/saved', terminal: 'main', path: `/home/learner/${file}`, text })
  const applied = run(`kubectl apply -f ${file}`)
  settle(minutes(3))
  // Some probes have an initial delay, during which the cluster is idle.
  advance(seconds(10))
  const applyErrors = applied.code === 0 ? [] : applied.err.trim().split('\n')
  const failures = objects.flatMap(({ kind, key }) => {
    const health = readinessIn(world(), RESOURCES[kind]!, key)
    if (health.status === 'ready') return []
    const causes = health.status === 'not ready' ? health.explain().because : []
    if (applyErrors.length > 0 && health.message.includes('deleted')) return []
    return [`${kind} ${key}: ${[health.message, ...causes.slice(0, 1)].map(normalizeMessage).join(': ')}`]
  })
  return [...applyErrors, ...failures]
}

/** Each example becomes ready, or fails for the expected reason. */
function checkEach(examples: readonly Example[], isUpdate: boolean): void {
  const base = cluster({ nodes: 3, seed: 1 })
  assert.ok(examples.length > 100, `expected over 100 examples, found ${examples.length}`)
  const found = Object.fromEntries(
    examples.flatMap((example) => {
      const reasons = notReadyReasons(base, example)
      return reasons.length > 0 ? [[example.path, reasons] as const] : []
    }),
  )
  if (isUpdate) writeFileSync(EXPECTATIONS, `${JSON.stringify(found, null, 2)}\n`)
  assert.deepEqual(found, JSON.parse(readFileSync(EXPECTATIONS, 'utf8')))
  console.log(
    `${examples.length - Object.keys(found).length} of ${examples.length} examples become ready, as expected.`,
  )
}

/** The guestbook becomes ready and serves traffic through its frontend. */
function checkGuestbook(examples: readonly Example[]): void {
  const guestbook = cluster({ nodes: 3, seed: 1 })
  const parts = examples.filter(({ path }) => path.startsWith('application/guestbook/'))
  assert.equal(parts.length, 6)
  for (const { path, text } of parts) {
    const file = path.split('/').at(-1)!
    guestbook.act({ type: 'file/saved', terminal: 'main', path: `/home/learner/${file}`, text })
    assert.partialDeepStrictEqual(guestbook.run(`kubectl apply -f ${file}`), { code: 0, err: '' })
  }
  guestbook.settle()
  for (const { kind, key } of parts.flatMap(({ objects }) => objects))
    assert.deepEqual(
      readinessIn(guestbook.world(), RESOURCES[kind]!, key),
      { status: 'ready' },
      `${kind} ${key} is not ready`,
    )
  guestbook.run('kubectl run visitor --image=busybox:1.36 --command -- sleep 3600')
  guestbook.settle()
  const response = guestbook.run('kubectl exec visitor -- wget -qO- http://frontend')
  assert.equal(response.err, '')
  assert.match(response.out, /Guestbook/)
  console.log('The guestbook serves its page.')
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { update: { type: 'boolean', default: false }, help: { type: 'boolean', default: false } },
})
const [directory] = positionals
if (values.help || directory === undefined || !existsSync(directory)) {
  console.log(USAGE)
  process.exit(values.help ? 0 : 2)
}
const examples = examplesIn(directory)
checkGuestbook(examples)
checkEach(examples, values.update)
