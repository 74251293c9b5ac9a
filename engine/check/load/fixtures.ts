/** Builders for the tests of loading: objects, applications, charts and file trees. */

import { allServed } from '../../api/schema-table.ts'
import { loadChart } from '../../helm/chart/chart.ts'
import type { JsonObject } from '../../std/json-value.ts'
import { isWithin } from '../../std/paths.ts'
import { parseYaml } from '../../std/yaml.ts'
import type { Application } from '../model/applications/application.ts'
import { type FileTree, memoryFiles } from '../model/files/file-tree.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import type { ChartInput } from '../model/objects/secrets.ts'
import { readManifests } from './files/read-manifests.ts'

type Contents = Readonly<Record<string, string | Uint8Array>>

/** Parses the inside of a YAML flow mapping: `a: 1, b: [x]`. */
export function mapping(fields: string): JsonObject {
  const parsed = parseYaml(`{${fields}}`)
  if (!parsed.ok) throw new Error(`invalid YAML in a test: ${fields}`)
  return parsed.value as JsonObject
}

/**
 * @param title `Service web`, `Service shop/web`, or `Issuer.cert-manager.io ca`. An unknown kind is in the group example.com.
 * @param fields The other fields, as for `mapping`.
 */
export function object(title: string, fields = ''): JsonObject {
  const [type = '', id = 'web'] = title.split(' ')
  const [kind = '', ...domain] = type.split('.')
  const [name = '', namespace] = id.split('/').reverse()
  const group = domain.join('.') || (allServed().find((served) => served.kind === kind)?.group ?? 'example.com')
  const { metadata, ...rest } = mapping(fields)
  return {
    apiVersion: group ? `${group}/v1` : 'v1',
    kind,
    metadata: { name, ...(namespace ? { namespace } : {}), ...(metadata as JsonObject) },
    ...rest,
  }
}

/** The object as a YAML document with one line for each top-level field. Documents can be concatenated. */
export function yaml(title: string, fields = ''): string {
  const lines = Object.entries(object(title, fields)).map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`)
  return `${lines.join('')}---\n`
}

export const manifest = (title: string, fields = '', file = 'app.yaml'): Manifest =>
  readManifests(yaml(title, fields), file).manifests[0]!

/** The fields of a Pod with one container. */
export const podSpec = (container = '', spec = ''): string =>
  `spec: {containers: [{name: main, image: nginx, ${container}}], ${spec}}`

/** The fields of a Pod that reads these ConfigMaps. */
export const readsConfigMaps = (...names: readonly string[]): string =>
  podSpec(`envFrom: [${names.map((name) => `{configMapRef: {name: ${name}}}`).join(', ')}]`)

export const application = (
  name: string,
  manifests: readonly Manifest[] = [],
  more: Partial<Application> = {},
): Application => ({ name, path: name, type: 'manifests', manifests, findings: [], assumptions: [], ...more })

/** The files of a chart that is named after its folder and has one template. */
export const chartAt = (folder: string, template: string = yaml('ConfigMap'), chartFields = ''): Contents => ({
  [`${folder}/Chart.yaml`]: `apiVersion: v2\nname: ${folder.split('/').at(-1)}\nversion: 1.0.0\n${chartFields}`,
  [`${folder}/templates/all.yaml`]: template,
})

/** A parsed chart, with the user's values as for `mapping`. */
export const chartInput = (files: Readonly<Record<string, string>>, values = ''): ChartInput => ({
  chart: loadChart({ 'Chart.yaml': '{apiVersion: v2, name: web, version: 1.0.0}', ...files }),
  values: mapping(values) as ChartInput['values'],
})

/** Empty files at the paths, which are separated by spaces. */
export const emptyFiles = (paths: string): Contents => Object.fromEntries(paths.split(' ').map((path) => [path, '']))

/** Files in memory, with the working directory /repo. `links` maps symbolic links to their targets, both relative to that directory. */
export function tree(contents: Contents = {}, links: Readonly<Record<string, string>> = {}): FileTree {
  const files = memoryFiles({ ...contents, ...links }, '/repo')
  const realPath = (path: string): string => {
    const absolute = files.realPath(path)
    const link = Object.keys(links).find((one) => isWithin(absolute, files.realPath(one)))
    return link ? realPath(links[link] + absolute.slice(files.realPath(link).length)) : absolute
  }
  return {
    ...files,
    realPath,
    stat: (path) => files.stat(realPath(path)),
    list: (path) => files.list(realPath(path)),
    read: (path) => files.read(realPath(path)),
  }
}

/** A tree that refuses the paths which match, with the reason "is private". */
export const refusing = (files: FileTree, pattern: RegExp): FileTree => ({
  ...files,
  stat: (path) => (pattern.test(path) ? undefined : files.stat(path)),
  refusal: (path) => (pattern.test(path) ? 'is private' : undefined),
})
