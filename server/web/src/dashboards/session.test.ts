import { beforeEach, describe, expect, test } from 'vitest'
import type { Line } from '../api/panelview'
import { findCell } from './repeats'
import { choice, dashboard, end, hostLine, layoutWith, panel, row, view } from './session.fixture'
import { asked, cell, immediate, opened, runTimers, session, startSession, timers } from './session.harness'

beforeEach(() => startSession())

test('open asks for one window first, because the layout is not known', () => {
  session.open(choice)
  expect(asked[0]!.request).toMatchObject({ from: 'now-1h', to: 'now', window: { width: 1600, height: 900 } })
  expect(asked[0]!.request.panels).toBeUndefined()
})

test('ready comes when every panel in the window has an answer and every variable a value', async () => {
  session.open(choice)
  asked[0]!.send(dashboard([1, 2], { variables: ['job'] }))
  session.near([['1', true]])
  asked[0]!.send(panel(1))
  expect(session.ready.value).toBe(false)
  asked[0]!.send({ kind: 'variable', name: 'job', label: '', type: 'query', hide: 0, state: 'ready', current: { text: ['a'], value: ['a'] }, options: [] })
  expect(session.ready.value).toBe(true)
})

test('an older answer that waited for code does not replace a newer one', async () => {
  const waiting: (() => void)[] = []
  const works = new Map<string, () => void>()
  const queue = { ...immediate, add: (key: string, _: number, work: () => void) => { works.set(key, work) } }
  startSession({ queue, drawable: () => (waiting.length ? null : new Promise<void>((resolve) => { waiting.push(resolve) })) })
  session.open(choice)
  asked[0]!.send(dashboard([1]))
  session.near([['1', true]])
  asked[0]!.send(panel(1))
  session.open({ ...choice, timezone: 'utc' })
  asked[1]!.send(panel(1))
  waiting[0]!()
  await new Promise((resolve) => { setTimeout(resolve) })
  for (const work of works.values()) work()
  expect(cell('1').view.value?.state).toBe('done')
})

test('a panel that comes near is asked for alone, once', async () => {
  await opened([1, 2, 3], [1])
  session.near([['2', false]])
  session.near([['2', true]])
  runTimers()
  runTimers()
  expect(asked.length).toBe(2)
  expect(asked[1]!.request).toMatchObject({ panels: [{ id: 2, width: 300, height: 200 }] })
})

test('refresh keeps done, sends the etag and takes "same" as fresh', async () => {
  await opened([1, 2], [1])
  session.refresh()
  expect(asked[1]!.request.panels).toEqual([{ id: 1, width: 300, height: 200, etag: 'e1' }])
  expect(cell('1').view.value?.state).toBe('done')
  expect(cell('1').asking.value).toBe(true)
  asked[1]!.send({ kind: 'panel', id: 1, etag: 'e1', same: true })
  expect(cell('1').asking.value).toBe(false)
  expect(cell('1').view.value?.state).toBe('done')
})

test('a panel that was not in sight during a refresh is asked again when it comes near', async () => {
  await opened([1, 2], [1, 2])
  session.near([['2', null]])
  session.refresh()
  expect(asked[1]!.request.panels!.map((one) => one.id)).toEqual([1])
  asked[1]!.send(panel(1))
  await asked[1]!.finish(end)
  session.near([['2', true]])
  runTimers()
  expect(asked[2]!.request.panels!.map((one) => one.id)).toEqual([2])
})

test('another range gives up what is on its way and keeps what is on the screen', async () => {
  await opened([1, 2], [1])
  session.refresh()
  session.open({ ...choice, range: { from: 'now-6h', to: 'now' } })
  expect(asked[1]!.signal.aborted).toBe(true)
  expect(asked[2]!.request).toMatchObject({ from: 'now-6h', panels: [{ id: 1, etag: 'e1' }] })
  expect(cell('1').view.value?.state).toBe('done')
})

test('a lost answer keeps the data, says so, and asks again by itself, later each time', async () => {
  await opened([1], [1])
  session.refresh()
  await asked[1]!.finish({ kind: 'lost' })
  expect(session.connection.value).toBe('lost')
  expect(cell('1').view.value?.state).toBe('done')
  expect(timers.map((timer) => timer.ms)).toEqual([1000])
  runTimers()
  await asked[2]!.finish({ kind: 'lost' })
  expect(timers.map((timer) => timer.ms)).toEqual([2000])
  runTimers()
  asked[3]!.send(dashboard([1]))
  expect(session.connection.value).toBe('up')
})

