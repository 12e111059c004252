#include "features/alerting/files/notificationfiles.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/alerting/files/alertingyaml.h"
#include "features/alerting/integrationtypes/integrationtypes.h"
#include "features/alerting/routing/integrationview.h"
#include "features/alerting/routing/notificationcheck.h"
#include "features/alerting/routing/originbranches.h"
#include "features/alerting/routing/policyroutes.h"
#include "features/alerting/routing/policytrees.h"
#include "features/alerting/templates/templatelibrary.h"
#include "features/operations/provisioning/provisionedkind.h"
#include "features/operations/provisioning/yamlfields.h"

#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The settings of one organisation, merged from all files.
struct FileNotifications
{
    std::vector<std::pair<QString, IntegrationDraft>> integrations; // with the names of their contact points
    QStringList contactPoints; // includes those without an integration, which send no notifications
    QStringList sendingContactPoints; // those that list an integration, even an invalid one
    std::optional<NotificationPolicy> policies;
    std::vector<NotificationPolicy> namedTrees;
    bool resetsPolicies = false, hasUnreadPolicies = false, hasUnnamedPolicies = false;
    std::vector<MuteTiming> muteTimings;
    std::vector<NotificationTemplate> templates;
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
        for (const auto &[wanted, yaml] : items("policies"))
            readPolicies(*wanted, yaml);
        for (const auto &[wanted, yaml] : items("policyTrees"))
            readNamedTree(*wanted, yaml);
        for (const auto &[wanted, yaml] : items("muteTimes"))
            append(wanted->muteTimings, take(readYamlMuteTiming(yaml), yaml));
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
        for (const QString &section : NotificationFiles::sections())
            m_unread.warnAboutKeys(m_file.path, m_file.content[qPrintable(section)]);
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

