import { describe, expect, it } from 'vitest'
import { COMMANDS } from './commands.ts'
import { chordsOf, chordText, isSingleKey, type KeyPress } from './keys.ts'

function press(key: string, more: Partial<KeyPress> = {}): KeyPress {
  return { key, code: '', ctrlKey: false, metaKey: false, altKey: false, shiftKey: false, ...more }
}

describe('chords', () => {
  it('name a key by its printed character or by its position', () => {
    expect(chordsOf(press('?', { shiftKey: true, code: 'Slash' }))).toEqual(['Shift+code:Slash', '?'])
    expect(chordsOf(press('w', { code: 'KeyW' }))).toEqual(['code:KeyW', 'w'])
    expect(chordsOf(press(' '))).toEqual(['Space'])
    expect(chordsOf(press('ArrowRight', { shiftKey: true }))).toEqual(['Shift+ArrowRight'])
  })

  it('treat Ctrl and ⌘ as the same modifier', () => {
    expect(chordsOf(press('K', { ctrlKey: true }))).toEqual(['Mod+k'])
    expect(chordsOf(press('Z', { metaKey: true, shiftKey: true }))).toEqual(['Mod+Shift+z'])
  })

  it('are the same if an input method writes full-width characters', () => {
    expect(chordsOf(press('？', { shiftKey: true, code: 'Slash' }))).toEqual(['Shift+code:Slash', '?'])
    expect(chordsOf(press('【', { code: 'BracketLeft' }))).toEqual(['code:BracketLeft', '['])
  })

  it('do not depend on Caps Lock', () => {
    const getModifierState = (key: string) => key === 'CapsLock'
    expect(chordsOf(press('P', { code: 'KeyP', getModifierState }))).toEqual(['code:KeyP', 'p'])
    expect(chordsOf(press('p', { code: 'KeyP', shiftKey: true, getModifierState }))).toEqual(['Shift+code:KeyP', 'P'])
    expect(chordsOf(press('P', { code: 'KeyP' }))).toEqual(['code:KeyP', 'P'])
  })

  it('ignore keys pressed with Alt, which belong to the browser', () => {
    expect(chordsOf(press('ArrowLeft', { altKey: true }))).toEqual([])
  })

  it('are displayed as on the key caps', () => {
    expect(chordText('Shift+ArrowRight', false)).toBe('⇧ →')
    expect(chordText('Mod+k', true)).toBe('⌘ k')
    expect(chordText('+', false)).toBe('+')
    expect(chordText('g code:Digit3', false)).toBe('g 3')
  })
})

describe('the registry of commands', () => {
  it('has unique ids, and no key for two commands', () => {
    const ids = COMMANDS.map(({ id }) => id)
    expect(new Set(ids).size).toBe(ids.length)
    const keys = COMMANDS.flatMap((command) => command.keys)
    expect(keys.filter((key, i) => keys.indexOf(key) !== i)).toEqual([])
  })

  it('binds no letter that other layouts print on W, A, S, D', () => {
    const taken = COMMANDS.flatMap(({ keys }) => keys).filter((key) => isSingleKey(key) && 'wasdqzoe,'.includes(key))
    expect(taken).toEqual([])
  })

  it('distinguishes single keys, which can be switched off, from all others', () => {
    expect(['j', 'code:KeyW', '?'].map(isSingleKey)).toEqual([true, true, true])
    expect(['Space', 'ArrowUp', 'Escape', 'Mod+k', 'F1'].map(isSingleKey)).toEqual([false, false, false, false, false])
  })
})
