#pragma once

#include "base/id.h"

#include <QString>

#include <map>

namespace mdash {

/// What an object can refer to. DashboardData is what a dashboard shows, which is also lost with one of its data sources.
enum class Referent { Organisation, User, Team, Folder, Dashboard, DashboardData, DataSource };

/// The objects that a question is about, such as a folder and everything in it.
struct ReferenceTargets
{
    struct Names
    {
        QString uid, title; // set for folders, dashboards and data sources
    };
    using ById = std::map<qint64, Names>;

    OrgId orgId;
    std::map<Referent, ById> objects{};

    [[nodiscard]] static ReferenceTargets one(OrgId orgId, Referent type, qint64 id, const Names &names = {})
    {
        return {orgId, {{type, ById{{id, names}}}}};
    }
    [[nodiscard]] const ById &of(Referent type) const
    {
        static const ById none;
        const auto found = objects.find(type);
        return found == objects.end() ? none : found->second;
    }
};

} // namespace mdash
