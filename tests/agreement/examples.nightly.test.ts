/**
 * Installs the example of each rule and lint in a cluster, and compares what `why` says there with what `check` says about the files.
 *
 * - Both name the same root causes, each with the same object and field.
 * - If `why` points out a mistake that the example's fix removes, the example's rule reports the same line or object.
 * - A root cause that the fix removes for `why` is gone for `check` too.
 * - The advice of `why --fix` obeys its three laws.
 */
import { isDeepStrictEqual } from 'node:util'
import { expect, test } from 'vitest'
import { breachesOfAdviceLaws } from '../diagnosis/advice-laws.ts'
import { causesIn, findingsOfCheck } from './commands.ts'
import { askWhy, EXAMPLES, type Example, type Mistake } from './examples.ts'

interface Difference {
  readonly reason: string
  /** The types of the root causes that only this command names. */
  readonly onlyWhy?: readonly string[]
  readonly onlyCheck?: readonly string[]
}

/**
 * The cluster of this test has no Ingress controller, Gateway controller or metrics-server, and `why` rightly says so. The checker assumes
 * that a real cluster has them.
 */
const ABSENT_ADD_ON = /^(route-controller-missing|autoscaler-lacks-metrics-api) /

const UNKNOWN_IMAGE: Difference = {
  onlyCheck: ['image-not-found'],
  reason:
    'The checker knows that Docker Hub has no official image such as `shop:1.0`. The library runs a stand-in for it, so `why` sees no fault.',
}

/** Where the commands differ, and why. An example fails if its difference changes or goes away. */
const DIFFERENCES: Readonly<Record<string, Difference>> = {
  'too-large': { onlyWhy: ['nodes-at-pod-limit'], reason: 'The checker does not simulate so many Pods.' },
  'webhook-deadlock': {
    onlyWhy: ['webhook-without-backend'],
    onlyCheck: ['service-target-port-closed'],
    reason:
      'The checker calls no webhook of the application while it installs it, and reports the deadlock with a lint.',
  },
  'hook-failed': {
    onlyWhy: ['command-misuse'],
    reason:
      '`why` names the release that has failed, and not the ConfigMap that its hook lacks. The finding has no root cause.',
  },
  'stuck-rollout': {
    onlyWhy: ['anti-affinity-leaves-no-node'],
    reason: 'This cluster has two nodes for three replicas, whereas the checker infers enough nodes.',
  },
  'unhealthy-pod-eviction-policy': {
    onlyWhy: ['budget-selects-no-pod'],
    reason:
      'The files have a budget and no workload at all, and the checker then does not report that it selects nothing.',
  },
  'missing-service': {
    onlyCheck: ['headless-service-missing'],
    reason: '`why` names this cause only when a request for the name of a Pod fails, and the example sends none.',
  },
  'missing-pull-secret': {
    onlyCheck: ['referenced-object-missing'],
    reason: 'The stand-in is pulled without the absent Secret, so nothing fails in the cluster.',
  },
  'tls-host-mismatch': {
    onlyWhy: ['route-certificate-missing'],
    onlyCheck: ['referenced-object-missing'],
    reason:
      'Both blame the absent Secret at the same field, but each has published its own name for that cause in JSON.',
  },
  'wrong-certificate': {
    onlyWhy: ['route-certificate-missing'],
    reason: 'The API server refuses the Secret of the example, so the cluster lacks it, although the files have it.',
  },
  'host-not-in-certificate': {
    onlyWhy: ['route-certificate-missing'],
    reason: 'This cluster has no cert-manager. The checker knows that it would write the Secret.',
  },
  'wrong-webhook-certificate': {
    onlyWhy: ['referenced-object-missing'],
    onlyCheck: ['image-not-found'],
    reason: `This cluster has no cert-manager, which would write the Pod's Secret. ${UNKNOWN_IMAGE.reason}`,
  },
  'internal-external-url': {
    onlyWhy: ['service-selects-nothing'],
    reason: 'This cluster has no operator, which would create the Pods of the Service.',
  },
  'blocked-ingress-controller': UNKNOWN_IMAGE,
  'blocked-port': UNKNOWN_IMAGE,
  'leftover-hook': UNKNOWN_IMAGE,
  'missing-scale-target': UNKNOWN_IMAGE,
  'service-selects-other-pods': UNKNOWN_IMAGE,
  'unknown-policy-port': UNKNOWN_IMAGE,
  'unknown-service-address': UNKNOWN_IMAGE,
  'unserved-probe-port': UNKNOWN_IMAGE,
}

