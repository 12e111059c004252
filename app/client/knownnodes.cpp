#include "client/knownnodes.h"

#include "client/fileio.h"

#include <QCryptographicHash>
#include <QThreadPool>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr auto balancerSuffix = ".balancer"_L1;

void writeInBackground(const QString &file, const QString &text)
{
    QThreadPool::globalInstance()->start([file, text] { std::ignore = writeAtomically(file, text.toStdString()); });
}

} // namespace

KnownNodes::KnownNodes(const Profile &profile, const QString &folder) : m_typed(profile.addresses())
{
    const QString key = profile.id + u' ' + profile.nodes.join(u' ');
    m_file =
        folder + "/nodes/"_L1 + QString::fromLatin1(QCryptographicHash::hash(key.toUtf8(), QCryptographicHash::Sha256).toHex().left(16));
    m_addresses = QString::fromUtf8(readSmallFile(m_file).value_or(QByteArray())).split(u'\n', Qt::SkipEmptyParts);
    m_balancer = QUrl(QString::fromUtf8(readSmallFile(m_file + balancerSuffix).value_or(QByteArray())));
}

void KnownNodes::keep(const QList<QUrl> &nodes)
{
    QStringList learned;
    for (const QUrl &node : nodes) {
        if (!m_typed.contains(node))
            learned.append(node.toString());
    }
    if (learned.isEmpty() || std::exchange(m_addresses, learned) == learned)
        return;
    writeInBackground(m_file, learned.join(u'\n'));
}

void KnownNodes::keepBalancer(const QUrl &balancer)
{
    if (std::exchange(m_balancer, balancer) != balancer)
        writeInBackground(m_file + balancerSuffix, balancer.toString());
}

} // namespace mdash::console
