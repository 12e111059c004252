#include "features/alerting/outbox/notifiedset.h"

#include "platform/crypto/digest.h"

#include <QtEndian>

namespace mdash {
namespace {

constexpr qsizetype hashBytes = 8;
constexpr qsizetype entryBytes = hashBytes + 1;
constexpr char confirmed = 's', unconfirmed = 'm';

} // namespace

quint64 instanceHashOf(const QString &ruleUid, std::string_view labelsHash)
{
    const QByteArray digest = sha256(ruleUid.toUtf8() + '\n' + QByteArray(labelsHash.data(), static_cast<qsizetype>(labelsHash.size())));
    return qFromBigEndian<quint64>(digest.constData());
}

NotifiedSet NotifiedSet::fromBytes(QByteArrayView bytes)
{
    NotifiedSet set;
    for (; bytes.size() >= entryBytes; bytes = bytes.sliced(entryBytes)) {
        const char flag = bytes[hashBytes];
        if (flag != confirmed && flag != unconfirmed)
            break;
        set.add(qFromBigEndian<quint64>(bytes.data()), flag == confirmed);
    }
    return set;
}

QByteArray NotifiedSet::bytes() const
{
    QByteArray bytes(""); // must not be null, which the columns reject
    for (const auto &[instance, isConfirmed] : m_confirmed) {
        const quint64 bigEndian = qToBigEndian(instance);
        bytes.append(reinterpret_cast<const char *>(&bigEndian), hashBytes).append(isConfirmed ? confirmed : unconfirmed);
    }
    return bytes;
}

NotifiedSet NotifiedSet::mergeUnconfirmed(const NotifiedSet &notifiedSet) const
{
    NotifiedSet both;
    for (const auto &[instance, isConfirmed] : m_confirmed)
        both.add(instance, isConfirmed && notifiedSet.has(instance));
    for (const auto &[instance, isConfirmed] : notifiedSet.m_confirmed) {
        if (!has(instance))
            both.add(instance, false);
    }
    return both;
}

} // namespace mdash
