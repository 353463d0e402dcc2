/**
 * Names of keys. A chord is a set of keys pressed together: `Space`, `Shift+ArrowRight`, `Mod+k` (Ctrl, or ⌘ on a Mac),
 * a printed character such as `?` or `P`, or a position on the keyboard such as `code:KeyW`. A sequence is two chords
 * separated by a blank: `g code:Digit1`.
 */
export type KeyPress = Pick<KeyboardEvent, 'key' | 'code' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey'> & {
  readonly getModifierState?: (key: 'CapsLock') => boolean
}

/** Full-width characters that a Chinese input method writes for keys of commands. */
const FULL_WIDTH_SIGNS: Readonly<Record<string, string>> = {
  '？': '?',
  '、': '/',
  '／': '/',
  '【': '[',
  '】': ']',
  '［': '[',
  '］': ']',
  '。': '.',
  '＋': '+',
  '－': '-',
}

/** Chords that match a key press, most specific first. None with Alt, which the browser and keyboard layout use. */
export function chordsOf(press: KeyPress): readonly string[] {
  const isComposing = press.key === 'Dead' || press.key === 'Process' // An accent key, or an input method at work.
  if (press.altKey || isComposing) return []
  const isPrintable = press.key.length === 1
  const shift = press.shiftKey ? 'Shift+' : ''
  if (press.ctrlKey || press.metaKey) return [`Mod+${shift}${isPrintable ? press.key.toLowerCase() : press.key}`]
  if (press.key === ' ') return [`${shift}Space`]
  if (!isPrintable) return [`${shift}${press.key}`]
  return [`${shift}code:${press.code}`, FULL_WIDTH_SIGNS[press.key] ?? characterOf(press)]
}

/** The printed character; Caps Lock does not change a Latin letter, so that commands depend on Shift only. */
function characterOf(press: KeyPress): string {
  const { key, shiftKey } = press
  if (!/^[a-z]$/i.test(key) || !press.getModifierState?.('CapsLock')) return key
  return shiftKey ? key.toUpperCase() : key.toLowerCase()
}

/** Single printable keys: a user can switch them off (WCAG 2.1.4). */
export function isSingleKey(chord: string): boolean {
  return chord.includes('code:') || (chord.length === 1 && chord !== ' ')
}

const KEY_CAPS: Readonly<Record<string, string>> = {
  ArrowRight: '→',
  ArrowLeft: '←',
  ArrowUp: '↑',
  ArrowDown: '↓',
  Escape: 'Esc',
  Shift: '⇧',
}

/** Text of a chord or sequence as on the key caps; `isMac`: with the symbols of macOS. */
export function chordText(chord: string, isMac: boolean): string {
  const keyCap = (key: string): string => {
    if (key === 'Mod') return isMac ? '⌘' : 'Ctrl'
    if (key.startsWith('code:')) return key.replace(/^code:(Key|Digit)?/, '').toLowerCase()
    return KEY_CAPS[key] ?? key
  }
  return chord.split(' ').flatMap(keysOf).map(keyCap).join(' ')
}

function keysOf(chord: string): readonly string[] {
  const keys = chord.split('+').filter((key) => key !== '')
  return chord.endsWith('+') ? [...keys, '+'] : keys // A final plus is the key itself, not a separator.
}
