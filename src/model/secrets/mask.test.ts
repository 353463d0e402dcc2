import { expect, it } from 'vitest'
import { maskCredentials } from './mask.ts'

it.each([
  ["pull bot:hunter2@registry.example/a:1': exited", "pull …@registry.example/a:1': exited"],
  ['https://u:hunter2@host/a.tgz?sig=hunter2 failed', 'https://…@host/a.tgz?… failed'],
  ['/id: \'id\' is undefined on object: {"env":{"A":"hunter2"}}', "/id: 'id' is undefined on object: {…}"],
  ['fork/exec ./game --key hunter2: no such file or directory', 'fork/exec ./game …: no such file or directory'],
  ['GET /g.tar.gz?token=a b', 'GET /g.tar.gz?…'],
  ['https://host/a#hunter2 failed', 'https://host/a#… failed'],
  ['/kind: expected "process", found "hun\\"ter2"; /a: 5', '/kind: expected "process", found "…"; /a: 5'],
  ['/container: "hunter2" is not an object', '/container: … is not an object'],
  ['nginx:1@sha256:ab12 on web@agent-1?', 'nginx:1@sha256:ab12 on web@agent-1?'],
])('masks %s', (text, expected) => expect(maskCredentials(text)).toBe(expected))
