#include "features/operations/provisioning/provisionedkind.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/identity/people/organisationsstore.h"
#include "features/operations/provisioning/filefacts.h"
#include "features/operations/provisioning/filemistakes.h"

#include <QDir>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

bool ProvisioningRules::hasChangeIn(const QString &directory, QLatin1StringView otherSuffix) const
{
    const QString parent = QDir(directory).absolutePath();
    const auto isInside = [&](const QString &path) { return !path.endsWith(otherSuffix) && QFileInfo(path).absolutePath() == parent; };
    return !changedFiles || std::ranges::any_of(*changedFiles, isInside);
}

QSet<QString> ProvisionedKind::subjectsOf(const YamlValue &document) const
{
    const bool hasAny = std::ranges::any_of(keys(), [&](const QString &key) { return document[qPrintable(key)].exists(); });
    return hasAny ? QSet{folder()} : QSet<QString>();
}

void UnreadItems::add(const Error &error, const QString &path, const YamlValue &item, const QString &name)
{
    m_names.insert(name);
    m_places.append(path + item.field() + u'.');
    const QString which = name.isEmpty() ? item.field() : u"%1 \"%2\""_s.arg(item.field(), name);
    const QString reason =
        item.withLine(error.detail.startsWith(path + u": "_s) ? UserText(error.detail.mid(path.size() + 2)) : error.detail);
    const auto &report = error.messageId == harmfulMistake && m_rules.reportHarm ? m_rules.reportHarm : m_rules.report;
    report(withLabel(path, userText("provisioning.notApplied", u"%1 was not applied: %2"_s, which, reason)));
}

std::vector<YamlValue> UnreadItems::list(const QString &path, const YamlValue &value)
{
    auto elements = value.list();
    if (!elements)
        add(elements.error(), path, value, {});
    return std::move(elements).value_or(std::vector<YamlValue>());
}

bool UnreadItems::holdsDeletion(const QString &name, bool hasFaultyItem) const
{
    const bool isHeld = hasFaultyItem || !isEmpty();
    if (isHeld && !names(name))
        m_rules.report(
            userText("provisioning.deletionWaits", u"%1 is not deleted while an entry that may replace it has a mistake"_s, name));
    return isHeld;
}

bool UnreadItems::mayMention(const QString &word) const
{
    return std::ranges::any_of(m_fileTexts, [&](const QString &text) { return text.isEmpty() || text.contains(word); });
}

void UnreadItems::addFile(const Error &error, const QString &path)
{
    m_fileTexts.append(textOfYamlFile(path));
    m_names.insert(QString());
    m_rules.reportFile(error.detail);
}

void UnreadItems::addRest(const QString &text)
{
    m_names.insert(QString());
    m_rules.report(text);
}

void UnreadItems::warnAboutKeys(const QString &path, const YamlValue &value, int levels) const
{
    for (const UnreadKey &key : value.unreadKeys(levels)) {
        // The reader of a rejected item may have stopped before a valid key.
        const QString place = path + key.field;
        if (!key.nearest.isEmpty() || std::ranges::none_of(m_places, [&](const QString &item) { return place.startsWith(item); }))
            m_rules.publish(withLabel(path, withLabel(key.field, key.text())));
    }
    for (const auto &[field, warning] : value.takeWarnings())
        m_rules.publish(withLabel(path, withLabel(field, warning)));
}

QStringList foldersOf(const ProvisionedKinds &kinds)
{
    QStringList folders;
    for (const ProvisionedKind *kind : kinds)
        folders.append(kind->folder());
    folders.removeDuplicates();
    folders.sort();
    return folders;
}

QStringList keysIn(const ProvisionedKinds &kinds, const QString &folder)
{
    QStringList keys;
    for (const ProvisionedKind *kind : kinds)
        keys += kind->folder() == folder ? kind->keys() : QStringList();
    return keys;
}

Result<void> requireProvisionedOrganisation(Database &database, OrgId orgId)
{
    const auto found = TRY(OrganisationsStore(database).find(orgId));
    return found ? Result<void>()
                 : fail(ErrorCode::NotFound,
                        withLabel(u"orgId"_s, userText("provisioning.orgNotFound", u"there is no organisation %1"_s, orgId.value)));
}

Principal provisioner(OrgId orgId)
{
    Principal principal;
    principal.kind = Principal::Kind::ServiceAccount;
    principal.orgId = orgId;
    principal.role = OrgRole::Admin;
    return principal;
}

} // namespace mdash
