import assert from 'node:assert/strict'

/** The longest main-thread task during `work`, in ms, as wall-clock time and as CPU time. CPU time is reliable on a busy machine too. */
export async function longestTask(page, work) {
  const browser = page.context().browser()
  await browser.startTracing(page, { categories: ['toplevel', 'blink.user_timing'] })
  await work()
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))))
  await page.evaluate(() => performance.mark('main thread'))
  const events = JSON.parse(await browser.stopTracing()).traceEvents
  const { pid, tid } = events.find((one) => one.name === 'main thread')
  const tasks = events.filter((one) => one.name.endsWith('RunTask') && one.pid === pid && one.tid === tid && one.tdur)
  assert.ok(tasks.length, 'the trace has no tasks')
  const longest = (measure) => tasks.reduce((longestSoFar, one) => Math.max(longestSoFar, one[measure]), 0) / 1000
  return { clock: longest('dur'), processor: longest('tdur') }
}
