import { expect, it } from 'vitest'
import { writeUtf8 } from './utf8.ts'

it.each(['aé中', 'a😀b', '\ud83d"a', 'a\ud83d', '\ude00a', '\ud83d😀'])('writes %j as the platform does', (text) => {
  const bytes = new Uint8Array(1 + 3 * text.length)
  expect([...bytes.subarray(1, writeUtf8(bytes, 1, text))]).toEqual([...new TextEncoder().encode(text)])
})
