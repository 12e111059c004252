// A PostgreSQL server that a test can crash or lock.
import { execFileSync, spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { watchLog } from './evidence.mjs'

const databases = (...words) =>
  execFileSync('/usr/bin/python3', ['-B', join(import.meta.dirname, '../support/databases.py'), ...words], { encoding: 'utf8' })

export function startPostgres() {
  const folder = join(tmpdir(), `mdash-postgres-${randomUUID()}`)
  const [, url] = /MD_TEST_POSTGRES='(.*)'/.exec(databases('start', folder, '--only', 'postgres'))
  watchLog('postgres', join(folder, 'postgres/log'))
  return {
    url,
    crash: () => process.kill(Number(readFileSync(join(folder, 'postgres/pid'), 'utf8')), 'SIGQUIT'),
    /** Returns the function that ends the lock. */
    lock(table) {
      const client = spawn('psql', ['-Xq', url], { stdio: ['pipe', 'ignore', 'inherit'] })
      client.stdin.write(`BEGIN; LOCK ${table};\n`)
      return () => client.stdin.end()
    },
    resume: () => databases('resume', folder),
    stop: () => databases('stop', folder),
  }
}
