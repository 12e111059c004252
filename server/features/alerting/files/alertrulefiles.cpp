#include "features/alerting/files/alertrulefiles.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/alerting/files/alertingyaml.h"
#include "features/alerting/routing/alertchange.h"
#include "features/alerting/routing/integrationview.h"
#include "features/alerting/rules/alertrulecheck.h"
#include "features/alerting/rules/rulereceivers.h"
#include "features/alerting/rules/rulesettings.h"
#include "features/operations/provisioning/filemistakes.h"
#include "features/operations/provisioning/yamlfields.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using RuleName = std::pair<OrgId, QString>; // by uid

QString subjectOfRule(const QString &uid)
{
    return u"rule "_s + uid;
}

/// Why the own routes of @p wanted must not replace those of @p stored, or empty.
UserText problemOfNewRoutes(const AlertRule &wanted, const AlertRule &stored, const NotificationDocument &document)
{
    for (const QString &name : ownReceiversOf(wanted)) {
        const auto point = std::ranges::find(document.contactPoints, name, &StoredContactPoint::name);
        if (point != document.contactPoints.end() && !ownReceiversOf(stored).contains(name) && !whyNobodyIsNotified(*point).isEmpty())
            return userText("provisioning.noValidIntegration",
                            u"the contact point %1 has no valid integration, so alerts that are routed to it reach nobody"_s, name);
    }
    return brokenReferenceOf(wanted, document);
}

} // namespace

/// A group merged from all files.
struct AlertRuleFiles::Group
{
    OrgId orgId;
    QString path, folder, folderUid;
    AlertRuleGroup group;
    EntryOrigin origin{};
    QHash<QString, EntryOrigin> ruleOrigins{}; // by uid

    [[nodiscard]] FolderName folderName() const { return {{u"path"_s, folder}, folderUid, true}; }
};

/// Collects the contents of the files.
class AlertRuleFiles::Reader
{
public:
    Reader(AlertGroupsService *service, UnreadItems &unread, const std::vector<ProvisioningFile> &files)
        : m_service(service), m_unread(unread)
    {
        for (const ProvisioningFile &file : files) {
            for (const YamlValue &each : m_unread.list(file.path, file.content["deleteRules"])) {
                YamlFields fields(each);
                const RuleName name{OrgId{fields.orgId()}, fields.required("uid")};
                if (m_unread.take(fields.finish(true), file.path, each, "uid"))
                    deleted[name.first].append(name.second);
            }
            for (const YamlValue &each : m_unread.list(file.path, file.content["groups"])) {
                if (auto group = m_unread.take(readHead(file.path, each), file.path, each, "name"))
                    readRules(*std::move(group), each);
            }
            for (const QString &section : sections())
                m_unread.warnAboutKeys(file.path, file.content[qPrintable(section)]);
        }
    }

    /// Files often delete a rule and provide it again. Such a rule is kept.
    [[nodiscard]] QStringList deletedIn(OrgId orgId) const
    {
        QStringList uids = deleted.value(orgId);
        uids.removeIf([&](const QString &uid) { return provided.contains({orgId, uid}); });
        return uids;
    }

    /// Any entry that is refused may be meant to replace @p gone. One that is created in spite of a mistake counts if it resembles it.
    [[nodiscard]] bool mayLackReplacement(const AlertRule &gone, const NotificationDocument &document) const
    {
        const auto isFaulty = [&](const Group &group) {
            return !checkAlertGroup(group.group) || std::ranges::any_of(group.group.rules, [&](const AlertRule &rule) {
                return group.orgId == gone.orgId && (rule.title == gone.title || rule.group == gone.group) &&
                       !(group.ruleOrigins[rule.uid].doubt.isEmpty() && problemOfNewRoutes(rule, {}, document).isEmpty());
            });
        };
        return !m_unread.isEmpty() || std::ranges::any_of(groups, isFaulty);
    }

    std::vector<Group> groups;
    QMap<OrgId, QStringList> deleted;
    std::set<RuleName> provided;

private:
    [[nodiscard]] Result<Group> readHead(const QString &path, const YamlValue &yaml) const
    {
        YamlFields fields(yaml);
        const QString folderUid = fields.text("folderUid");
        Group group{
            OrgId{fields.orgId()}, path, folderUid.isEmpty() ? fields.required("folder") : fields.text("folder", folderUid), folderUid, {}};
        group.group.name = fields.required("name");
        const Millis interval = fields.take(readYamlDuration(yaml["interval"], std::chrono::minutes(1)), Millis(0));
        group.group.interval = std::chrono::duration_cast<std::chrono::seconds>(interval);
        return fields.finish(std::move(group));
    }

