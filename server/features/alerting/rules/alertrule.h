#pragma once

#include "base/clock.h"
#include "base/id.h"
#include "features/compatibility/behaviour.h"
#include "frames/frame.h"

#include <QString>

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
    std::chrono::seconds from{600}, to{0}; // before the evaluation's instant
    std::string model; // JSON object, with refId, intervalMs and maxDataPoints
};

enum class NoDataState { NoData, Alerting, Ok, KeepLast };
enum class ExecErrState { Error, Alerting, Ok, KeepLast };

/// A rule as it is stored. Who evaluates it needs nothing else. Plain value, shared read only between threads.
struct AlertRule
{
    qint64 id = 0;
    OrgId orgId;
    QString uid; // ≤ 40 characters
    QString folderUid;
    QString folderTitle; // read with the rule, for the label grafana_folder; not stored with it
    QString group;
    int groupIndex = 0; // its place in the group, from 1
    std::chrono::seconds interval{60}; // of the group; a multiple of 10 s
    QString title;
    std::string condition; // refId
    std::vector<AlertQuery> data;
    Millis pendingFor{0}, keepFiringFor{0};
    NoDataState noDataState = NoDataState::NoData;
    ExecErrState execErrState = ExecErrState::Error;
    Labels labels, annotations; // templates such as {{ $values.B.Value }}
    bool isPaused = false;
    QString provenance; // "", "api" or "file"
    QString dashboardUid;
    qint64 panelId = 0;
    int version = 1; // grows with each change
    qint64 updatedAt = 0; // ms
    std::string otherSettings = "{}"; // members of the API as they came; settingsOf() reads them
    // Read with the rule and not stored with it:
    Behaviour behaviour = Behaviour::Current;
    QString folderPath{}; // titles from the top folder down, joined by '/'; a '/' in a title is escaped by a backslash
};

} // namespace mdash
