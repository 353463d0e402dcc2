/**
 * Files of a drop or a file field, including the contents of folders. Everything that the browser provides only during
 * the event is read at once.
 */
import { type Input, isHiddenPath } from '#model/import/input.ts'

/** An input file with its `Blob`, which can be posted to a worker, unlike the function `bytes`. */
export type Source = Input & { readonly blob: Blob }

/** `isInside`: the file was found in a folder rather than chosen itself. A long path is cut to its end. */
export function sourceOf(file: File, name = file.name, isInside = false): Source {
  const bytes: Input['bytes'] = async (from, to) => new Uint8Array(await file.slice(from, to).arrayBuffer())
  return { name: name.slice(-120), size: file.size, bytes, isInside, blob: file }
}

/** Files of a drop, including those in its folders. Must be called during the drop event. */
export async function sourcesIn(data: DataTransfer): Promise<readonly Source[]> {
  const entries = [...data.items].flatMap((item) => (item.kind === 'file' ? (item.webkitGetAsEntry?.() ?? []) : []))
  const hasFolder = entries.some((entry) => entry.isDirectory)
  if (!hasFolder) return [...data.files].map((file) => sourceOf(file))
  return (await Promise.all(entries.map((entry) => sourcesBelow(entry, '')))).flat()
}

async function sourcesBelow(entry: FileSystemEntry, folder: string): Promise<readonly Source[]> {
  const name = folder === '' ? entry.name : `${folder}/${entry.name}`
  if (folder !== '' && isHiddenPath(`${entry.name}/`)) return []
  if (entry.isFile) {
    const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject))
    return [sourceOf(file, name, folder !== '')]
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader()
  const inside: FileSystemEntry[] = []
  // `readEntries` returns the entries in batches, and an empty batch at the end.
  for (;;) {
    const more = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject))
    if (more.length === 0) break
    inside.push(...more)
  }
  return (await Promise.all(inside.map((one) => sourcesBelow(one, name)))).flat()
}