test('a node that drains is asked elsewhere at once for what is missing', async () => {
  session.open(choice)
  asked[0]!.send(dashboard([1, 2]))
  session.near([['1', true], ['2', true]])
  asked[0]!.send(panel(1))
  await asked[0]!.finish({ kind: 'moved' })
  runTimers()
  expect(asked[1]!.request.panels).toEqual([{ id: 2, width: 300, height: 200 }])
  expect(session.connection.value).toBe('up')
})

test('a panel that the server leaves out is an error on that panel, not a question without end', async () => {
  session.open(choice)
  asked[0]!.send(dashboard([1]))
  session.near([['1', true]])
  await asked[0]!.finish(end)
  runTimers()
  expect(cell('1').view.value?.error?.messageId).toBe('panel.unanswered')
  expect(asked.length).toBe(1)
})

test('an error after data keeps the data below it; good data takes it away', async () => {
  await opened([1], [1])
  session.refresh()
  asked[1]!.send({ kind: 'panel', id: 1, etag: 'e', view: view('error') })
  expect(cell('1').kept.value?.state).toBe('done')
  await asked[1]!.finish(end)
  session.refresh()
  asked[2]!.send(panel(1, 'e2'))
  expect(cell('1').kept.value).toBeNull()
})

test('opened rows travel with the next question', () => {
  session.open(choice)
  asked[0]!.send(dashboard([1]))
  session.toggleRow(row(9), true)
  session.toggleRow(row(8), true)
  runTimers()
  expect(asked.at(-1)!.request.rows).toEqual({ 9: true, 8: true })
})

test('the end of one answer says nothing about panels that another one owes', async () => {
  session.open(choice)
  asked[0]!.send(dashboard([1, 40]))
  session.near([['1', true], ['40', false]])
  runTimers()
  expect(asked[1]!.request.panels!.map((one) => one.id)).toEqual([40])
  asked[0]!.send(panel(1))
  await asked[0]!.finish(end)
  expect(cell('40').view.value).toBeNull()
  asked[1]!.send(panel(40))
  expect(cell('40').view.value?.state).toBe('done')
})

test('a row that is opened while panels come near is not forgotten', async () => {
  await opened([1, 2], [1])
  session.toggleRow(row(9), true)
  session.near([['2', true]])
  runTimers()
  expect(asked.at(-1)!.request).toMatchObject({ rows: { 9: true }, panels: [{ id: 2 }] })
})

describe('rows, while the variables are slow', () => {
  const job: Line = { kind: 'variable', name: 'job', label: '', type: 'query', hide: 0, state: 'ready', current: { text: ['a'], value: ['a'] }, options: [] }
  const placesOf = () => session.cells.value.map(({ placed }) => `${placed.value.title} at ${placed.value.y}`)
  beforeEach(async () => {
    session.open(choice)
    asked[0]!.send(layoutWith([], 'resolved'))
    session.near([['1', true]])
    for (const line of [job, panel(1)]) asked[0]!.send(line)
    await asked[0]!.finish(end)
    session.toggleRow(row(10), true)
    asked[1]!.send(layoutWith([10]))
    session.near([['11', true]])
    runTimers()
  })

  test('an opened row shows its panels at once, and asks for no other', () => {
    expect(placesOf()).toEqual(['resolved at 0', 'row 10 at 8', 'in 10 at 9', 'row 20 at 17'])
    expect(asked.slice(1).map(({ request }) => request.panels!.map(({ id }) => id))).toEqual([[], [11]])
  })

  test('a closed row gives its room back at once', () => {
    session.toggleRow(row(10), false)
    asked[3]!.send(layoutWith([]))
    expect(placesOf()).toEqual(['resolved at 0', 'row 10 at 8', 'row 20 at 9'])
  })

  test("a second row does not cancel the first one's panels, whose answer does not close it", () => {
    session.toggleRow(row(20), true)
    asked[3]!.send(layoutWith([10, 20]))
    for (const line of [layoutWith([10]), job, panel(11)]) asked[2]!.send(line)
    expect(cell('11').view.value?.state).toBe('done')
    expect(placesOf()).toContain('in 20 at 18')
  })
})

