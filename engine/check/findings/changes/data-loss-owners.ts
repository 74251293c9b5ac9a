/** The causes of `data-loss` in which a deletion cascades from a namespace, a CRD or a custom resource, and their text. */

import type { ToolName } from '../../model/applications/delivery.ts'
import type { Severity } from '../../model/findings/finding.ts'
import type { FindingText } from '../rule.ts'
import { joinNames } from '../wording.ts'
import { claimsText, type DeployingTool, protectionAdvice, recreationFix } from './data-loss-wording.ts'

/** What is deleted together with an object. `stillDeclared` has the titles of such objects that the change means to keep. */
export type CascadingLoss =
  | {
      readonly of: 'namespace'
      readonly claims: readonly string[]
      /** The titles of the custom resources in it that own data. */
      readonly dataOwners: readonly string[]
      readonly stillDeclared: readonly string[]
    }
  | { readonly of: 'crd'; readonly kind: string; readonly stillDeclared: readonly string[] }
  /** A custom resource whose data goes with it. `emptySuccessor` is the title of one that replaces it without restoring the data. */
  | {
      readonly of: 'data-owner'
      readonly emptySuccessor: string | undefined
      /** The database or topic that is deleted, if the resource has no claims. */
      readonly item?: string
      /** How to make the operator leave the data. */
      readonly howToKeep?: string
    }

export interface OwnerDeleted extends DeployingTool {
  readonly type: 'owner-deleted'
  readonly loss: CascadingLoss
  readonly isRecreated: boolean
  /** Where the object is still declared, although the tool deletes it. */
  readonly declaredIn: 'new-revision' | 'other-application' | undefined
  readonly timeline: readonly string[]
}

/** An object that holds data moves to another application. */
export interface HandedOver {
  readonly type: 'handed-over'
  readonly tool: ToolName
}

/** It is an error if the change loses something that it still needs. */
function cascadeSeverity({ loss, declaredIn }: OwnerDeleted): Severity {
  if (loss.of === 'data-owner') return loss.emptySuccessor ? 'error' : 'warning'
  if (loss.stillDeclared.length > 0) return 'error'
  if (loss.of === 'crd') return declaredIn ? 'error' : 'warning'
  return loss.claims.length > 0 || loss.dataOwners.length > 0 ? 'warning' : 'note'
}

function lostContentsText(loss: CascadingLoss): string {
  if (loss.of === 'data-owner')
    return loss.item ? `${loss.item} and its data` : 'the PersistentVolumeClaims that hold its data'
  if (loss.of === 'crd') return `every ${loss.kind} in the cluster`
  const holders = loss.claims.length > 0 ? [claimsText(loss.claims), ...loss.dataOwners] : loss.dataOwners
  return holders.length > 0 ? `every object in it, including the data of ${joinNames(holders)}` : 'every object in it'
}

/** A further sentence, about an object that is deleted although it is still declared. */
function stillDeclaredText({ loss, isRecreated, declaredIn }: OwnerDeleted): string {
  if (isRecreated) return '. It is created again, empty'
  // Another kind of object leaves a release in other ways, such as by becoming a hook.
  if (declaredIn === 'new-revision' && loss.of === 'crd')
    return '. It has moved to crds/, which is not part of a release'
  return declaredIn === 'other-application' ? '. Helm deletes it although another application now declares it' : ''
}

export function describeOwnerDeleted(cause: OwnerDeleted): FindingText {
  const { tool, actionName, loss, isRecreated, timeline } = cause
  const howToKeep = loss.of === 'data-owner' && loss.howToKeep
  const alternative = howToKeep ? ` To keep only the data, ${howToKeep}, and deploy that first.` : ''
  return {
    severity: cascadeSeverity(cause),
    message: `${actionName} deletes it, and with it ${lostContentsText(loss)}${stillDeclaredText(cause)}`,
    because: timeline,
    fix: isRecreated ? recreationFix(tool) : `To keep it, ${protectionAdvice(tool)}.${alternative}`,
  }
}

export const describeHandedOver = ({ tool }: HandedOver): FindingText => ({
  severity: 'note',
  message: `it moves to another application. ${tool} deletes it if the old application is pruned before the new one is applied`,
  fix: `To make the order irrelevant, ${protectionAdvice(tool)}.`,
})
