#include "features/alerting/files/notificationfiles.h"

#include "features/alerting/routing/alertmanagerconfigjson.h"
#include "features/alerting/routing/policyjson.h"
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
        each("contactPoints", [&](FileNotifications &into, const YamlValue &, const JsonValue &point) { readContactPoint(into, point); });
        each("policies", [&](FileNotifications &into, const YamlValue &, const JsonValue &policy) {
            take(readPolicy(policy), [&](auto read) { into.policies = read; });
        });
        each("muteTimes", [&](FileNotifications &into, const YamlValue &, const JsonValue &timing) {
            take(readMuteTiming(timing), [&](auto read) { into.muteTimings.push_back(read); });
        });
        each("templates", [&](FileNotifications &into, const YamlValue &yaml, const JsonValue &) {
            YamlFields fields(yaml);
            into.templates.push_back(
                {fields.required("name"), fields.take(yaml["template"].verbatim().text(), QString()).toStdString(), {}});
            take(fields.finish(true), [](bool) {});
        });
        each("deleteContactPoints", [&](FileNotifications &into, const YamlValue &, const JsonValue &gone) {
            into.deletedIntegrations.append(gone["uid"].text());
        });
        each("deleteMuteTimes", [&](FileNotifications &into, const YamlValue &, const JsonValue &gone) {
            into.deletedMuteTimings.append(gone["name"].text());
        });
        each("deleteTemplates",
             [&](FileNotifications &into, const YamlValue &, const JsonValue &gone) { into.deletedTemplates.append(gone["name"].text()); });
        for (const YamlValue &orgId : m_root.list("resetPolicies"))
            m_all[OrgId{m_root.take(orgId.integer(1), qint64{1})}].resetsPolicies = true;
        if (!m_problem.isEmpty())
            return fail(ErrorCode::InvalidInput, m_file.path + u": "_s + m_problem);
        return m_root.finish(true);
    }

private:
    /// Calls @p readOne with each element of the list @p key, also as JSON.
    template<class Read>
    void each(const char *key, Read readOne)
    {
        for (const YamlValue &yaml : m_root.list(key)) {
            const auto document = yaml.json().and_then([](const std::string &text) { return JsonDocument::parse(text); });
            if (document)
                readOne(m_all[OrgId{document->root()["orgId"].integer(1)}], yaml, document->root());
            else
                note(document.error().detail);
        }
    }
    template<class T, class Use>
    void take(const Result<T> &read, Use use)
    {
        if (read)
            use(*read);
        else
            note(read.error().detail);
    }
    void readContactPoint(FileNotifications &into, const JsonValue &point)
    {
        const QString name = point["name"].text();
        for (const JsonValue &receiver : point["receivers"].elements()) {
            BodyReader body(receiver, u"contact point \"%1\""_s.arg(name));
            IntegrationDraft draft = readIntegrationDraft(body, false);
            if (draft.integration.uid.isEmpty())
                body.refuse("uid", u"text by which the receiver is known"_s);
            if (!body.problem().isEmpty())
                note(body.problem());
            into.integrations.emplace_back(name, std::move(draft));
        }
    }
    void note(const QString &problem)
    {
        if (m_problem.isEmpty())
            m_problem = problem;
    }

    const ProvisioningFile &m_file;
    AllNotifications &m_all;
    YamlFields m_root;
    QString m_problem;
};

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
            note(u"template "_s + text.name, m_notifications.setTemplate(caller, text, file));
        }
        for (const auto &[name, draft] : wanted.integrations) {
            marks.integrations.append(draft.integration.uid);
            note(u"contact point "_s + name, m_notifications.putIntegration(caller, name, draft, file));
        }
        if (wanted.policies)
            note(u"policies"_s, m_notifications.setPolicies(caller, *wanted.policies, file));
        else if (wanted.resetsPolicies)
            note(u"resetPolicies"_s, m_notifications.resetPolicies(caller, file));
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
