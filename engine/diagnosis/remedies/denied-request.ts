/** Finds the request that RBAC has denied in a chain. */

import type { AccessRequest } from '../causes/refusals/authorization.ts'
import type { Chain } from '../model/chain.ts'

export const deniedRequestIn = (chain: Chain): AccessRequest | undefined =>
  chain.flatMap(({ cause }) =>
    cause.type === 'rbac-forbidden' || cause.type === 'rbac-no-binding' ? cause.request : [],
  )[0]
