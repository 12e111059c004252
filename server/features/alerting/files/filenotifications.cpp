#include "features/alerting/files/filenotifications.h"

#include "base/commontexts.h"
#include "base/urlcredentials.h"
#include "features/alerting/files/alertingyaml.h"
#include "features/alerting/integrationtypes/integrationtypes.h"
#include "features/alerting/routing/policytrees.h"
#include "features/operations/provisioning/yamlfields.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using AllNotifications = std::map<OrgId, FileNotifications>;

/// Reads the items of one file.
class NotificationsReader
{
public:
    NotificationsReader(const ProvisioningFile &file, AllNotifications &all, UnreadItems &unread)
        : m_file(file), m_all(all), m_unread(unread)
    {}

    void read()
    {
        for (const auto &[wanted, yaml] : items("contactPoints"))
            readContactPoint(*wanted, yaml);
        for (const auto &[wanted, yaml] : items("policies"))
            readPolicies(*wanted, yaml);
        for (const auto &[wanted, yaml] : items("policyTrees"))
            readNamedTree(*wanted, yaml);
        for (const auto &[wanted, yaml] : items("muteTimes"))
            append(wanted->muteTimings, takeEntry(readYamlMuteTiming(yaml), yaml));
        for (const auto &[wanted, yaml] : items("templates"))
            append(wanted->templates, takeEntry(readYamlTemplate(yaml), yaml));
        for (const auto &[wanted, yaml] : items("inhibitionRules"))
            readInhibitRules(*wanted, yaml);
        for (const auto &[wanted, yaml] : items("deleteContactPoints"))
            readDeletion(*wanted, wanted->deletedIntegrations, yaml, "uid");
        for (const auto &[wanted, yaml] : items("deleteMuteTimes"))
            readDeletion(*wanted, wanted->deletedMuteTimings, yaml, "name");
        for (const auto &[wanted, yaml] : items("deleteTemplates"))
            readDeletion(*wanted, wanted->deletedTemplates, yaml, "name");
        for (const YamlValue &yaml : m_unread.list(m_file.path, m_file.content["resetPolicies"])) {
            if (const auto orgId = take(yaml.integer(1), yaml))
                m_all[OrgId{*orgId}].resetsPolicies = true;
        }
        for (const QString &section : notificationSections())
            m_unread.warnAboutKeys(m_file.path, m_file.content[qPrintable(section)]);
    }

    QStringList unplaced; // see FileNotifications

private:
    template<class T>
    std::optional<T> take(Result<T> read, const YamlValue &yaml, const char *nameKey = "name")
    {
        return m_unread.take(std::move(read), m_file.path, yaml, nameKey);
    }

    template<class T>
    std::optional<FileEntry<T>> takeEntry(Result<T> read, const YamlValue &yaml, const char *nameKey = "name")
    {
        if (!read && std::is_same_v<T, NotificationPolicy>)
            read.error().messageId = harmfulMistake;
        auto value = take(std::move(read), yaml, nameKey);
        return value ? std::optional(FileEntry<T>{*std::move(value), EntryOrigin::of(m_file.path, yaml)}) : std::nullopt;
    }

    template<class List, class T>
    static void append(List &list, std::optional<T> value)
    {
        if (value)
            list.push_back(*std::move(value));
    }

    /// The elements of the list @p key, each paired with the collected settings of its organisation.
    std::vector<std::pair<FileNotifications *, YamlValue>> items(const char *key)
    {
        std::vector<std::pair<FileNotifications *, YamlValue>> found;
        for (const YamlValue &yaml : m_unread.list(m_file.path, m_file.content[key])) {
            YamlFields fields(yaml);
            if (const auto orgId = take(fields.finish(fields.orgId()), yaml, "")) // on failure, the whole item counts as unread
                found.emplace_back(&m_all[OrgId{std::max<qint64>(1, *orgId)}], yaml);
            else if (std::string_view(key) == "contactPoints")
                unplaced.append(yaml["name"].text().value_or(QString()));
        }
        return found;
    }

    void readPolicies(FileNotifications &wanted, const YamlValue &yaml)
    {
        const ProvisioningRules &rules = m_unread.rules();
        const QString name = yaml["name"].text().value_or(QString()), place = m_file.path + u": "_s + yaml.field();
        const bool isNamed = !isDefaultTreeName(name);
        if (isNamed)
            rules.report(withLabel(
                place, userText("provisioning.policyNameIgnored",
                                u"files set only the default tree, so \"%1\" becomes the default tree unless another policy has no name"_s,
                                name)));
        auto tree = takeEntry(readYamlPolicy(yaml), yaml, "receiver");
        wanted.hasUnreadPolicies |= !tree;
        if (!tree || (isNamed && wanted.hasUnnamedPolicies))
            return;
        if (wanted.policies)
            rules.publish(place + u" replaces an earlier policy tree of the same organisation"_s);
        if (!tree->value.matchers.empty())
            rules.publish(
                withLabel(u"policies"_s, userText("provisioning.rootMatchersIgnored",
                                                  u"the matchers of the default policy are ignored, because it matches all alerts"_s)));
        wanted.hasUnnamedPolicies = !isNamed;
        wanted.policies = std::move(tree);
    }

    void readNamedTree(FileNotifications &wanted, const YamlValue &yaml)
    {
        auto tree = readYamlNamedTree(yaml);
        if (tree && std::ranges::any_of(wanted.namedTrees, [&](const auto &each) { return treeNameOf(each.value) == treeNameOf(*tree); }))
            tree = yaml["name"].failWith(userText("provisioning.duplicateTree", u"an earlier policy tree already has this name"_s));
        wanted.hasUnreadTrees |= !tree;
        append(wanted.namedTrees, takeEntry(std::move(tree), yaml));
    }

