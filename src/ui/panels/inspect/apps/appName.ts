/** Splits an app's id for a narrow list. */

/** Number of letters that fit in one line next to the app's menu. */
const LINE_LETTERS = 22

/** A short id is the title itself. The title of a long id is its last part, and its groups are the path. */
export function appName(id: string): { readonly title: string; readonly path: string | null } {
  const slash = id.lastIndexOf('/')
  if (id.length <= LINE_LETTERS || slash <= 0) return { title: id, path: null }
  return { title: id.slice(slash + 1), path: id.slice(0, slash) }
}

/** Splits a text after its slashes, where a line may wrap. */
export function splitAfterSlashes(text: string): readonly string[] {
  return text.split(/(?<=.\/)/)
}
