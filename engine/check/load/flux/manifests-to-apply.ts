/** Leaves out the objects that are marked for Flux to skip. They may still be in the cluster, so their application keeps them. */
import type { Application } from '../../model/applications/application.ts'
import { isAppliedByFlux } from './apply-steps.ts'
import { isKustomization } from './objects.ts'

export const manifestsToApply = ({ deployedBy, manifests }: Application): Application['manifests'] =>
  deployedBy && isKustomization(deployedBy) ? manifests.filter(isAppliedByFlux) : manifests
