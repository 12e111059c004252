// The time from the navigation to the first span, and the longest frame while scrolling, for traces of 50, 5,000 and 50,000 spans.
// The smallest is the baseline: the cost of the page itself. Usage: node tests/performance/trace_view.mjs
import { startTraceStage, traceOf } from '../web/traceserver.mjs'

const SIZES = [50, 5000, 50_000]
const stage = await startTraceStage(Object.fromEntries(SIZES.map((size) => [`/api/traces/${size}`, traceOf(String(size), size)])))

async function longestFrame(tree) {
  let longest = 0
  for (let frame = 0, last = await new Promise(requestAnimationFrame); frame < 200; frame++) {
    tree.scrollTop = (frame * tree.scrollHeight) / 200
    const now = await new Promise(requestAnimationFrame)
    ;[longest, last] = [Math.max(longest, now - last), now]
  }
  return longest
}

try {
  for (const size of SIZES) {
    const times = []
    for (let run = 0; run < 5; run++) {
      await stage.explore('jaeger', { query: String(size) })
      times.push(await (await stage.page.waitForFunction(() => document.querySelector('.span-row') && performance.now())).jsonValue())
    }
    const frame = await stage.page.locator('.span-tree').evaluate(longestFrame)
    console.log(
      `${size} spans: open ${times.toSorted((a, b) => a - b)[2].toFixed(0)} ms (median of 5), longest frame ${frame.toFixed(0)} ms`,
    )
  }
} finally {
  await stage.stop()
}
