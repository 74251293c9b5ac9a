import { expect, test } from 'vitest'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { isUnconfirmed } from '../../model/findings/grade.ts'
import { aFinding, anApplication, anObjectResult, aReport, PLACE } from '../../model/fixtures.ts'
import { withCircumstances } from './circumstances.ts'

/** Whether the one finding of the application at `path` becomes unconfirmed. */
function isDoubted({
  path = 'web',
  input = '.',
  others = [anApplication()],
  readme = '',
  finding = {},
  application = {},
}) {
  const place = { ...PLACE, file: `${path}/app.yaml` }
  const findings = [aFinding({ severity: 'warning', rule: 'duplicate-key', place, ...finding })]
  const report = aReport({ applications: [anApplication({ path, findings, ...application }), ...others] })
  const files = memoryFiles({ [place.file]: 'a: 1\na: 2', 'README.md': readme })
  return isUnconfirmed(withCircumstances(report, files, [input]).applications[0].findings[0])
}

const EXAMPLE = { path: 'examples/web' }
const SAME_FINDING = aFinding({ rule: 'duplicate-key', place: { ...PLACE, file: 'examples/web/app.yaml' } })
const POLICY = { finding: { rule: 'blocked-dns' } }
const FLANNEL = anApplication({ objects: [anObjectResult({ object: 'DaemonSet kube-flannel/kube-flannel-ds' })] })

test.each([
  ['an example', EXAMPLE],
  ['a vendored bundle', { path: 'vendor/web' }],
  ['a NetworkPolicy beside Flannel', { ...POLICY, others: [FLANNEL] }],
  ['a NetworkPolicy if the README installs Flannel', { ...POLICY, readme: 'Apply kube-flannel.yml.' }],
])('a warning about %s is unconfirmed', (_, circumstances) => expect(isDoubted(circumstances)).toBe(true))

test.each([
  ['a warning about an ordinary application', {}],
  ['an error in an example', { ...EXAMPLE, finding: { severity: 'error' } }],
  ['a warning in an example that is deployed', { ...EXAMPLE, application: { deployedBy: 'Flux' } }],
  ['a warning in an example of an environment', { ...EXAMPLE, application: { environment: 'prod' } }],
  ['a warning in a repository of examples', { ...EXAMPLE, others: [] }],
  ['a warning in the folder that the user named', { ...EXAMPLE, input: 'examples' }],
  ['a warning that another application has too', { ...EXAMPLE, others: [anApplication({ findings: [SAME_FINDING] })] }],
  ['a warning in the tier "test"', { path: 'overlays/test' }],
  ['a broken reference in a vendored bundle', { path: 'vendor/web', finding: { rule: 'missing-object' } }],
  ['a warning about a NetworkPolicy', POLICY],
  ['a warning about a NetworkPolicy beside Flannel and Calico', { ...POLICY, others: [FLANNEL], readme: 'Calico' }],
  ['another warning beside Flannel', { others: [{ ...FLANNEL, findings: [aFinding(POLICY.finding)] }] }],
])('%s stays confirmed', (_, circumstances) => expect(isDoubted(circumstances)).toBe(false))
