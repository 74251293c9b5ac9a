/**
 * Generates the `kubefold.yaml` that `kubefold init` writes, from a `Survey` of the repository. Every entry is commented out, because the
 * values are guesses that only the user can confirm.
 */
import { byteQuantity, cpuQuantity } from '../../api/quantity-units.ts'
import { doubleQuotedYaml, flowYaml, yamlScalar } from '../../std/flow-yaml.ts'
import type { NodePool } from '../model/config.ts'
import type { Survey } from './survey.ts'

type Lines = readonly string[]

const explanation = (...lines: Lines): Lines => lines.map((line) => `## ${line}`)
const disabled = (lines: Lines): Lines => lines.map((line) => `# ${line}`)
const indented = (lines: Lines): Lines => lines.map((line) => `  ${line}`)

const headerSection = (): Lines => [
  '# yaml-language-server: $schema=./node_modules/kubefold/schemas/config.json',
  ...explanation(
    'What `kubefold check` cannot learn from the manifests. The entries below show what it found or assumes.',
    'Correct the ones that you know and remove their "# ". Until then, this file changes nothing.',
  ),
  'apiVersion: kubefold/v1',
  'kind: Config',
]

const sourceEntry = ({ type, path }: Survey['applications'][number]): string =>
  `- ${type === 'helm' ? 'chart' : 'path'}: ${yamlScalar(path)}`

/** Listing a chart that Flux, Argo CD or a command deploys would check it with its defaults instead. */
function sourceEntries(applications: Survey['applications']): Lines {
  if (applications.some(({ deployedBy }) => deployedBy))
    return explanation('This repository needs no entries: its Flux or Argo CD objects say what is deployed.')
  if (applications.some(({ evidence }) => evidence?.type === 'command'))
    return explanation(
      'This repository needs no entries: its commands say what is deployed. Entries would replace',
      'their values, release names, namespaces and variables.',
    )
  return disabled([...new Set(applications.map(sourceEntry))])
}

const sourcesSection = ({ applications }: Survey): Lines => [
  ...explanation(
    'The applications, each checked in a cluster of its own. They are discovered on every run; once you list some,',
    'only those are checked. A chart also takes values, set, release and namespace.',
  ),
  'sources:',
  ...sourceEntries(applications),
]

const excludeSection = (): Lines => [
  ...explanation('Files and folders to skip, in .gitignore syntax.'),
  'exclude:',
  ...disabled(['- "**/testdata/**"']),
]

const variablesSection = ({ variables: names }: Survey): Lines => [
  ...explanation('Values for ${NAME} placeholders.'),
  'variables:',
  ...indented(
    disabled(names.length > 0 ? names.map((name) => `${yamlScalar(name)}: ""`) : ['CLUSTER_DOMAIN: example.com']),
  ),
]

const poolEntry = ({ count, milliCpu, memoryBytes, ephemeralBytes, zones, labels, resources }: NodePool): Lines => [
  `- count: ${count}`,
  `  cpu: ${cpuQuantity(milliCpu)}`,
  `  memory: ${byteQuantity(memoryBytes)}`,
  ...(ephemeralBytes ? [`  ephemeralStorage: ${byteQuantity(ephemeralBytes)}`] : []),
  `  zones: [${zones.map(yamlScalar).join(', ')}]`,
  ...(Object.keys(labels).length > 0 ? [`  labels: ${flowYaml(labels)}`] : []),
  ...(Object.keys(resources).length > 0 ? [`  resources: ${flowYaml(resources)}`] : []),
]

const crdsEntry = (kinds: Lines): Lines => [
  ...explanation(
    'Files, folders or URLs with the CRDs of these custom resources, which the input does not define:',
    ...indented(kinds.map((kind) => doubleQuotedYaml(kind).slice(1, -1))),
  ),
  'crds:',
  ...disabled(['- crds/']),
]

const clusterSection = ({ nodes, missing, customKinds }: Survey): Lines => [
  'cluster:',
  ...indented([
    ...explanation(
      'These nodes are inferred from the manifests. Once you describe yours, a Pod that does not fit is an error.',
    ),
    'nodes:',
    ...disabled(nodes.flatMap(poolEntry)),
    ...explanation(
      missing.length > 0
        ? 'The manifests use these objects without defining them. Enable those that your cluster has.'
        : 'Objects that your cluster has, and that the manifests use without defining them.',
    ),
    'assume:',
    ...disabled((missing.length > 0 ? missing : ['Secret shop/db']).map((title) => `- ${doubleQuotedYaml(title)}`)),
    ...explanation(
      'All that the cluster has: manifests, CRDs, or the output of `kubectl get -o yaml`.',
      'Once you list a path, an object that is neither there, nor above, nor in the input is an error.',
    ),
    'existing:',
    ...disabled(['- cluster-dump.yaml']),
    ...(customKinds.length > 0 ? crdsEntry(customKinds) : []),
  ]),
]

const IMAGE_FIELDS = [
  'startup: 20s                 # until it listens and its probes pass; or {from: 5s, to: 60s}',
  'listens: [8080]              # default: the ports that the Pod, its probes and its Services name',
  'onSigterm: {exitAfter: 5s}   # or ignore',
  'memory: 300Mi',
  'cpu: {startup: 1, idle: 50m}',
  'needs: ["db:5432"]           # not ready while it cannot reach these',
]

const standInSubject = (names: Lines): string =>
  names.length > 0 ? 'These images run' : 'Images that kubefold has no model of run'

const imagesSection = ({ images: names }: Survey): Lines => [
  ...explanation(
    `${standInSubject(names)} as stand-ins that start at once, listen on their ports and pass their probes.`,
    'Describe how yours behave, to test probes, limits and rollouts against that. A rule takes these fields:',
    ...indented(IMAGE_FIELDS),
  ),
  'images:',
  ...disabled(
    (names.length > 0 ? names : ['registry.example.com/web']).map(
      (name) => `- match: ${doubleQuotedYaml(`${name}:*`)}`,
    ),
  ),
]

const lintsSection = (): Lines => [
  ...explanation('Turn lints and groups of lints on or off. `kubefold check --list-lints` lists them.'),
  'lints:',
  ...indented(disabled(['latest-tag: "off"'])),
]

const scenariosSection = (): Lines => [
  ...explanation(
    'The scenarios that every check runs: all, or a list of drain, rollout, node-loss, zone-loss, re-apply and rollback.',
  ),
  ...disabled(['scenarios: all']),
]

const SECTIONS = [
  headerSection,
  sourcesSection,
  excludeSection,
  variablesSection,
  clusterSection,
  imagesSection,
  lintsSection,
  scenariosSection,
]

/** The paths of `survey` must be relative to the folder of the file. */
export const configTemplate = (survey: Survey): string =>
  `${SECTIONS.map((section) => section(survey).join('\n')).join('\n\n')}\n`
