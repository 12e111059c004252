#include "features/outage/journal/deliveryentry.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/alerting/delivery/deliveryjournal.h"

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

namespace {

struct DeliveryBody
{
    QString record; // base64
    DeliveryResult result = DeliveryResult::Ambiguous;
    QString detail, reason;
    qint64 armedAt = 0, retryAfter = 0;
    std::string receipt;
    bool isInOutage = true;
};

} // namespace

template<>
inline constexpr auto names<DeliveryResult> =
    std::array{named(DeliveryResult::Delivered, "delivered"), named(DeliveryResult::NotDelivered, "failed"),
               named(DeliveryResult::Rejected, "rejected"), named(DeliveryResult::Ambiguous, "ambiguous")};
template<>
inline constexpr auto members<DeliveryBody> =
    MemberList{member("record", &DeliveryBody::record),   member("result", &DeliveryBody::result),
               sparse("detail", &DeliveryBody::detail),   sparse("reason", &DeliveryBody::reason),
               sparse("armedAt", &DeliveryBody::armedAt), sparse("retryAfter", &DeliveryBody::retryAfter),
               sparse("receipt", &DeliveryBody::receipt), member("inOutage", &DeliveryBody::isInOutage)};

Result<JournalledAttempt> attemptOfEntry(const OutageEntry &entry)
{
    const DeliveryBody body = TRY(readResponse<DeliveryBody>(entry.body.text));
    auto record = JournalRecord::fromBytes(QByteArray::fromBase64(body.record.toLatin1()));
    if (!record)
        return fail(ErrorCode::Internal, u"the notification has an unknown format"_s);
    DeliveryReport report{.result = body.result,
                          .detail = body.detail,
                          .endedAt = fromEpochMillis(entry.time),
                          .retryAfter = Millis(body.retryAfter),
                          .reason = body.reason};
    if (body.armedAt > 0)
        report.armedAt = fromEpochMillis(body.armedAt);
    return JournalledAttempt{*std::move(record), std::move(report), body.receipt, body.isInOutage};
}

OutageEntries entriesOfAttempts(const std::vector<FinishedAttempt> &attempts)
{
    OutageEntries entries;
    for (const auto &[message, report, receipt] : attempts) {
        if (message.journalRecord.isEmpty())
            continue;
        const DeliveryBody body{QString::fromLatin1(message.journalRecord.toBase64()),
                                report.result,
                                report.detail,
                                report.reason,
                                epochMillisOf(report.armedAt.value_or(TimePoint())),
                                report.retryAfter.count(),
                                std::string(receipt),
                                message.isInOutage};
        // The announcement before the body leaves must be older than any result.
        const bool isAnnouncement = message.isInOutage && report.result == DeliveryResult::Ambiguous && report.detail.isEmpty();
        entries.push_back({OutageEntry::delivery,
                           u"%1/%2"_s.arg(QString::fromStdString(message.idempotencyKey)).arg(epochMillisOf(message.claimedAt)),
                           epochMillisOf(isAnnouncement ? message.claimedAt - 1ms : report.endedAt),
                           {jsonOf(body)}});
    }
    return entries;
}

OutageEntries entriesBeforeOutage(const QString &dataDirectory, const Clock &clock, TimePoint since)
{
    const DeliveryJournal journal(dataDirectory, clock);
    OutageEntries entries;
    for (const DeliveryJournal::Entry &each : journal.entriesAfter(0)) {
        if (each.endedAt < since)
            continue;
        const ClaimedNotification message{
            .idempotencyKey = each.idempotencyKey, .claimedAt = each.claimedAt, .journalRecord = journal.recordOf(each.idempotencyKey)};
        const DeliveryReport report = each.report();
        std::ranges::move(entriesOfAttempts({{message, report, each.receipt}}), std::back_inserter(entries));
    }
    std::ranges::reverse(entries);
    return entries;
}

} // namespace mdash
