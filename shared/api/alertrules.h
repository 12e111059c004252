#pragma once

#include "api/described.h"

#include <QStringList>

#include <map>
#include <optional>

// /api/alerting/rules, bin, bulk-edit and legacy/import. Times are epoch ms; a `rule` is as the provisioning API has it.
namespace mdash {

struct RuleListEntry
{
    QString uid, title, folderUid, folderTitle, group;
    qint64 intervalSeconds = 0;
    QString state; // firing, pending, normal, error, nodata, paused or recording
    QString lastError;
    std::map<std::string, std::string> labels;
    qint64 firing = 0, pending = 0; // instances
    QString provenance; // api, file or dashboard
    QString dashboardUid;
    qint64 panelId = 0;
    QStringList receivers; // that the rule names itself
    std::optional<qint64> tookMs = {}; // its newest evaluation on the node that answers
};
template<>
inline constexpr auto members<RuleListEntry> = std::tuple{member("uid", &RuleListEntry::uid),
                                                          member("title", &RuleListEntry::title),
                                                          member("folderUid", &RuleListEntry::folderUid),
                                                          member("folderTitle", &RuleListEntry::folderTitle),
                                                          member("group", &RuleListEntry::group),
                                                          member("intervalSeconds", &RuleListEntry::intervalSeconds),
                                                          member("state", &RuleListEntry::state),
                                                          sparse("lastError", &RuleListEntry::lastError),
                                                          member("labels", &RuleListEntry::labels),
                                                          member("firing", &RuleListEntry::firing),
                                                          member("pending", &RuleListEntry::pending),
                                                          sparse("provenance", &RuleListEntry::provenance),
                                                          sparse("dashboardUid", &RuleListEntry::dashboardUid),
                                                          sparse("panelId", &RuleListEntry::panelId),
                                                          member("receivers", &RuleListEntry::receivers),
                                                          member("tookMs", &RuleListEntry::tookMs)};

struct RuleListPage
{
    qint64 total = 0; // on all pages
    std::map<QString, qint64> totals; // by state, of what the other filters leave
    std::vector<RuleListEntry> rules;
};
template<>
inline constexpr auto members<RuleListPage> =
    std::tuple{member("total", &RuleListPage::total), member("totals", &RuleListPage::totals), member("rules", &RuleListPage::rules)};

struct RuleForm
{
    RawJson rule;
    qint64 intervalSeconds = 0; // of its group
    int version = 0;
    bool canEdit = false;
};
template<>
inline constexpr auto members<RuleForm> = std::tuple{member("rule", &RuleForm::rule), member("intervalSeconds", &RuleForm::intervalSeconds),
                                                     member("version", &RuleForm::version), member("canEdit", &RuleForm::canEdit)};

struct RuleChange
{
    std::string path; // "data[0].model.expr"
    RawJson before, after; // null: absent
};
template<>
inline constexpr auto members<RuleChange> =
    std::tuple{member("path", &RuleChange::path), member("before", &RuleChange::before), member("after", &RuleChange::after)};

struct RuleVersion
{
    int version = 0;
    qint64 updatedAt = 0;
    QString updatedBy;
    RawJson rule;
    std::vector<RuleChange> changes; // against the version before
};
template<>
inline constexpr auto members<RuleVersion> =
    std::tuple{member("version", &RuleVersion::version), member("updatedAt", &RuleVersion::updatedAt),
               member("updatedBy", &RuleVersion::updatedBy), member("rule", &RuleVersion::rule), member("changes", &RuleVersion::changes)};

/// Newest first.
struct RuleVersionList
{
    std::vector<RuleVersion> versions;
};
template<>
inline constexpr auto members<RuleVersionList> = std::tuple{member("versions", &RuleVersionList::versions)};

struct RuleBinEntry
{
    QString uid, title, folderTitle, group;
    qint64 deletedAt = 0;
    QString deletedBy;
};
template<>
inline constexpr auto members<RuleBinEntry> = std::tuple{
    member("uid", &RuleBinEntry::uid),     member("title", &RuleBinEntry::title),         member("folderTitle", &RuleBinEntry::folderTitle),
    member("group", &RuleBinEntry::group), member("deletedAt", &RuleBinEntry::deletedAt), member("deletedBy", &RuleBinEntry::deletedBy)};

struct RuleBin
{
    std::vector<RuleBinEntry> rules;
};
template<>
inline constexpr auto members<RuleBin> = std::tuple{member("rules", &RuleBin::rules)};

struct BulkEditOutcome
{
    QStringList changed, unchanged; // uids
};
template<>
inline constexpr auto members<BulkEditOutcome> =
    std::tuple{member("changed", &BulkEditOutcome::changed), member("unchanged", &BulkEditOutcome::unchanged)};

struct LegacyImportOutcome
{
    QStringList rules; // uids
};
template<>
inline constexpr auto members<LegacyImportOutcome> = std::tuple{member("rules", &LegacyImportOutcome::rules)};

} // namespace mdash
