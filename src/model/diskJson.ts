/**
 * Converts a disk's source between Mesos' JSON and our text form, such as `MOUNT:/mnt/a`. Source: mesos.proto,
 * DiskInfo.Source.
 */
import { fieldOf, isPlainObject } from '#base/json.ts'

export function diskSourceJson(source: string | undefined) {
  if (source === undefined) return {}
  const [type = '', root = ''] = source.split(/:(.*)/s)
  return { source: { type, [type.toLowerCase()]: { root } } }
}

/** Source of a resource's `disk`; undefined for a root disk, or if the text form cannot hold it. */
export function parseDiskSource(disk: unknown): string | undefined {
  const source = fieldOf(disk, 'source')
  if (!isPlainObject(source) || (source['type'] !== 'MOUNT' && source['type'] !== 'PATH')) return undefined
  const root = fieldOf(source[source['type'].toLowerCase()], 'root')
  return typeof root === 'string' && /^[^\s,;[\]]+$/.test(root) ? `${source['type']}:${root}` : undefined
}
