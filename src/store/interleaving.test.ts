// @module-tag long
import { it } from 'vitest'
import { checkInterleaving, EDITS } from './interleaving.fixture.ts'

it('a session at rest equals a fresh one from its address, after edits', { timeout: 120_000 }, () =>
  checkInterleaving(1, EDITS),
)