    [[nodiscard]] Result<AlertRule> readRule(const Group &group, const YamlValue &yaml) const
    {
        auto rule = TRY(readYamlRule(yaml, group.group.name));
        if (rule.uid.isEmpty())
            return yaml["uid"].failExpecting(userText("expected.ruleUid", u"a string that identifies the rule"_s));
        if (m_service)
            TRY(m_service->checkAlone(provisioner(group.orgId), rule));
        return rule;
    }

    void readRules(Group group, const YamlValue &yaml)
    {
        const std::vector<YamlValue> listed = m_unread.list(group.path, yaml["rules"]);
        group.origin = EntryOrigin::of(group.path, yaml, 0);
        for (const YamlValue &each : listed) {
            auto rule = m_unread.take(readRule(group, each), group.path, each, "uid");
            if (rule && provided.emplace(group.orgId, rule->uid).second) {
                group.ruleOrigins.insert(rule->uid, EntryOrigin::of(group.path, each));
                group.group.rules.push_back(*std::move(rule));
            } else if (rule) {
                m_unread.addRest(withLabel(group.path, userText("provisioning.duplicateRuleUid",
                                                                u"%1 was not applied: an earlier rule already has the uid %2"_s,
                                                                each.field(), rule->uid)));
            }
        }
        const auto identity = [](const Group &one) { return std::tie(one.orgId, one.folder, one.folderUid, one.group.name); };
        const auto same = std::ranges::find_if(groups, [&](const Group &other) { return identity(other) == identity(group); });
        if (same == groups.end()) {
            groups.push_back(std::move(group));
            return;
        }
        std::ranges::move(group.group.rules, std::back_inserter(same->group.rules));
        same->ruleOrigins.insert(group.ruleOrigins);
    }

    AlertGroupsService *m_service; // null without a database
    UnreadItems &m_unread;
};

std::map<OrgId, std::vector<AlertRule>> AlertRuleFiles::check(const std::vector<ProvisioningFile> &files, UnreadItems &unread)
{
    Reader reader(nullptr, unread, files);
    std::map<OrgId, std::vector<AlertRule>> rules;
    for (Group &group : reader.groups)
        std::ranges::move(group.group.rules, std::back_inserter(rules[group.orgId]));
    return rules;
}

Result<bool> AlertRuleFiles::hasProvisioned()
{
    return m_store.fromFiles().map([](const auto &marked) { return !marked.empty(); });
}

Result<bool> AlertRuleFiles::apply(const std::vector<ProvisioningFile> &files, UnreadItems &unread, const ProvisioningRules &rules)
{
    Reader wanted(&m_groups, unread, files);
    TRY(adoptFolders(wanted.groups));
    m_folders.beginPass();
    bool isComplete = true;
    const auto note = [&](const UserText &what, const Result<void> &done, const EntryOrigin &origin = {}) {
        if (!done)
            rules.report(origin.notApplied(what, done.error()));
        isComplete = isComplete && done;
    };
    bool hasRefusedGroup = false;
    for (const Group &group : wanted.groups) {
        if (!rules.continuesOnError())
            return false;
        const auto done = applyGroup(group, rules);
        note(userText("provisioning.ruleGroup", u"rule group %1"_s, group.group.name), done, group.origin);
        hasRefusedGroup |= !done && done.error().messageId != "quota.reached"_L1; // a deletion makes room for the next attempt
    }
    for (const OrgId orgId : wanted.deleted.keys()) {
        const auto deleted = TRY(m_store.findEach(orgId, wanted.deletedIn(orgId)));
        const NotificationDocument document = m_configs.document(orgId).value_or(NotificationDocument());
        for (const AlertRule &rule : deleted) {
            if (!unread.holdsDeletion(rule.uid, hasRefusedGroup || wanted.mayLackReplacement(rule, document)))
                note(rule.uid, m_rules.remove(provisioner(orgId), rule.uid, ChangedBy::File));
        }
    }
    if (rules.mayDelete && unread.isEmpty())
        note(userText("provisioning.ruleCleanup", u"the cleanup of rules that are no longer in any file"_s),
             releaseOthers(wanted.groups, rules));
    return isComplete;
}

