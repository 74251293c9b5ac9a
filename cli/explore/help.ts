/** The help of `kubefold explore`. Each flag is described where it is defined. */
import type { CommandHelp } from '../arguments/command.ts'
import { BUG, SCALING_TASK } from '../help/shared.ts'

export const EXPLORE_HELP: CommandHelp = {
  summary:
    'Searches for faults that break a controller or an operator, and reduces a failure to the few steps that cause it.',
  details: [
    'To test a real program in any language, let FILE be an Exploration. That is a .yaml, .yml or .json file which says how to start the program and what to expect of it. kubefold starts the program, crashes it, fails its writes and delays its watches. --jobs then sets how many runs take place at a time. The program may connect to the addresses of simulated Pods on your real network, unless you pass --loopback.',
    "To test a controller that is written with kubefold's library, let FILE be a JavaScript or TypeScript module. Its default export is the options of the library's `explore()`. kubefold crashes the controller at each possible point, gives it stale caches, and lets it miss events. --runs adds runs with random faults.",
    'Without a FILE, kubefold tests its own simulated cluster. It injects random faults, and looks for a violation of a property, which is a statement that must be true in every run.',
  ],
  examples: [
    ['Test an operator in any language, as a real process.', 'kubefold explore exploration.yaml'],
    ["Test a controller that is written with kubefold's library.", 'kubefold explore operator.mjs'],
    ['Search the simulated cluster itself for ten minutes, on all cores.', 'kubefold explore --time 10m'],
    ['Do a quarter of the runs, for `kubefold merge`.', 'kubefold explore --runs 20000 --shard 1/4 > shard-1.json'],
    ['Print a Kubernetes Job that does the runs in eight Pods.', 'kubefold explore --runs 20000 --emit-job --shards 8'],
  ],
  commonFlags: ['replay', 'no-faults', 'loopback', 'runs', 'time', 'json'],
  tasks: {
    'control the search': ['runs', 'time', 'seed', 'first-run', 'replay', 'require-coverage'],
    'run an Exploration': ['no-faults', 'loopback', 'logs'],
    'choose the cluster and its properties': ['preset', 'list', 'only'],
    'choose the form of the report': ['json', 'report', 'page'],
    ...SCALING_TASK,
  },
  exitCodes: {
    0: 'No violation was found.',
    1: 'A violation was found, or --require-coverage is not met.',
    2: 'The command line is invalid.',
    3: BUG,
    4: 'An Exploration is inconclusive, because an expectation was never tested or no fault was injected.',
  },
  pages: ['operators.md', 'exploration-file.md', 'library.md'],
}
