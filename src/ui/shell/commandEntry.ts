/** Commands as entries of menus, under the names that the palette has for them. */
import type { Words } from '#content/locales/words.ts'
import type { App } from '#store/app.ts'
import { commandById, keysOf } from '#store/commands/commands.ts'
import type { MenuAction } from '../widgets/Menu.tsx'

/** No entry if the command would do nothing now. `checked`: for a command that switches something on and off. */
export function commandEntry(app: App, { t }: Words, id: string, checked?: boolean): readonly MenuAction[] {
  const command = commandById(id)
  if (command.when?.(app) === false) return []
  const chord = keysOf(command, app.store.getState().settings)[0]
  return [{ label: t(command.name), chord, ...(checked === undefined ? {} : { checked }), run: () => command.run(app) }]
}