Result<void> AlertRuleFiles::adopt(const std::vector<ProvisioningFile> &files)
{
    const bool hasRules = TRY(hasProvisioned());
    if (!hasRules)
        return {};
    UnreadItems unread;
    Reader wanted(nullptr, unread, files);
    return adoptFolders(wanted.groups);
}

QSet<QString> AlertRuleFiles::subjectsOf(const YamlValue &document) const
{
    QSet<QString> subjects;
    const auto addRules = [&](const YamlValue &list) {
        for (const YamlValue &rule : list.elements())
            subjects.insert(subjectOfRule(rule["uid"].text().value_or(QString())));
    };
    addRules(document["deleteRules"]);
    for (const YamlValue &group : document["groups"].elements()) {
        const auto textOf = [&](const char *key) { return group[key].text().value_or(QString()); };
        subjects.insert(u"group %1/%2/%3"_s.arg(textOf("folderUid"), textOf("folder"), textOf("name")));
        addRules(group["rules"]);
    }
    return subjects;
}

Result<void> AlertRuleFiles::applyReferences(OrgId orgId, const std::vector<ProvisioningFile> &files, const UnreadItems &others,
                                             const NotificationDocument &document)
{
    UnreadItems unread;
    Reader reader(&m_groups, unread, files);
    const auto routesOf = [](const AlertRule &rule) {
        RawMembers members;
        for (const char *name : {"notification_settings", "notification_routes"}) {
            const std::string_view json = rawMember(rule.otherSettings, name);
            members.emplace_back(name, json.empty() ? "null" : json);
        }
        return members;
    };
    QHash<QString, AlertRule> wanted; // by uid
    for (const Group &group : reader.groups) {
        for (const AlertRule &rule : group.group.rules) {
            const bool isTrusted = group.origin.doubt.isEmpty() && group.ruleOrigins[rule.uid].doubt.isEmpty();
            if (group.orgId == orgId && isTrusted && chosenTreeOf(rule).isEmpty())
                wanted.insert(rule.uid, rule);
        }
    }
    auto stored = TRY(m_store.findEach(orgId, wanted.keys()));
    std::erase_if(stored, [&](const AlertRule &rule) {
        const AlertRule &next = wanted[rule.uid];
        return routesOf(rule) == routesOf(next) || !chosenTreeOf(rule).isEmpty() || !problemOfNewRoutes(next, rule, document).isEmpty();
    });
    auto deleted = TRY(m_store.findEach(orgId, reader.deletedIn(orgId)));
    std::erase_if(deleted, [&](const AlertRule &rule) { return !others.isEmpty() || reader.mayLackReplacement(rule, document); });
    if (stored.empty() && deleted.empty())
        return {};
    const qint64 change = TRY(incrementAlertChange(m_database, AlertChange::Rules));
    for (AlertRule &rule : stored)
        rule.otherSettings = withMembersOfObject(rule.otherSettings, routesOf(wanted[rule.uid]));
    TRY(m_store.updateEach(stored, change, {}));
    return m_store.remove(orgId, uidsOfRules(deleted));
}

/// Remembers the folders of provisioned rules for which none is recorded.
Result<void> AlertRuleFiles::adoptFolders(const std::vector<Group> &groups)
{
    for (const Group &group : groups) {
        const auto remembered = TRY(PlacesStore(m_database).folder(group.orgId, group.folderName()));
        if (!remembered)
            TRY(adoptFolder(group));
    }
    return {};
}

Result<std::vector<AlertRule>> AlertRuleFiles::storedRulesOf(const Group &group)
{
    QStringList uids;
    for (const AlertRule &rule : group.group.rules)
        uids.append(rule.uid);
    return m_store.findEach(group.orgId, uids);
}