    /// The elements of the list @p key, each paired with the collected settings of its organisation.
    std::vector<std::pair<FileNotifications *, YamlValue>> items(const char *key)
    {
        std::vector<std::pair<FileNotifications *, YamlValue>> found;
        for (const YamlValue &yaml : m_unread.list(m_file.path, m_file.content[key])) {
            if (const auto orgId = take(yaml["orgId"].integer(1), yaml, "")) // on failure, the whole item counts as unread
                found.emplace_back(&m_all[OrgId{std::max<qint64>(1, *orgId)}], yaml);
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
        auto tree = take(readYamlPolicy(yaml), yaml, "receiver");
        wanted.hasUnreadPolicies |= !tree;
        if (!tree || (isNamed && wanted.hasUnnamedPolicies))
            return;
        if (wanted.policies)
            rules.publish(place + u" replaces an earlier policy tree of the same organisation"_s);
        reportLostMatchers(yaml, *tree);
        wanted.hasUnnamedPolicies = !isNamed;
        wanted.policies = std::move(tree);
    }

    void readNamedTree(FileNotifications &wanted, const YamlValue &yaml)
    {
        auto tree = readYamlNamedTree(yaml);
        if (tree && std::ranges::count(wanted.namedTrees, treeNameOf(*tree), treeNameOf) > 0)
            tree = yaml["name"].failWith(userText("provisioning.duplicateTree", u"an earlier policy tree already has this name"_s));
        if (tree)
            reportLostMatchers(yaml, *tree);
        append(wanted.namedTrees, take(std::move(tree), yaml));
    }

    void reportLostMatchers(const YamlValue &yaml, const NotificationPolicy &policy)
    {
        for (std::size_t i = 0; const YamlValue &route : yaml["routes"].elements()) {
            const NotificationPolicy &child = policy.routes.at(i++);
            for (const UnreadKey &key : child.matchers.empty() ? route.unreadKeys(0) : std::vector<UnreadKey>())
                m_unread.rules().report(withLabel(
                    m_file.path,
                    withLabel(key.field, key.withDetails(userText("provisioning.matchesEverything",
                                                                  u"this key has no effect, so the policy matches every alert"_s)))));
            reportLostMatchers(route, child);
        }
    }

    void readContactPoint(FileNotifications &wanted, const YamlValue &point)
    {
        const auto name = take(point["name"].text(), point);
        if (!name)
            return;
        wanted.contactPoints.append(*name);
        const std::vector<YamlValue> receivers = m_unread.list(m_file.path, point["receivers"]);
        if (const std::vector<UnreadKey> unread = point.unreadKeys(0); receivers.empty() && !unread.empty()) { // not empty on purpose
            wanted.sendingContactPoints.append(*name);
            const UserText problem =
                userText("provisioning.noReceiversList", u"this key is unknown, and the contact point lists no receivers"_s);
            take(Result<bool>(fail(ErrorCode::InvalidInput, withLabel(unread.front().field, unread.front().withDetails(problem)))), point);
        }
        for (int position = 0; const YamlValue &receiver : receivers) {
            wanted.sendingContactPoints.append(*name);
            auto read = readYamlIntegration(receiver);
            if (!read)
                read.error().detail = userText("provisioning.inContactPoint", u"%1 (contact point %2)"_s, read.error().detail, *name);
            auto draft = take(std::move(read), receiver, "uid");
            // An unreadable integration is counted too, so that the following ones keep their UIDs.
            const bool hasUid = !(draft ? draft->integration.uid : receiver["uid"].text().value_or(QString())).isEmpty();
            const QString isGeneratedUid = hasUid ? QString() : derivedUid({*name, QString::number(position++)});
            if (draft && !hasUid)
                draft->integration.uid = isGeneratedUid;
            if (draft)
                warnAboutFileIntegration(m_file.path, *name, wanted.integrations.emplace_back(*name, *std::move(draft)).second, receiver,
                                         m_unread.rules());
        }
    }

    const ProvisioningFile &m_file;
    AllNotifications &m_all;
    UnreadItems &m_unread;
};

/// Creates missing contact points, even one whose integrations are all invalid, so that policies that refer to it can be applied.
void putEmptyContactPoints(NotificationDocument &document, const FileNotifications &wanted)
{
    for (const QString &name : wanted.contactPoints) {
        if (!name.isEmpty() && !document.contactPoint(name))
            document.contactPoints.push_back({name, {}});
        if (StoredContactPoint *point = document.contactPoint(name))
            point->isEmptied = wanted.sendingContactPoints.contains(name);
    }
}

Result<void> addEmptyContactPoints(NotificationsService &notifications, const Principal &caller, const FileNotifications &wanted)
{
    if (wanted.contactPoints.isEmpty())
        return {};
    return notifications.change(caller, [&](NotificationDocument &document) {
        putEmptyContactPoints(document, wanted);
        return Result<void>();
    });
}

Result<void> applyFileTree(NotificationsService &notifications, const Principal &caller, const NotificationPolicy &tree)
{
    return notifications.change(caller, [&](NotificationDocument &document) {
        putNamedTree(document.policies, tree);
        document.treeProvenances[treeNameOf(tree)] = provenanceOf(ChangedBy::File);
        return Result<void>();
    });
}

/// Working routes must not be replaced by routes to a contact point whose integrations were all rejected. Without routes to lose, the tree
/// is applied, so that its other contact points are notified.
Result<void> checkRejectedContactPoints(NotificationDocument &present, const FileNotifications &wanted, const ProvisioningRules &rules)
{
    const bool isDefaultTree = policyText(defaultTreeOf(present.policies)) == policyText(defaultNotifications().policies);
    QStringList names = wanted.sendingContactPoints;
    names.removeDuplicates();
    for (const QString &name : std::as_const(names)) {
        const StoredContactPoint *point = present.contactPoint(name);
        if (!point || !point->integrations.empty() || !wanted.policies || !usesContactPoint(*wanted.policies, name))
            continue;
        const UserText problem =
            userText("provisioning.noValidIntegration",
                     u"the contact point %1 has no valid integration, so alerts that are routed to it reach nobody"_s, name);
        if (!isDefaultTree && !usesContactPoint(present.policies, name))
            return fail(ErrorCode::InvalidInput, problem);
        rules.report(withLabel(u"policies"_s, problem));
    }
    return {};
}

/// Sets the policy tree from the files, or resets it if they have none. Imported trees stay in front of it, so that shadow mode does not
/// start sending.
Result<void> applyFilePolicies(NotificationsService &notifications, const Principal &caller, const FileNotifications &wanted,
                               const ProvisioningRules &rules)
{
    NotificationDocument present = TRY(notifications.document(caller.orgId));
    TRY(checkRejectedContactPoints(present, wanted, rules));
    NotificationPolicy tree = withBranchesOf(present.policies, wanted.policies.value_or(defaultNotifications().policies));
    tree.matchers.clear(); // files often have matchers at the root, which must match every alert
    return wanted.policies || !defaultTreeOf(tree).routes.empty() ? notifications.setPolicies(caller, tree, ChangedBy::File)
                                                                  : notifications.resetPolicies(caller, ChangedBy::File);
}

} // namespace

