/**
 * Lists an assumption for each extension API server (an APIService with a Service) and each conversion webhook of the
 * input, because the real servers do not run in the simulation. Only a Check or a scenario takes their Pods down, so
 * only their results list these assumptions.
 */
import type { APIService } from '../../../api/types.generated.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import { crdSpecOf } from '../../model/objects/as-written.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

const backendAssumption = (manifest: Manifest, field: string, backend: string): Assumption => ({
  topic: 'add-ons',
  subject: titleOf(manifest),
  message: `The real ${backend} did not run, so its answers, and what fails while it is down, may differ.`,
  place: manifest.placeOf(['spec', field]),
})

export function extensionServerAssumptions({ input, substitutes }: ClusterSetup): readonly Assumption[] {
  const apiServices = input.all<APIService>('APIService').filter(({ object }) => object.spec?.service)
  const storedObjectOf = (manifest: Manifest): Manifest['object'] => (substitutes.get(manifest) ?? manifest).object
  // If the conversion was removed from the stored CRD, external-components.ts has already listed an assumption for it.
  const crdsWithWebhook = input
    .all('CustomResourceDefinition')
    .filter(({ manifest }) => crdSpecOf(storedObjectOf(manifest)).conversion?.strategy === 'Webhook')
  return [
    ...apiServices.map(({ manifest }) => backendAssumption(manifest, 'service', 'extension API server')),
    ...crdsWithWebhook.map(({ manifest }) => backendAssumption(manifest, 'conversion', 'conversion webhook')),
  ]
}
