// A real Prometheus that scrapes itself every second. Tests can stop and restart it.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { watchProgram } from './evidence.mjs'
import { HANG_MS, freePort } from './node.mjs'

/** `others` maps the names of further jobs to their addresses. */
export async function startPrometheus(others = {}) {
  const [folder, href] = [mkdtempSync(join(tmpdir(), 'mdash-prometheus-')), `127.0.0.1:${await freePort()}`]
  const url = `http://${href}`
  const jobs = Object.entries({ itself: href, ...others }).map(
    ([name, address]) => `{job_name: ${name}, scrape_interval: 1s, static_configs: [{targets: ["${address}"]}]}`,
  )
  writeFileSync(join(folder, 'prometheus.yml'), `scrape_configs: [${jobs.join(', ')}]`)
  // Variable queries round their time range down to whole ten seconds.
  const hasScraped = () =>
    fetch(`${url}/api/v1/query?query=up offset 11s`).then(
      async (response) => (await response.text()).includes('itself'),
      () => false,
    )
  let child
  const start = async () => {
    child = spawn('prometheus', ['--config.file=prometheus.yml', '--storage.tsdb.path=data', `--web.listen-address=${href}`], {
      cwd: folder,
      stdio: ['ignore', 'ignore', 'pipe'],
    })
    watchProgram('prometheus', child)
    for (const deadline = Date.now() + HANG_MS; !(await hasScraped()); await setTimeout(200))
      if (Date.now() > deadline) throw new Error('Prometheus has no sample')
  }
  const stop = async () => {
    if (child.kill()) await once(child, 'exit')
  }
  await start()
  return { url, start, stop, remove: () => stop().then(() => rmSync(folder, { recursive: true })) }
}