test('a refusal is told and nothing is asked again', async () => {
  session.open(choice)
  await asked[0]!.finish({ kind: 'refused', status: 404, messageId: 'dashboard.missing', message: 'x' })
  expect(session.refusal.value?.status).toBe(404)
  expect(timers).toEqual([])
})

test('a closed session neither asks nor changes', () => {
  session.open(choice)
  session.close()
  asked[0]!.send(dashboard([1]))
  expect(session.dashboard.value).toBeNull()
})

test('the range moves with a refresh, but not with a panel that comes near later', async () => {
  const endingAt = (to: number) => dashboard([1, 2], { range: { from: to - 3_600_000, to, raw: { from: 'now-1h', to: 'now' } } })
  await opened([1, 2], [1])
  session.refresh()
  asked[1]!.send(endingAt(9_000_000))
  asked[1]!.send(panel(1))
  await asked[1]!.finish(end)
  session.near([['2', true]])
  runTimers()
  asked[2]!.send(endingAt(9_030_000))
  expect(session.range.value?.to).toBe(9_000_000)
})

test('a slow panel holds up neither the refreshes of others nor the time range', async () => {
  let now = 5000
  startSession({ now: () => now })
  await opened([1, 2], [1, 2])
  for (const round of [1, 2, 3, 4]) {
    now += 5000
    session.refresh()
    expect(asked[round]!.request.panels?.map((one) => one.id)).toEqual(round === 1 ? [1, 2] : [1])
    asked[round]!.send(panel(1))
    expect(session.lastGood.value).toBe(now)
    if (round > 1) await asked[round]!.finish(end)
  }
})

test('values that could not be refreshed keep their age, until the range or a variable changes', async () => {
  let now = 5000
  startSession({ now: () => now })
  await opened([1], [1])
  const failed: Line = { kind: 'panel', id: 1, etag: 'e2', view: view('error') }
  const same: Line = { kind: 'panel', id: 1, etag: 'e2', same: true }
  for (const line of [failed, same]) {
    now += 5000
    session.refresh()
    asked.at(-1)!.send(line)
    await asked.at(-1)!.finish(end)
    expect([cell('1').at.value, cell('1').kept.value]).toEqual([5000, view()])
  }
  session.open({ ...choice, variables: { host: ['other'] } })
  asked.at(-1)!.send(same)
  expect([cell('1').at.value, cell('1').kept.value]).toEqual([0, null])
})

test('the frame that a viewer chose is requested at once and with every refresh', async () => {
  await opened([1], [1])
  session.changeTable('1', { frame: 2 })
  asked[1]!.send(panel(1, 'e2'))
  await asked[1]!.finish(end)
  session.refresh()
  expect(asked.slice(1).map(({ request }) => request.panels?.[0]?.frame)).toEqual([2, 2])
})

const idsAsked = () => asked.slice(1).map(({ request }) => request.panels?.map((one) => one.id))

function scrollTo(id: number, visible = true) {
  session.near([[String(id - 1), null], [String(id), visible]])
  runTimers()
}

test('a panel in the window is asked for at once, however many slow ones were scrolled past', async () => {
  await opened([1, 2, 3, 4, 5, 6], [1])
  for (const id of [2, 3, 4, 5, 6]) scrollTo(id)
  expect(idsAsked()).toEqual([[2], [3], [4], [5], [6]])
  expect(asked.slice(1).map((one) => one.signal.aborted)).toEqual([true, false, false, false, false])
  expect(cell('2').asking.value).toBe(false)
  scrollTo(2)
  expect(idsAsked().at(-1)).toEqual([2])
  asked.at(-1)!.send(panel(2))
  expect(cell('2').view.value?.state).toBe('done')
})

test('a panel outside the window waits for its turn', async () => {
  await opened([1, 2, 3, 4], [1])
  for (const id of [2, 3, 4]) scrollTo(id, false)
  expect(idsAsked()).toEqual([[2], [3]])
  asked[1]!.send(panel(2))
  await asked[1]!.finish(end)
  runTimers()
  expect(idsAsked()).toEqual([[2], [3], [4]])
})

