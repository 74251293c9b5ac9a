/**
 * The variables with which `.ci/run` makes Node use huge pages (.ci/huge-page-heap.c). They affect only the speed. A test that starts the
 * command with an environment of its own passes them on. Outside `.ci/run`, they are usually unset.
 */
export const HUGE_PAGE_VARIABLES: NodeJS.ProcessEnv = {
  LD_PRELOAD: process.env.LD_PRELOAD,
  GLIBC_TUNABLES: process.env.GLIBC_TUNABLES,
}
