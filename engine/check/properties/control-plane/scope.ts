/** Which clusters the properties of the control plane apply to. */
import type { World } from '../../../cluster/world.ts'

export const hasControlPlane = (world: World): boolean => (world.controlPlane?.etcd.size ?? 0) > 0

export const hasSeveralMembers = (world: World): boolean => (world.controlPlane?.etcd.size ?? 0) > 1
