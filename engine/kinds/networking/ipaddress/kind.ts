/** The IPAddress kind, which records the owner of an allocated IP. The API server creates one for each ClusterIP. */
import { defineKind } from '../../../api/kind.ts'
import type { IPAddress } from '../../../api/types.generated.ts'
import { canonicalIPText } from '../../../api/validate/addresses.ts'
import { age, NAME, text } from '../../columns.ts'
import { validateIPAddress, validateIPAddressUpdate } from '../validate-addresses.ts'

const parentText = ({ spec }: IPAddress): string => {
  const { group, resource, namespace, name } = spec.parentRef
  return [group ? `${resource}.${group}` : resource, ...(namespace ? [namespace] : []), name].join('/')
}

export const ipAddressRules = defineKind<IPAddress>({
  resource: 'ipaddresses.networking.k8s.io',
  nameFormat: canonicalIPText,
  validate: validateIPAddress,
  validateUpdate: validateIPAddressUpdate,
  columns: [NAME, text('ParentRef')],
  row: (address, nowUnix) => [
    address.metadata.name,
    parentText(address),
    age(address.metadata.creationTimestamp, nowUnix),
  ],
})
