import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { CrashReport, RefusedWork } from '../../../generated/decoders'
import { liftRefusal, listCrashes } from '../../api/cluster'
import { timeZone } from '../../app/session'
import { ask } from '../../ui/ask'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { copyText } from '../../ui/clipboard'
import { Dialog } from '../../ui/dialog'
import { errorSentence } from '../../ui/errors'
import { clockText } from '../../ui/format'
import { t } from '../../ui/i18n'
import { Loading } from '../../ui/states'
import { Table, type Column } from '../../ui/table'
import { toast } from '../../ui/toast'
import { useLive } from '../../ui/uselive'

const EVERY_MS = 5000
const FEW = 5
const SECTION_ID = 'crashes'

const timeText = (at: number): string => clockText(at, Date.now(), timeZone.value)
const titleOf = (crash: CrashReport): string => t('crashes.reportOf', crash.node, timeText(crash.at))

export function goToCrashes(): void {
  const section = document.getElementById(SECTION_ID)
  section?.focus()
  section?.querySelector('h2')?.scrollIntoView({ block: 'center' })
}

function Refusals({ rows, onChanged }: { rows: RefusedWork[]; onChanged: () => void }): JSX.Element {
  const lift = async ({ id, work }: RefusedWork): Promise<void> => {
    if (!(await ask({ title: t('crashes.liftTitle'), effect: t('crashes.liftEffect', work), act: t('crashes.liftAct'), danger: true })))
      return
    const response = await liftRefusal(id)
    if (!response.ok && response.error.kind !== 'missing') return toast(errorSentence(response.error), { state: 'warning' })
    toast(t('crashes.lifted'))
    goToCrashes() // the focused button is about to go
    return onChanged()
  }
  const button = (row: RefusedWork): JSX.Element => (
    <Button small label={t('crashes.lift')} name={`${t('crashes.lift')} ${row.work}`} onClick={() => void lift(row)} />
  )
  const columns: Column<RefusedWork>[] = [
    { id: 'work', title: t('crashes.refused'), cell: (row) => <p>{row.work}</p> },
    { id: 'crashes', title: t('crashes.title'), number: true, hide: 'phone', cell: (row) => row.crashes },
    { id: 'until', title: t('alerting.until'), cell: (row) => timeText(row.until) },
    { id: 'lift', title: t('crashes.liftAct'), quiet: true, number: true, cell: button },
  ]
  return <Table label={t('crashes.refused')} columns={columns} rows={rows} keyOf={(row) => row.id} />
}

function Reports({ rows, onOpen }: { rows: CrashReport[]; onOpen: (crash: CrashReport) => void }): JSX.Element {
  const button = (row: CrashReport): JSX.Element => (
    <Button small label={t('crashes.report')} name={titleOf(row)} onClick={() => onOpen(row)} />
  )
  const columns: Column<CrashReport>[] = [
    { id: 'time', title: t('reports.time'), cell: (row) => timeText(row.at) },
    { id: 'node', title: t('node.node'), cell: (row) => row.node },
    { id: 'version', title: t('cluster.version'), hide: 'phone', cell: (row) => row.version },
    { id: 'signal', title: t('crashes.signal'), hide: 'phone', cell: (row) => row.signal },
    { id: 'cause', title: t('crashes.cause'), hide: 'phone', cell: (row) => <p>{row.cause}</p> },
    { id: 'report', title: t('crashes.report'), quiet: true, number: true, cell: button },
  ]
  return <Table label={t('crashes.title')} columns={columns} rows={rows} keyOf={(row) => row.id} />
}

function ReportDialog({ crash, onClose }: { crash: CrashReport; onClose: () => void }): JSX.Element {
  const [isCopied, setCopied] = useState(false)
  const copy = <Button label={isCopied ? t('admin.copied') : t('admin.copy')} onClick={() => void copyText(crash.text).then(setCopied)} />
  return (
    <Dialog title={titleOf(crash)} onClose={onClose} buttons={copy} wide>
      <p>{crash.cause}</p>
      <pre class="mono" tabIndex={0}>
        {crash.text}
      </pre>
    </Dialog>
  )
}

export function Crashes(): JSX.Element {
  const { value, error, again } = useLive(listCrashes, EVERY_MS)
  const [opened, setOpened] = useState<CrashReport>()
  const [all, setAll] = useState(false)
  const { crashes = [], refusals = [] } = value ?? {}
  const more = <Button small kind="ghost" label={all ? t('cluster.fewEvents') : t('alerting.showAll')} onClick={() => setAll(!all)} />
  return (
    <div id={SECTION_ID} class="crashes" tabIndex={-1}>
      <Card title={t('crashes.title')} aside={crashes.length > FEW && more}>
        {error && <p class="card-body soft">{value ? t('crashes.outdated') : errorSentence(error)}</p>}
        {!error && crashes.length === 0 && (value ? <p class="card-body soft">{t('crashes.none')}</p> : <Loading />)}
        {refusals.length > 0 && <Refusals rows={refusals} onChanged={again} />}
        {crashes.length > 0 && <Reports rows={all ? crashes : crashes.slice(0, FEW)} onOpen={setOpened} />}
      </Card>
      {opened && <ReportDialog crash={opened} onClose={() => setOpened(undefined)} />}
    </div>
  )
}
