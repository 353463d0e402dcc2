/** The syntax of sequence diagrams in Mermaid and PlantUML, for documents and tickets. */

/** Callers must pass texts through `escaped` first. A lane is a lifeline, and a chapter a heading across all lanes. */
export interface DiagramSyntax {
  readonly head: readonly string[]
  readonly foot: readonly string[]
  readonly indent: string
  readonly escaped: (text: string) => string
  readonly lineBreak: string
  /** The heading of one run of a comparison. */
  readonly run: (lanes: readonly string[], text: string) => readonly string[]
  readonly lane: (id: string, name: string) => string
  /** The lanes' declarations, with a text that has no coloured ground. */
  readonly introduced: (laneLines: readonly string[], text: string) => readonly string[]
  readonly chapter: (lanes: readonly string[], text: string) => readonly string[]
  readonly trouble: (lanes: readonly string[], text: string) => readonly string[]
  readonly pause: (lane: string, text: string) => string
  readonly note: (lane: string, text: string) => string
  readonly arrow: (from: string, to: string, style: { isDashed: boolean; isLost: boolean }, text: string) => string
}

/**
 * Special characters: single ones, doubled ones (`__`, `**`, `[[`), the marks of a block comment, and those that begin a
 * list, a heading or a separator. We write them as code points, which have no effect.
 */
const PLANTUML_MARKUP = /[\\"~<>%&$#|]|([*_/\-='^[{.])\1+|(?<=\/)'|'(?=\/)|(?<=^\s*)[*=:'!@]/g

function codePoint(char: string): string {
  return `<U+${char.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}>`
}

/** The first and the last lane, for a note across them. */
const across = (lanes: readonly string[]): string => [...new Set([lanes[0], lanes.at(-1)])].join(',')

const MERMAID: DiagramSyntax = {
  head: ['sequenceDiagram'],
  foot: [],
  indent: '  ',
  // `;`, `#`, `&lt`, control characters, `<br>`, `$$`, `%%{` and `wrap:` have a meaning in Mermaid. In a box's label,
  // it would show `>` and a no-break space as HTML entities.
  escaped: (text) =>
    text.replace(/[#;<>$&]|%(?=%)|(?<=wrap):/g, (char) => `#${char.charCodeAt(0)};`).replace(/[\p{Cc}\u00a0]/gu, ' '),
  lineBreak: '<br/>',
  run: (lanes, text) => ['rect rgba(30, 100, 220, 0.6)', `Note over ${across(lanes)}: ${text}`, 'end'],
  lane: (id, name) => `participant ${id} as ${name}`,
  introduced: (laneLines, text) => [`box transparent ${text}`, ...laneLines, 'end'],
  // A single note cannot have a colour, but the ground behind it can.
  chapter: (lanes, text) => ['rect rgba(120, 130, 150, 0.25)', `Note over ${across(lanes)}: ${text}`, 'end'],
  trouble: (lanes, text) => ['rect rgba(220, 40, 40, 0.45)', `Note over ${across(lanes)}: ${text}`, 'end'],
  pause: (lane, text) => `Note over ${lane}: ${text}`,
  note: (lane, text) => `Note over ${lane}: ${text}`,
  arrow: (from, to, { isDashed, isLost }, text) =>
    `${from}${isDashed ? '--' : '-'}${isLost ? 'x' : '>>'}${to}: ${text}`,
}

const PLANTUML: DiagramSyntax = {
  head: ['@startuml', 'hide footbox'],
  foot: ['@enduml'],
  indent: '',
  escaped: (text) =>
    text.replace(/\p{Cc}/gu, ' ').replace(PLANTUML_MARKUP, (chars) => [...chars].map(codePoint).join('')),
  lineBreak: '\\n',
  run: (lanes, text) => ['|||', `rnote over ${across(lanes)} #CFE0FF : ${text}`],
  lane: (id, name) => `participant "${name}" as ${id}`,
  introduced: (laneLines, text) => [`caption ${text}`, ...laneLines],
  chapter: (_, text) => [`== ${text} ==`],
  trouble: (lanes, text) => [`note over ${across(lanes)} #FFC9C9 : ${text}`],
  pause: (_, text) => `... ${text} ...`,
  note: (lane, text) => `note over ${lane} : ${text}`,
  arrow: (from, to, { isDashed, isLost }, text) =>
    `${from} ${isDashed ? '-->' : '->'}${isLost ? 'x' : ''} ${to} : ${text}`,
}

export const DIAGRAM_SYNTAX = { mermaid: MERMAID, plantuml: PLANTUML } as const
export type ExportFormat = keyof typeof DIAGRAM_SYNTAX

/** A whole diagram with these lines. Ends with a newline. */
export function assembleDiagram({ head, indent, foot }: DiagramSyntax, lines: readonly string[]): string {
  return `${[...head, ...lines.map((line) => indent + line), ...foot].join('\n')}\n`
}
