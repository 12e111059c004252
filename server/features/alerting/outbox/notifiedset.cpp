#include "features/alerting/outbox/toldset.h"

#include "platform/crypto/digest.h"

#include <QtEndian>

namespace mdash {
namespace {

constexpr qsizetype hashBytes = 8;
constexpr qsizetype entryBytes = hashBytes + 1;
constexpr char sure = 's', maybe = 'm';

} // namespace

quint64 toldHashOf(const QString &ruleUid, std::string_view labelsHash)
{
    const QByteArray digest = sha256(ruleUid.toUtf8() + '\n' + QByteArray(labelsHash.data(), static_cast<qsizetype>(labelsHash.size())));
    return qFromBigEndian<quint64>(digest.constData());
}

ToldSet ToldSet::fromBytes(QByteArrayView bytes)
{
    ToldSet set;
    for (; bytes.size() >= entryBytes; bytes = bytes.sliced(entryBytes)) {
        const char sureness = bytes[hashBytes];
        if (sureness != sure && sureness != maybe)
            break;
        set.add(qFromBigEndian<quint64>(bytes.data()), sureness == sure);
    }
    return set;
}

QByteArray ToldSet::bytes() const
{
    QByteArray bytes(""); // not null, which no column takes
    for (const auto &[instance, isSure] : m_sureness) {
        const quint64 bigEndian = qToBigEndian(instance);
        bytes.append(reinterpret_cast<const char *>(&bigEndian), hashBytes).append(isSure ? sure : maybe);
    }
    return bytes;
}

ToldSet ToldSet::doubtedBy(const ToldSet &tells) const
{
    ToldSet both;
    for (const auto &[instance, isSure] : m_sureness)
        both.add(instance, isSure && tells.has(instance));
    for (const auto &[instance, isSure] : tells.m_sureness) {
        if (!has(instance))
            both.add(instance, false);
    }
    return both;
}

} // namespace mdash
