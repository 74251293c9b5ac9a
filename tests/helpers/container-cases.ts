/** Inputs for the tests of the lints about what a container receives. */

import { type Fields, pod } from '../../engine/check/rules/fixtures.ts'
import { type CheckInput, manifests } from './rule-cases.ts'

/** The field `env`. A value that is no string is a `valueFrom`. */
export const env = (variables: Readonly<Record<string, string | object>>): object => ({
  env: Object.entries(variables).map(([name, value]) =>
    typeof value === 'string' ? { name, value } : { name, valueFrom: value },
  ),
})

/** A Pod whose only container has these fields, and further objects. */
export const withContainer = (main: object, ...others: readonly Fields[]): CheckInput => manifests(pod(main), ...others)

export const running = (...command: readonly string[]): CheckInput => withContainer({ command })

export const execProbe = (...command: readonly string[]): object => ({ livenessProbe: { exec: { command } } })

export const execHook = (...command: readonly string[]): object => ({ lifecycle: { preStop: { exec: { command } } } })

export const FROM_SETTINGS = { envFrom: [{ configMapRef: { name: 'settings' } }] }

export const FROM_LOGIN = { envFrom: [{ secretRef: { name: 'login' } }] }

export const FROM_UNKNOWN = { envFrom: [{ secretRef: { name: 'elsewhere', optional: true } }] }
