#include "features/alerting/files/notificationfiles.h"

#include "features/alerting/files/alertingyaml.h"
#include "features/alerting/routing/integrationtypes.h"
#include "features/alerting/routing/integrationview.h"
#include "features/alerting/routing/originbranches.h"
#include "features/alerting/templates/templatelibrary.h"
#include "features/provisioning/provisionedkind.h"
#include "features/provisioning/yamlfields.h"

#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// What all files together say of an organisation.
struct FileNotifications
{
    std::vector<std::pair<QString, IntegrationDraft>> integrations; // with the names of their contact points
    QStringList contactPoints; // also those without an integration, which notify nobody
    std::optional<NotificationPolicy> policies;
    bool resetsPolicies = false, hasUnreadPolicies = false;
    std::vector<MuteTiming> muteTimings;
    std::vector<MessageTemplate> templates;
    QStringList deletedIntegrations, deletedMuteTimings, deletedTemplates; // by uid, name, name
};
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
        for (const auto &[wanted, yaml] : items("policies")) {
            if (auto tree = take(readYamlPolicy(yaml), yaml, "receiver"))
                wanted->policies = std::move(tree);
            else
                wanted->hasUnreadPolicies = true;
        }
        for (const auto &[wanted, yaml] : items("muteTimes"))
            append(wanted->muteTimings, take(readYamlTiming(yaml), yaml));
        for (const auto &[wanted, yaml] : items("templates"))
            append(wanted->templates, take(readYamlTemplate(yaml), yaml));
        for (const auto &[wanted, yaml] : items("deleteContactPoints"))
            append(wanted->deletedIntegrations, take(yaml["uid"].text(), yaml));
        for (const auto &[wanted, yaml] : items("deleteMuteTimes"))
            append(wanted->deletedMuteTimings, take(yaml["name"].text(), yaml));
        for (const auto &[wanted, yaml] : items("deleteTemplates"))
            append(wanted->deletedTemplates, take(yaml["name"].text(), yaml));
        for (const YamlValue &yaml : m_unread.list(m_file.path, m_file.content["resetPolicies"])) {
            if (const auto orgId = take(yaml.integer(1), yaml))
                m_all[OrgId{*orgId}].resetsPolicies = true;
        }
    }

private:
    template<class T>
    std::optional<T> take(Result<T> read, const YamlValue &yaml, const char *nameKey = "name")
    {
        return m_unread.take(std::move(read), m_file.path, yaml, nameKey);
    }

    template<class List, class T>
    static void append(List &list, std::optional<T> value)
    {
        if (value)
            list.push_back(*std::move(value));
    }

    /// The elements of the list @p key, each with what is wanted of its organisation.
    std::vector<std::pair<FileNotifications *, YamlValue>> items(const char *key)
    {
        std::vector<std::pair<FileNotifications *, YamlValue>> found;
        for (const YamlValue &yaml : m_unread.list(m_file.path, m_file.content[key])) {
            if (const auto orgId = take(yaml["orgId"].integer(1), yaml, "")) // all that it holds is unread
                found.emplace_back(&m_all[OrgId{std::max<qint64>(1, *orgId)}], yaml);
        }
        return found;
    }

    void readContactPoint(FileNotifications &wanted, const YamlValue &point)
    {
        const auto name = take(point["name"].text(), point);
        if (!name)
            return;
        wanted.contactPoints.append(*name);
        for (int place = 0; const YamlValue &receiver : m_unread.list(m_file.path, point["receivers"])) {
            auto read = readYamlIntegration(receiver);
            if (!read)
                read.error().detail += u" (contact point %1)"_s.arg(*name);
            auto draft = take(std::move(read), receiver, "uid");
            // An unread one counts too, so that those after it keep their uids.
            const bool hasUid = !(draft ? draft->integration.uid : receiver["uid"].text().value_or(QString())).isEmpty();
            const QString madeUid = hasUid ? QString() : uidMadeOf({*name, QString::number(place++)});
            if (draft && !hasUid)
                draft->integration.uid = madeUid;
            if (draft)
                wanted.integrations.emplace_back(*name, *std::move(draft));
        }
    }

    const ProvisioningFile &m_file;
    AllNotifications &m_all;
    UnreadItems &m_unread;
};

/// Creates those that do not exist: also one whose integrations are all faulty, so that the policies that name it can be applied.
Result<void> addEmptyContactPoints(NotificationsService &notifications, const Principal &caller, const QStringList &names)
{
    if (names.isEmpty())
        return {};
    return notifications.change(caller, [&](NotificationDocument &document) {
        for (const QString &name : names) {
            if (!name.isEmpty() && !document.contactPoint(name))
                document.contactPoints.push_back({name, {}});
        }
        return Result<void>();
    });
}

