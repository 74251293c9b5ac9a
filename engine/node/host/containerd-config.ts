/**
 * Reads containerd's configuration at startup: syntax errors, runtime handlers, and whether the CRI plugin is disabled.
 *
 * Upstream: containerd's cmd/containerd/server/config
 */
import type { Machine } from '../machine-state.ts'
import { CONTAINERD_CONFIG, fileOn } from './files.ts'
import { configuredRuntimes } from './runtime-handlers.ts'
import type { Service } from './services-state.ts'

const configText = (machine: Machine): string => fileOn(machine, CONTAINERD_CONFIG)?.text ?? ''

/** The plugins in `disabled_plugins`. */
export function disabledPlugins(machine: Machine): readonly string[] {
  const list = /^\s*disabled_plugins\s*=\s*\[([^\]]*)\]/m.exec(configText(machine))?.[1] ?? ''
  return [...list.matchAll(/["']([^"']+)["']/g)].map(([, name]) => name!)
}

/** The short name is valid only in version 1 of the file. */
export const isCriPlugin = (name: string): boolean => name === 'cri' || name === 'io.containerd.grpc.v1.cri'

/** The error with which containerd exits. */
export function containerdConfigError(machine: Machine): string | undefined {
  const text = configText(machine)
  const lines = text.split('\n')
  const row = lines.findIndex((line) => /^\s*\[[^\]]*$/.test(line))
  if (row >= 0)
    return `failed to unmarshal TOML at row ${row + 1} column ${lines[row]!.trimEnd().length}: toml: expected ']' to close table name`
  const shortName = disabledPlugins(machine).find((name) => !name.startsWith('io.containerd.'))
  if (shortName === undefined || !/^\s*version\s*=\s*[2-9]/m.test(text)) return undefined
  return `failed to load TOML from ${CONTAINERD_CONFIG}: invalid disabled plugin URI "${shortName}" expect io.containerd.x.vx`
}

export const containerdSettings = (machine: Machine): Pick<Service, 'runtimes' | 'criDisabled'> => ({
  runtimes: configuredRuntimes(machine),
  criDisabled: disabledPlugins(machine).some(isCriPlugin),
})
