import { expect, it } from 'vitest'
import { continueAt } from './progress.ts'

it.each([
  [['new', 'new', 'new'], 0],
  [['completed', 'started', 'new'], 1],
  [['seen', 'new', 'new'], 1],
  [['new', 'completed', 'new'], 2],
  [['completed', 'new', 'completed'], 1],
  [['completed', 'seen', 'completed'], -1],
])('continues %j at %i', (states, index) => expect(continueAt(states)).toBe(index))
