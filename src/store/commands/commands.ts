/** The list of all commands, from which keys, palette, help, tooltips and tests are derived. */
import { must } from '#base/assert.ts'
import { LEARN_COMMANDS } from '#features/lessons/store/learnCommands.ts'
import type { App } from '../app.ts'
import type { Settings } from '../persistence/settings.ts'
import type { Command } from './command.ts'
import { ACT_COMMANDS } from './actCommands.ts'
import { COMPARE_COMMANDS } from './compareCommands.ts'
import { PLAY_COMMANDS } from './playCommands.ts'
import { INSPECT_COMMANDS } from './inspectCommands.ts'
import { VIEW_COMMANDS } from './viewCommands.ts'
import { isSingleKey } from './keys.ts'

export const COMMANDS: readonly Command[] = [
  ...PLAY_COMMANDS,
  ...VIEW_COMMANDS,
  ...INSPECT_COMMANDS,
  ...COMPARE_COMMANDS,
  ...ACT_COMMANDS,
  ...LEARN_COMMANDS,
]

const BY_ID: ReadonlyMap<string, Command> = new Map(COMMANDS.map((command) => [command.id, command]))

export function commandById(id: string): Command {
  return must(BY_ID.get(id), `there is a command '${id}'`)
}

/** Keys of a command under the user's settings: remapped keys, and no single keys if those are off. */
export function keysOf(command: Command, settings: Pick<Settings, 'shortcuts' | 'keys'>): readonly string[] {
  const keys = settings.keys[command.id] ?? command.keys
  return settings.shortcuts ? keys : keys.filter((chord) => !isSingleKey(chord))
}

/** The command for a key press, or null. `chords` are the ways to spell that press. Remapped keys take precedence. */
export function commandForChords(app: App, chords: readonly string[]): Command | null {
  const { settings } = app.store.getState()
  const withKey = (chord: string): readonly Command[] =>
    COMMANDS.filter((command) => keysOf(command, settings).includes(chord))
  const candidates = chords.flatMap(withKey)
  return candidates.find((command) => settings.keys[command.id] !== undefined) ?? candidates[0] ?? null
}

/** The chord that is the first key of a sequence such as `g 1`, or null. */
export function sequencePrefixOf(app: App, chords: readonly string[]): string | null {
  const { settings } = app.store.getState()
  const sequences = COMMANDS.flatMap((command) => keysOf(command, settings).filter((key) => key.includes(' ')))
  return chords.find((chord) => sequences.some((key) => key.startsWith(`${chord} `))) ?? null
}

/** Runs a command if it has an effect now. */
export function runCommand(app: App, id: string): void {
  const command = commandById(id)
  if (command.when?.(app) ?? true) command.run(app)
}
