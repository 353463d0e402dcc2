/**
 * Finds the text with which a file writes a number or a boolean of an app. The parsed value has lost it: `3.10` is
 * 3.1, and YAML's `0755` is 755. Advice that repeats such a value takes it from here, or names none.
 */
import { asObjects, parseOrUndefined } from '#base/json.ts'
import { pushTo } from '#base/collections.ts'
import { pointerParts, valueAt } from '../pointer.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import { listDefinitions, type LocatedDefinition, submittedDefinitions } from './members.ts'
import { createOffsetFinder } from './places.ts'
import type { ReadFile } from './readText.ts'
import { recognise } from './recognise.ts'

/** The text of the value at `keys` of the app or pod `id`. Undefined if no file has it, or the files differ. */
export type WrittenText = (id: string, keys: readonly string[], value: unknown) => string | undefined

type Source = Pick<ReadFile, 'text' | 'yamlScalars'>

/** The number, `true` or `false` that begins at an offset of a JSON text. */
export function scalarAt(json: string, offset: number): string {
  const scalar = /[\w.+-]*/y
  scalar.lastIndex = offset
  return scalar.exec(json)?.[0] ?? ''
}

function definitionsIn(value: unknown): readonly LocatedDefinition[] {
  const found = recognise(value)
  if (found.kind !== 'scenario') return listDefinitions(value)
  const scenario = { actions: asObjects(found.value['actions']) } as unknown as ScenarioDocument
  return asObjects(found.value['frameworks']).flatMap(({ id }) => submittedDefinitions(scenario, String(id)))
}

interface Definition {
  readonly document: unknown
  readonly textAt: (keys: readonly string[]) => string
}

function definitionsById(sources: readonly Source[]): ReadonlyMap<string, readonly Definition[]> {
  const byId = new Map<string, Definition[]>()
  for (const { text, yamlScalars } of sources) {
    const json = text.replace(/^\uFEFF/, '')
    const offsetOf = createOffsetFinder(json)
    for (const { id, document, path } of definitionsIn(parseOrUndefined(json))) {
      const textAt = (keys: readonly string[]): string => {
        const offset = offsetOf([...(pointerParts(path) ?? []), ...keys])
        return yamlScalars?.get(offset) ?? scalarAt(json, offset)
      }
      pushTo(byId, id, { document, textAt })
    }
  }
  return byId
}

/** The files are parsed only when a text is asked for. */
export function writtenTextIn(sources: readonly Source[]): WrittenText {
  let byId: ReturnType<typeof definitionsById> | undefined
  return (id, keys, value) => {
    if (typeof value !== 'number' && typeof value !== 'boolean') return undefined
    byId ??= definitionsById(sources)
    const withValue = byId.get(id)?.filter(({ document }) => valueAt(document, keys) === value) ?? []
    const [text, other] = new Set(withValue.map(({ textAt }) => textAt(keys)))
    return other === undefined ? text : undefined
  }
}
