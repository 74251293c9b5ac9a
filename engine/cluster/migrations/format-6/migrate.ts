/**
 * Migrates a saved world from formats 1 to 5 to format 6, which renamed many keys. Data whose keys a user chose is left
 * unchanged. No other folder knows the old keys.
 */
import { hasOwn } from '../../../std/own.ts'
import { renameKeys } from '../rename-keys.ts'
import { CONTROLLERS } from './controllers.ts'
import { KUBELET } from './kubelet.ts'
import { isShellSyntax, PROGRAMS } from './programs.ts'
import { WORLD } from './world.ts'

/** Keys that hold maps or documents whose keys a user chooses. `user` holds the state of an image of `defineImage`. */
const USERS_DATA = new Set([
  'body',
  'patch',
  'values',
  'variables',
  'locals',
  'aliases',
  'environment',
  'env',
  'labels',
  'annotations',
  'user',
])

const MAPS_BY_NAME = new Set([
  // Shell functions, and the keys of Redis and agnhost
  ...['functions', 'expiries', 'entries'],
  // The volumes and containers of a Pod
  ...['volumes', 'had', 'backOff', 'pullBackOff', 'failures', 'stopping'],
])

const isUsersData = (node: Readonly<Record<string, unknown>>, holder: string): boolean =>
  (USERS_DATA.has(holder) && !isShellSyntax(node)) || (hasOwn(node, 'apiVersion') && hasOwn(node, 'metadata'))

export const toFormat6 = (world: unknown): unknown =>
  renameKeys(world, [...WORLD, ...CONTROLLERS, ...KUBELET, ...PROGRAMS], { isUsersData, mapsByName: MAPS_BY_NAME })
