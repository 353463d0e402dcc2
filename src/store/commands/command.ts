/** A command is an operation that the user can run by a key, from the command palette or from a menu. */
import type { PlainKey } from '#content/locales/words.ts'
import type { App } from '../app.ts'
import { type DialogName, openDialog } from '../session/openPanels.ts'

export const COMMAND_GROUPS = ['play', 'select', 'view', 'act', 'page'] as const
export type CommandGroup = (typeof COMMAND_GROUPS)[number]

export interface Command {
  readonly id: string
  readonly name: PlainKey
  readonly group: CommandGroup
  /** Number of the lane (diagram column), for commands that exist once per lane. The palette omits these. */
  readonly lane?: number
  /** Chords in the syntax of `keys.ts`; each of them runs the command. */
  readonly keys: readonly string[]
  /** Whether the command has an effect now; absent: always. */
  readonly when?: (app: App) => boolean
  readonly run: (app: App) => void
}

type IdIn<K> = K extends `command.${infer Id}` ? Id : never
type Behaviour = Pick<Command, 'when' | 'run'> & Partial<Pick<Command, 'keys'>>

/** Commands by their ids. A command's name is the translation with the key `command.<id>`. */
export function defineCommands(group: CommandGroup, table: { readonly [Id in IdIn<PlainKey>]?: Behaviour }): Command[] {
  const nameOf = (id: string) => `command.${id}` as PlainKey // -- the table's type allows only ids with a text
  return Object.entries(table).map(([id, behaviour]) => ({ id, name: nameOf(id), group, keys: [], ...behaviour }))
}

export const hasRun = ({ store }: App): boolean => store.getState().branchIds.length > 0

export function dialogOpener(dialog: DialogName): Command['run'] {
  return ({ panels }) => openDialog(panels, dialog)
}
