/**
 * `kubectl create --edit`: opens each object in the editor and creates the saved version.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/create/create.go (RunEditOnCreate)
 */
import type { EndedProgram, Ending, Invocation, Progress } from '../../command.ts'
import { pathOf } from '../../discovery.ts'
import { aboutTarget, afterEditor, openEditor } from '../../editor.ts'
import { printerFor } from '../../printers/output.ts'
import { isRefusal, type Refusal, severalRefusals } from '../../refusal.ts'
import { ask } from '../../session.ts'
import { filesOf, planTargets, type Target } from '../../targets.ts'
import { withNote } from '../apply.ts'
import { fieldValidationOf, managerOf } from './generator.ts'

export function editFirst(invocation: Invocation): Ending {
  const { flags, session } = invocation
  const plan = planTargets(session, {
    args: [],
    ...filesOf(flags),
    labelSelector: flags.text('selector'),
  })
  if (isRefusal(plan)) return plan
  const refusal = plan.is === 'targets' ? severalRefusals(plan.refusals) : undefined
  return refusal ?? editNext(invocation, plan.is === 'targets' ? plan.targets : [])
}

function editNext(invocation: Invocation, [first, ...left]: readonly Target[]): Ending {
  return first && openEditor(invocation, [first.object], aboutTarget(first), { left })
}

function createEdited(invocation: Invocation, targets: readonly Target[]): Refusal | undefined {
  const { flags, session } = invocation
  const printer = printerFor(session, flags, { operation: 'created' })
  if (isRefusal(printer)) return printer
  const fieldValidation = fieldValidationOf(flags)
  if (isRefusal(fieldValidation)) return fieldValidation
  for (const { resource, namespace, object } of targets) {
    const created = ask(session, {
      method: 'POST',
      path: pathOf(resource, namespace || undefined),
      query: { ...managerOf(flags), fieldValidation },
      contentType: 'application/json',
      body: flags.on('save-config') ? withNote(object) : object,
    })
    const refusal = isRefusal(created) ? created : printer.print(created)
    if (refusal) return refusal
  }
  return undefined
}

export function createAfterEdit(invocation: Invocation, progress: Progress, ended?: EndedProgram): Ending {
  const { left } = progress as { readonly left: readonly Target[] }
  return (
    afterEditor(invocation, progress, ended, (saved) => createEdited(invocation, saved)) ?? editNext(invocation, left)
  )
}
