#include "features/licence/licencefeature.h"

#include "base/textfile.h"

#include <QDir>
#include <QFileInfo>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString section = u"enterprise"_s, pathKey = u"license_path"_s, textKey = u"license_text"_s;

QString pathIn(const Settings &settings)
{
    const QString configured = settings.path(section, pathKey);
    return configured.isEmpty() ? QDir(settings.path(u"paths"_s, u"data"_s)).filePath(u"license.jwt"_s) : configured;
}

Finding refusedLicence(const QString &setting, const QString &reason)
{
    return {u"licence-refused"_s,
            FindingLevel::Yellow,
            setting,
            {},
            u"The licence of [enterprise] %1 is not used: %2"_s.arg(setting, reason),
            u"Put the licence there that the vendor sent for this address, or take the setting away; what holds goes on."_s};
}

} // namespace

LicenceNode::LicenceNode(NodeBase &node)
    : m_node(node), m_rootUrl(node.rootUrl.toString(QUrl::FullyEncoded)),
      m_text(QString::fromUtf8(node.settings->secret(section, textKey).reveal())), m_path(pathIn(*node.settings)),
      m_isPathConfigured(!node.settings->path(section, pathKey).isEmpty()), m_memory(node.clock)
{}

void LicenceNode::tick()
{
    const QFileInfo file(m_path);
    if (const std::pair now(file.lastModified(), file.size()); now != m_seen) {
        m_seen = now;
        m_isDue = true;
    }
    if (!m_isStarted || !m_isDue.exchange(false))
        return;
    m_node.workers.executor()([this] {
        if (const auto done = offerAll(); !done && done.error().code == ErrorCode::Unavailable)
            m_isDue = true;
    });
}

Result<void> LicenceNode::offerAll()
{
    QFile file(m_path);
    const bool isReadable = file.open(QIODevice::ReadOnly);
    if (!isReadable && m_isPathConfigured)
        m_node.findings.raise(refusedLicence(pathKey, u"\"%1\" cannot be read: %2"_s.arg(m_path, file.errorString())));
    if (!isReadable && m_text.isEmpty())
        return {};
    auto database = Database::open(m_node.database);
    if (!database)
        return tl::unexpected(database.error());
    LicenceStore store(**database);
    LicenceService licences(store, m_memory, m_rootUrl);
    constexpr qint64 mostBytes = 65'536;
    return (isReadable ? offer(licences, QString::fromUtf8(decodeMarked(file.read(mostBytes))), pathKey) : Result<void>()).and_then([&] {
        return m_text.isEmpty() ? Result<void>() : offer(licences, m_text, textKey);
    });
}

Result<void> LicenceNode::offer(LicenceService &licences, const QString &token, const QString &setting)
{
    const QString by = u"%1 ([enterprise] %2)"_s.arg(m_node.name(), setting);
    const auto offered = licences.offer(token, by);
    if (!offered && offered.error().code == ErrorCode::Unavailable)
        return tl::unexpected(offered.error());
    m_node.findings.set(refusedLicence(setting, offered ? QString() : offered.error().detail), !offered);
    return {};
}

} // namespace mdash
