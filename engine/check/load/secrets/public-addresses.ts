/**
 * Recognises an address that says no more than the manifest of a Service or an Ingress does, such as `http://web.shop:8080/`. A Secret
 * that repeats it does not make it secret.
 */
import { groupBy } from '../../../std/group-by.ts'
import { jsonAtPath, jsonListAt, jsonTextAt } from '../../../std/json-value.ts'
import { builtInKindOf, kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'

interface PublicService {
  readonly name: string
  readonly namespace: string
  readonly ports: readonly unknown[]
  /** Their Pods have names below that of the Service. */
  readonly statefulSets: readonly unknown[]
}

export function publicServicesOf(manifests: readonly Manifest[]): readonly PublicService[] {
  const objectsOf = (kind: string): readonly Manifest['object'][] =>
    manifests.filter((one) => kindOf(one) === kind && builtInKindOf(one)).map(({ object }) => object)
  const governed = groupBy(objectsOf('StatefulSet'), (object) => jsonTextAt(object, 'spec', 'serviceName'))
  return objectsOf('Service').map((object) => {
    const name = jsonTextAt(object, 'metadata', 'name')
    return {
      name,
      namespace: jsonTextAt(object, 'metadata', 'namespace') || 'default',
      ports: jsonListAt(object, 'spec', 'ports').flatMap((one) => [
        jsonAtPath(one, 'port'),
        jsonAtPath(one, 'targetPort'),
      ]),
      statefulSets: (governed.get(name) ?? []).map((one) => writtenMetadata(one).name),
    }
  })
}

/** It has no login, path or query. `//k8s-web1` is what `generatedWordsIn` cuts out of a URL. */
const BARE_ADDRESS = /^(?:(?:https?:)?\/\/)?([a-z\d.-]{1,253}?)(?:\.svc(?:\.cluster\.local\.?)?)?(?::(\d{1,5}))?\/?$/

export function isPublicAddress(text: string, services: readonly PublicService[], hosts: readonly string[]): boolean {
  const [, host, port] = BARE_ADDRESS.exec(text) ?? []
  if (host === undefined) return false
  if (port === undefined && hosts.includes(host)) return true
  const [, statefulSet, parent] = /^([^.]+)-\d{1,3}\.(.+)$/.exec(host) ?? []
  return services.some(({ name, namespace, ports, statefulSets }) => {
    if (!host.includes(name) || (port !== undefined && !ports.includes(Number(port)))) return false
    const names = [name, `${name}.${namespace}`]
    return (
      names.includes(host) || (parent !== undefined && names.includes(parent) && statefulSets.includes(statefulSet))
    )
  })
}
