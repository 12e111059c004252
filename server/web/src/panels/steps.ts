// Work on long tables is written as generators, which yield wherever the browser may handle input.
import { useEffect, useMemo, useState } from 'preact/hooks'
import { breath } from '../live/ndjson'

export type Steps<T> = Generator<void, T, void>

export const ROWS_PER_STEP = 1000
const TASK_MS = 15

function advance<T>(steps: Steps<T>): IteratorResult<void, T> {
  const until = performance.now() + TASK_MS
  let step = steps.next()
  while (!step.done && performance.now() < until) step = steps.next()
  return step
}

export async function finish<T>(steps: Steps<T>): Promise<T> {
  for (;;) {
    await breath()
    const step = advance(steps)
    if (step.done) return step.value
  }
}

export function* forEachRow<Row>(rows: Row[], visit: (row: Row) => void): Steps<void> {
  for (let from = 0; from < rows.length; from += ROWS_PER_STEP) {
    if (from) yield
    rows.slice(from, from + ROWS_PER_STEP).forEach(visit)
  }
}

/** The result at once if the work is short. Otherwise undefined until it is done. */
export function useSteps<T>(start: () => Steps<T | undefined>, inputs: unknown[]): T | undefined {
  const [, setRound] = useState(0)
  const work = useMemo(() => {
    const steps = start()
    const first = advance(steps)
    return { steps, value: first.done ? first.value : undefined }
  }, inputs)
  useEffect(() => {
    if (work.value !== undefined) return undefined
    void finish(work.steps).then((value) => {
      work.value = value
      setRound((round) => round + 1)
    })
    return () => void work.steps.return(undefined)
  }, [work])
  return work.value
}