void warnAboutFileIntegration(const QString &path, const QString &pointName, const IntegrationDraft &draft, const YamlValue &yaml,
                              const ProvisioningRules &rules)
{
    UserTextList warnings = yamlIntegrationWarnings(draft, yaml);
    for (const std::string &name : draft.redacted)
        warnings.append(userText("provisioning.secretRedacted",
                                 u"the secret %1 is redacted, so it is missing on a new server: export with decrypt=true"_s, name));
    for (const UserText &warning : warnings) {
        const bool isSent = integrationTypeOf(draft.integration.type).isDeliverable() && warning.id() != "routing.cannotSend"_L1;
        const bool isSilent = !isSent || warning.id() == "provisioning.secretRedacted"_L1;
        const auto &tell = isSilent && rules.reportSilentReceiver ? rules.reportSilentReceiver : isSent ? rules.publish : rules.report;
        tell(withLabel(path, userText("routing.contactPointError", u"contact point %1: %2"_s, pointName, warning)));
    }
}

QStringList NotificationFiles::sections()
{
    return {u"contactPoints"_s, u"deleteContactPoints"_s, u"policies"_s,  u"resetPolicies"_s,  u"policyTrees"_s,
            u"muteTimes"_s,     u"deleteMuteTimes"_s,     u"templates"_s, u"deleteTemplates"_s};
}

void NotificationFiles::check(const std::vector<ProvisioningFile> &files, UnreadItems &unread,
                              std::map<OrgId, NotificationDocument> &documents)
{
    AllNotifications all;
    for (const ProvisioningFile &file : files)
        NotificationsReader(file, all, unread).read();
    for (const auto &[orgId, wanted] : all) {
        NotificationDocument &document = documents.try_emplace(orgId, defaultNotifications()).first->second;
        putEmptyContactPoints(document, wanted);
        for (const auto &[name, draft] : wanted.integrations) {
            if (StoredContactPoint *point = document.contactPoint(name)) {
                const StoredIntegration *stored = document.integration(draft.integration.uid).second;
                StoredIntegration integration = withoutSecretValues(draft);
                integration.lostSecrets = stored ? stored->lostSecrets : draft.redacted;
                std::erase_if(integration.lostSecrets, [&](const std::string &secret) { return draft.secrets.contains(secret); });
                std::erase_if(point->integrations, [&](const StoredIntegration &each) { return each.uid == integration.uid; });
                point->integrations.push_back(std::move(integration));
            }
        }
        for (const NotificationPolicy &tree : wanted.namedTrees)
            putNamedTree(document.policies, tree);
        if (wanted.policies)
            setDefaultTree(document, withBranchesOf(document.policies, *wanted.policies), {});
    }
}

Result<bool> NotificationFiles::hasProvisioned()
{
    const QString file = provenanceOf(ChangedBy::File);
    const auto hasAny = [&](const auto &objects) {
        return std::ranges::any_of(objects, [&](const auto &each) { return each.provenance == file; });
    };
    const auto known = TRY(m_notifications.organisations());
    return std::ranges::any_of(known, [&](OrgId orgId) {
        const NotificationDocument document = m_notifications.document(orgId).value_or(NotificationDocument());
        const bool hasTree = std::ranges::any_of(document.treeProvenances, [&](const auto &each) { return each.second == file; });
        return document.policiesProvenance == file || hasTree || hasAny(document.muteTimings) || hasAny(document.templates) ||
               std::ranges::any_of(document.contactPoints, hasAny, &StoredContactPoint::integrations);
    });
}

