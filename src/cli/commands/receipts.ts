/** `receipts`: prints where each simulated rule is found in the real programs' source code. */
import { MESSAGE_ENTRIES } from '#model/messages/index.ts'
import { ruleReceipts, taskReasonReceipt } from '#model/receipts.ts'
import { sourceOf } from '#model/sources.ts'
import { TASK_REASONS } from '#model/taskReasons.ts'
import type { Command } from '../command.ts'
import { print } from '../io.ts'

async function receipts(): Promise<number> {
  const messages = MESSAGE_ENTRIES.map(({ name, from, to, receipt }) => ({
    kind: 'message',
    name: `${from} > ${to} ${name}`,
    receipt,
  }))
  const reasons = TASK_REASONS.flatMap((name) => {
    const receipt = taskReasonReceipt(name)
    return receipt ? [{ kind: 'reason', name, receipt }] : []
  })
  for (const { kind, name, receipt } of [...messages, ...ruleReceipts(), ...reasons])
    await print(`${[kind, name, receipt.source, receipt.simplified ?? '', sourceOf(receipt.source).url].join('\t')}\n`)
  return 0
}

export const RECEIPTS: Command = {
  purpose: 'lists the source of each simulated message, timer and rule',
  values: '',
  options: {},
  examples: [['receipts', 'kind, name, source, simplification and link, separated by tabs']],
  run: receipts,
}
