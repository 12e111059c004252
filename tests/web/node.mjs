// A real node for browser tests: a fresh data folder, a free port, SQLite. MDASH_SERVER names the program.
import { execFileSync, spawn } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { watchProgram } from './evidence.mjs'

export const SERVER = process.env.MDASH_SERVER ?? join(import.meta.dirname, '../../build/release/server/metrics-dashboard-server')
/** A wait that lasts this long is a hang, on any machine. */
export const HANG_MS = 150_000

export function freePort() {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => { const { port } = server.address(); server.close(() => resolve(port)) })
  })
}

/** Starts a node; `subPath` such as "/md" serves it below that path. Resolves when it is ready. */
export async function startNode({ subPath = '', settings = {} } = {}) {
  if (!existsSync(SERVER)) throw new Error(`${SERVER} is not there: build metrics-dashboard-server or set MDASH_SERVER`)
  const [data, port] = [mkdtempSync(join(tmpdir(), 'mdash-web-')), await freePort()]
  const environment = {
    MD_SERVER_HTTP_ADDR: '127.0.0.1', MD_SERVER_HTTP_PORT: String(port), MD_SERVER_ROOT_URL: `http://127.0.0.1:${port}${subPath}/`, MD_SERVER_SERVE_FROM_SUB_PATH: subPath ? 'true' : 'false', MD_PATHS_DATA: data,
    MD_SECURITY_ADMIN_PASSWORD: 'admin', MD_SECURITY_PASSWORD_HASHING: 'light', MD_GRAFANA_COM_ENABLED: 'false', ...settings,
  }
  const env = { PATH: process.env.PATH, ...environment }
  let child, log
  const start = () => new Promise((resolve, reject) => {
    child = spawn(SERVER, ['serve', '--homepath', data], { env, stdio: ['ignore', 'pipe', 'pipe'] })
    watchProgram(`node :${port}`, child)
    log = ''
    const timer = setTimeout(() => reject(new Error(`the node is not ready after ${HANG_MS} ms:\n${log}`)), HANG_MS)
    const read = (chunk) => { log += chunk; if (/node is ready/.test(log)) { clearTimeout(timer); resolve() } }
    child.stdout.on('data', read)
    child.stderr.on('data', read)
    child.on('exit', (code) => reject(new Error(`the node ended with ${code}:\n${log}`)))
  })
  await start()
  return {
    url: `http://127.0.0.1:${port}${subPath}`, log: () => log,
    signal: (name) => child.kill(name),
    /** Kills the node if it still runs, awaits `meanwhile`, and starts it with the same port and data. */
    restart: async (meanwhile) => {
      if (child.exitCode === null && !child.signalCode) await new Promise((resolve) => child.on('exit', resolve).kill('SIGKILL'))
      await meanwhile()
      await start()
    },
    signInCode: () => execFileSync(SERVER, ['admin', 'sign-in-code', '--homepath', data], { env, encoding: 'utf8' }).trim(),
    stop: () => new Promise((resolve) => {
      const ended = () => { rmSync(data, { recursive: true, force: true }); resolve() }
      if (child.signalCode) return ended()
      child.removeAllListeners('exit')
      child.on('exit', ended)
      child.kill('SIGTERM')
      setTimeout(() => child.kill('SIGKILL'), 15_000).unref()
    }),
  }
}
