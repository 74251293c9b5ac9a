/**
 * The empty cluster in which a check begins. Starting it takes longer than validating a small application, so the build
 * stores it. `cli/main.long.test.ts` compares the built command with the sources, which start that cluster.
 */

/**
 * The result of `saveWorld` for a preset and a seed, if it is stored. The build of the command replaces this file with one that has the
 * preset `no-nodes` with the default seed (scripts/build/bundle.js).
 */
export const storedWorld = (_preset: string, _seed: number): string | undefined => undefined
