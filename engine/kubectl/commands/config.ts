/** `kubectl config`: the parent of the subcommands that view and edit kubeconfig files. */
import type { Command } from '../command.ts'
import {
  deleteCluster,
  deleteContext,
  deleteUser,
  renameContext,
  setCluster,
  setContext,
  setCredentials,
  useContext,
} from './config/entries.ts'
import { setValue, unsetValue } from './config/property.ts'
import { currentContext, getClusters, getContexts, getUsers, viewConfig } from './config/view.ts'

export const configCommand: Command = {
  name: 'config',
  usage: 'SUBCOMMAND',
  short: 'Modify kubeconfig files',
  group: 'Other Commands',
  help: 'View and edit the clusters, users and contexts in a kubeconfig, and select the current context.',
  flags: {},
  commands: [
    currentContext,
    deleteCluster,
    deleteContext,
    deleteUser,
    getClusters,
    getContexts,
    getUsers,
    renameContext,
    setValue,
    setCluster,
    setContext,
    setCredentials,
    unsetValue,
    useContext,
    viewConfig,
  ],
}
