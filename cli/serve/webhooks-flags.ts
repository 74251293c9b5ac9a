/** The webhook flags of `serve`, which `envtest` also reads from its environment variable. */
import type { Flag, ParsedArgs } from '../arguments/command.ts'
import type { WebhookOptions } from './webhooks-client.ts'

export const WEBHOOK_FLAGS: Readonly<Record<string, Flag>> = {
  'allow-remote-webhooks': {
    help: 'Also call admission and conversion webhooks on other machines. By default, the server calls only loopback addresses.',
  },
}

export const webhookOptionsOf = (args: ParsedArgs): WebhookOptions => ({
  allowRemoteWebhooks: args.isSet('allow-remote-webhooks'),
})
