import { expect, it } from 'vitest'
import { MESSAGE_ENTRIES } from './messages/index.ts'
import { ruleReceipts } from './receipts.ts'
import { SIMPLIFIED } from './simplifications.ts'

it('the table of simplifications has exactly the texts of the receipts, so that each is translated', () => {
  const used = new Set([...MESSAGE_ENTRIES, ...ruleReceipts()].flatMap(({ receipt }) => receipt.simplified ?? []))
  expect([...used].sort()).toEqual(Object.values(SIMPLIFIED).sort())
})
