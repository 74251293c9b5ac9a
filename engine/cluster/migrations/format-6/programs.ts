/** Lists the keys that format 6 of a saved simulated cluster renamed in shells, kubectl, Helm, and the programs of nodes and containers. */
import { hasOwn } from '../../../std/own.ts'
import type { Renaming } from '../rename-keys.ts'

/** The discriminant `is` of a union became `kind`. Each variant is listed with keys that it always has. */
const isToKind = (variants: Readonly<Record<string, readonly string[]>>): readonly Renaming[] =>
  Object.entries(variants).map(([is, has]) => ({ where: { is }, has, keys: { is: 'kind' } }))

const WORD_PARTS = {
  text: ['text', 'quoted'],
  parameter: ['name', 'quoted'],
  substitution: ['script', 'quoted'],
  arithmetic: ['text', 'quoted'],
}

const COMMAND_NODES = {
  simple: ['words', 'redirects'],
  group: ['body', 'redirects'],
  subshell: ['body', 'redirects'],
  if: ['branches', 'redirects'],
  while: ['body', 'redirects'],
  for: ['body', 'redirects'],
  case: ['clauses', 'redirects'],
  function: ['name', 'body'],
  test: ['words', 'redirects'],
  arithmetic: ['text', 'redirects'],
}

const FRAMES = {
  script: ['script', 'item'],
  pipeline: ['pipeline', 'children'],
  node: ['node', 'outputs'],
  if: ['node', 'branch'],
  while: ['node', 'condition'],
  for: ['node', 'index'],
  subshell: ['child'],
  restore: ['channels'],
  call: ['positional', 'locals'],
  wait: ['children'],
  status: ['code', 'exits'],
  read: ['names', 'raw'],
  program: ['name', 'argv', 'waits'],
}

/** Whether an object is a command or a list item of a parsed script. These are held under `body`, like the body of a request. */
export const isShellSyntax = (node: Readonly<Record<string, unknown>>): boolean =>
  ['pipelines', 'background', 'text'].every((key) => hasOwn(node, key)) ||
  Object.entries(COMMAND_NODES).some(([is, keys]) => node.is === is && keys.every((key) => hasOwn(node, key)))

const SHELL: readonly Renaming[] = [
  ...[WORD_PARTS, COMMAND_NODES, FRAMES].flatMap(isToKind),
  { where: { is: 'while' }, has: ['redirects'], keys: { again: 'nextCondition' } },
  { where: { is: 'while' }, has: ['node'], keys: { isAgain: 'hasIterated' } },
  { where: { is: 'program' }, has: ['argv', 'waits'], keys: { waits: 'waitsFor', held: 'consumedInput' } },
  { has: ['tasks', 'pipes', 'nextId'], keys: { typed: 'terminalInput', typedEnd: 'isInputClosed' } },
  { has: ['text', 'left', 'turns'], keys: { turns: 'windowSize' } },
]

const KUBECTL: readonly Renaming[] = [
  { has: ['progress', 'lookAgainAfter'], keys: { lookAgainAfter: 'resumeAfter', becomes: 'isExec' } },
  { has: ['input', 'isOver'], keys: { isOver: 'isStdinClosed' } },
  ...['kubectl', 'server', 'network', 'several', 'silence'].map(
    (by): Renaming => ({
      where: { by },
      has: ['refused'],
      keys: { refused: 'isKubectlError', by: 'origin', asked: 'prompt', awaits: 'watchCursor', refusals: 'errors' },
      values: { by: { several: 'aggregate', silence: 'exit' } },
    }),
  ),
  // apply, rollout status and wait
  { has: ['dryRun', 'done', 'refusals'], keys: { refusals: 'errors' } },
  { has: ['places', 'until', 'refusals'], keys: { places: 'workloads', refusals: 'errors' } },
  { has: ['next', 'condition', 'refusals'], keys: { place: 'cursor', refusals: 'errors' } },
  // The watches of delete, events, get, get --raw, and of commands that wait for a Pod
  { has: ['path', 'uid', 'place'], keys: { place: 'cursor' } },
  { has: ['place', 'isFirst'], keys: { place: 'cursor' } },
  { has: ['place', 'widths'], keys: { place: 'cursor' } },
  { under: ['raw', 'awaited'], has: ['place', 'until'], keys: { place: 'cursor' } },
  { has: ['path', 'name', 'seen'], keys: { seen: 'resourceVersion' } },
  // delete --interactive
  { under: ['progress'], has: ['question'], keys: { question: 'confirmation' } },
  ...isToKind({ targets: ['targets', 'single'], listings: ['listings'] }),
  {
    has: ['file', 'heading', 'about'],
    keys: { about: 'objectName', refused: 'rejectedContent', shows: 'nextContent' },
  },
  { has: ['container', 'tty', 'tellsEnd'], keys: { tellsEnd: 'returnsExitCode' } },
  { has: ['path', 'query', 'farewell'], keys: { farewell: 'closingMessage' } },
]

const HELM: readonly Renaming[] = [
  {
    has: ['deed', 'revision', 'isMade'],
    keys: {
      deed: 'actionType',
      before: 'previousRevision',
      hooks: 'finishedHooks',
      isMade: 'isHookCreated',
      because: 'rollbackCause',
      failure: 'errorPrefix',
    },
  },
]

/** A configured nginx saves its directives as JSON. Quotes inside a JSON string are escaped, so only keys match. */
const migrateNginxState = (state: string): string =>
  state.startsWith('[{"name":') ? state.replaceAll('],"inside":[', '],"children":[') : state

const NODE_PROGRAMS: readonly Renaming[] = [
  // systemd services and their events
  { has: ['enabled', 'wanted', 'since'], keys: { wanted: 'shouldRun', deaf: 'dialError', asked: 'pendingCsr' } },
  { has: ['at', 'service', 'became'], keys: { became: 'newState', why: 'cause' } },
  // chroot and crictl exec, journalctl --follow, kubeadm, podman
  { has: ['pod', 'session', 'told'], keys: { told: 'outputRead' } },
  { under: ['state'], has: ['told'], keys: { told: 'printedUntil' } },
  { has: ['at', 'since', 'notes'], keys: { at: 'stepIndex', notes: 'workflowData' } },
  { has: ['id', 'names', 'history', 'deed'], keys: { deed: 'cacheKey' } },
  // Captured packets, and ping
  { has: ['sourcePort', 'ttl', 'note'], keys: { note: 'flagsOrType' } },
  { has: ['address', 'begun', 'sent'], keys: { begun: 'startedAt', isOver: 'isFinished' } },
  // redis-cli
  { under: ['state'], has: ['server', 'port', 'words'], keys: { words: 'args' } },
  // Servers in containers
  { texts: { state: migrateNginxState } },
  {
    has: ['mode', 'sick', 'took'],
    keys: { sick: 'isUnhealthy', took: 'allocatedMb', leaving: 'requestedExit' },
  },
  { has: ['startedAt', 'made'], keys: { made: 'forcedStatus' } },
  { has: ['firstAt', 'trusts'], keys: { trusts: 'trustsKubelets' } },
]

export const PROGRAMS: readonly Renaming[] = [...SHELL, ...KUBECTL, ...HELM, ...NODE_PROGRAMS]
