// Totals over all notifications of the organisation; shared/api/alerting/deliverystatus.h defines pending, overdue and failed.
import type { DeliveryStatus, NotificationDismissal, ReceiverDeliveryStatus } from '../../generated/api'
import { get, listOf, post, textOrEmpty } from './alertcalls'
import { boolean, number, object, string, withDefault, type Decoded, type Reads } from './decode'
import type { Result } from './result'

const counts = { pending: number, overdue: number, failed: number }
const statusDecoder = object({
  ...counts,
  oldestPendingSeconds: number,
  now: number,
  shadowMode: withDefault(boolean, false),
  receivers: listOf(object({ name: string, ...counts, lastError: textOrEmpty } satisfies Reads<ReceiverDeliveryStatus>)),
} satisfies Reads<DeliveryStatus>)

export type DeliveryTotals = Decoded<typeof statusDecoder>
export type DeliveryCounts = Pick<DeliveryTotals, keyof typeof counts>

export const problemsIn = ({ overdue, failed }: DeliveryCounts): number => overdue + failed
export const getDeliveryTotals = (signal: AbortSignal): Promise<Result<DeliveryTotals>> =>
  get('api/alerting/delivery-status?brief=true', statusDecoder, signal)
export const dismissFailures = (which: NotificationDismissal): Promise<Result<{ dismissed: number }>> =>
  post('api/alerting/notifications/dismiss', which, object({ dismissed: number }))
