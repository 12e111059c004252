#include "features/alerting/rules/alertgrid.h"

#include "platform/crypto/digest.h"

#include <QtEndian>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

AlertGrid AlertGrid::of(const AlertRule &rule)
{
    const QByteArray hash = sha256(u"%1\n%2\n%3"_s.arg(rule.orgId.value).arg(rule.folderUid, rule.group).toUtf8());
    const qint64 seconds = std::max<qint64>(1, rule.interval.count());
    return {static_cast<uchar>(hash[0]) >> 2, seconds * 1'000, qFromBigEndian<quint32>(hash.constData() + 1) % seconds * 1'000};
}

} // namespace mdash
