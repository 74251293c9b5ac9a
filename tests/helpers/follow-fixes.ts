/**
 * Does what a Fix says if it names a setting of kubefold.yaml, and checks again. The finding must be gone or less severe, with no new error
 * in its place. The examples of all rules and the cases of `testRule` go through this, so a Fix that names another setting fails until
 * `FOLLOWERS` knows how to follow it.
 */
import { expect } from 'vitest'
import { parse, parseAllDocuments } from 'yaml'
import type { Finding } from '../../engine/check/model/findings/finding.ts'
import { LEVELS, levelOf } from '../../engine/check/model/findings/finding-level.ts'
import { kindInTitle } from '../../engine/check/model/objects/identity.ts'
import { allFindings } from '../../engine/check/report/results/findings.ts'
import { checkFiles } from './check-files.ts'

type Files = Readonly<Record<string, string>>

interface Input {
  readonly files: Files
  readonly args: readonly string[]
}

/** What a user adds to the repository. */
interface Edit {
  readonly config: Readonly<Record<string, object>>
  readonly files?: Files
  /** In place of the former arguments. */
  readonly args?: readonly string[]
}

type Follower = readonly [advice: RegExp, follow: (quoted: string, finding: Finding, input: Input) => Edit]

const NAMES_SETTING = /kubefold\.yaml|\b(?:cluster\.(?!local\b)|gitops\.|images\[\]\.)[a-z]/

/** A CRD for the object of the finding that is newer than any schema: it allows every field. */
function newerCrd({ object, place }: Finding, { files }: Input): string {
  const kind = kindInTitle(object)
  const documents = parseAllDocuments(files[place.file]!).map((document) => document.toJS())
  const [group, name] = documents.find((document) => document?.kind === kind).apiVersion.split('/')
  const plural = `${kind.toLowerCase()}s`
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  return JSON.stringify({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      scope: 'Namespaced',
      names: { kind, plural },
      versions: [{ name, served: true, storage: true, schema }],
    },
  })
}

/** Lets the ServiceAccount with this title do anything. */
function adminBinding(title: string): string {
  const [, namespace, name] = title.split(/[ /]/)
  return JSON.stringify({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRoleBinding',
    metadata: { name: 'outside' },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ kind: 'ServiceAccount', namespace, name }],
  })
}

const causeOf = <Cause>({ cause }: Finding): Cause => cause as Cause

const FOLLOWERS: readonly Follower[] = [
  [/add "([^"]+)" to cluster\.assume/, (title) => ({ config: { cluster: { assume: [title] } } })],
  [
    /the binding to cluster\.assume/,
    (_, finding) => ({
      config: { cluster: { assume: [{ path: 'outside.yaml' }] } },
      files: { 'outside.yaml': adminBinding(causeOf<{ serviceAccount: string }>(finding).serviceAccount) },
    }),
  ],
  [
    /add its CRDs to cluster\.crds/,
    (_, finding, input) => ({
      config: { cluster: { crds: ['.crds/newer.yaml'] } },
      files: { '.crds/newer.yaml': newerCrd(finding, input) },
    }),
  ],
  [/set gitops\.(fluxVersion)/, (field) => ({ config: { gitops: { [field]: 'v2.0' } } })],
  [/describe it under `images`/, () => ({ config: { images: [{ match: '*' }] } })],
  [/ignore this rule in kubefold\.yaml/, (_, { rule }) => ({ config: { ignore: [{ rule, reason: 'Enabled.' }] } })],
  [/add (\{chart: .*\}) to sources/, (entry) => ({ config: { sources: [parse(entry)] } })],
  [
    /list them under "sources"/,
    // The charts of these cases are all called `web`, and require `host`.
    () => ({ config: { sources: [{ chart: 'web', set: ['host=db'] }] }, args: ['--static'] }),
  ],
]

function withEdit({ files, args }: Input, edit: Edit): Input {
  const config = parse(files['kubefold.yaml'] ?? '') ?? {}
  for (const [section, added] of Object.entries(edit.config))
    config[section] = Array.isArray(added) ? [...added, ...(config[section] ?? [])] : { ...config[section], ...added }
  return { files: { ...files, ...edit.files, 'kubefold.yaml': JSON.stringify(config) }, args: edit.args ?? args }
}

const errorCount = (findings: readonly Finding[]): number => findings.filter((one) => levelOf(one) === 'error').length

/** @param findings All findings of the input. */
export async function expectFixesToHelp(input: Input, findings: readonly Finding[], rule: string): Promise<void> {
  for (const finding of findings.filter((one) => one.rule === rule && NAMES_SETTING.test(one.fix ?? ''))) {
    const fix = finding.fix!
    const follower = FOLLOWERS.find(([advice]) => advice.test(fix))
    if (!follower) throw new Error(`Add a follower to tests/helpers/follow-fixes.ts for the Fix of ${rule}: ${fix}`)
    const [advice, follow] = follower
    const { files, args } = withEdit(input, follow(advice.exec(fix)![1] ?? '', finding, input))
    const after = allFindings(await checkFiles(files, ...args))
    const rank = (one: Finding): number => LEVELS.indexOf(levelOf(one))
    const remaining = after.filter((one) => one.message === finding.message && rank(one) <= rank(finding))
    expect.soft(remaining, fix).toEqual([])
    expect.soft(errorCount(after), fix).toBeLessThanOrEqual(errorCount(findings) - errorCount([finding]))
  }
}
