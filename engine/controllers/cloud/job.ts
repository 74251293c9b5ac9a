/** What the cloud-controller-manager does beside other things: each of its jobs has its own keys, and its own name in Events. */
import type { Controller } from '../../client/controller.ts'

export type Job = Pick<Controller, 'name' | 'watches' | 'reconcile'>
