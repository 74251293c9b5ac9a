/** One controller in the cloud-controller-manager, with its own queue keys and Event source. */
import type { Controller } from '../../client/controller.ts'

export type CloudController = Pick<Controller, 'name' | 'watches' | 'reconcile'>