/// Sets the tree of the files, or resets it if they have none. Imported trees stay before it: a trial must not begin to send.
Result<void> applyFilePolicies(NotificationsService &notifications, const Principal &caller,
                               const std::optional<NotificationPolicy> &wanted)
{
    return notifications.document(caller.orgId).and_then([&](const NotificationDocument &present) {
        NotificationPolicy tree = withBranchesOf(present.policies, wanted.value_or(defaultNotifications().policies));
        tree.matchers.clear(); // files often have some at the root, which takes every alert
        return wanted || !tree.routes.empty() ? notifications.setPolicies(caller, tree, ChangedBy::File)
                                              : notifications.resetPolicies(caller, ChangedBy::File);
    });
}

} // namespace

QStringList NotificationFiles::keys() const
{
    return {u"contactPoints"_s, u"deleteContactPoints"_s, u"policies"_s,  u"resetPolicies"_s,
            u"muteTimes"_s,     u"deleteMuteTimes"_s,     u"templates"_s, u"deleteTemplates"_s};
}

Result<bool> NotificationFiles::apply(const std::vector<ProvisioningFile> &files, UnreadItems &unread, const ProvisioningRules &rules)
{
    AllNotifications all;
    const auto known = m_notifications.organisations();
    if (!known)
        return tl::unexpected(known.error());
    for (const OrgId orgId : *known)
        all.try_emplace(orgId);
    for (const ProvisioningFile &file : files)
        NotificationsReader(file, all, unread).read();
    bool isComplete = true;
    const auto note = [&](const QString &what, const Result<void> &done) {
        if (!done)
            rules.report(u"%1 was not applied: %2"_s.arg(what, done.error().detail));
        isComplete = isComplete && done;
    };
    const auto isKept = [&](const QStringList &provided, const QString &name) {
        return provided.contains(name) || unread.mayInclude(name);
    };
    constexpr auto file = ChangedBy::File;
    for (const auto &[orgId, wanted] : all) { // first what policies name, last what they name no more
        const Principal caller = provisioner(orgId);
        NotificationMarks marks{{}, {}, {}, wanted.policies.has_value()};
        for (const MuteTiming &timing : wanted.muteTimings) {
            marks.muteTimings.append(timing.name);
            note(u"mute timing "_s + timing.name,
                 m_notifications.setMuteTiming(caller, timing, NotificationsService::Presence::Either, file));
        }
        for (const MessageTemplate &text : wanted.templates) {
            marks.templates.append(text.name);
            note(u"template "_s + text.name,
                 checkTemplate({}, text.text).and_then([&] { return m_notifications.setTemplate(caller, text, file); }));
        }
        for (const auto &[name, draft] : wanted.integrations) {
            marks.integrations.append(draft.integration.uid);
            note(u"contact point "_s + name, m_notifications.putIntegration(caller, name, draft, file));
            const bool isSent = integrationTypeOf(draft.integration.type).isDeliverable;
            for (const QString &warning : integrationWarnings(draft.integration))
                (isSent ? rules.tell : rules.report)(u"contact point %1: %2"_s.arg(name, warning));
        }
        note(u"contact points"_s, addEmptyContactPoints(m_notifications, caller, wanted.contactPoints));
        if (wanted.policies && !wanted.policies->matchers.empty())
            rules.tell(u"policies: the matchers of the root are left out, since it takes every alert"_s);
        if (wanted.policies || (wanted.resetsPolicies && !wanted.hasUnreadPolicies && !unread.mayInclude({})))
            note(u"policies"_s, applyFilePolicies(m_notifications, caller, wanted.policies));
        for (const QString &uid : wanted.deletedIntegrations)
            note(uid, isKept(marks.integrations, uid) ? Result<void>() : m_notifications.removeIntegration(caller, uid, file));
        for (const QString &name : wanted.deletedMuteTimings)
            note(name, isKept(marks.muteTimings, name) ? Result<void>() : m_notifications.removeMuteTiming(caller, name, file));
        for (const QString &name : wanted.deletedTemplates)
            note(name, isKept(marks.templates, name) ? Result<void>() : m_notifications.removeTemplate(caller, name, file));
        if (rules.mayDelete && unread.isEmpty())
            note(u"the release of what no file has any more"_s, m_notifications.release(caller, marks));
    }
    return isComplete;
}

} // namespace mdash
