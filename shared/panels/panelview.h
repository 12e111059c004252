#pragma once

#include "panels/bodies/figures.h"
#include "panels/bodies/rows.h"
#include "panels/bodies/values.h"

/// What a panel has to draw: finished names, colours, texts and numbers. The wire form is described
/// in shared/api/views/panelviewtypes.h; shared/api/views/panelviewjson.h writes it.
namespace mdash::view {

enum class PanelState { Done, NoData, Error, Unsupported };

struct PanelError
{
    std::string messageId;
    UserText message;
    std::string hint;
    std::string refId;
    std::string source{}; // name of the data source, if the source failed and not the query
    friend bool operator==(const PanelError &, const PanelError &) = default;
};

/// One query as it was sent; filled only for viewers who may inspect it.
struct QueryInfo
{
    std::string refId;
    std::string text;
    std::string source;
    double milliseconds = 0;
    std::size_t points = 0;
    std::string sourceUid, expression; // to ask the same in Explore; empty where the query is no text
    friend bool operator==(const QueryInfo &, const QueryInfo &) = default;
};

/// A query or expression with its variables replaced and its macros kept.
struct ExportedQuery
{
    std::string refId, sourceUid, sourceType;
    std::string model; // JSON
    bool hidden = false;
    friend bool operator==(const ExportedQuery &, const ExportedQuery &) = default;
};

/// A panel's queries for Explore or for an alert rule.
struct ExportedQueries
{
    std::vector<ExportedQuery> queries{};
    Range range{}; // for a rule, relative to the evaluation time
    // For Explore:
    bool hasOwnRange = false; // not the dashboard's
    std::string minInterval{};
    std::optional<std::int64_t> maxDataPoints{};
    // For a rule:
    std::string condition{}; // a refId
    bool needsThreshold = false; // the condition is a placeholder
    bool isNoDataNormal = false; // the query returns only the series that fire
    friend bool operator==(const ExportedQueries &, const ExportedQueries &) = default;
};

using Body = std::variant<std::monostate, TimeSeriesBody, StatsBody, TableBody, SlicesBody, HeatmapBody, BarsBody, SpansBody, LogsBody,
                          TextBody, ListBody, TrendBody, XyBody, MapBody, GraphBody, CanvasBody>;

} // namespace mdash::view

namespace mdash {

/// Everything needed to draw one panel instance.
struct PanelView
{
    std::string type; // after upgrade
    view::PanelState state = view::PanelState::Done;
    std::string title;
    std::string description;
    std::vector<view::TextNode> descriptionNodes; // empty if the description has no Markdown
    view::Links links;
    std::vector<Notice> notices;
    std::optional<view::PanelError> error;
    std::vector<view::QueryInfo> queries;
    std::optional<std::size_t> count; // series, slices, bars, values or rows shown; absent for text and lists
    UserText timeInfo;
    std::string noValue; // what the panel says in place of "no data", if it says so itself
    view::Body body;
    std::optional<view::ExportedQueries> exported{}; // in place of a body; the notices then name what it lacks
    qint64 timeShiftMs = 0; // by which its times lie before the dashboard's
    std::vector<std::string> streams{}; // the Live channels whose messages change it

    friend bool operator==(const PanelView &, const PanelView &) = default;
};

} // namespace mdash
