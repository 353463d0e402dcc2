import { deflateRawSync, gzipSync } from 'node:zlib'

const SAMPLES: readonly { name: string; text: string | Uint8Array; method: number }[] = [
  { name: 'a.json', text: '{}', method: 0 },
  { name: 'café/b.json', text: '{"id":"/b"}', method: 8 },
]

/** An archive of stored (method 0) and deflated (8) files; by default one of each. */
export function archive(files = SAMPLES): Uint8Array {
  const parts: Buffer[] = []
  const entries: Buffer[] = []
  let at = 0
  for (const { name, text, method } of files) {
    const plain = Buffer.from(text)
    const data = method === 8 ? deflateRawSync(plain) : plain
    const title = Buffer.from(name)
    const head = Buffer.alloc(30)
    head.writeUInt32LE(0x04034b50, 0)
    head.writeUInt16LE(title.length, 26)
    const entry = Buffer.alloc(46)
    entry.writeUInt32LE(0x02014b50, 0)
    entry.writeUInt16LE(method, 10)
    entry.writeUInt32LE(data.length, 20)
    entry.writeUInt32LE(plain.length, 24)
    entry.writeUInt16LE(title.length, 28)
    entry.writeUInt32LE(at, 42)
    parts.push(head, title, data)
    entries.push(entry, title)
    at += 30 + title.length + data.length
  }
  const end = Buffer.alloc(22)
  end.writeUInt32LE(0x06054b50, 0)
  end.writeUInt16LE(files.length, 10)
  end.writeUInt32LE(at, 16)
  return Buffer.concat([...parts, ...entries, end])
}

/** A diagnostics bundle with a gzipped state and log. `size` replaces the declared size of the state. */
export function bundle(state: string, size = Buffer.byteLength(state)): Uint8Array {
  const packed = gzipSync(state)
  packed.writeUInt32LE(size, packed.length - 4)
  return archive([
    { name: '10.0.0.1_master/5050-master_state.json.gz', text: packed, method: 8 },
    { name: '10.0.0.1_master/dcos-mesos-master.service.gz', text: gzipSync('a log'), method: 8 },
  ])
}
