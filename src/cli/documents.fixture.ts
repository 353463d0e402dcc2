/** The shell commands in the fenced blocks of the documents, and the files that these commands name. */
import { cpSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import { AGENT_LOG, MASTER_LOG } from '#features/logs/model/logs.fixture.ts'
import { archive } from '#model/import/zip.fixture.ts'

const root = path.resolve(import.meta.dirname, '../..')
const pages = readdirSync(path.join(root, 'docs')).filter((name) => name.endsWith('.md'))
const documents = ['README.md', 'README.zh-CN.md', 'CONTRIBUTING.md', ...pages.map((name) => `docs/${name}`)]

export interface Documented {
  readonly document: string
  readonly line: string
  /** The output that a `console` block shows below the command; `…` stands for any text. */
  readonly shown: string
}

function commandsOf(document: string): readonly Documented[] {
  const blocks = [...readFileSync(path.join(root, document), 'utf8').matchAll(/^```(sh|console)\n([^]*?)^```/gm)]
  return blocks.flatMap(([, kind, block = '']) => {
    // A command ends at a comment or at a line break outside quotes.
    const pattern = kind === 'sh' ? /^((?:[^\n'#]|'[^']*')+)/gm : /^\$ (.+)\n((?:[^$].*\n)*)/gm
    return [...block.matchAll(pattern)].map(([, line = '', shown = '']) => ({
      document,
      line: line.trim(),
      shown: shown.trim(),
    }))
  })
}

export const DOCUMENTED = documents.flatMap(commandsOf)

/** A call of `mesoscope` by any of its names. */
export const PROGRAM = /^(?:npm run -s mesoscope --|(?:npx )?mesoscope)(?= |$)/

/** The arguments of a call of `mesoscope`, without quotes and redirections. */
export function argumentsOf(line: string): readonly string[] {
  const words = line.replace(PROGRAM, '').match(/'[^']*'|"[^"]*"|[^\s'"]+/g) ?? []
  const end = words.findIndex((word) => word === '>')
  return words.slice(0, end < 0 ? undefined : end).map((word) => word.replaceAll(/^['"]|['"]$/g, ''))
}

/** Whether a command serves the page until it is stopped. */
export function isServer(line: string): boolean {
  return PROGRAM.test(line) && (argumentsOf(line)[0] ?? 'serve') === 'serve'
}

const APP = { id: '/web', cmd: 'sleep 1000', cpus: 0.5, mem: 64 }
const SCENARIO = {
  version: 1,
  agents: [{ id: 'node', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [{ atMs: 2000, do: 'submitApp', framework: 'marathon', app: APP }],
  untilMs: 10_000,
}

/** Stands in for the built standalone page, where the folder is the program's root. */
export function writeTemplate(folder: string): void {
  mkdirSync(path.join(folder, 'dist'), { recursive: true })
  writeFileSync(path.join(folder, 'dist/mesoscope.html'), '<html><meta name="mesoscope-link" content="" /></html>')
}

/** Writes the scenarios, apps, recording and conformance cases that the documents name. */
export function writeInputs(folder: string): void {
  const at = (name: string): string => path.join(folder, name)
  writeTemplate(folder)
  mkdirSync(at('apps'), { recursive: true })
  for (const name of ['my.json', 'scenario.json', 'cluster.json']) writeFileSync(at(name), JSON.stringify(SCENARIO))
  for (const name of ['web.json', 'apps/web.json']) writeFileSync(at(name), JSON.stringify(APP))
  cpSync(path.join(root, 'src/verification/recordings/__recordings__/decline-then-launch.jsonl'), at('recording.jsonl'))
  cpSync(path.join(root, 'src/verification/conform/__cases__/allocatable.json'), at('cases/allocatable.json'))
}

/** Writes a master's `/state` as a file and as a diagnostics bundle, and logs. */
export function writeDumps(folder: string, state: string): void {
  writeFileSync(path.join(folder, 'state.json'), state)
  const name = '10.0.0.1_master/5050-master_state.json'
  const log = { name: '10.0.0.1_master/dcos-mesos-master.service', text: MASTER_LOG.join('\n'), method: 8 }
  writeFileSync(path.join(folder, 'bundle.zip'), archive([{ name, text: state, method: 8 }, log]))
  writeFileSync(path.join(folder, 'master.log'), log.text)
  writeFileSync(path.join(folder, 'agent.log.gz'), gzipSync(AGENT_LOG.join('\n')))
}
