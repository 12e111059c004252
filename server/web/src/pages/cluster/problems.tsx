import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import {
  getClusterContactPoint,
  setClusterContactPoint,
  setHandled,
  type ClusterContactPoint,
  type Problem,
  type ProblemList,
} from '../../api/problems'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { errorSentence } from '../../ui/errors'
import { Check, SelectField } from '../../ui/field'
import { lengthText } from '../../ui/format'
import { Glyph } from '../../ui/glyph'
import { msg, t, type PlainId } from '../../ui/i18n'
import { LEVEL_STATES } from '../../ui/levels'
import { FormDialog } from '../../ui/saving'
import { toast } from '../../ui/toast'
import { goToCrashes } from './crashes'

const ABOUT_CRASHES = /^(repeated-crashes|work-refused|node-failed:)/
const LEVEL_WORDS: Record<Problem['level'], PlainId> = {
  critical: msg('problems.critical'),
  warning: msg('problems.atRisk'),
  unknown: msg('node.unknown'),
  advice: msg('problems.advice'),
  handled: msg('survival.handled'),
  good: msg('survival.good'),
}

type Shown = { clock: number; isCurrent: boolean; onChanged: () => void }

function ProblemItem({ problem, clock, isCurrent, onChanged }: Shown & { problem: Problem }): JSX.Element {
  const { handled, check, since } = problem
  const level = !isCurrent && problem.level === 'good' ? 'unknown' : problem.level
  const toggle = async (): Promise<void> => {
    const response = await setHandled(problem.id, !handled)
    if (response.ok) onChanged()
    else toast(errorSentence(response.error), { state: 'warning' })
  }
  const facts = [t(LEVEL_WORDS[level]), check, problem.nodes?.join(', '), since && t('cluster.sinceFor', lengthText(clock - since))]
  return (
    <li>
      <Glyph state={LEVEL_STATES[level]} />
      <div>
        <b class="strong">{problem.text}</b>
        <p>{handled ? t('survival.handledBy', handled.by, handled.note) : problem.advice}</p>
        <p class="caption muted">{facts.filter(Boolean).join(' · ')}</p>
      </div>
      {check && <Button small label={handled ? t('survival.unmark') : t('survival.mark')} onClick={() => void toggle()} />}
      {ABOUT_CRASHES.test(problem.id) && <Button small label={t('crashes.show')} onClick={goToCrashes} />}
    </li>
  )
}

function ContactPointDialog({
  stored,
  onSaved,
  onClose,
}: {
  stored: ClusterContactPoint
  onSaved: () => void
  onClose: () => void
}): JSX.Element {
  const choices = stored.choices ?? []
  const [name, setName] = useState(choices.includes(stored.name) ? stored.name : '')
  return (
    <FormDialog narrow title={t('problems.notify')} save={() => setClusterContactPoint(name)} onSaved={onSaved} onClose={onClose}>
      <p>{stored.name ? t('problems.notifiedNow', stored.name, stored.orgName ?? '') : t('problems.nobodyNow')}</p>
      <SelectField
        label={t('problems.contactPoint')}
        help={stored.provisioned ? t('problems.provisioned') : t('problems.contactPointHelp')}
        value={name}
        onValue={setName}
        options={[{ value: '', text: t('problems.nobody') }, ...choices.map((one) => ({ value: one, text: one }))]}
      />
    </FormDialog>
  )
}

/** Everything that is not as it should be, the worst first, and what to do about it. */
export function Problems({ list, ...shown }: Shown & { list: ProblemList | undefined }): JSX.Element {
  const [showsGood, setShowsGood] = useState(false)
  const [stored, setStored] = useState<ClusterContactPoint>()
  const openDialog = async (): Promise<void> => {
    const response = await getClusterContactPoint()
    if (response.ok) setStored(response.value)
    else toast(errorSentence(response.error), { state: 'warning' })
  }
  const actions = (
    <span class="row wrap">
      <Check label={t('problems.showGood')} checked={showsGood} onChecked={setShowsGood} />
      <Button small label={t('problems.notify')} onClick={() => void openDialog()} />
    </span>
  )
  return (
    <Card title={t('problems.title')} aside={actions} class="problems">
      {!shown.isCurrent && <p class="card-body soft">{t('problems.outdated')}</p>}
      {shown.isCurrent && list?.problems.length === 0 && <p class="card-body">{t('problems.none')}</p>}
      <ul class="findings">
        {[...(list?.problems ?? []), ...(showsGood ? (list?.good ?? []) : [])].map((problem) => (
          <ProblemItem key={problem.id} problem={problem} {...shown} />
        ))}
      </ul>
      {stored && <ContactPointDialog stored={stored} onSaved={shown.onChanged} onClose={() => setStored(undefined)} />}
    </Card>
  )
}
