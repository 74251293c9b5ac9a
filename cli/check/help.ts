/** The help of `kubefold check`. Each flag is described where it is defined. */
import { describeFault } from '../../engine/search/faults/catalogue.ts'
import { FAULT_KINDS } from '../../engine/search/faults/kinds.ts'
import type { CommandHelp } from '../arguments/command.ts'
import { CONNECTION_FLAG_NAMES } from '../cluster/flags.ts'
import { BUG, INPUT_TASKS, SCALING_TASK } from '../help/shared.ts'

const SAMPLE_CHECK = `apiVersion: kubefold/v1
kind: Check
metadata: {name: web-survives}
spec:
  faults: {kinds: [NodeDrain, PodDeletion]}
  expect:
  - always: pods.labelled('app=web').ready().size() >= 2
  - eventually: ready`

export const CHECK_HELP: CommandHelp = {
  summary:
    'Deploys manifests, kustomize overlays and Helm charts to a simulated cluster, and reports what fails and why.',
  details: [
    'A PATH is a file, a folder, or `-` for standard input. In a folder, each top-level kustomization, chart and set of plain manifests is an application. Each application is deployed to a simulated cluster of its own.',
    'Your images are not run. If kubefold has no model of an image, it uses a stand-in, which starts at once, listens on its ports and passes its probes. It also chooses nodes that suit the manifests. The report lists such assumptions. To state the facts instead, edit the kubefold.yaml that `kubefold init` writes.',
    'The input can also contain Checks. A Check is a test that you write in YAML: it names faults, and what must stay true during them. kubefold simulates it many times, and reports the simplest run that it finds to break it.',
  ],
  examples: [
    ['Check everything in a repository.', 'kubefold check .'],
    ['Check what this branch would do to the running applications.', 'kubefold check . --base origin/main'],
    [
      'Check that your cluster would admit the manifests, and has room for them.',
      'kubefold check deploy/ --context prod',
    ],
    ['Judge your Checks on the objects that your cluster has now.', 'kubefold check checks/ --audit --context prod'],
    [
      'Download remote charts first, and look up each image in its registry.',
      'kubefold check . --fetch --fetch-images',
    ],
    ['Check a chart with your values.', 'kubefold check charts/web --values prod.yaml'],
    ['Find the values with which a chart fails.', 'kubefold check charts/web --search-values'],
    ['Try to break your Checks for ten minutes, on all cores.', 'kubefold check checks/ --time 10m'],
    ['Check what a cluster runs today.', 'kubectl get all -o yaml | kubefold check -'],
  ],
  commonFlags: ['base', 'scenarios', 'values', 'fetch', 'watch', 'report', 'verbose'],
  tasks: {
    'choose what is tested': [
      'scenarios',
      'static',
      'lint',
      'list-lints',
      'search-values',
      'fetch-images',
      'environment',
      'watch',
    ],
    'compare with an older revision or a real cluster': ['base', 'render-all', 'context', 'snapshot', 'audit'],
    'connect to the cluster of --context': CONNECTION_FLAG_NAMES,
    ...INPUT_TASKS,
    'control the simulation': ['nodes', 'timeout', 'seed', 'no-cache'],
    'find and write fixes': ['find-fixes', 'fix', 'no-find-fixes', 'skip-remedy', 'allow-dirty'],
    'decide what fails the run': [
      'self-contained',
      'fail-on',
      'strict',
      'baseline',
      'write-baseline',
      'require-coverage',
      'no-assumptions',
      'allow-inconclusive',
      'allow-empty',
    ],
    'choose the form of the report': ['verbose', 'json', 'report', 'page', 'link-secrets'],
    'run Checks': ['runs', 'time', 'stop-after', 'exhaustive', 'mutate', 'each', 'controllers'],
    ...SCALING_TASK,
  },
  appendix: [
    'Each finding ends with its rule in brackets, and `kubefold explain RULE` describes that rule. To accept one finding, annotate its object with the rule and your reason:',
    { code: "ignore.kubefold/host-path: collects the node's logs" },
    'To accept many findings, use --write-baseline and --baseline, or `ignore` and `severity` in kubefold.yaml.',
    'A Check applies to the other documents of its file, or to the manifests that it names. This one requires two ready Pods while nodes are drained and Pods are deleted:',
    { code: SAMPLE_CHECK },
    { title: 'Faults, for a Check or for --scenarios', rows: FAULT_KINDS.map((kind) => [kind, describeFault(kind)]) },
  ],
  exitCodes: {
    0: 'The check passed. There may be warnings.',
    1: 'The check failed. An object was rejected or did not become ready, a scenario failed, or a Check was broken. With --mutate, an expectation caught no mistake.',
    2: 'The command line or kubefold.yaml is invalid, a file cannot be read, or there is nothing to check.',
    3: BUG,
    4: 'The result is inconclusive. Nothing failed, but something could not be decided, or nothing was tested.',
  },
  pages: ['check.md', 'reports.md', 'changes.md', 'charts.md', 'cookbook.md', 'check-meaning.md', 'ci.md'],
}
