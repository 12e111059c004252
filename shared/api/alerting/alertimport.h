#pragma once

#include "api/codec/described.h"

#include <QString>

#include <map>
#include <optional>

namespace mdash {

struct AlertImportFile
{
    QString name;
    std::string content;
    std::string contentBase64; // alternative to `content`: bytes in any encoding
};

/// POST /api/alerting/import and /api/alerting/shadow
struct AlertImportRequest
{
    std::vector<AlertImportFile> files;
    QString datasourceUid; // the data source that Prometheus rules query
    QString folderUid;
    bool dryRun = false;
    QString routes{}; // how the imported routes join the policy tree: separate (also if empty), merge or replace
    QStringList replicas{}; // URLs to add to the data source's jsonData.replicas
};

/// Something that was skipped or changed during the import.
struct AlertImportNote
{
    QString place;
    UserText text;
};

struct AlertImportFileReport
{
    QString name, kind;
    UserText error; // why the file could not be read at all
    std::vector<AlertImportNote> notes;
};

/// The numbers count the objects that now match the files, including those that matched before the import.
struct AlertImportReport
{
    std::vector<AlertImportFileReport> files;
    qint64 rules = 0, recordingRules = 0, contactPoints = 0, policies = 0, muteTimings = 0, templates = 0, inhibitRules = 0;
};

/// After a dry run, all fields except the report are empty.
struct AlertShadowStart
{
    AlertImportReport report;
    QString webhookUrl, alertsUrl, token, prometheusSnippet, alertmanagerSnippet;
};

/// The first notification that a receiver got, or would have got, that an alert is firing or resolved.
struct AlertShadowNotification
{
    qint64 at = 0;
    QString receiver, status;
    std::map<std::string, std::string> labels;
};

/// GET /api/alerting/shadow
struct AlertShadowReport
{
    QString state;
    qint64 startedAt = 0;
    qint64 paired = 0;
    qint64 waiting = 0; // sent by one system so recently that the other may still follow
    std::vector<AlertShadowNotification> onlyOurs, onlyTheirs; // newest first
    QStringList untested{}; // contact points that have delivered no test in shadow mode
};

template<>
inline constexpr auto members<AlertImportFile> =
    MemberList{member("name", &AlertImportFile::name), sparse("content", &AlertImportFile::content),
               sparse("contentBase64", &AlertImportFile::contentBase64)};
template<>
inline constexpr auto members<AlertImportRequest> =
    MemberList{member("files", &AlertImportRequest::files),         sparse("datasourceUid", &AlertImportRequest::datasourceUid),
               sparse("folderUid", &AlertImportRequest::folderUid), sparse("dryRun", &AlertImportRequest::dryRun),
               sparse("routes", &AlertImportRequest::routes),       sparse("replicas", &AlertImportRequest::replicas)};
template<>
inline constexpr auto members<AlertImportNote> =
    MemberList{member("place", &AlertImportNote::place), member("text", &AlertImportNote::text)};
template<>
inline constexpr auto members<AlertImportFileReport> =
    MemberList{member("name", &AlertImportFileReport::name), member("kind", &AlertImportFileReport::kind),
               sparse("error", &AlertImportFileReport::error), member("notes", &AlertImportFileReport::notes)};
template<>
inline constexpr auto members<AlertImportReport> = MemberList{member("files", &AlertImportReport::files),
                                                              member("rules", &AlertImportReport::rules),
                                                              member("recordingRules", &AlertImportReport::recordingRules),
                                                              member("contactPoints", &AlertImportReport::contactPoints),
                                                              member("policies", &AlertImportReport::policies),
                                                              member("timings", &AlertImportReport::muteTimings),
                                                              member("templates", &AlertImportReport::templates),
                                                              member("inhibitRules", &AlertImportReport::inhibitRules)};
template<>
inline constexpr auto members<AlertShadowStart> = MemberList{member("report", &AlertShadowStart::report),
                                                             member("webhookUrl", &AlertShadowStart::webhookUrl),
                                                             member("alertsUrl", &AlertShadowStart::alertsUrl),
                                                             member("token", &AlertShadowStart::token),
                                                             member("prometheusSnippet", &AlertShadowStart::prometheusSnippet),
                                                             member("alertmanagerSnippet", &AlertShadowStart::alertmanagerSnippet)};
template<>
inline constexpr auto members<AlertShadowNotification> =
    MemberList{member("at", &AlertShadowNotification::at), member("receiver", &AlertShadowNotification::receiver),
               member("status", &AlertShadowNotification::status, "firing|resolved"), member("labels", &AlertShadowNotification::labels)};
template<>
inline constexpr auto members<AlertShadowReport> = MemberList{member("state", &AlertShadowReport::state, "none|running|real"),
                                                              sparse("startedAt", &AlertShadowReport::startedAt),
                                                              member("paired", &AlertShadowReport::paired),
                                                              member("waiting", &AlertShadowReport::waiting),
                                                              member("onlyOurs", &AlertShadowReport::onlyOurs),
                                                              member("onlyTheirs", &AlertShadowReport::onlyTheirs),
                                                              sparse("untested", &AlertShadowReport::untested)};

} // namespace mdash