Result<void> AlertRuleFiles::adoptFolder(const Group &group)
{
    const auto stored = TRY(storedRulesOf(group));
    const auto rule = std::ranges::find_if(stored, [](const AlertRule &each) { return each.provenance == "file"_L1; });
    const auto path = TRY(FoldersStore(m_database).path(group.orgId, rule == stored.end() ? QString() : rule->folderUid));
    if (path.empty())
        return {};
    const FolderPlace place = TRY(m_groups.placeOf(group.orgId, group.folder));
    const bool isNamed =
        group.folderUid.isEmpty() ? place.missing.isEmpty() && place.uid == rule->folderUid : group.folderUid == rule->folderUid;
    // Otherwise either the file names another folder than before, or the folder was renamed or moved.
    const bool hasFormerName = TRY(PlacesStore(m_database).isRememberedForRules(group.orgId, path.back().id));
    const bool isEdited = std::ranges::any_of(path, [](const FolderEntry &each) { return each.version > 1; });
    return isNamed || (isEdited && !hasFormerName) ? m_folders.remember(group.orgId, group.folderName(), rule->folderUid) : Result<void>();
}

/// Returns the UID of the group's folder, creating the folder if necessary.
Result<QString> AlertRuleFiles::folderOf(const Group &group)
{
    auto folder = TRY(FoldersStore(m_database).find(group.orgId, group.folderUid));
    if (!folder)
        folder = TRY(m_folders.recall(group.orgId, group.folderName()));
    if (folder)
        return folder->uid;
    const FolderPlace place = TRY(m_groups.placeOf(group.orgId, group.folder));
    if (place.missing.isEmpty())
        return place.uid;
    const QStringList titles = splitFolderPath(group.folder);
    return m_folders.obtain(group.orgId, {titles.isEmpty() ? place.missing : titles, group.folderUid});
}

/// Fails if @p wanted would change @p stored by mistake.
Result<void> AlertRuleFiles::checkChange(const Group &group, const AlertRule &wanted, const AlertRule &stored)
{
    if (wanted.otherSettings != stored.otherSettings) {
        const NotificationDocument document = TRY(m_configs.document(group.orgId));
        if (const UserText problem = problemOfNewRoutes(wanted, stored, document); !problem.isEmpty())
            return fail(ErrorCode::InvalidInput, withLabel(u"notification_settings"_s, problem));
    }
    const auto trusted = group.ruleOrigins[wanted.uid].requireNoDoubt();
    if (trusted)
        return trusted;
    AlertRule inPlace = wanted;
    std::tie(inPlace.folderUid, inPlace.groupIndex, inPlace.interval, inPlace.provenance) =
        std::tie(stored.folderUid, stored.groupIndex, stored.interval, stored.provenance);
    return isSameDefinition(inPlace, stored) ? Result<void>() : trusted;
}

Result<void> AlertRuleFiles::applyGroup(const Group &group, const ProvisioningRules &rules)
{
    const auto stored = TRY(storedRulesOf(group));
    if (!stored.empty())
        TRY(group.origin.requireNoDoubt());
    const QString folderUid = TRY(folderOf(group));
    TRY(m_folders.remember(group.orgId, group.folderName(), folderUid));
    for (const AlertRule &rule : stored)
        TRY(m_folders.prepareMove(group.orgId, rule.folderUid, folderUid));
    AlertRuleGroup wanted = group.group;
    wanted.folderUid = folderUid;
    for (const AlertRule &present : stored) {
        AlertRule &rule = *std::ranges::find(wanted.rules, present.uid, &AlertRule::uid);
        const auto checked = checkChange(group, rule, present);
        if (checked)
            continue;
        if (checked.error().code != ErrorCode::InvalidInput)
            return checked;
        rules.report(group.ruleOrigins[rule.uid].notApplied(rule.uid, checked.error()));
        rule = present;
    }
    return m_groups.replace(provisioner(group.orgId), std::move(wanted), ChangedBy::File, AlertGroupsService::UnknownUids::Create)
        .map([](const AlertGroupChange &) {});
}

Result<void> AlertRuleFiles::releaseOthers(const std::vector<Group> &groups, const ProvisioningRules &rules)
{
    std::set<RuleName> provided;
    for (const Group &group : groups) {
        for (const AlertRule &rule : group.group.rules)
            provided.emplace(group.orgId, rule.uid);
    }
    const auto marked = TRY(m_store.fromFiles());
    for (const auto &[orgId, uid] : marked) {
        if (provided.contains({orgId, uid}) || rules.isElsewhere(subjectOfRule(uid)))
            continue;
        TRY(m_database.transact([&, org = orgId, name = uid](Transaction &transaction) {
            return m_store.nextChange(transaction, org).and_then([&](qint64 change) { return m_store.release(org, name, change); });
        }));
    }
    return {};
}

} // namespace mdash
