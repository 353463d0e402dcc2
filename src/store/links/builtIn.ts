/** Built-in scenarios by id, for links and menus. All except `first-app` and the playground are loaded on demand. */
import { sameJson } from '#base/json.ts'
import { translatedText } from '#content/locales/documentText.ts'
import type { Lang } from '#content/locales/languages.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import type { BuiltInScenario } from '#content/scenarios/index.ts'
import { PLAYGROUND as PLAYGROUND_DOCUMENT } from '#content/scenarios/playground.ts'
import type { Cursor } from '#derive/view.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'

/** The scenario of the introductory page. */
export const FIRST_APP_ID = 'first-app'
export const PLAYGROUND = 'playground'

/** Virtual ms by which the playground's agents have joined and Marathon is idle. */
const PLAYGROUND_READY_MS = 10_000

/** Where a scenario opens: the playground as a started cluster, all others before their first record. */
export function initialCursorOf(id: string | null): Cursor {
  return { ordinal: -1, at: id === PLAYGROUND ? PLAYGROUND_READY_MS : 0 }
}

let known: readonly Pick<BuiltInScenario, 'id' | 'document'>[] = [
  { id: FIRST_APP_ID, document: FIRST_APP },
  { id: PLAYGROUND, document: PLAYGROUND_DOCUMENT },
]

/** Loads all built-in scenarios; afterwards `builtIn` finds them. */
export async function loadAllBuiltIns(): Promise<readonly BuiltInScenario[]> {
  const { BUILT_IN } = await import('#content/scenarios/index.ts')
  known = BUILT_IN
  return BUILT_IN
}

/** Document of a loaded scenario. The scenario that the open document is based on is always loaded. */
export function builtIn(id: string | null): ScenarioDocument | undefined {
  return known.find((scenario) => scenario.id === id)?.document
}

/** The built-in scenario that a document came from: edits keep the title. */
export async function findBuiltInOrigin({ title }: ScenarioDocument): Promise<BuiltInScenario | null> {
  return (await loadAllBuiltIns()).find(({ document }) => sameJson(document.title, title)) ?? null
}

/** Title of a document in a language. */
export function titleOf(document: ScenarioDocument, lang: Lang): string {
  return translatedText(document.title, lang)
}
