/** The texts of the causes of failed requests. */

import type { RequestCause } from '../model/causes/requests.ts'
import type { CauseTexts } from './cause-text.ts'
import { CLIENT_TEXTS } from './requests/clients.ts'
import { CONNECTION_TEXTS } from './requests/connections.ts'
import { NAME_TEXTS } from './requests/names.ts'
import { NETWORK_POLICY_TEXTS } from './requests/network-policies.ts'
import { ROUTING_TEXTS } from './requests/routing.ts'
import { SERVICE_TEXTS } from './requests/services.ts'

export const REQUEST_TEXTS: CauseTexts<RequestCause> = {
  ...SERVICE_TEXTS,
  ...NAME_TEXTS,
  ...NETWORK_POLICY_TEXTS,
  ...ROUTING_TEXTS,
  ...CLIENT_TEXTS,
  ...CONNECTION_TEXTS,
}
