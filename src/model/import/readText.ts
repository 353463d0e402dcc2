/** Finds the documents in an imported text, which may be JSON, YAML, a log, or a mail or issue (a "post"). */
import { looksLikeLog } from '#features/logs/model/looksLikeLog.ts'
import { firstTooDeep } from '../marathon/jsonText.ts'
import { MAX_DEPTH } from '../scenario/plain.ts'
import { isComplete, withoutFragments } from './fragments.ts'
import { UnreadableFileError } from './input.ts'
import { lineNumberAt } from './places.ts'
import { documentsInPost, isOversizedPost, MAX_POST_LENGTH, type PostedDocument, snippetKindIn } from './post.ts'
import { hasAppsOrPods, type Recognised, recogniseText } from './recognise.ts'
import type { Converted, YamlPlaceholder } from './yaml.ts'

export interface ReadFile {
  readonly name: string
  /** JSON, also if the file is YAML. */
  readonly text: string
  /** The kind of document, with its parsed content. */
  readonly found: Recognised
  /** For YAML and posts: the file's own line for an offset in `text`. */
  readonly sourceLineAt?: (offset: number) => number
  /** For a document found in a mail or issue (post.ts): its first line, and the whole text if that has a log too. */
  readonly post?: { readonly line: number; readonly log: string | null }
  /** On the first document of a post: the lines of the snippets that were skipped (fragments.ts). */
  readonly fragmentLines?: readonly number[]
  /** For a `partialUpdate`: what it is for a cluster that has its app. */
  readonly update?: Recognised
  /** For YAML: the placeholders that stand where a value should be. */
  readonly placeholders?: readonly YamlPlaceholder[]
  readonly yamlScalars?: Converted['yamlScalars']
}

const PARTIAL_UPDATE: Recognised = { kind: 'foreign', what: 'partialUpdate' }

export const MB = 1024 * 1024
/** The YAML parser needs about a second and 100 MB for each MB. */
const MAX_YAML_MB = 4

/** Tries JSON, a link, a saved web page, a post, a log and YAML, in this order. Only a post can have several documents. */
export async function readText(name: string, text: string): Promise<readonly ReadFile[]> {
  if (text.trim() === '') throw new UnreadableFileError({ why: 'empty' })
  const found = recogniseWithinDepth(text)
  if (found.kind === 'foreign' && found.what === 'html') return readOtherHtml({ name, text, found })
  if (found.kind === 'foreign' && (found.what === 'kubernetes' || found.what === 'compose'))
    return readBesideOtherYaml({ name, text, found })
  if (found.kind !== 'unknown' && found.kind !== 'notJson') return [{ name, text, found }]
  return readProse({ name, text, found })
}

/** A mail, an issue or a log may have been saved as HTML. The scripts and styles of other pages are no documents. */
async function readOtherHtml(page: ReadFile): Promise<readonly ReadFile[]> {
  const files = isOversizedPost(page.text) ? [] : await readProse(page)
  return files.some(({ found }) => found.kind !== 'unknown' && found.kind !== 'notJson') ? files : [page]
}

/** A post may quote Kubernetes or Compose YAML beside an app. The JSON inside such a file itself is no document. */
async function readBesideOtherYaml(file: ReadFile): Promise<readonly ReadFile[]> {
  // The headers of a mail look like YAML too, but begin with a capital.
  const isOneDocument = /^\s*(?:[{[]|[a-z][\w-]*:(?:\s|$))/.test(firstContentLine(file.text))
  const files = isOneDocument || documentsInPost(file.text).length === 0 ? [] : await readProse(file)
  const isOurs = ({ found }: ReadFile): boolean => hasAppsOrPods(found) || !['unknown', 'foreign'].includes(found.kind)
  return files.some(isOurs) ? files : [file]
}

async function readProse({ name, text, found }: ReadFile): Promise<readonly ReadFile[]> {
  const posted = documentsInPost(text)
  const isLog = looksLikeLog(text, { mayFollowDocument: posted.length > 0 })
  if (posted.length > 0)
    return withoutFragments(await Promise.all(posted.map((part) => readPosted(name, part, isLog ? text : null))))
  if (isLog) return [{ name, text, found: { kind: 'foreign', what: 'log' } }]
  // Only a file with a YAML name or a known top-level key is parsed as YAML.
  const mayBeYaml =
    /\.ya?ml(?:\.gz)?$/i.test(name) || /^[ -]{0,20}(?:id|agents|apps|apiVersion):/m.test(text.slice(0, 20_000))
  if (mayBeYaml && beginsLikeYaml(text)) return [await readYaml(name, text)]
  if (isOversizedPost(text)) throw new UnreadableFileError({ why: 'postTooLarge', limit: MAX_POST_LENGTH / MB })
  const snippetKind = text.length <= MAX_POST_LENGTH ? snippetKindIn(text) : null
  if (snippetKind === null) return [{ name, text, found }]
  return [{ name, text, found: snippetKind === 'update' ? PARTIAL_UPDATE : { kind: 'unknown' } }]
}

/** Definitions are walked recursively before the scenario parser can check their depth. */
function recogniseWithinDepth(text: string): Recognised {
  const found = recogniseText(text)
  if ((hasAppsOrPods(found) || found.kind === 'processes') && firstTooDeep(text, MAX_DEPTH) !== null)
    throw new UnreadableFileError({ why: 'tooDeep', limit: MAX_DEPTH })
  return found
}

async function readPosted(name: string, posted: PostedDocument, log: string | null): Promise<ReadFile> {
  const { text, line, isYaml, isUpdate } = posted
  const post = { line, log }
  // Empty lines before the YAML give its errors the post's line numbers.
  if (isYaml) return { ...(await readYaml(name, '\n'.repeat(line - 1) + text)), post }
  const found = recogniseWithinDepth(text)
  const isPartial = isUpdate && found.kind === 'apps' && !found.apps.some(isComplete)
  return {
    name,
    text,
    ...(isPartial ? { found: PARTIAL_UPDATE, update: found } : { found }),
    sourceLineAt: (offset) => line - 1 + lineNumberAt(text, offset),
    post,
  }
}

/** Skips YAML's comments, directives and document markers. */
function firstContentLine(text: string): string {
  const lines = text.slice(0, 20_000).split(/\r\n?|\n/)
  return lines.find((line) => !/^\s*(?:#|%|---|$)/.test(line)) ?? ''
}

/** Whether the first line with content is `key:` or an item of a list. */
function beginsLikeYaml(text: string): boolean {
  return /^\s*(?:-(?:\s|$)|["']?[\w.$-]+["']? *:(?:\s|$))/.test(firstContentLine(text))
}

async function readYaml(name: string, text: string): Promise<ReadFile> {
  if (text.length > MAX_YAML_MB * MB) throw new UnreadableFileError({ why: 'yamlTooLarge', limit: MAX_YAML_MB })
  const converted = (await import('./yaml.ts')).yamlAsJson(text.replace(/\r\n?/g, '\n'))
  const inner = recogniseWithinDepth(converted.text)
  // Many configuration files say `version: 1`, which alone makes them look like a scenario.
  const isOtherConfig = inner.kind === 'scenario' && !('agents' in inner.value || 'frameworks' in inner.value)
  return { name, ...converted, found: isOtherConfig ? { kind: 'unknown' } : inner }
}
