/**
 * Imports a module that is not part of the bundle. In the bundle, the build replaces this file with `Host.importFile`.
 * The comments tell the bundler of a library user not to follow the import.
 */
export const importFile = (url: string): Promise<Record<string, unknown>> =>
  import(/* @vite-ignore */ /* webpackIgnore: true */ url)
