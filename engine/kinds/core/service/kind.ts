/**
 * A Service is one lasting name and address for Pods that come and go. It says which Pods are meant; the slices made from it say where
 * they are. The server gives it its addresses and ports, which no two Services share.
 *
 * Upstream: pkg/registry/core/service, pkg/apis/core/{v1/defaults.go,validation}
 */
import { defineKind } from '../../../api/kind.ts'
import type { Service } from '../../../api/types.generated.ts'
import { addressesOf } from './allocate.ts'
import { prepareServiceUpdate } from './change.ts'
import { defaultService } from './defaults.ts'
import { beginServiceCreate } from './prepare.ts'

export const serviceKind = defineKind<Service>({
  resource: 'services',
  defaults: defaultService,
  beginCreate: beginServiceCreate,
  prepareUpdate: prepareServiceUpdate,
  createsOnUpdate: true,
  companions: addressesOf,
})
