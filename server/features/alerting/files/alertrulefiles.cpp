#include "features/alerting/files/alertrulefiles.h"

#include "base/duration.h"
#include "features/alerting/files/alertingyaml.h"
#include "features/provisioning/provisionedkind.h"
#include "features/provisioning/yamlfields.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<AlertRule> readFileRule(const YamlValue &yaml, const QString &path, const QString &group)
{
    auto rule = readYamlRule(yaml, group);
    if (!rule && !rule.error().detail.startsWith(path))
        return fail(ErrorCode::InvalidInput, u"%1: %2: %3"_s.arg(path, yaml.field(), rule.error().detail));
    if (rule && rule->uid.isEmpty())
        return yaml["uid"].failExpecting(u"text by which the rule is known"_s);
    return rule;
}

using RuleName = std::pair<OrgId, QString>; // by uid

} // namespace

/// A group as all files together have it.
struct AlertRuleFiles::Group
{
    OrgId orgId;
    QString path, folderTitle;
    AlertRuleGroup group;
};

Result<bool> AlertRuleFiles::apply(const std::vector<ProvisioningFile> &files, const ProvisioningRules &rules)
{
    std::vector<Group> groups;
    std::set<RuleName> deleted, provided;
    for (const ProvisioningFile &file : files) {
        YamlFields root(file.content);
        for (const YamlValue &each : root.list("deleteRules")) {
            YamlFields fields(each);
            deleted.emplace(OrgId{fields.integer("orgId", 1)}, fields.required("uid"));
            if (const auto read = fields.finish(true); !read)
                return read;
        }
        for (const YamlValue &each : root.list("groups")) {
            YamlFields fields(each);
            Group group{OrgId{fields.integer("orgId", 1)}, file.path, fields.required("folder"), {}};
            group.group.name = fields.required("name");
            const auto interval = parseDuration(fields.text("interval", u"60s"_s).toStdString());
            for (const YamlValue &rule : fields.list("rules")) {
                auto read = readFileRule(rule, file.path, group.group.name);
                if (!read)
                    return tl::unexpected(read.error());
                if (provided.emplace(group.orgId, read->uid).second)
                    group.group.rules.push_back(*std::move(read));
                else
                    rules.tell(u"%1: %2 was not applied: an earlier rule has its uid %3"_s.arg(file.path, rule.field(), read->uid));
            }
            if (const auto read = fields.finish(true); !read)
                return read;
            if (!interval)
                return each["interval"].failExpecting(u"a duration such as 1m"_s);
            group.group.interval = std::chrono::duration_cast<std::chrono::seconds>(*interval);
            const auto same = std::ranges::find_if(groups, [&](const Group &other) {
                return other.orgId == group.orgId && other.folderTitle == group.folderTitle && other.group.name == group.group.name;
            });
            if (same == groups.end())
                groups.push_back(std::move(group));
            else
                std::ranges::move(group.group.rules, std::back_inserter(same->group.rules));
        }
        if (const auto read = root.finish(true); !read)
            return read;
    }
    bool isComplete = true;
    const auto note = [&](const QString &what, const Result<void> &done) {
        if (!done)
            rules.tell(u"%1 was not applied: %2"_s.arg(what, done.error().detail));
        isComplete = isComplete && done;
    };
    for (const auto &[orgId, uid] : deleted) {
        if (!provided.contains({orgId, uid})) // files often delete a rule and provide it again: then it stays
            note(uid, m_rules.remove(provisioner(orgId), uid, ChangedBy::File));
    }
    for (const Group &group : groups) {
        if (!rules.goesOn())
            return false;
        note(u"%1: rule group %2"_s.arg(group.path, group.group.name), applyGroup(group));
    }
    if (rules.mayDelete)
        note(u"the release of rules that no file has any more"_s, releaseOthers(groups));
    return isComplete;
}

Result<void> AlertRuleFiles::applyGroup(const Group &group)
{
    const Principal caller = provisioner(group.orgId);
    AlertRuleGroup wanted = group.group;
    const auto folder = m_groups.folder(caller, group.folderTitle, Right::Edit);
    if (!folder && folder.error().code != ErrorCode::NotFound)
        return tl::unexpected(folder.error());
    if (folder) {
        wanted.folderUid = folder->uid;
    } else {
        const auto made = m_folders.create(caller, {.title = group.folderTitle});
        if (!made)
            return tl::unexpected(made.error());
        wanted.folderUid = made->folder.uid;
    }
    return m_groups.replace(caller, std::move(wanted), ChangedBy::File, AlertGroupsService::UnknownUids::Create)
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
