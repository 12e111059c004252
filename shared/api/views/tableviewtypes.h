#pragma once

#include "api/codec/described.h"
#include "panels/panelview.h"

namespace mdash {

// The JSON form of tables and traces. Include panelviewtypes.h, which has the types that these contain.

template<>
inline constexpr auto members<view::TraceService> = MemberList{
    member("name", &view::TraceService::name), member("colour", &view::TraceService::colour), member("tags", &view::TraceService::tags)};
template<>
inline constexpr auto members<view::TraceSpan> =
    MemberList{member("id", &view::TraceSpan::id),
               member("name", &view::TraceSpan::name),
               member("service", &view::TraceSpan::service),
               member("depth", &view::TraceSpan::depth),
               member("start", &view::TraceSpan::start),
               member("duration", &view::TraceSpan::duration),
               sparse("isError", &view::TraceSpan::isError),
               sparse("defect", &view::TraceSpan::defect, "missingParent|cycle|repeatedId|beforeParent"),
               sparse("critical", &view::TraceSpan::critical),
               member("details", &view::TraceSpan::details)};
template<>
inline constexpr auto members<view::Trace> = MemberList{member("id", &view::Trace::id),
                                                        sparse("sourceUid", &view::Trace::sourceUid),
                                                        member("start", &view::Trace::start),
                                                        member("duration", &view::Trace::duration),
                                                        member("services", &view::Trace::services),
                                                        member("spans", &view::Trace::spans)};
template<>
inline constexpr auto members<view::TableColumn> =
    MemberList{member("name", &view::TableColumn::name),
               member("type", &view::TableColumn::type, "time|number|string|boolean"),
               member("width", &view::TableColumn::width),
               member("minWidth", &view::TableColumn::minWidth),
               member("align", &view::TableColumn::align, "left|center|right"),
               member("cell", &view::TableColumn::cell,
                      "auto|color-text|color-background|color-background-solid|gauge-basic|gauge-gradient|gauge-lcd|sparkline|json|image"),
               member("sortable", &view::TableColumn::sortable),
               sparse("wrap", &view::TableColumn::wrap),
               sparse("wrapHeader", &view::TableColumn::wrapHeader),
               sparse("inspect", &view::TableColumn::inspect),
               member("filterable", &view::TableColumn::filterable),
               sparse("gaugeValue", &view::TableColumn::gaugeValue, "text|hidden"),
               sparse("imageAlt", &view::TableColumn::imageAlt),
               sparse("imageTitle", &view::TableColumn::imageTitle),
               sparse("showsLinks", &view::TableColumn::showsLinks),
               member("sparkStyle", &view::TableColumn::sparkStyle)};
template<>
inline constexpr auto members<view::Pill> = MemberList{member("text", &view::Pill::text), member("colour", &view::Pill::colour)};
template<>
inline constexpr auto members<view::TableFilter> = MemberList{
    member("column", &view::TableFilter::column), member("text", &view::TableFilter::text), member("values", &view::TableFilter::values)};
template<>
inline constexpr auto members<view::Cell> =
    MemberList{sparse("t", &view::Cell::text),       sparse("v", &view::Cell::value),  sparse("c", &view::Cell::colour),
               sparse("b", &view::Cell::background), member("g", &view::Cell::ratio),  drawn(sparse("s", &view::Cell::spark)),
               sparse("l", &view::Cell::links),      member("n", &view::Cell::nested), sparse("p", &view::Cell::pills),
               sparse("m", &view::Cell::markup),     sparse("tip", &view::Cell::tip)};
template<>
inline constexpr auto members<view::TableSort> =
    MemberList{member("column", &view::TableSort::column), member("desc", &view::TableSort::desc)};
template<>
inline constexpr auto members<view::TableBody> = MemberList{member("columns", &view::TableBody::columns),
                                                            member("rows", &view::TableBody::rows),
                                                            sparse("footer", &view::TableBody::footer),
                                                            sparse("footerFilters", &view::TableBody::footerFilters),
                                                            member("sort", &view::TableBody::sort),
                                                            member("total", &view::TableBody::total),
                                                            member("showHeader", &view::TableBody::showHeader),
                                                            sparse("cellHeight", &view::TableBody::cellHeight, "sm|md|lg"),
                                                            sparse("pagination", &view::TableBody::pagination),
                                                            sparse("frames", &view::TableBody::frames),
                                                            sparse("frame", &view::TableBody::frame),
                                                            sparse("data", &view::TableBody::data, "query|transformed|visible"),
                                                            sparse("combined", &view::TableBody::combined),
                                                            sparse("nested", &view::TableBody::nested),
                                                            sparse("frozenColumns", &view::TableBody::frozenColumns),
                                                            member("maxRowHeight", &view::TableBody::maxRowHeight),
                                                            member("trace", &view::TableBody::trace)};

} // namespace mdash