test('no answer is given up that a panel in the window waits for', async () => {
  await opened([1, 2, 3, 4, 5, 6], [1])
  for (const id of [2, 3, 4, 5, 6]) {
    session.near([[String(id), true]])
    runTimers()
  }
  expect(idsAsked()).toEqual([[2], [3], [4], [5]])
  expect(asked.some((one) => one.signal.aborted)).toBe(false)
})

/** Answers the newest request as a node would. An old one sends no organisation and no values of repeats. */
async function answerRepeats(hosts: string[], isVisitor = false) {
  const { request, send, finish } = asked.at(-1)!
  const head = (titles: string[]) => dashboard([], {
    variables: ['host'], orgId: isVisitor ? 0 : 1,
    layout: titles.map((title, repeatIndex) => ({ id: 1, repeatIndex, type: 'stat', title, x: 0, y: repeatIndex, w: 1, h: 1,
      ...(!isVisitor && { repeatValues: [title] }) })),
  })
  send(head(['All']))
  for (const [repeatIndex, title] of hosts.entries()) {
    const wanted = request.panels?.find((one) => one.repeatIndex === repeatIndex)
    if (wanted || request.window) send({ kind: 'panel', id: 1, repeatIndex, etag: title, ...(wanted?.etag === title ? { same: true } : { view: { ...view(), title } }) })
  }
  send(head(hosts))
  send(hostLine('$__all'))
  session.near(session.cells.value.map((one) => [one.key, true]))
  await finish(end)
}

test.each([false, true])('a clone keeps its cell and data when it moves (as a visitor: %s)', async (isVisitor) => {
  session.open(choice)
  await answerRepeats(['b', 'c'], isVisitor)
  const moved = cell('1-0')
  session.refresh()
  await answerRepeats(['a', 'b', 'c'], isVisitor)
  expect(cell('1-1')).toBe(moved)
  expect(session.cells.value.map((one) => one.view.value?.title)).toEqual(['a', 'b', 'c'])
  runTimers()
  await answerRepeats(['a', 'b', 'c'], isVisitor)
  runTimers()
  expect(asked.slice(2).map(({ request }) => request.panels)).toMatchObject([[{ repeatIndex: 2 }]])
})

test('a URL names a clone by its value or its position', async () => {
  session.open(choice)
  await answerRepeats(['web-1', 'web-2'])
  const found = ['1', '1-1', '1-clone-1', 'web-2$panel-1', 'web-3$panel-1'].map((reference) => findCell(session.cells.value, reference)?.key)
  expect(found).toEqual(['1-0', '1-1', '1-1', '1-1', undefined])
})

test('nodes that keep disagreeing are asked less and less often', async () => {
  session.open(choice)
  await answerRepeats(['a'])
  session.refresh()
  for (let round = 0; round < 10; round += 1) {
    runTimers()
    await answerRepeats([`a${round}`, `b${round}`])
  }
  expect(timers.map((timer) => timer.ms)).toEqual([15_000])
})

test('a panel with data that the server leaves out is not asked for in a loop', async () => {
  await opened([1], [1])
  session.refresh()
  await asked[1]!.finish(end)
  runTimers()
  expect([asked.length, cell('1').kept.value]).toEqual([2, view()])
})

test('a slow variable delays only the panels that need it, whose values are hidden once it changes', async () => {
  const head = dashboard([1, 2], { variables: ['host'], orgId: 1 })
  session.open(choice)
  for (const line of [head, hostLine('a'), panel(1), panel(2)]) asked[0]!.send(line)
  session.near([['1', true], ['2', true]])
  await asked[0]!.finish(end)
  session.refresh()
  expect(asked[1]!.request.shown).toEqual({ version: 1, variables: { host: ['a'] }, timeChanged: true })
  for (const line of [head, panel(1, 'e2')]) asked[1]!.send(line)
  expect(cell('1').etag).toBe('e2')
  asked[1]!.send(hostLine('b'))
  expect(session.cells.value.map((one) => one.outdated.value)).toEqual([false, true])
  asked[1]!.send({ kind: 'panel', id: 2, etag: 'e1', same: true })
  expect(cell('2').outdated.value).toBe(false)
})
