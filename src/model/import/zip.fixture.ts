import { crc32, deflateRawSync, gzipSync } from 'node:zlib'

interface Entry {
  readonly name: string
  readonly text: string | Uint8Array
  /** 0: stored, 8: deflated. The data of any other method is stored. */
  readonly method: number
  /** Replaces the true checksum. */
  readonly crc?: number
  readonly isEncrypted?: boolean
}

/** The fields that the local header and the directory have in common. */
function fieldsOf({ name, text, method, crc, isEncrypted }: Entry, packed: number): Buffer {
  const fields = Buffer.alloc(26)
  fields.writeUInt16LE(20, 0)
  fields.writeUInt16LE(isEncrypted ? 0x801 : 0x800, 2)
  fields.writeUInt16LE(method, 4)
  fields.writeUInt32LE(crc ?? crc32(text), 10)
  fields.writeUInt32LE(packed, 14)
  fields.writeUInt32LE(Buffer.byteLength(text), 18)
  fields.writeUInt16LE(Buffer.byteLength(name), 22)
  return fields
}

/** A zip archive, which may be damaged in ways that no library would write. */
export function archive(files: readonly Entry[]): Uint8Array {
  const parts: Uint8Array[] = []
  const entries: Uint8Array[] = []
  let at = 0
  for (const file of files) {
    const data = file.method === 8 ? deflateRawSync(file.text) : Buffer.from(file.text)
    const [fields, name, position] = [fieldsOf(file, data.length), Buffer.from(file.name), Buffer.alloc(14)]
    position.writeUInt32LE(at, 10)
    parts.push(Buffer.from('PK\x03\x04'), fields, name, data)
    entries.push(Buffer.from('PK\x01\x02\x14\x00'), fields, position, name)
    at += 30 + name.length + data.length
  }
  const directory = Buffer.concat(entries)
  const end = Buffer.alloc(22)
  end.writeUInt32LE(0x06054b50, 0)
  end.writeUInt16LE(files.length, 8)
  end.writeUInt16LE(files.length, 10)
  end.writeUInt32LE(directory.length, 12)
  end.writeUInt32LE(at, 16)
  return Buffer.concat([...parts, directory, end])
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
