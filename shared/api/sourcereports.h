#pragma once

#include "api/administration.h"

namespace mdash {

struct SourceHealthAtNode
{
    QString name, status;
    UserText message;
    std::optional<double> ms{}; // connection time, if only a connection is tested
    qint64 queries = 0, errors = 0, p95Ms = 0; // queries from this node to the data source in the last 15 minutes
    bool isPartial = false; // with ERROR: some of its replicas work
};

/// Response of GET /api/datasources/uid/:uid/health/nodes.
struct SourceHealthReport
{
    std::vector<SourceHealthAtNode> nodes;
};

struct SourceUser
{
    QString uid, title;
};

/// Response of GET /api/datasources/uid/:uid/usage.
struct SourceUsage
{
    std::vector<SourceUser> dashboards, libraryPanels, rules;
    bool more = false; // the lists may be incomplete
    std::vector<Dependants> uses{}; // all other kinds
};

template<>
inline constexpr auto members<SourceHealthAtNode> =
    MemberList{member("name", &SourceHealthAtNode::name),       member("status", &SourceHealthAtNode::status, "OK|ERROR|SILENT"),
               member("message", &SourceHealthAtNode::message), member("ms", &SourceHealthAtNode::ms),
               sparse("queries", &SourceHealthAtNode::queries), sparse("errors", &SourceHealthAtNode::errors),
               sparse("p95Ms", &SourceHealthAtNode::p95Ms),     sparse("isPartial", &SourceHealthAtNode::isPartial)};
template<>
inline constexpr auto members<SourceHealthReport> = MemberList{member("nodes", &SourceHealthReport::nodes)};
template<>
inline constexpr auto members<SourceUser> = MemberList{member("uid", &SourceUser::uid), member("title", &SourceUser::title)};
template<>
inline constexpr auto members<SourceUsage> =
    MemberList{member("dashboards", &SourceUsage::dashboards), member("libraryPanels", &SourceUsage::libraryPanels),
               member("rules", &SourceUsage::rules), member("more", &SourceUsage::more), sparse("uses", &SourceUsage::uses)};

} // namespace mdash
