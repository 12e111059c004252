// The programs and requests of a test file, for the report of a failure. See tests/support/evidence.py.
import { existsSync, readFileSync } from 'node:fs'
import { constants } from 'node:os'

const LOG_CHARACTERS = 100_000
const REQUESTS = 10
const programs = new Map()
const requests = []

/** A program that starts again under its name continues its log. */
export function watchProgram(name, child) {
  let log = programs.get(name)?.()[1] ?? ''
  for (const output of [child.stdout, child.stderr]) output?.on('data', (chunk) => (log = (log + chunk).slice(-LOG_CHARACTERS)))
  programs.set(name, () => [child.signalCode ? -constants.signals[child.signalCode] : child.exitCode, log])
}

/** For a program that is not a child of this one. */
export function watchLog(name, file) {
  programs.set(name, () => (existsSync(file) ? [null, readFileSync(file, 'utf8').slice(-LOG_CHARACTERS)] : [0, '']))
}

export function noteRequest(method, url, status, node = '') {
  if (requests.push([Date.now() / 1000, method, url, String(status), node]) > REQUESTS) requests.shift()
}

/** Notes what the pages of a browser context request, apart from the files of the UI. */
export function watchRequests(context) {
  context.on('requestfailed', (request) => noteRequest(request.method(), request.url(), request.failure().errorText))
  context.on('response', (response) => {
    if (response.ok() && ['script', 'stylesheet', 'font', 'image'].includes(response.request().resourceType())) return
    noteRequest(response.request().method(), response.url(), response.status(), response.headers()['x-mdash-node'])
  })
}

export const evidence = () => ({ programs: [...programs].map(([name, state]) => [name, ...state()]), requests })
