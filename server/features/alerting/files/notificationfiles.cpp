#include "features/alerting/files/notificationfiles.h"

#include "features/alerting/files/alertingyaml.h"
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
    QStringList emptyContactPoints; // they tell nobody
    std::optional<NotificationPolicy> policies;
    bool resetsPolicies = false;
    std::vector<MuteTiming> muteTimings;
    std::vector<MessageTemplate> templates;
    QStringList deletedIntegrations, deletedMuteTimings, deletedTemplates; // by uid, name, name
};
using AllNotifications = std::map<OrgId, FileNotifications>;

/// Reads the members of one file; the first error counts.
class NotificationsReader
{
public:
    NotificationsReader(const ProvisioningFile &file, AllNotifications &all) : m_file(file), m_all(all), m_root(file.content) {}

    Result<bool> read()
    {
        for (const YamlValue &yaml : m_root.list("contactPoints"))
            readContactPoint(yaml);
        for (const YamlValue &yaml : m_root.list("policies"))
            of(yaml).policies = take(yaml, readYamlPolicy(yaml));
        for (const YamlValue &yaml : m_root.list("muteTimes"))
            of(yaml).muteTimings.push_back(take(yaml, readYamlTiming(yaml)));
        for (const YamlValue &yaml : m_root.list("templates"))
            of(yaml).templates.push_back(take(yaml, readYamlTemplate(yaml)));
        for (const YamlValue &yaml : m_root.list("deleteContactPoints"))
            of(yaml).deletedIntegrations.append(take(yaml, yaml["uid"].text()));
        for (const YamlValue &yaml : m_root.list("deleteMuteTimes"))
            of(yaml).deletedMuteTimings.append(take(yaml, yaml["name"].text()));
        for (const YamlValue &yaml : m_root.list("deleteTemplates"))
            of(yaml).deletedTemplates.append(take(yaml, yaml["name"].text()));
        for (const YamlValue &orgId : m_root.list("resetPolicies"))
            m_all[OrgId{take(orgId, orgId.integer(1))}].resetsPolicies = true;
        return m_root.finish(true);
    }

private:
    FileNotifications &of(const YamlValue &yaml) { return m_all[OrgId{std::max<qint64>(1, yaml["orgId"].integer(1).value_or(1))}]; }

    template<class T>
    T take(const YamlValue &yaml, Result<T> read)
    {
        if (!read && !read.error().detail.startsWith(m_file.path))
            read.error().detail.prepend(u"%1: %2: "_s.arg(m_file.path, yaml.field()));
        return m_root.take(std::move(read), T());
    }

    void readContactPoint(const YamlValue &point)
    {
        const QString name = take(point, point["name"].text());
        if (point["receivers"].elements().empty())
            of(point).emptyContactPoints.append(name);
        for (int place = 0; const YamlValue &receiver : take(point, point["receivers"].list())) {
            IntegrationDraft draft = take(receiver, readYamlIntegration(receiver));
            if (draft.integration.uid.isEmpty())
                draft.integration.uid = uidMadeOf({name, QString::number(place++)});
            of(point).integrations.emplace_back(name, std::move(draft));
        }
    }

    const ProvisioningFile &m_file;
    AllNotifications &m_all;
    YamlFields m_root;
};

Result<void> addEmptyContactPoint(NotificationsService &notifications, const Principal &caller, const QString &name)
{
    return notifications.change(caller, [&](NotificationDocument &document) {
        if (!document.contactPoint(name))
            document.contactPoints.push_back({name, {}});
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

Result<bool> NotificationFiles::apply(const std::vector<ProvisioningFile> &files, const ProvisioningRules &rules)
{
    AllNotifications all;
    const auto known = m_notifications.organisations();
    if (!known)
        return tl::unexpected(known.error());
    for (const OrgId orgId : *known)
        all.try_emplace(orgId);
    for (const ProvisioningFile &file : files) {
        if (const auto read = NotificationsReader(file, all).read(); !read)
            return read;
    }
    bool isComplete = true;
    const auto note = [&](const QString &what, const Result<void> &done) {
        if (!done)
            rules.tell(u"%1 was not applied: %2"_s.arg(what, done.error().detail));
        isComplete = isComplete && done;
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
        for (const QString &name : wanted.emptyContactPoints)
            note(u"contact point "_s + name, addEmptyContactPoint(m_notifications, caller, name));
        for (const auto &[name, draft] : wanted.integrations) {
            marks.integrations.append(draft.integration.uid);
            note(u"contact point "_s + name, m_notifications.putIntegration(caller, name, draft, file));
            for (const QString &warning : integrationWarnings(draft.integration))
                rules.tell(u"contact point %1: %2"_s.arg(name, warning));
        }
        if (wanted.policies && !wanted.policies->matchers.empty())
            rules.tell(u"policies: the matchers of the root are left out, since it takes every alert"_s);
        if (wanted.policies || wanted.resetsPolicies)
            note(u"policies"_s, applyFilePolicies(m_notifications, caller, wanted.policies));
        for (const QString &uid : wanted.deletedIntegrations)
            note(uid, marks.integrations.contains(uid) ? Result<void>() : m_notifications.removeIntegration(caller, uid, file));
        for (const QString &name : wanted.deletedMuteTimings)
            note(name, marks.muteTimings.contains(name) ? Result<void>() : m_notifications.removeMuteTiming(caller, name, file));
        for (const QString &name : wanted.deletedTemplates)
            note(name, marks.templates.contains(name) ? Result<void>() : m_notifications.removeTemplate(caller, name, file));
        if (rules.mayDelete)
            note(u"the release of what no file has any more"_s, m_notifications.release(caller, marks));
    }
    return isComplete;
}

} // namespace mdash
