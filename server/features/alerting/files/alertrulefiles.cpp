#include "features/alerting/files/alertrulefiles.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/alerting/files/alertingyaml.h"
#include "features/operations/provisioning/provisionedkind.h"
#include "features/operations/provisioning/yamlfields.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using RuleName = std::pair<OrgId, QString>; // by uid

} // namespace

/// A group merged from all files.
struct AlertRuleFiles::Group
{
    OrgId orgId;
    QString path, folder, folderUid;
    AlertRuleGroup group;

    [[nodiscard]] FolderName folderName() const { return {{u"path"_s, folder}, folderUid, true}; }
};

/// Collects the contents of the files.
class AlertRuleFiles::Reader
{
public:
    Reader(AlertGroupsService *service, UnreadItems &unread, const ProvisioningRules &rules)
        : m_service(service), m_unread(unread), m_rules(rules)
    {}

    void read(const ProvisioningFile &file)
    {
        for (const YamlValue &each : m_unread.list(file.path, file.content["deleteRules"])) {
            YamlFields fields(each);
            const RuleName name{OrgId{fields.orgId()}, fields.required("uid")};
            if (m_unread.take(fields.finish(true), file.path, each, "uid"))
                deleted.insert(name);
        }
        for (const YamlValue &each : m_unread.list(file.path, file.content["groups"])) {
            if (auto group = m_unread.take(readHead(file.path, each), file.path, each, "name"))
                readRules(*std::move(group), each);
            else
                hasUnreadGroup = true;
        }
        for (const QString &section : sections())
            m_unread.warnAboutKeys(file.path, file.content[qPrintable(section)]);
    }

    std::vector<Group> groups;
    std::set<RuleName> deleted, provided;
    bool hasUnreadGroup = false; // an unreadable group may provide any rule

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
        for (const YamlValue &each : m_unread.list(group.path, yaml["rules"])) {
            auto rule = m_unread.take(readRule(group, each), group.path, each, "uid");
            if (rule && provided.emplace(group.orgId, rule->uid).second)
                group.group.rules.push_back(*std::move(rule));
            else if (rule)
                m_rules.report(withLabel(group.path, userText("provisioning.duplicateRuleUid",
                                                              u"%1 was not applied: an earlier rule already has the uid %2"_s, each.field(),
                                                              rule->uid)));
        }
        const auto identity = [](const Group &one) { return std::tie(one.orgId, one.folder, one.folderUid, one.group.name); };
        const auto same = std::ranges::find_if(groups, [&](const Group &other) { return identity(other) == identity(group); });
        if (same == groups.end())
            groups.push_back(std::move(group));
        else
            std::ranges::move(group.group.rules, std::back_inserter(same->group.rules));
    }

    AlertGroupsService *m_service; // null without a database
    UnreadItems &m_unread;
    const ProvisioningRules &m_rules;
};

std::map<OrgId, std::vector<AlertRule>> AlertRuleFiles::check(const std::vector<ProvisioningFile> &files, UnreadItems &unread)
{
    Reader reader(nullptr, unread, unread.rules());
    for (const ProvisioningFile &file : files)
        reader.read(file);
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
    Reader wanted(&m_groups, unread, rules);
    for (const ProvisioningFile &file : files)
        wanted.read(file);
    TRY(adoptFolders(wanted.groups));
    m_folders.beginPass();
    bool isComplete = true;
    const auto note = [&](const UserText &what, const Result<void> &done) {
        if (!done)
            rules.report(userText("provisioning.notApplied", u"%1 was not applied: %2"_s, what, done.error().detail));
        isComplete = isComplete && done;
    };
    for (const auto &[orgId, uid] : wanted.deleted) {
        // Files often delete a rule and provide it again. Such a rule is kept.
        if (!wanted.provided.contains({orgId, uid}) && !unread.mayInclude(uid) && !wanted.hasUnreadGroup)
            note(uid, m_rules.remove(provisioner(orgId), uid, ChangedBy::File));
    }
    for (const Group &group : wanted.groups) {
        if (!rules.continuesOnError())
            return false;
        note(withLabel(group.path, userText("provisioning.ruleGroup", u"rule group %1"_s, group.group.name)), applyGroup(group));
    }
    if (rules.mayDelete && unread.isEmpty())
        note(userText("provisioning.ruleCleanup", u"the cleanup of rules that are no longer in any file"_s), releaseOthers(wanted.groups));
    return isComplete;
}

Result<void> AlertRuleFiles::adopt(const std::function<std::vector<ProvisioningFile>()> &read)
{
    const bool hasRules = TRY(hasProvisioned());
    if (!hasRules)
        return {};
    UnreadItems unread;
    Reader wanted(nullptr, unread, unread.rules());
    for (const ProvisioningFile &file : read())
        wanted.read(file);
    return adoptFolders(wanted.groups);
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

Result<void> AlertRuleFiles::applyGroup(const Group &group)
{
    const QString folderUid = TRY(folderOf(group));
    TRY(m_folders.remember(group.orgId, group.folderName(), folderUid));
    const auto stored = TRY(storedRulesOf(group));
    for (const AlertRule &rule : stored)
        TRY(m_folders.prepareMove(group.orgId, rule.folderUid, folderUid));
    AlertRuleGroup wanted = group.group;
    wanted.folderUid = folderUid;
    return m_groups.replace(provisioner(group.orgId), std::move(wanted), ChangedBy::File, AlertGroupsService::UnknownUids::Create)
        .map([](const AlertGroupChange &) {});
}

Result<void> AlertRuleFiles::releaseOthers(const std::vector<Group> &groups)
{
    std::set<RuleName> provided;
    for (const Group &group : groups) {
        for (const AlertRule &rule : group.group.rules)
            provided.emplace(group.orgId, rule.uid);
    }
    const auto marked = TRY(m_store.fromFiles());
    for (const auto &[orgId, uid] : marked) {
        if (provided.contains({orgId, uid}))
            continue;
        TRY(m_database.transact([&, org = orgId, name = uid](Transaction &transaction) {
            return m_store.nextChange(transaction, org).and_then([&](qint64 change) { return m_store.release(org, name, change); });
        }));
    }
    return {};
}

} // namespace mdash
