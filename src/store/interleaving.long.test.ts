// @module-tag long
import { it } from 'vitest'
import { checkInterleaving, EDITS } from './interleaving.fixture.ts'

const SEEDS = Array.from({ length: Number(process.env['INTERLEAVINGS'] ?? 6) }, (_, n) => n + 1)

it.each(SEEDS)('a session at rest equals a fresh one from its address, seed %i', { timeout: 120_000 }, (seed) =>
  checkInterleaving(seed),
)

it.each(SEEDS.slice(1, SEEDS.length / 2 + 1))(
  'so does one that is only edited, seed %i',
  { timeout: 120_000 },
  (seed) => checkInterleaving(seed, EDITS),
)
