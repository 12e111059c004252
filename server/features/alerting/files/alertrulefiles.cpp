#include "features/alerting/files/alertrulefiles.h"

#include "features/alerting/files/alertingyaml.h"
#include "features/provisioning/provisionedkind.h"
#include "features/provisioning/yamlfields.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using RuleName = std::pair<OrgId, QString>; // by uid

} // namespace

/// A group as all files together have it.
struct AlertRuleFiles::Group
{
    OrgId orgId;
    QString path, folder, folderUid;
    AlertRuleGroup group;
};

/// Collects what the files say.
class AlertRuleFiles::Reader
{
public:
    Reader(AlertGroupsService &service, Behaviour behaviour, UnreadItems &unread, const ProvisioningRules &rules)
        : m_service(service), m_behaviour(behaviour), m_unread(unread), m_rules(rules)
    {}

    void read(const ProvisioningFile &file)
    {
        for (const YamlValue &each : m_unread.list(file.path, file.content["deleteRules"])) {
            YamlFields fields(each);
            const RuleName name{OrgId{fields.integer("orgId", 1)}, fields.required("uid")};
            if (m_unread.take(fields.finish(true), file.path, each, "uid"))
                deleted.insert(name);
        }
        for (const YamlValue &each : m_unread.list(file.path, file.content["groups"])) {
            if (auto group = m_unread.take(readHead(file.path, each), file.path, each, "name"))
                readRules(*std::move(group), each);
            else
                hasUnreadGroup = true;
        }
    }

    std::vector<Group> groups;
    std::set<RuleName> deleted, provided;
    bool hasUnreadGroup = false; // it may provide any rule

private:
    [[nodiscard]] Result<Group> readHead(const QString &path, const YamlValue &yaml) const
    {
        YamlFields fields(yaml);
        const QString folderUid = m_behaviour == Behaviour::Current ? fields.text("folderUid") : QString();
        Group group{OrgId{fields.integer("orgId", 1)},
                    path,
                    folderUid.isEmpty() ? fields.required("folder") : fields.text("folder", folderUid),
                    folderUid,
                    {}};
        group.group.name = fields.required("name");
        const Millis interval = fields.take(readYamlDuration(yaml["interval"], std::chrono::minutes(1)), Millis(0));
        group.group.interval = std::chrono::duration_cast<std::chrono::seconds>(interval);
        return fields.finish(std::move(group));
    }

    [[nodiscard]] Result<AlertRule> readRule(const Group &group, const YamlValue &yaml) const
    {
        auto rule = readYamlRule(yaml, group.group.name, m_behaviour);
        if (!rule)
            return rule;
        if (rule->uid.isEmpty())
            return yaml["uid"].failExpecting(u"text by which the rule is known"_s);
        return m_service.checkAlone(provisioner(group.orgId), *rule).map([&] { return *std::move(rule); });
    }

    void readRules(Group group, const YamlValue &yaml)
    {
        for (const YamlValue &each : m_unread.list(group.path, yaml["rules"])) {
            auto rule = m_unread.take(readRule(group, each), group.path, each, "uid");
            if (rule && provided.emplace(group.orgId, rule->uid).second)
                group.group.rules.push_back(*std::move(rule));
            else if (rule)
                m_rules.report(u"%1: %2 was not applied: an earlier rule has its uid %3"_s.arg(group.path, each.field(), rule->uid));
        }
        const auto identity = [](const Group &one) { return std::tie(one.orgId, one.folder, one.folderUid, one.group.name); };
        const auto same = std::ranges::find_if(groups, [&](const Group &other) { return identity(other) == identity(group); });
        if (same == groups.end())
            groups.push_back(std::move(group));
        else
            std::ranges::move(group.group.rules, std::back_inserter(same->group.rules));
    }

    AlertGroupsService &m_service;
    const Behaviour m_behaviour;
    UnreadItems &m_unread;
    const ProvisioningRules &m_rules;
};

Result<bool> AlertRuleFiles::apply(const std::vector<ProvisioningFile> &files, UnreadItems &unread, const ProvisioningRules &rules)
{
    const auto behaviour = CompatibilityStore(m_database).behaviour();
    if (!behaviour)
        return tl::unexpected(behaviour.error());
    Reader wanted(m_groups, *behaviour, unread, rules);
    for (const ProvisioningFile &file : files)
        wanted.read(file);
    bool isComplete = true;
    const auto note = [&](const QString &what, const Result<void> &done) {
        if (!done)
            rules.report(u"%1 was not applied: %2"_s.arg(what, done.error().detail));
        isComplete = isComplete && done;
    };
    for (const auto &[orgId, uid] : wanted.deleted) {
        // Files often delete a rule and provide it again: then it stays.
        if (!wanted.provided.contains({orgId, uid}) && !unread.mayInclude(uid) && !wanted.hasUnreadGroup)
            note(uid, m_rules.remove(provisioner(orgId), uid, ChangedBy::File));
    }
    for (const Group &group : wanted.groups) {
        if (!rules.goesOn())
            return false;
        note(u"%1: rule group %2"_s.arg(group.path, group.group.name), applyGroup(group));
    }
    if (rules.mayDelete && unread.isEmpty())
        note(u"the release of rules that no file has any more"_s, releaseOthers(wanted.groups));
    return isComplete;
}

/// Creates it if need be. Returns its uid.
Result<QString> AlertRuleFiles::folderOf(const Group &group)
{
    const Principal caller = provisioner(group.orgId);
    if (!group.folderUid.isEmpty()) {
        const auto given = m_folders.get(caller, group.folderUid);
        if (given || given.error().code != ErrorCode::NotFound)
            return given.map([&](const FolderView &) { return group.folderUid; });
    }
    return m_groups.placeOf(group.orgId, group.folder).and_then([&](const FolderPlace &place) {
        return createMissingFolders(m_folders, caller, place, group.folderUid);
    });
}

Result<void> AlertRuleFiles::applyGroup(const Group &group)
{
    return folderOf(group)
        .and_then([&](const QString &folderUid) {
            AlertRuleGroup wanted = group.group;
            wanted.folderUid = folderUid;
            return m_groups.replace(provisioner(group.orgId), std::move(wanted), ChangedBy::File, AlertGroupsService::UnknownUids::Create);
        })
        .map([](const AlertGroupChange &) {});
}

Result<void> AlertRuleFiles::releaseOthers(const std::vector<Group> &groups)
{
    std::set<RuleName> provided;
    for (const Group &group : groups) {
        for (const AlertRule &rule : group.group.rules)
            provided.emplace(group.orgId, rule.uid);
    }
    const auto marked = m_store.fromFiles();
    if (!marked)
        return tl::unexpected(marked.error());
    for (const auto &[orgId, uid] : *marked) {
        if (provided.contains({orgId, uid}))
            continue;
        const auto done = m_database.transact([&, org = orgId, name = uid](Transaction &transaction) {
            return m_store.nextChange(transaction, org).and_then([&](qint64 change) { return m_store.release(org, name, change); });
        });
        if (!done)
            return done;
    }
    return {};
}

} // namespace mdash
