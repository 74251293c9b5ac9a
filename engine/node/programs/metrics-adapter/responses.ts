/** The discovery documents and the errors of the custom and external metrics APIs. */
import { failure, type Status } from '../../../api/status.ts'

export const NOT_FOUND: Status = failure(404, 'NotFound', 'the server could not find the requested resource')

export const internalError = (message: string): Status =>
  failure(500, 'InternalError', `Internal error occurred: ${message}`)

export const resourceList = (groupVersion: string, kind: string, names: readonly string[]): object => ({
  kind: 'APIResourceList',
  apiVersion: 'v1',
  groupVersion,
  resources: [...new Set(names)]
    .sort()
    .map((name) => ({ name, singularName: '', namespaced: !name.startsWith('namespaces/'), kind, verbs: ['get'] })),
})
