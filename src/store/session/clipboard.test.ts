import { afterEach, expect, it, vi } from 'vitest'
import { copyPending } from './clipboard.ts'

afterEach(() => void vi.unstubAllGlobals())

it.each([
  ['a link', true],
  [null, false],
])('begins to write during the gesture, before the text (%s) is known', async (text, isCopied) => {
  let written = null
  const write = vi.fn(async ([item]) => void (written = await (await item['text/plain']).text()))
  vi.stubGlobal('navigator', { clipboard: { write } })
  vi.stubGlobal('ClipboardItem', Object)
  const copying = copyPending(Promise.resolve(text))
  expect(write).toHaveBeenCalledOnce()
  expect([await copying, written]).toEqual([isCopied, text])
})
