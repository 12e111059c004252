#include "features/alerting/rules/evaluationschedule.h"

#include "platform/crypto/digest.h"

#include <QtEndian>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

EvaluationSchedule EvaluationSchedule::of(const AlertRule &rule)
{
    const QByteArray hash = sha256(u"%1\n%2\n%3"_s.arg(rule.orgId.value).arg(rule.folderUid, rule.group).toUtf8());
    const qint64 seconds = std::max<qint64>(1, rule.interval.count());
    return {static_cast<uchar>(hash[0]) >> 2, std::chrono::seconds(seconds),
            std::chrono::seconds(qFromBigEndian<quint32>(hash.constData() + 1) % seconds)};
}

} // namespace mdash
