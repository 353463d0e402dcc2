/**
 * How the standalone page (`mesoscope.html`, all of Mesoscope in one file) differs from the served page.
 * `tools/standalone/README.md` describes the file.
 *
 * It has no files beside it. In a component, show a link to one only if `!IS_STANDALONE`. In static HTML, give the
 * `<a>` the attribute `data-served-only`, and the build of the standalone page removes it.
 */
import { memoryStorage } from './persistence/memoryStorage.ts'
import type { PersistenceOptions } from './persistence/persistence.ts'
import type { LocalStorage } from './persistence/versioned.ts'

/** A constant of the build. Tests that run in plain Node have no `import.meta.env`. */
export const IS_STANDALONE = import.meta.env?.MODE === 'standalone'

export const HAS_SERVICE_WORKER = import.meta.env?.PROD && !IS_STANDALONE

/** Whether runs and lesson drafts outlast the page. Chromium and WebKit let all local files read the same storage. */
export const STORES_WORK = !IS_STANDALONE

/** Whether the page's own address can be part of a link. A file's path is private, and of no use to others. */
export const HAS_SHAREABLE_ADDRESS = !IS_STANDALONE

/** Defined by `tools/standalone/unpack.js`. */
declare const mesoscopeFile: {
  readonly link: string
  readonly licensesUrl: string
  readonly template: () => string
}

/** The fragment of the run or lesson that was saved in this file, if any. It stands in for an empty address. */
export function embeddedLink(): string | null {
  return IS_STANDALONE ? mesoscopeFile.link || null : null
}

export function licensesUrl(): string {
  return IS_STANDALONE ? mesoscopeFile.licensesUrl : './third-party-licenses.txt'
}

/** The standalone page without a link. Empty if the server lacks it; rejects if the server cannot be reached. */
export async function loadTemplate(url: string): Promise<string> {
  if (IS_STANDALONE) return mesoscopeFile.template()
  const response = await fetch(url)
  return response.ok ? response.text() : ''
}

/** Settings and lesson progress, with the suffixes of `versioned.ts`. */
const STORED_KEYS = /^mesoscope\.(settings|view|learning)(\.|$)/

/** The storage that the lab uses. The standalone page keeps everything but `STORED_KEYS` in memory. */
export function pageStorage(storage: LocalStorage): PersistenceOptions {
  if (STORES_WORK) return { storage }
  const memory = new Map<string, string>()
  return {
    entryStorage: memoryStorage(),
    storage: {
      getItem: (key) => (STORED_KEYS.test(key) ? storage.getItem(key) : (memory.get(key) ?? null)),
      setItem: (key, value) => (STORED_KEYS.test(key) ? storage.setItem(key, value) : void memory.set(key, value)),
      removeItem: (key) => (STORED_KEYS.test(key) ? storage.removeItem(key) : void memory.delete(key)),
    },
  }
}

/** More than this is not read into memory at once. */
const MAX_COPIED_BYTES = 512 * 2 ** 20

/** The files in a form that a worker can read. In WebKit, the workers of a local file cannot read a `Blob`. */
export async function readableInWorker(files: readonly Blob[]): Promise<readonly (Blob | ArrayBuffer)[]> {
  if (!IS_STANDALONE || files.reduce((sum, { size }) => sum + size, 0) > MAX_COPIED_BYTES) return files
  // The worker reports a file that cannot be read.
  return Promise.all(files.map((file) => file.arrayBuffer().catch(() => file)))
}
