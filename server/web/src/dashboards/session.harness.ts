// A session whose requests and timers are run by the test.
import type { Line, ViewRequest } from '../api/panelview'
import type { StreamEnd } from '../live/viewstream'
import { DashboardSession } from './session'
import { choice, dashboard, end, panel } from './session.fixture'
import type { Surroundings } from './surroundings'

type Asked = { request: ViewRequest; send: (line: Line) => void; finish: (end: StreamEnd) => Promise<void>; signal: AbortSignal }

export let asked: Asked[]
export let timers: { ms: number; run: () => void }[]
export let session: DashboardSession
export const immediate = { add: (_: string, __: number, work: () => void) => work(), drop: () => {}, clear: () => {} }

const around = (): Surroundings => ({
  ask: (request, onLine, signal) =>
    new Promise((resolve) => {
      asked.push({
        request,
        send: onLine,
        signal,
        finish: async (how) => {
          resolve(how)
          await Promise.resolve()
          await Promise.resolve()
        },
      })
      signal.addEventListener('abort', () => resolve({ kind: 'cancelled' }))
    }),
  queue: immediate,
  now: () => 5000,
  window: () => ({ width: 1600, height: 900 }),
  reader: () => ({ browserZone: 'Europe/Berlin' }),
  sizeOf: () => ({ width: 300, height: 200 }),
  drawable: () => null,
  later: (ms, run) => {
    const timer = { ms, run }
    timers.push(timer)
    return () => {
      timers = timers.filter((one) => one !== timer)
    }
  },
})

export const runTimers = () => {
  const due = timers
  timers = []
  for (const timer of due) timer.run()
}
export const cell = (key: string) => session.cells.value.find((one) => one.key === key)!

export function startSession(more: Partial<Surroundings> = {}) {
  asked = []
  timers = []
  session = new DashboardSession({ ...around(), ...more })
}

export async function opened(ids: number[], visible: number[]) {
  session.open(choice)
  asked[0]!.send(dashboard(ids))
  session.near(visible.map((id) => [String(id), true]))
  for (const id of visible) asked[0]!.send(panel(id))
  await asked[0]!.finish(end)
  runTimers()
}
