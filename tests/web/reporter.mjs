// Writes the results of node:test for tests/runner. Run without `node --test`, it shares the process and the evidence of the tests.
import { subscribe } from 'node:diagnostics_channel'
import { loadavg } from 'node:os'
import { inspect } from 'node:util'
import { evidence, noteRequest } from './evidence.mjs'

subscribe('undici:request:headers', ({ request, response }) => {
  const index = response.headers.findIndex((name) => String(name).toLowerCase() === 'x-mdash-node')
  noteRequest(request.method, request.origin + request.path, response.statusCode, index < 0 ? '' : String(response.headers[index + 1]))
})

export default async function* report(events) {
  const names = []
  for await (const { type, data } of events) {
    if (type === 'test:start') names.splice(data.nesting, Infinity, data.name)
    if (type !== 'test:pass' && type !== 'test:fail') continue
    const { error, duration_ms: duration, type: kind } = data.details
    if (error ? error.failureType === 'subtestsFailed' : kind === 'suite') continue
    const now = Date.now() / 1000
    const result = { test: [...names.slice(0, data.nesting), data.name].join(' > '), started_at: now - duration / 1000, ended_at: now }
    const failure = error && { outcome: 'failed', message: inspect(error.cause ?? error), load: loadavg()[0], ...evidence() }
    yield `${JSON.stringify({ ...result, outcome: data.skip || data.todo ? 'skipped' : 'passed', ...failure })}\n`
  }
}
