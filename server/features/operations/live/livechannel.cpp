#include "features/operations/live/livechannel.h"

#include <algorithm>
#include <charconv>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t longestChannel = 160;
constexpr std::string_view dashboards = "grafana/dashboard/uid/";

bool isNameCharacter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
}

bool isPathCharacter(char c)
{
    return isNameCharacter(c) || c == '/' || c == '.' || c == '=';
}

} // namespace

Result<LiveChannel> LiveChannel::parse(OrgId orgId, std::string_view address)
{
    const auto invalid = fail(ErrorCode::InvalidInput, userText("live.invalidChannel", u"invalid channel ID"_s));
    const std::size_t scope = address.find('/');
    const std::size_t space = scope == std::string_view::npos ? scope : address.find('/', scope + 1);
    if (space == std::string_view::npos || scope == 0 || space == scope + 1 || space + 1 == address.size())
        return invalid;
    const std::string_view names = address.substr(0, space), path = address.substr(space + 1);
    const bool isWellFormed = std::ranges::all_of(names, [](char c) { return c == '/' || isNameCharacter(c); })
        && std::ranges::all_of(path, isPathCharacter);
    LiveChannel channel{orgId, std::string(address)};
    if (!isWellFormed || channel.name().size() > longestChannel)
        return invalid;
    return channel;
}

Result<LiveChannel> LiveChannel::parseName(std::string_view name)
{
    qint64 org = 0;
    const auto [end, error] = std::from_chars(name.data(), name.data() + name.size(), org);
    if (error != std::errc() || org <= 0 || end == name.data() + name.size() || *end != '/')
        return fail(ErrorCode::InvalidInput, userText("live.invalidChannel", u"invalid channel ID"_s));
    return parse(OrgId{org}, name.substr(static_cast<std::size_t>(end - name.data()) + 1));
}

LiveChannel LiveChannel::ofDashboard(OrgId orgId, std::string_view uid)
{
    return {orgId, std::string(dashboards) + std::string(uid)};
}

std::string_view LiveChannel::dashboardUid() const
{
    return address.starts_with(dashboards) ? std::string_view(address).substr(dashboards.size()) : std::string_view();
}

} // namespace mdash
