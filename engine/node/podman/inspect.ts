/**
 * `podman inspect` for images.
 *
 * Upstream: podman 5.8, github.com/opencontainers/image-spec (config.md)
 * Left out: ports and labels of pulled images.
 */
import { BUILT_IN } from '../../lang/go-template/built-in.ts'
import { functions } from '../../lang/go-template/call.ts'
import { addTemplate, execute, type TemplateSet } from '../../lang/go-template/execute.ts'
import { isFault, orFault } from '../../lang/go-template/fault.ts'
import { fromTree, toTree, type Value } from '../../lang/go-template/values.ts'
import { goJsonOf } from '../../std/go-value.ts'
import { timestamp } from '../../std/time.ts'
import type { Tree } from '../../std/tree.ts'
import { wordsOf } from './dockerfile.ts'
import { type OwnImage, sizeOf } from './own-image.ts'
import { blobsOf, manifestOf } from './registries.ts'

const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'

/** The arguments of all Dockerfile instructions with this keyword, from the history. */
const remarks = ({ history }: OwnImage, keyword: string): readonly string[] =>
  history.flatMap(({ by }) => {
    const start = `/bin/sh -c #(nop) ${keyword} `
    return by.startsWith(start) ? wordsOf(by.slice(start.length)) : []
  })

const withProtocol = (port: string): string => (port.includes('/') ? port : `${port}/tcp`)

/** Whether the image was built locally. */
const isOwn = ({ createdAt }: OwnImage): boolean => createdAt >= 0

function labelsOf(image: OwnImage): Readonly<Record<string, string>> {
  const own = remarks(image, 'LABEL').map((pair) => [pair.split('=')[0]!, pair.slice(pair.indexOf('=') + 1)])
  return { ...Object.fromEntries(own), ...(isOwn(image) && { 'io.buildah.version': '1.43.1' }) }
}

const some = (name: string, values: Readonly<Record<string, unknown>>): object =>
  Object.keys(values).length > 0 ? { [name]: values } : {}

/** The `Config` section of the image. */
function settingsOf(image: OwnImage) {
  const {
    user,
    environment = [],
    entrypoint,
    command,
    workingDirectory = '/',
    volumes = [],
    stopSignal,
  } = image.content
  const known = environment.some(([name]) => name === 'PATH') ? environment : [['PATH', PATH], ...environment]
  const ports = remarks(image, 'EXPOSE').map((port) => [withProtocol(port), {}])
  return {
    ...(user && { User: user }),
    ...some('ExposedPorts', Object.fromEntries(ports)),
    Env: known.map(([name, value]) => `${name}=${value}`),
    ...(entrypoint && { Entrypoint: entrypoint }),
    ...(command && { Cmd: command }),
    ...some('Volumes', Object.fromEntries(volumes.map((path) => [path, {}]))),
    WorkingDir: workingDirectory,
    ...some('Labels', labelsOf(image)),
    ...(stopSignal && { StopSignal: stopSignal }),
  }
}

const historyOf = ({ history }: OwnImage) =>
  history.map(({ by, at, sizeBytes, comment }) => ({
    created: timestamp(at),
    created_by: by,
    ...(comment && { comment }),
    ...(sizeBytes === 0 && { empty_layer: true }),
  }))

const layersOf = (image: OwnImage): readonly string[] => blobsOf(image).map((blob) => `sha256:${blob}`)

/** The OCI image configuration. */
export const configurationOf = (image: OwnImage): object => ({
  created: timestamp(image.createdAt),
  architecture: 'amd64',
  os: 'linux',
  config: settingsOf(image),
  rootfs: { type: 'layers', diff_ids: layersOf(image) },
  history: historyOf(image),
})

const repositoryOf = (name: string): string => name.slice(0, name.lastIndexOf(':'))

function toldImage(image: OwnImage) {
  const digest = manifestOf(image.id)
  const settings = settingsOf(image)
  return {
    Id: image.id,
    Digest: digest,
    RepoTags: image.names,
    RepoDigests: [...new Set(image.names.map((name) => `${repositoryOf(name)}@${digest}`))],
    Parent: image.parent ?? '',
    Comment: image.history.find(({ comment }) => comment)?.comment ?? '',
    Created: timestamp(image.createdAt),
    Config: settings,
    Version: '',
    Author: '',
    Architecture: 'amd64',
    Os: 'linux',
    Size: sizeOf(image),
    VirtualSize: sizeOf(image),
    GraphDriver: { Name: 'overlay', Data: null },
    RootFS: { Type: 'layers', Layers: layersOf(image) },
    Labels: labelsOf(image),
    Annotations: {},
    ManifestType: 'application/vnd.oci.image.manifest.v1+json',
    User: image.content.user ?? '',
    History: historyOf(image),
    NamesHistory: image.names,
  }
}

const INDENT = 5

/** Zero values, so that templates can refer to unset fields. */
const UNSAID = { User: '', ExposedPorts: {}, Entrypoint: [], Cmd: [], Volumes: {}, Labels: {}, StopSignal: '' }

const FUNCTIONS = { ...BUILT_IN, ...functions({ 'json(any) string': (value: Value) => goJsonOf(toTree(value)) }) }

/** Renders each item with a Go template, one per line. */
export function byTemplate(
  name: string,
  told: readonly object[],
  format: string,
): { readonly out: string } | { readonly problem: string } {
  const set: TemplateSet = { definitions: new Map(), functions: FUNCTIONS, missingKey: 'error' }
  const out = orFault(() => {
    addTemplate(set, name, `{{range .}}${format}\n{{end}}`)
    return execute(set, name, fromTree(told as Tree))
  })
  if (!isFault(out)) return { out }
  const problem = out.fault.replace(/map has no entry for key "(\w+)"/, "can't evaluate field $1 in type interface {}")
  return { problem }
}

export function inspected(images: readonly OwnImage[], format = 'json'): ReturnType<typeof byTemplate> {
  const told = images.map(toldImage)
  if (format === 'json') return { out: `${JSON.stringify(told, null, INDENT)}\n` }
  const whole = told.map((one) => ({ ...one, Config: { ...UNSAID, ...one.Config } }))
  return byTemplate('inspect', whole, format)
}
