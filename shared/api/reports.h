#pragma once

#include "api/codec/described.h"

#include <QString>

#include <map>
#include <optional>

namespace mdash {

/// When a report is sent. Field names in this file are those of Grafana's reporting API.
struct ReportSchedule
{
    /// ISO 8601; without an offset, a local time in timeZone. The start gives the time of day, the weekday and the day of the month.
    QString startDate{}, endDate{};
    QString frequency{}; // once, hourly, daily, weekly, monthly, last (day of each month), custom or never
    QString intervalFrequency{}; // for custom: hours, days, weeks or months
    int intervalAmount = 0;
    bool workdaysOnly = false;
    QString timeZone{}; // empty means UTC
    QString dayOfMonth{}; // for monthly: "last", or the day of startDate, which is not returned
    [[nodiscard]] QString effectiveFrequency() const { return frequency == u"monthly" && dayOfMonth == u"last" ? dayOfMonth : frequency; }
    friend bool operator==(const ReportSchedule &, const ReportSchedule &) = default;
};
template<>
inline constexpr auto members<ReportSchedule> = MemberList{sparse("startDate", &ReportSchedule::startDate),
                                                           sparse("endDate", &ReportSchedule::endDate),
                                                           member("frequency", &ReportSchedule::frequency),
                                                           sparse("intervalFrequency", &ReportSchedule::intervalFrequency),
                                                           sparse("intervalAmount", &ReportSchedule::intervalAmount),
                                                           sparse("workdaysOnly", &ReportSchedule::workdaysOnly),
                                                           sparse("timeZone", &ReportSchedule::timeZone),
                                                           sparse("dayOfMonth", &ReportSchedule::dayOfMonth)};

struct ReportOptions
{
    QString orientation{}; // landscape or portrait
    QString layout{}; // grid
    friend bool operator==(const ReportOptions &, const ReportOptions &) = default;
};
template<>
inline constexpr auto members<ReportOptions> =
    MemberList{sparse("orientation", &ReportOptions::orientation), sparse("layout", &ReportOptions::layout)};

struct ReportDashboardName
{
    QString uid{};
    qint64 id = 0; // read-only, like the name; both are missing if the dashboard was deleted
    QString name{};
};
template<>
inline constexpr auto members<ReportDashboardName> = MemberList{
    member("uid", &ReportDashboardName::uid), sparse("id", &ReportDashboardName::id), sparse("name", &ReportDashboardName::name)};

/// If both are empty, the dashboard's time range is used. It has no operator==, so sparse() always writes it: Terraform's provider crashes
/// without it.
struct ReportTimeRange
{
    QString from{}, to{};
};
template<>
inline constexpr auto members<ReportTimeRange> = MemberList{sparse("from", &ReportTimeRange::from), sparse("to", &ReportTimeRange::to)};

using ReportVariable = std::variant<std::string, std::vector<std::string>>;

[[nodiscard]] inline std::vector<std::string> reportVariableValues(const ReportVariable &variable)
{
    const auto *one = std::get_if<std::string>(&variable);
    return one ? std::vector{*one} : std::get<std::vector<std::string>>(variable);
}

struct ReportDashboard
{
    ReportDashboardName dashboard{};
    ReportTimeRange timeRange{};
    std::map<std::string, ReportVariable> reportVariables{}; // other variables keep the values that are saved with the dashboard
};
template<>
inline constexpr auto members<ReportDashboard> =
    MemberList{member("dashboard", &ReportDashboard::dashboard), sparse("timeRange", &ReportDashboard::timeRange),
               sparse("reportVariables", &ReportDashboard::reportVariables)};

/// POST /api/reports and PUT /api/reports/:id.
struct ReportDefinition
{
    QString name{};
    QString recipients{}, replyTo{}; // addresses, separated by commas
    QString subject{}; // empty uses the report's name
    QString message{};
    ReportSchedule schedule{};
    ReportOptions options{};
    bool enableDashboardUrl = false;
    std::vector<ReportDashboard> dashboards{}; // exactly one
    std::vector<QString> formats{}; // pdf
    QString state{}; // scheduled, paused or draft; empty leaves it unchanged. Responses have expired for a schedule without further runs.
    qint64 version = 0; // the version that was edited; 0 overwrites any version
};
template<>
inline constexpr auto members<ReportDefinition> = MemberList{member("name", &ReportDefinition::name),
                                                             member("recipients", &ReportDefinition::recipients),
                                                             sparse("replyTo", &ReportDefinition::replyTo),
                                                             sparse("subject", &ReportDefinition::subject),
                                                             sparse("message", &ReportDefinition::message),
                                                             member("schedule", &ReportDefinition::schedule),
                                                             sparse("options", &ReportDefinition::options),
                                                             sparse("enableDashboardUrl", &ReportDefinition::enableDashboardUrl),
                                                             member("dashboards", &ReportDefinition::dashboards),
                                                             sparse("formats", &ReportDefinition::formats),
                                                             sparse("state", &ReportDefinition::state),
                                                             sparse("version", &ReportDefinition::version)};

/// One e-mail of a report. Times are epoch ms.
struct ReportRun
{
    QString id{}; // the part of the Message-ID before the @
    qint64 scheduledAt = 0; // the value of "now" in the report's time range
    QString requestedBy{}; // empty for a scheduled run
    QString recipients{};
    QString
        state{}; // pending, sending, retrying, sent, incomplete (sent with failed panels), partial (some addresses were refused) or failed
    int attempts = 0;
    bool mayBeDuplicate = false;
    QString node{}; // node of the last attempt
    qint64 finishedAt = 0, retryAt = 0;
    QString error{};
    QString reason{}; // the mail server's reply or the connection error; for server administrators only
};
template<>
inline constexpr auto members<ReportRun> = MemberList{member("id", &ReportRun::id),
                                                      member("scheduledAt", &ReportRun::scheduledAt),
                                                      sparse("requestedBy", &ReportRun::requestedBy),
                                                      member("recipients", &ReportRun::recipients),
                                                      member("state", &ReportRun::state),
                                                      member("attempts", &ReportRun::attempts),
                                                      sparse("mayBeDuplicate", &ReportRun::mayBeDuplicate),
                                                      sparse("node", &ReportRun::node),
                                                      sparse("finishedAt", &ReportRun::finishedAt),
                                                      sparse("retryAt", &ReportRun::retryAt),
                                                      sparse("error", &ReportRun::error),
                                                      sparse("reason", &ReportRun::reason)};

/// GET /api/reports/:id/history, newest first.
struct ReportRunList
{
    std::vector<ReportRun> runs;
};
template<>
inline constexpr auto members<ReportRunList> = MemberList{member("runs", &ReportRunList::runs)};

/// GET /api/reports/:id, and an element of GET /api/reports.
struct Report : ReportDefinition
{
    qint64 id = 0, orgId = 0;
    qint64 userId = 0; // the owner, who is the user that saved it last
    QString ownerLogin{}; // empty if the owner was deleted
    std::string created{}, updated{};
    qint64 nextRunAt = 0; // epoch ms; 0 if there is no next run
    bool isUnlicensed = false; // paused until a valid licence is installed
    UserText problem{}; // a problem with the owner or the dashboard that would make a run fail now
    std::optional<ReportRun> lastRun{};
};
template<>
inline constexpr auto members<Report> = MemberList{member("id", &Report::id),
                                                   member("userId", &Report::userId),
                                                   member("orgId", &Report::orgId),
                                                   members<ReportDefinition>,
                                                   member("created", &Report::created),
                                                   member("updated", &Report::updated),
                                                   sparse("ownerLogin", &Report::ownerLogin),
                                                   sparse("nextRunAt", &Report::nextRunAt),
                                                   sparse("isUnlicensed", &Report::isUnlicensed),
                                                   sparse("problem", &Report::problem),
                                                   member("lastRun", &Report::lastRun)};

/// PATCH /api/reports/:id.
struct ReportStateChange
{
    QString state;
};
template<>
inline constexpr auto members<ReportStateChange> = MemberList{member("state", &ReportStateChange::state, "scheduled|paused")};

/// POST /api/reports/email.
struct ReportSending
{
    std::variant<qint64, QString> id;
    QString emails{}; // overrides the report's recipients
    bool useEmailsFromReport = false;
};
template<>
inline constexpr auto members<ReportSending> = MemberList{member("id", &ReportSending::id), sparse("emails", &ReportSending::emails),
                                                          sparse("useEmailsFromReport", &ReportSending::useEmailsFromReport)};

/// GET /api/reports/status. Describes the responding node.
struct ReportingStatus
{
    bool isLicensed = false;
    UserText licenceMessage{};
    UserText problem{}; // why this node cannot send reports even with a licence
};
template<>
inline constexpr auto members<ReportingStatus> =
    MemberList{member("isLicensed", &ReportingStatus::isLicensed), member("licenceMessage", &ReportingStatus::licenceMessage),
               sparse("problem", &ReportingStatus::problem)};

} // namespace mdash