    void readInhibitRules(FileNotifications &wanted, const YamlValue &yaml)
    {
        const auto rules = take(requireVariables(yaml, NeededVariables::All).and_then([&] { return readYamlInhibitionRules(yaml); }), yaml);
        wanted.hasUnreadInhibitRules |= !rules;
        if (!wanted.inhibitRules)
            wanted.inhibitRules.emplace();
        if (rules)
            std::ranges::copy(*rules, std::back_inserter(*wanted.inhibitRules));
    }

    void readContactPoint(FileNotifications &wanted, const YamlValue &point)
    {
        const auto name = take(point["name"].text(), point);
        if (!name)
            return;
        wanted.contactPoints.append(*name);
        const std::vector<YamlValue> receivers = m_unread.list(m_file.path, point["receivers"]);
        const UserText doubt = EntryOrigin::of(m_file.path, point, 0).doubt;
        if (!doubt.isEmpty() || !point["receivers"].isList()) // only [] is empty on purpose
            wanted.faultyContactPoints.append(*name);
        if (const std::vector<UnreadKey> unread = point.unreadKeys(0); receivers.empty() && !unread.empty()) { // not empty on purpose
            wanted.sendingContactPoints.append(*name);
            const UserText problem =
                userText("provisioning.noReceiversList", u"this key is unknown, and the contact point lists no receivers"_s);
            take(Result<bool>(fail(ErrorCode::InvalidInput, withLabel(unread.front().field, unread.front().withDetails(problem)))), point);
        }
        for (int position = 0; const YamlValue &receiver : receivers) {
            wanted.sendingContactPoints.append(*name);
            auto read = requireVariables(receiver).and_then([&] { return readYamlIntegration(receiver); });
            if (!read)
                read.error().detail = userText("provisioning.inContactPoint", u"%1 (contact point %2)"_s, read.error().detail, *name);
            auto draft = take(std::move(read), receiver, "uid");
            // An unreadable integration is counted too, so that the following ones keep their UIDs.
            const bool hasUid = !(draft ? draft->integration.uid : receiver["uid"].text().value_or(QString())).isEmpty();
            position += hasUid ? 0 : 1;
            if (!draft) {
                wanted.faultyContactPoints.append(*name);
                continue;
            }
            if (!hasUid)
                draft->integration.uid = derivedUid({*name, QString::number(position - 1)});
            EntryOrigin origin = EntryOrigin::of(m_file.path, receiver);
            if (!doubt.isEmpty())
                origin.doubt = doubt;
            warnAboutFileIntegration(origin, *name, *draft, receiver, m_unread.rules());
            wanted.integrations.push_back({*name, *std::move(draft), origin, hasUid});
        }
    }

    void readDeletion(FileNotifications &wanted, QStringList &list, const YamlValue &yaml, const char *key)
    {
        if (const auto name = take(yaml[key].text(), yaml)) {
            list.append(*name);
            wanted.deletionOrigins.insert(*name, EntryOrigin::of(m_file.path, yaml));
        }
    }

    const ProvisioningFile &m_file;
    AllNotifications &m_all;
    UnreadItems &m_unread;
};

} // namespace

void FileNotifications::putEmptyContactPoints(NotificationDocument &document) const
{
    for (const QString &name : contactPoints) {
        if (!name.isEmpty() && !document.contactPoint(name))
            document.contactPoints.push_back({name, {}});
        if (StoredContactPoint *point = document.contactPoint(name))
            point->isEmptied = sendingContactPoints.contains(name);
    }
}

QStringList notificationSections()
{
    return {u"contactPoints"_s, u"deleteContactPoints"_s, u"policies"_s,  u"resetPolicies"_s,   u"policyTrees"_s,
            u"muteTimes"_s,     u"deleteMuteTimes"_s,     u"templates"_s, u"deleteTemplates"_s, u"inhibitionRules"_s};
}

AllNotifications readFileNotifications(const std::vector<ProvisioningFile> &files, UnreadItems &unread)
{
    AllNotifications all;
    QStringList unplaced;
    for (const ProvisioningFile &file : files) {
        NotificationsReader reader(file, all, unread);
        reader.read();
        unplaced += reader.unplaced;
    }
    for (auto &[orgId, wanted] : all)
        wanted.unplacedContactPoints = unplaced;
    return all;
}

void warnAboutFileIntegration(EntryOrigin &origin, const QString &pointName, const IntegrationDraft &draft, const YamlValue &yaml,
                              const ProvisioningRules &rules)
{
    UserTextList warnings = yamlIntegrationWarnings(draft, yaml);
    for (const std::string &name : draft.redacted)
        warnings.append(userText("provisioning.secretRedacted",
                                 u"the secret %1 is redacted, so it is missing on a new server: export with decrypt=true"_s, name));
    for (const UserText &warning : warnings) {
        const bool isRedacted = draft.integration.settings.contains(redacted); // the stored value may fill it in
        const bool isSent = integrationTypeOf(draft.integration.type).isDeliverable() && warning.id() != "routing.cannotSend"_L1;
        const bool isSilent = !isSent || warning.id() == "provisioning.secretRedacted"_L1;
        const auto &tell = isSilent && rules.reportHarm ? rules.reportHarm : isSent || isRedacted ? rules.publish : rules.report;
        if (warning.id() == "yaml.didYouMean"_L1)
            origin.doubt = warning;
        tell(withLabel(origin.path, userText("routing.contactPointError", u"contact point %1: %2"_s, pointName, warning)));
    }
}

} // namespace mdash
