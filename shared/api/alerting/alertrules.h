#pragma once

#include "api/codec/described.h"

#include <QStringList>

#include <map>
#include <optional>

// Types of /api/alerting/rules, trash, bulk-edit and legacy/import. Times are epoch ms. A `rule` has the format of the provisioning API.
namespace mdash {

/// A metric that a rule reads, but of which its data source has no recent sample.
struct UnknownMetric
{
    std::string name;
    qint64 lastSeen = 0; // 0: not within the last 14 days; -1: the search for it failed; -2: the metric could not be checked
    UserText notice{};
};
template<>
inline constexpr auto members<UnknownMetric> = MemberList{
    member("name", &UnknownMetric::name), member("lastSeen", &UnknownMetric::lastSeen), member("notice", &UnknownMetric::notice)};

struct RuleListEntry
{
    QString uid, title, folderUid, folderTitle, group;
    qint64 intervalSeconds = 0;
    QString state; // firing, pending, normal, error, nodata, late, paused, recording or unknown
    QString lastError;
    std::map<std::string, std::string> labels;
    qint64 firing = 0, pending = 0; // instances
    QString provenance; // api, file or dashboard
    QString dashboardUid;
    qint64 panelId = 0;
    QStringList receivers; // contact points that the rule names directly
    std::optional<qint64> tookMs = {}; // duration of the latest evaluation on the responding node
    bool notEvaluated = false; // no evaluation is stored yet, so a state normal or recording means unknown
    std::vector<UnknownMetric> unknownMetrics{};
};
template<>
inline constexpr auto members<RuleListEntry> = MemberList{member("uid", &RuleListEntry::uid),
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
                                                          member("tookMs", &RuleListEntry::tookMs),
                                                          sparse("notEvaluated", &RuleListEntry::notEvaluated),
                                                          sparse("unknownMetrics", &RuleListEntry::unknownMetrics)};

struct RuleListPage
{
    qint64 total = 0; // over all pages
    std::map<QString, qint64> totals; // by state, after the other filters are applied
    std::vector<RuleListEntry> rules;
    qint64 withUnknownMetrics = 0; // counted like `totals`
};
template<>
inline constexpr auto members<RuleListPage> =
    MemberList{member("total", &RuleListPage::total), member("totals", &RuleListPage::totals), member("rules", &RuleListPage::rules),
               sparse("withUnknownMetrics", &RuleListPage::withUnknownMetrics)};

struct RuleForm
{
    RawJson rule;
    qint64 intervalSeconds = 0; // interval of the rule's group
    int version = 0;
    bool canEdit = false;
    std::vector<UnknownMetric> unknownMetrics{};
    bool canSilence = false; // as far as its folder decides
};
template<>
inline constexpr auto members<RuleForm> = MemberList{member("rule", &RuleForm::rule),
                                                     member("intervalSeconds", &RuleForm::intervalSeconds),
                                                     member("version", &RuleForm::version),
                                                     member("canEdit", &RuleForm::canEdit),
                                                     sparse("unknownMetrics", &RuleForm::unknownMetrics),
                                                     sparse("canSilence", &RuleForm::canSilence)};

struct RuleChange
{
    std::string path; // "data[0].model.expr"
    RawJson before, after; // null if the value is absent
};
template<>
inline constexpr auto members<RuleChange> =
    MemberList{member("path", &RuleChange::path), member("before", &RuleChange::before), member("after", &RuleChange::after)};

struct RuleVersion
{
    int version = 0;
    qint64 updatedAt = 0;
    QString updatedBy;
    RawJson rule;
    std::vector<RuleChange> changes; // compared with the previous version
};
template<>
inline constexpr auto members<RuleVersion> =
    MemberList{member("version", &RuleVersion::version), member("updatedAt", &RuleVersion::updatedAt),
               member("updatedBy", &RuleVersion::updatedBy), member("rule", &RuleVersion::rule), member("changes", &RuleVersion::changes)};

/// Newest first.
struct RuleVersionList
{
    std::vector<RuleVersion> versions;
};
template<>
inline constexpr auto members<RuleVersionList> = MemberList{member("versions", &RuleVersionList::versions)};

struct RuleTrashEntry
{
    QString uid, title, folderTitle, group;
    qint64 deletedAt = 0;
    QString deletedBy;
    QStringList receivers{}, muteTimings{}; // those that the rule names itself
};
template<>
inline constexpr auto members<RuleTrashEntry> = MemberList{member("uid", &RuleTrashEntry::uid),
                                                           member("title", &RuleTrashEntry::title),
                                                           member("folderTitle", &RuleTrashEntry::folderTitle),
                                                           member("group", &RuleTrashEntry::group),
                                                           member("deletedAt", &RuleTrashEntry::deletedAt),
                                                           member("deletedBy", &RuleTrashEntry::deletedBy),
                                                           sparse("receivers", &RuleTrashEntry::receivers),
                                                           sparse("muteTimings", &RuleTrashEntry::muteTimings)};

struct RuleTrash
{
    std::vector<RuleTrashEntry> rules;
};
template<>
inline constexpr auto members<RuleTrash> = MemberList{member("rules", &RuleTrash::rules)};

struct BulkEditOutcome
{
    QStringList changed, unchanged; // uids
};
template<>
inline constexpr auto members<BulkEditOutcome> =
    MemberList{member("changed", &BulkEditOutcome::changed), member("unchanged", &BulkEditOutcome::unchanged)};

struct LegacyImportOutcome
{
    QStringList rules; // uids
};
template<>
inline constexpr auto members<LegacyImportOutcome> = MemberList{member("rules", &LegacyImportOutcome::rules)};

} // namespace mdash
