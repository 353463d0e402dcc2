import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { it, vi } from 'vitest'
import { checkInterleaving, EDITS } from './interleaving.fixture.ts'

// The browser's compression runs in other threads, whose timing no seed controls.
vi.mock('./links/deflate.ts', () => ({
  deflate: async (bytes) => deflateRawSync(bytes),
  inflate: async (bytes) => inflateRawSync(bytes),
}))

it('a session at rest equals a fresh one from its address, after edits', { timeout: 120_000 }, () =>
  checkInterleaving(1, EDITS),
)
