/** Translated name of an action; an unknown action of a later version keeps its key. */
import type { Words } from '#content/locales/words.ts'

export function actionName({ maybe }: Pick<Words, 'maybe'>, name: string): string {
  return maybe(`action.${name}`, {}, name)
}
