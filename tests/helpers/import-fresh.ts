/** Test files share their modules. A test that changes the state of one, or needs it to start again, loads a copy of its own. */

let copies = 0

/** `base` is the caller's `import.meta.url`. The modules that the copy imports are still the shared ones. */
export const importFresh = <Module>(path: string, base: string): Promise<Module> =>
  import(`${new URL(path, base).href}?fresh=${copies++}`)
