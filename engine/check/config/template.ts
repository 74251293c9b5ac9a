/** Writes the text of the `kubefold.yaml` that `kubefold init` generates. */
import { doubleQuotedYaml, flowYaml, yamlScalar } from '../../std/flow-yaml.ts'
import type { PortRule } from './port-rules.ts'

export interface ConfigDraft {
  /** The only chart, if it works in only one namespace. Its path is relative to the Config. */
  readonly source?: { readonly chart: string; readonly namespace: string }
  /** The entries of `confirm`. */
  readonly confirmed?: readonly string[]
  /** The entries of `cluster.nodes`, as YAML. */
  readonly nodes?: readonly string[]
  readonly nodeLabels: readonly string[] | undefined
  /** The entries of `cluster.assume`. */
  readonly expected: readonly string[]
  readonly portRules: readonly PortRule[]
  /** The names of images that are on the nodes, and in no registry. */
  readonly loadedImages?: readonly string[]
  /** The rules whose warnings become errors. */
  readonly strictRules: readonly string[]
  /** The rules of the group `malfunctions` that already warn. */
  readonly exemptRules?: readonly string[]
}

type Lines = readonly string[]

const section = (heading: Lines, entries: Lines): Lines => (entries.length > 0 ? [...heading, ...entries] : [])

function portRuleLine({ match, container, listens }: PortRule): string {
  const restriction = container === undefined ? '' : `, container: ${yamlScalar(container)}`
  return `  - {match: ${doubleQuotedYaml(match)}${restriction}, listens: [${listens.join(', ')}]}`
}

function imageLines(portRules: readonly PortRule[], loadedImages: Lines): Lines {
  // One rule has to cover all the containers of such an image.
  const loaded = loadedImages.map((name) => {
    const rule = portRules.find(({ match, container }) => match === name && container === undefined)
    return rule ? portRuleLine(rule) : `  - {match: ${doubleQuotedYaml(name)}}`
  })
  return [
    ...portRules.filter(({ match }) => !loadedImages.includes(match)).map(portRuleLine),
    ...section(['  # No registry has these images. Remove any that you do not load into the nodes yourself.'], loaded),
  ]
}

export const nodeLines = (pools: readonly string[]): Lines =>
  section(
    ['  nodes:'],
    pools.map((pool) => `    - ${pool}`),
  )

export const configTemplate = ({
  source,
  confirmed = [],
  nodes = [],
  expected,
  portRules,
  loadedImages = [],
  strictRules,
  exemptRules = [],
  nodeLabels,
}: ConfigDraft): string =>
  [
    'apiVersion: kubefold/v1',
    'kind: Config',
    ...section(
      [
        '# Parts of the chart name this namespace, so install it there. Only what is listed here is checked.',
        'sources:',
      ],
      source ? [`  - ${flowYaml(source)}`] : [],
    ),
    ...section(
      ['# These paths are deployed as kubefold reads them, so a mistake in them is an error and not a question.'],
      confirmed.length > 0 ? [`confirm: ${flowYaml(confirmed)}`] : [],
    ),
    'cluster:',
    '  # What the manifests need must be in them, or listed here under "assume".',
    '  selfContained: true',
    ...section(
      ['  # The node labels that Pods may require, as KEY=VALUE.'],
      nodeLabels ? [`  nodeLabels: ${flowYaml(nodeLabels)}`] : [],
    ),
    ...nodeLines(nodes),
    ...section(
      ['  assume:'],
      expected.map((title) => `    - ${doubleQuotedYaml(title)}`),
    ),
    ...section(
      ['# These findings would otherwise be warnings in some cases.', 'severity:'],
      strictRules.map((rule) => `  ${rule}: error`),
    ),
    ...section(
      ['  # These rules warn today. Correct what they report, and remove their lines.'],
      exemptRules.map((rule) => `  ${rule}: default`),
    ),
    ...section(
      [
        '# The ports come from the manifests. Change them when a program changes its ports.',
        '# Only the first rule that matches an image applies, so add other settings to these rules.',
        'images:',
      ],
      imageLines(portRules, loadedImages),
    ),
    '',
  ].join('\n')
