#pragma once

#include "base/error.h"
#include "base/id.h"

#include <string>
#include <string_view>

namespace mdash {

/// Where live messages go: scope/namespace/path of one organisation, as "grafana/dashboard/uid/abc" or "stream/cpu/load".
struct LiveChannel
{
    OrgId orgId;
    std::string address; // without the organisation

    /// Reads an address as API clients give it. Fails with InvalidInput "invalid channel ID".
    [[nodiscard]] static Result<LiveChannel> parse(OrgId orgId, std::string_view address);
    /// Reads a name as it stands on the socket: "1/grafana/dashboard/uid/abc".
    [[nodiscard]] static Result<LiveChannel> parseName(std::string_view name);
    [[nodiscard]] static LiveChannel ofDashboard(OrgId orgId, std::string_view uid);
    /// Saves and deletions of all dashboards; for administrators.
    [[nodiscard]] static LiveChannel ofAllSaves(OrgId orgId) { return {orgId, "grafana/dashboard/gitops"}; }
    /// Who begins and ends to edit any dashboard; for administrators.
    [[nodiscard]] static LiveChannel ofAllEditors(OrgId orgId) { return {orgId, "grafana/dashboard/editors"}; }
    /// Whoever feeds it decides for each message who may hear it.
    [[nodiscard]] static LiveChannel ofAlertStates(OrgId orgId) { return {orgId, "grafana/alerting/states"}; }

    [[nodiscard]] std::string name() const { return std::to_string(orgId.value) + "/" + address; }
    /// Of a dashboard's channel; else empty.
    [[nodiscard]] std::string_view dashboardUid() const;
    [[nodiscard]] bool isBroadcast() const { return address.starts_with("grafana/broadcast/"); }
    /// Data frames that programs push.
    [[nodiscard]] bool isStream() const { return address.starts_with("stream/"); }
    /// See RandomStream. The plugin has had two ids.
    [[nodiscard]] bool isRandomStream() const
    {
        return address == "plugin/testdata/random-2s-stream" || address == "plugin/grafana-testdata-datasource/random-2s-stream";
    }

    friend bool operator==(const LiveChannel &, const LiveChannel &) = default;
};

} // namespace mdash