function whyAbout(files: Example['failing'], path: string): ReturnType<typeof askWhy> {
  const { causes, ...rest } = askWhy(files, path)
  return { causes: causes.filter((cause) => !ABSENT_ADD_ON.test(cause)), ...rest }
}

const typesOnlyIn = (causes: readonly string[], others: readonly string[]): readonly string[] =>
  [...new Set(causes.filter((cause) => !others.includes(cause)).map((cause) => cause.split(' ')[0]))].sort()

/** A lint about a Pod may point into the ConfigMap or the Secret that the Pod uses, which is the object that `why` names. */
function pointsAt(finding, { line, object }: Mistake, { failing }: Example): boolean {
  if (line !== undefined) return finding.line === line
  if (finding.object === object) return true
  const linesUpToFinding = failing[finding.file].split('\n').slice(0, finding.line)
  const document = linesUpToFinding.join('\n').split(/^---$/m).at(-1)
  const [kind, name] = object.split(/ (?:.*\/)?/)
  return document.includes(`kind: ${kind}\n`) && new RegExp(`name: ${name}\\b`).test(document)
}

const compared = []

test.each(EXAMPLES.map((example) => [example.name, example] as const))('%s', async (name, example) => {
  const { failing, fixed, args } = example
  const why = whyAbout(failing, args[0])
  expect(breachesOfAdviceLaws(why.world)).toEqual([])
  const findings = await findingsOfCheck(failing, ...args)
  const ofCheck = causesIn(findings)
  const { onlyWhy = [], onlyCheck = [] } = DIFFERENCES[name] ?? {}
  expect(
    { onlyWhy: typesOnlyIn(why.causes, ofCheck), onlyCheck: typesOnlyIn(ofCheck, why.causes) },
    `why names [${why.causes}], and check [${ofCheck}]`,
  ).toEqual({ onlyWhy, onlyCheck })

  const afterFix = why.causes.length + why.mistakes.length > 0 ? whyAbout(fixed, args[0]) : why
  const mistakes = why.mistakes.filter((one) => !afterFix.mistakes.some((other) => isDeepStrictEqual(one, other)))
  const ofRule = findings.filter(({ ruleName }) => ruleName === name)
  expect(mistakes.filter((mistake) => !ofRule.some((finding) => pointsAt(finding, mistake, example)))).toEqual([])

  const cured = why.causes.filter((cause) => !afterFix.causes.includes(cause))
  if (cured.length > 0)
    expect(causesIn(await findingsOfCheck(fixed, ...args)).filter((one) => !afterFix.causes.includes(one))).toEqual([])
  if (why.causes.length + ofCheck.length + mistakes.length > 0)
    compared.push({ isAboutOwnFault: cured.length + mistakes.length > 0 })
})

/** Two commands that say nothing agree too, so every example would pass if both found nothing at all. */
test('the commands have something to compare in many examples', () => {
  const aboutOwnFault = compared.filter(({ isAboutOwnFault }) => isAboutOwnFault)
  process.stdout.write(
    `Of ${EXAMPLES.length} examples, ${compared.length} have a cause or a mistake to compare. In ${aboutOwnFault.length}, the fix removes it.\n`,
  )
  expect(compared.length).toBeGreaterThanOrEqual(75)
  expect(aboutOwnFault.length).toBeGreaterThanOrEqual(44)
})

test('each listed difference has an example', () =>
  expect(EXAMPLES.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(DIFFERENCES))))
