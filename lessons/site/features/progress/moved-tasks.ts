/** The tasks that went to another exercise when their lesson was split. Stored progress follows them. */

interface Move {
  readonly from: string
  readonly to: string
  /** The current id of each task, by every id that it had in the exercise `from`. */
  readonly tasks: Readonly<Record<string, string>>
}

export const MOVED_TASKS: readonly Move[] = [
  {
    from: 'security/hardening',
    to: 'security/audit-logging',
    tasks: {
      who: 'who-deleted',
      'who-deleted': 'who-deleted',
      discreet: 'audit-policy',
      'audit-policy': 'audit-policy',
    },
  },
  { from: 'security/hardening', to: 'security/node-hardening', tasks: { benchmark: 'benchmark' } },
  { from: 'security/hardening', to: 'security/sandboxes', tasks: { apparmor: 'apparmor' } },
  { from: 'security/supply-chain', to: 'security/encryption-in-transit', tasks: { mtls: 'mtls' } },
  // One task became two.
  {
    from: 'security/supply-chain',
    to: 'security/runtime-security',
    tasks: { intruder: 'detach', quarantine: 'detach' },
  },
  {
    from: 'security/supply-chain',
    to: 'security/runtime-security',
    tasks: { intruder: 'quarantine', quarantine: 'quarantine' },
  },
  { from: 'security/supply-chain', to: 'security/sandboxes', tasks: { workshop: 'sandbox', sandbox: 'sandbox' } },
]
