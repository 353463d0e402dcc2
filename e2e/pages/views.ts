/** All views of the page, each with the steps that open it from the initial page. */
import { expect } from '@playwright/test'
import type { Key } from './dictionary.ts'
import { SIDE_PANELS, type SidePanel } from '#store/session/sidePanels.ts'
import { MACHINES, OUTAGE, WAIT, WHAT_IF } from '#ui/reader/links.fixture.ts'
import { LessonEditor } from './lessonEditor.ts'
import type { Mesoscope } from './mesoscope.ts'
import { Reader } from './reader.ts'

export interface View {
  readonly name: string
  /** Element that the view adds to the page; the rest of the page is covered by other views. */
  readonly within?: '[role=dialog]' | '[role=menu]' | '[popover][data-wide]'
  readonly open: (mesoscope: Mesoscope) => Promise<void>
}

/** A dialog opened by a command of the palette. */
function dialog(key: Key, then: (mesoscope: Mesoscope) => Promise<void> = async () => undefined): View {
  return {
    name: key,
    within: '[role=dialog]',
    open: async (mesoscope) => {
      await mesoscope.run(key)
      await expect(mesoscope.dialog).toBeVisible()
      await then(mesoscope)
    },
  }
}

const SCALE: View = {
  name: 'apps.scale',
  within: '[role=dialog]',
  open: async (mesoscope) => {
    const { page } = mesoscope
    await mesoscope.openSheet()
    const tab = page.getByRole('tab', { name: mesoscope.word('sheet.apps') })
    if (await tab.isVisible()) await tab.click()
    await page.locator('[data-app] [aria-haspopup]').first().click()
    await mesoscope.menuItem(mesoscope.word('apps.scale')).click()
    await expect(mesoscope.dialog).toBeVisible()
  },
}

/** A submenu of “Break it”. */
function faults(key: 'act.crash' | 'act.cut' | 'act.drain'): View {
  return {
    name: key,
    within: '[role=menu]',
    open: async (mesoscope) => {
      await mesoscope.breakIt(key)
      await expect(mesoscope.page.getByRole('menu')).toBeVisible()
    },
  }
}

function depth(n: 1 | 2 | 3): View {
  return {
    name: `depth ${n}`,
    open: async (mesoscope) => {
      await mesoscope.chooseDepth(n)
      await mesoscope.drawn()
    },
  }
}

function beside(tab: 'transcript' | 'machine'): View {
  return {
    name: tab,
    open: async (mesoscope) => {
      await mesoscope.run(`command.${tab}`)
      const region = mesoscope.page.getByRole('region', { name: mesoscope.word('beside.title') })
      const inside = { transcript: 'table', machine: 'toolbar' } as const
      await expect(region.getByRole(inside[tab]).first()).toBeVisible()
    },
  }
}

/** A panel opened by the user. */
function panel(name: SidePanel): View {
  return { name: `panel ${name}`, open: (mesoscope) => mesoscope.show(name) }
}

const PAGE: readonly View[] = [
  ...SIDE_PANELS.map(panel),
  depth(2),
  depth(3),
  depth(1),
  { name: 'a selected message', open: (mesoscope) => mesoscope.page.keyboard.type('ki') },
  {
    name: 'search',
    open: async (mesoscope) => {
      await mesoscope.page.keyboard.press('/')
      // Text of an input method reaches only a focused field, which appears after a moment.
      await expect(mesoscope.page.getByRole('search').getByRole('searchbox')).toBeFocused()
      await mesoscope.page.keyboard.type(mesoscope.word('message.resourceOffer'))
      await expect(mesoscope.page.getByRole('search')).toContainText(/\d/)
    },
  },
]

/** Views for teaching. */
const TEACHING: readonly View[] = [
  {
    name: 'the lesson editor',
    open: async (mesoscope) => {
      await mesoscope.run('command.addMoment')
      await expect(new LessonEditor(mesoscope).parts).toHaveCount(1)
    },
  },
  dialog('command.handout'),
]

/** Views that replace the diagram or the whole page. */
const ROOMS: readonly View[] = [
  {
    name: 'flow',
    open: async (mesoscope) => {
      await mesoscope.run('command.nextView')
      await expect(mesoscope.page.locator('[data-flow] [data-host]').first()).toBeVisible()
    },
  },
  {
    name: 'two branches',
    open: async (mesoscope) => {
      await mesoscope.run('command.toEnd')
      await mesoscope.run('command.previousBeat')
      await mesoscope.breakIt('act.crash')
      await mesoscope.menuItem(mesoscope.actionLabel('crashMaster', {})).press('Enter')
      await mesoscope.run('command.compare')
      // A phone shows one side at a time.
      const isPhone = mesoscope.page.viewportSize()!.width < 600
      await expect(mesoscope.page.locator('[data-diagram]')).toHaveCount(isPhone ? 1 : 2)
    },
  },
]

const DIALOGS: readonly View[] = [
  dialog('command.submit'),
  dialog('command.submit', (mesoscope) =>
    mesoscope.page.getByRole('tab', { name: mesoscope.word('submit.json') }).click(),
  ),
  SCALE,
  dialog('command.operate'),
  dialog('command.share'),
  dialog('command.editor'),
  dialog('command.editor', (mesoscope) =>
    mesoscope.page.getByRole('radio', { name: mesoscope.word('editor.json') }).check(),
  ),
  dialog('command.why'),
  dialog('command.settings'),
]

const DATA: readonly View[] = [
  dialog('command.learn'),
  dialog('command.learn', (mesoscope) =>
    mesoscope.page.getByRole('tab', { name: mesoscope.word('learn.glossary') }).click(),
  ),
  dialog('command.help'),
  dialog('command.help', (mesoscope) => mesoscope.page.getByRole('tab', { name: mesoscope.word('help.keys') }).click()),
  dialog('command.gallery'),
  dialog('command.find'),
  dialog('command.until'),
  dialog('command.markers'),
  {
    name: 'palette',
    within: '[role=dialog]',
    open: async (mesoscope) => {
      await mesoscope.page.keyboard.press('ControlOrMeta+k')
      await expect(mesoscope.dialog).toBeVisible()
    },
  },
]

const MENUS: readonly View[] = [
  faults('act.crash'),
  faults('act.cut'),
  faults('act.drain'),
  {
    name: 'scenarios',
    within: '[popover][data-wide]',
    open: async ({ page }) => {
      await page.getByRole('banner').getByRole('button').first().click()
      await expect(page.locator('[data-example]')).toHaveCount(12)
    },
  },
  {
    name: 'view',
    within: '[role=menu]',
    open: async (mesoscope) => {
      await mesoscope.viewButton.click()
      await expect(mesoscope.page.getByRole('menu')).toBeVisible()
    },
  },
  {
    name: 'branches',
    within: '[role=menu]',
    open: async ({ page }) => {
      await page.keyboard.press('b')
      await page.getByRole('button', { name: /^(Branch|分支)/ }).click()
      await expect(page.getByRole('menu')).toBeVisible()
    },
  },
]

const READER: readonly View[] = Object.entries({ WAIT, OUTAGE, MACHINES, WHAT_IF }).map(([kind, link]) => ({
  name: `reader ${kind}`,
  open: ({ page }) => new Reader(page).open(link),
}))

export const VIEWS = {
  page: PAGE,
  beside: [beside('transcript'), beside('machine')],
  teaching: TEACHING,
  rooms: ROOMS,
  dialogs: DIALOGS,
  data: DATA,
  menus: MENUS,
  reader: READER,
} as const
