/** The keys that format 6 renamed in controllers, their clients, the API server and etcd. */
import type { Renaming } from '../rename-keys.ts'

export const CONTROLLERS: readonly Renaming[] = []
