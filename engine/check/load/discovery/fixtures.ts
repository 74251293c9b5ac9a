/** Small repositories for the tests of this folder. */

import type { Application } from '../../model/applications/application.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { placeText } from '../../model/findings/finding.ts'
import type { SourceOptions } from '../files/discovery-context.ts'
import { loadSources, type Sources } from './discover.ts'

export type Repository = Readonly<Record<string, string | Uint8Array>>

export const load = (repository: Repository, options: Partial<SourceOptions> = {}): Sources =>
  loadSources(memoryFiles(repository, '/repo'), { paths: ['.'], ...options })

export const deployment = (name: string, image = 'nginx:1.27', more = ''): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  replicas: 1
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers:
      - name: main
        image: ${image}
        ${more}
`

export const configMap = (name: string, data = '{}'): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\ndata: ${data}\n`

export const titlesOf = ({ manifests }: Pick<Application, 'manifests'>): readonly string[] =>
  manifests.map(({ object }) => `${object.kind}/${(object.metadata as { name: string }).name}`)

/** The objects of each application, by its name. */
export const layoutOf = ({ applications }: Sources): Readonly<Record<string, readonly string[]>> =>
  Object.fromEntries(applications.map((application) => [application.name, titlesOf(application)]))

/** Each finding as `file:line:column severity message`. */
export const findingsOf = ({ applications }: Sources): readonly string[] =>
  applications
    .flatMap(({ findings }) => findings)
    .map((one) => `${placeText(one.place)} ${one.isInconclusive ? 'inconclusive' : one.severity} ${one.message}`)
