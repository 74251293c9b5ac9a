/** The help of `kubefold risks`. Each flag is described where it is defined. */
import type { CommandHelp } from '../arguments/command.ts'
import { BUG, INPUT_TASKS, SCALING_TASK } from '../help/shared.ts'

export const RISKS_HELP: CommandHelp = {
  summary:
    'Tries routine operations, faults and load on an application, and lists the outages that its manifests allow.',
  details: [
    'You do not have to write a test. kubefold infers from the manifests where requests enter, which workload calls which, and what keeps data. It then simulates routine operations, faults and growing load. The report lists the worst harm first, with its cause and, where kubefold has found one, a fix that it has tried.',
    'A PATH is a file, a folder, or `-` for standard input, as for `kubefold check`.',
  ],
  examples: [
    ['List the risks of the application in deploy/.', 'kubefold risks deploy/'],
    ['Also write a page on which you can watch each risk happen.', 'kubefold risks deploy/ --report risks.html'],
    [
      'Fail on lost data, on what never recovers, and on outages of 30s or more.',
      'kubefold risks deploy/ --fail-on 30s',
    ],
    ['Fail only on the risks that a change adds.', 'kubefold risks . --base origin/main --fail-on outage'],
    ['Keep the risks as Checks, which fail until they are fixed.', 'kubefold risks deploy/ --save checks'],
  ],
  commonFlags: ['all', 'fix', 'save', 'fail-on', 'report', 'application', 'values'],
  tasks: {
    'choose what is examined': ['application', 'traces', 'time', 'seed'],
    'act on the risks': ['fix', 'skip-remedy', 'allow-dirty', 'save'],
    'gate a change': ['fail-on', 'base', 'baseline', 'write-baseline'],
    'choose the form of the report': ['all', 'verbose', 'json', 'report'],
    ...INPUT_TASKS,
    ...SCALING_TASK,
  },
  exitCodes: {
    0: 'The search ran. Without --fail-on, this is the exit code whatever it found.',
    1: 'A risk does the harm that --fail-on names, or more.',
    2: 'The command line or kubefold.yaml is invalid, a file cannot be read, or there is no Kubernetes object.',
    3: BUG,
    4: 'The result is inconclusive, because nothing could be tried. With --fail-on, it is also inconclusive if the time ran out, if a workload was not tested, or if a part of the input did not load or start.',
  },
  pages: ['risks.md', 'fixes.md'],
}
