/**
 * How the per-host daemon of BCS (a Mesos framework) fetches a process's package, the archive at its first uri.
 * 1. The process queues for the package's lock, and gets the event `locked` when it is first.
 * 2. It asks the registry for the package's md5, and downloads the package unless the cached file matches.
 * 3. It releases the lock.
 * Source: docs/reference/bcs.md#packages.
 */
import { getOrAdd } from '#base/collections.ts'
import { packagePath } from '#model/bcs/packageUrl.ts'
import type { PackageUri, ProcessInfo } from '#model/messages/bcsBodies.ts'
import type { Received } from '../../../kernel/handlers.ts'
import { md5Of } from '../registry.ts'
import { processMachineId, ownProcess, cachedPackages, type DaemonApi } from './data.ts'

const REGISTRY = 'registry'

const fileOf = (uri: PackageUri): string => uri.packagesFile ?? ''

/**
 * Tells a process that it holds the lock, and whether to ask the registry. As designed, BCS skips the registry for a
 * cached package with the policy IfNotPresent; its real code (`asImplemented`) always asks.
 */
function grantLock(api: DaemonApi, { id, uris: [uri] }: ProcessInfo): void {
  const needsRegistry =
    uri !== undefined &&
    (api.data.asImplemented || uri.pullPolicy !== 'IfNotPresent' || !cachedPackages(api)[fileOf(uri)])
  api.sendEvent(processMachineId(api, id), { type: 'locked', needsRegistry })
}

/** Takes the lock of the process's package, or waits for other processes with the same package. */
export function takePackageLock(api: DaemonApi): void {
  const { info } = ownProcess(api)
  const [uri] = info.uris
  if (!uri) return grantLock(api, info)
  const queue = getOrAdd(api.data.locks, fileOf(uri), () => [])
  queue.push(info.id)
  if (queue.length === 1) grantLock(api, info)
}

/** Releases the lock and passes it to the next process in the queue. */
export function releasePackageLock(api: DaemonApi): void {
  const { info } = ownProcess(api)
  const { locks, processes } = api.data
  for (const [file, queue] of locks) {
    if (queue[0] !== info.id) continue
    queue.shift()
    const [nextId] = queue
    if (nextId === undefined) locks.delete(file)
    const next = nextId === undefined ? undefined : processes.get(nextId)
    if (next) grantLock(api, next.info)
  }
}

export function requestMetadata(api: DaemonApi): void {
  const { info } = ownProcess(api)
  api.send(REGISTRY, 'GET /api/storage{path}', { process: info.id, path: packagePath(info.uris[0]?.value ?? '') })
}

export function requestPackage(api: DaemonApi): void {
  const { info } = ownProcess(api)
  const { downloadMs } = info.behaviour
  api.send(REGISTRY, 'GET {path}', { process: info.id, path: packagePath(info.uris[0]?.value ?? ''), downloadMs })
}

/** Passes a response of the registry to the process that asked, if it is still waiting. */
export function onRegistryResponse(api: DaemonApi, event: Received<'daemon', '200'>): void {
  const { process, of: requested, md5 } = event.body
  const packages = cachedPackages(api)
  const { processes, asImplemented } = api.data
  const entry = processes.get(process)
  const [uri] = entry?.info.uris ?? []
  if (!entry || !uri) return
  const { unpackMs } = entry.info.behaviour
  const machine = processMachineId(api, process)
  const alwaysPulls = !asImplemented && uri.pullPolicy === 'Always'
  if (requested === 'package') api.sendEvent(machine, { type: 'package', md5, unpackMs })
  else api.sendEvent(machine, { type: 'md5', cached: !alwaysPulls && packages[fileOf(uri)] === md5 })
}

/** Adds the unpacked package to the cache, where the next process finds it. */
export function notePackage(api: DaemonApi): void {
  const [uri] = ownProcess(api).info.uris
  if (uri) cachedPackages(api)[fileOf(uri)] = md5Of(packagePath(uri.value))
}
