/**
 * `kubectl kustomize`: builds a kustomization and prints the result.
 *
 * Left out: containerized KRM functions. Their flags are accepted and ignored.
 */
import { type JsonObject, jsonAtPath } from '../../std/json-value.ts'
import { formatYaml } from '../../std/yaml.ts'
import type { Command, CommandResult, Invocation } from '../command.ts'
import { isKubectlError, kubectlError } from '../errors.ts'
import type { FlagValues } from '../flags.ts'
import { buildObjects } from '../kustomize/build.ts'
import type { ChartOptions } from '../kustomize/helm-charts.ts'
import { absolutePath, baseDirectory, joinPath } from '../paths.ts'
import { type Session, writeStdout } from '../session.ts'

const RESTRICTORS = ['LoadRestrictionsRootOnly', 'LoadRestrictionsNone']

const chartOptionsOf = (flags: FlagValues): ChartOptions => ({
  command: flags.text('helm-command'),
  apiVersions: flags.list('helm-api-versions'),
  kubeVersion: flags.text('helm-kube-version'),
  isDebugged: flags.on('helm-debug'),
})

function run({ args, flags, session }: Invocation): CommandResult {
  if (args.length > 1) return kubectlError('specify one path to kustomization.yaml')
  const restrictor = flags.text('load-restrictor')
  if (!RESTRICTORS.includes(restrictor))
    return kubectlError(`illegal flag value --load-restrictor ${restrictor}; legal values: [${RESTRICTORS.join(' ')}]`)
  const order = flags.text('reorder')
  if (!['legacy', 'none'].includes(order))
    return kubectlError(`illegal flag value --reorder ${order}; legal values: [legacy none]`)
  const built = buildObjects(session, args[0] ?? '.', {
    isFree: restrictor === 'LoadRestrictionsNone',
    keepsOrder: order === 'none',
    isManaged: flags.on('enable-managedby-label'),
    ...(flags.on('enable-helm') && { charts: chartOptionsOf(flags) }),
  })
  if (isKubectlError(built)) return built
  const output = flags.text('output')
  if (output) return writeOutput(session, output, built)
  writeStdout(session, formatYamlStream(built))
  return undefined
}

const formatYamlStream = (objects: readonly JsonObject[]): string =>
  objects.map((object) => formatYaml(object)).join('---\n')

/** `apps_v1_deployment_shop.yaml` */
function fileNameOf(object: JsonObject): string {
  const [apiVersion, kind, name] = [object.apiVersion, object.kind, jsonAtPath(object, 'metadata', 'name')].map(String)
  return `${apiVersion!.replace('/', '_')}_${kind}_${name}.yaml`.toLowerCase()
}

/** Writes one file, or one file per object if the output path is a directory. */
function writeOutput({ client }: Session, output: string, objects: readonly JsonObject[]): CommandResult {
  const path = absolutePath(client, output)
  if (client.files.list(path))
    for (const object of objects) client.files.write(joinPath(path, fileNameOf(object)), formatYaml(object))
  else if (client.files.list(baseDirectory(path))) client.files.write(path, formatYamlStream(objects))
  else return kubectlError(`open ${output}: no such file or directory`)
  return undefined
}

export const kustomizeCommand: Command = {
  name: 'kustomize',
  usage: 'DIR [flags]',
  short: 'Build a kustomization target from a directory or URL',
  group: 'Advanced Commands',
  help: 'Build the kustomization in a directory and print the objects. To apply them, use kubectl apply -k.',
  examples: ['kubectl kustomize overlays/production'],
  flags: {
    'as-current-user': { kind: 'bool', help: 'Run functions as the current user.' },
    'enable-alpha-plugins': { kind: 'bool', help: 'Allow plugins.' },
    'enable-helm': { kind: 'bool', help: 'Enable Helm chart inflation.' },
    'enable-managedby-label': {
      kind: 'bool',
      help: 'Label everything as built by kustomize.',
      deprecated:
        'The flag `enable-managedby-label` has been deprecated. Use the `managedByLabel` option in the `buildMetadata` field instead.',
    },
    env: { kind: 'stringArray', short: 'e', help: 'Variables for functions.' },
    'helm-api-versions': { kind: 'stringArray', help: 'API versions for Capabilities.APIVersions in Helm charts.' },
    'helm-command': { kind: 'string', default: 'helm', help: 'The Helm executable.' },
    'helm-debug': { kind: 'bool', help: 'Enable Helm debug output.' },
    'helm-kube-version': {
      kind: 'string',
      help: 'The Kubernetes version for Capabilities.KubeVersion in Helm charts.',
    },
    'load-restrictor': {
      kind: 'string',
      default: 'LoadRestrictionsRootOnly',
      help: 'Whether files outside the kustomization root may be loaded.',
    },
    mount: { kind: 'stringArray', help: 'Volumes for functions.' },
    network: { kind: 'bool', help: 'Let functions use the network.' },
    'network-name': { kind: 'string', default: 'bridge', help: 'The network of functions.' },
    output: { kind: 'string', short: 'o', help: 'Where to write instead of standard output.' },
    reorder: {
      kind: 'string',
      default: 'legacy',
      help: 'legacy, or none to keep the order of the files.',
      deprecated: "use the new 'sortOptions' field in kustomization.yaml instead.",
    },
  },
  run,
}
