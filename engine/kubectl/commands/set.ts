/** `kubectl set`: the parent of the subcommands that update common fields of existing objects. */
import type { Command } from '../command.ts'
import { setEnv } from './set/env.ts'
import { setImage } from './set/image.ts'
import { setResources } from './set/resources.ts'
import { setSelector } from './set/selector.ts'
import { setServiceAccount } from './set/service-account.ts'
import { setSubject } from './set/subject.ts'

export const setCommand: Command = {
  name: 'set',
  usage: 'SUBCOMMAND',
  short: 'Set specific features on objects',
  group: 'Basic Commands (Beginner)',
  help: 'Update images, environment variables, resources and other fields of existing objects.',
  flags: {},
  commands: [setImage, setResources, setSelector, setSubject, setServiceAccount, setEnv],
}