Result<bool> NotificationFiles::apply(const std::vector<ProvisioningFile> &files, UnreadItems &unread, const ProvisioningRules &rules)
{
    AllNotifications all;
    const auto known = TRY(m_notifications.organisations());
    for (const OrgId orgId : known)
        all.try_emplace(orgId);
    for (const ProvisioningFile &file : files)
        NotificationsReader(file, all, unread).read();
    bool isComplete = true;
    const auto note = [&](const UserText &what, const Result<void> &done) {
        if (!done)
            rules.report(userText("provisioning.notApplied", u"%1 was not applied: %2"_s, what, done.error().detail));
        isComplete = isComplete && done;
    };
    const auto isKept = [&](const QStringList &provided, const QString &name) {
        return provided.contains(name) || unread.mayInclude(name);
    };
    constexpr auto file = ChangedBy::File;
    for (const auto &[orgId, wanted] : all) { // first add what the policies refer to, and last remove what they no longer use
        const Principal caller = provisioner(orgId);
        ProvisionedNotifications marks{{}, {}, {}, wanted.policies.has_value()};
        for (const MuteTiming &muteTiming : wanted.muteTimings) {
            marks.muteTimings.append(muteTiming.name);
            note(userText("provisioning.muteTiming", u"mute timing %1"_s, muteTiming.name),
                 m_notifications.setMuteTiming(caller, muteTiming, NotificationsService::Presence::Either, file));
        }
        for (const NotificationTemplate &text : wanted.templates) {
            marks.templates.append(text.name);
            note(userText("provisioning.template", u"template %1"_s, text.name),
                 checkTemplate({}, text.text).and_then([&] { return m_notifications.setTemplate(caller, text, file); }));
        }
        for (const auto &[name, draft] : wanted.integrations) {
            marks.integrations.append(draft.integration.uid);
            note(userText("provisioning.contactPoint", u"contact point %1"_s, name),
                 m_notifications.putIntegration(caller, name, draft, file));
        }
        note(userText("provisioning.contactPoints", u"contact points"_s), addEmptyContactPoints(m_notifications, caller, wanted));
        for (const NotificationPolicy &tree : wanted.namedTrees) {
            marks.trees.append(treeNameOf(tree));
            note(userText("routing.namedTree", u"policy tree \"%1\""_s, treeNameOf(tree)), applyFileTree(m_notifications, caller, tree));
        }
        if (wanted.policies && !wanted.policies->matchers.empty())
            rules.publish(
                withLabel(u"policies"_s, userText("provisioning.rootMatchersIgnored",
                                                  u"the matchers of the default policy are ignored, because it matches all alerts"_s)));
        if (wanted.policies || (wanted.resetsPolicies && !wanted.hasUnreadPolicies && !unread.mayInclude({})))
            note(u"policies"_s, applyFilePolicies(m_notifications, caller, wanted, rules));
        for (const QString &uid : wanted.deletedIntegrations)
            note(uid, isKept(marks.integrations, uid) ? Result<void>() : m_notifications.removeIntegration(caller, uid, file));
        for (const QString &name : wanted.deletedMuteTimings)
            note(name, isKept(marks.muteTimings, name) ? Result<void>() : m_notifications.removeMuteTiming(caller, name, file));
        for (const QString &name : wanted.deletedTemplates)
            note(name, isKept(marks.templates, name) ? Result<void>() : m_notifications.removeTemplate(caller, name, file));
        if (rules.mayDelete && unread.isEmpty())
            note(userText("provisioning.resourceCleanup", u"the cleanup of resources that are no longer in any file"_s),
                 m_notifications.release(caller, marks));
    }
    return isComplete;
}

} // namespace mdash
