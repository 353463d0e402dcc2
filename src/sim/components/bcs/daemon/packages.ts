/**
 * How BCS' per-host daemon gets the package (archive) of a process: lock, md5, download, link. Only the first uri is
 * used. Source: docs/reference/bcs.md#packages.
 */
import { getOrAdd } from '#base/collections.ts'
import type { PackageUri } from '#model/messages/bcsBodies.ts'
import type { Received } from '../../../kernel/handlers.ts'
import { packagePath } from '../info.ts'
import { md5Of } from '../registry.ts'
import { processMachineId, ownProcess, cachedPackages, type DaemonApi } from './data.ts'

const REGISTRY = 'registry'

const fileOf = (uri: PackageUri): string => uri.packagesFile ?? ''

/**
 * Whether to ask the registry for the package's md5. As designed, BCS skips this for a cached package with the policy
 * IfNotPresent; its real code (`asImplemented`) always asks.
 */
function needsRegistry(api: DaemonApi, uri: PackageUri): boolean {
  return api.data.asImplemented || uri.pullPolicy !== 'IfNotPresent' || !cachedPackages(api)[fileOf(uri)]
}

/** Takes the lock of the process's package, or waits for other processes with the same package. */
export function takePackageLock(api: DaemonApi): void {
  const { info } = ownProcess(api)
  const [uri] = info.uris
  if (!uri) {
    api.sendEvent(api.id, { type: 'locked', needsRegistry: false })
    return
  }
  const queue = getOrAdd(api.data.locks, fileOf(uri), () => [])
  queue.push(info.id)
  if (queue.length === 1) api.sendEvent(api.id, { type: 'locked', needsRegistry: needsRegistry(api, uri) })
}

/** Releases the lock and passes it to the next process in the queue. */
export function releasePackageLock(api: DaemonApi): void {
  const { info } = ownProcess(api)
  const { locks, processes } = api.data
  for (const [file, queue] of locks) {
    if (queue[0] !== info.id) continue
    queue.shift()
    const next = processes.get(queue[0] ?? '')
    const [uri] = next?.info.uris ?? []
    if (queue.length === 0) locks.delete(file)
    if (next && uri)
      api.sendEvent(processMachineId(api, next.info.id), { type: 'locked', needsRegistry: needsRegistry(api, uri) })
  }
}

export function askMetadata(api: DaemonApi): void {
  const { info } = ownProcess(api)
  api.send(REGISTRY, 'GET /api/storage{path}', { process: info.id, path: packagePath(info.uris[0]?.value ?? '') })
}

export function askPackage(api: DaemonApi): void {
  const { info } = ownProcess(api)
  const { downloadMs } = info.behaviour
  api.send(REGISTRY, 'GET {path}', { process: info.id, path: packagePath(info.uris[0]?.value ?? ''), downloadMs })
}

/** Passes a response of the registry to the process that asked, if it is still waiting. */
export function fromRegistry(api: DaemonApi, event: Received<'daemon', '200'>): void {
  const { process, of, md5 } = event.body
  const packages = cachedPackages(api)
  const { processes, asImplemented } = api.data
  const entry = processes.get(process)
  const [uri] = entry?.info.uris ?? []
  if (!entry || !uri) return
  const { unpackMs } = entry.info.behaviour
  if (of === 'package') {
    api.sendEvent(processMachineId(api, process), { type: 'package', md5, unpackMs })
    return
  }
  const wantsNew = !asImplemented && uri.pullPolicy === 'Always'
  api.sendEvent(processMachineId(api, process), { type: 'md5', cached: !wantsNew && packages[fileOf(uri)] === md5 })
}

/** Adds the unpacked package to the cache, where the next process finds it. */
export function notePackage(api: DaemonApi): void {
  const [uri] = ownProcess(api).info.uris
  if (uri) cachedPackages(api)[fileOf(uri)] = md5Of(packagePath(uri.value))
}
