#pragma once

#include "base/clock.h"
#include "base/id.h"
#include "frames/frame.h"

#include <QStringList>

#include <optional>
#include <string>
#include <vector>

namespace mdash {

/// One query or expression of a rule.
struct AlertQuery
{
    std::string refId;
    std::string datasourceUid; // "__expr__" for expressions
    std::string queryType;
    std::chrono::seconds from{600}, to{0}; // before the evaluation time
    std::string model; // JSON object, with refId, intervalMs and maxDataPoints
    bool hasOldExpressionUid = false; // it was given as "-100", which Grafana's APIs return
};

enum class NoDataState { NoData, Alerting, Ok, KeepLast };
enum class ExecErrState { Error, Alerting, Ok, KeepLast };

/// A stored rule, with everything needed to evaluate it. A plain value, shared read-only between threads.
struct AlertRule
{
    qint64 id = 0;
    OrgId orgId;
    QString uid; // ≤ 40 characters
    QString folderUid;
    QString folderTitle; // loaded with the rule, but not stored in it
    QString group;
    int groupIndex = 0; // position in the group, from 1
    std::chrono::seconds interval{60}; // of the group; a multiple of 10 s
    QString title;
    std::string condition; // refId
    std::vector<AlertQuery> data;
    Millis pendingFor{0}, keepFiringFor{0};
    NoDataState noDataState = NoDataState::NoData;
    ExecErrState execErrState = ExecErrState::Error;
    Labels labels, annotations; // templates such as {{ $values.B.Value }}
    bool isPaused = false;
    QString provenance; // see provenance.h
    QString dashboardUid;
    qint64 panelId = 0;
    int version = 1; // incremented by each change
    TimePoint updatedAt{};
    std::string otherSettings = "{}"; // API fields as received; settingsOf() parses them
    // Loaded with the rule, but not stored in it:
    QStringList folderPath{}; // titles from the top folder down to its own; empty in General

    /// The label grafana_folder, and the folder's name in the ruler and Prometheus APIs.
    [[nodiscard]] QString folderName() const { return folderPath.size() < 2 ? folderTitle : folderPath.join(u'/'); }
};

} // namespace mdash
