#include "features/operations/live/dashboardnews.h"

#include "base/json.h"
#include "features/identity/people/avatar.h"

namespace mdash {
namespace {

const char *nameOf(DashboardNews::Action action)
{
    switch (action) {
    case DashboardNews::Action::Saved: return "saved";
    case DashboardNews::Action::Deleted: return "deleted";
    case DashboardNews::Action::EditingEnded: return "editing-ended";
    case DashboardNews::Action::EditingStarted: break;
    }
    return "editing-started";
}

} // namespace

std::string DashboardNews::json() const
{
    std::string text;
    JsonWriter out(text);
    out.beginObject().member("uid", uid).member("action", nameOf(action)).key("user").beginObject();
    if (user.id.isSet())
        out.member("id", user.id.value).member("name", user.name).member("login", user.login);
    out.member("avatarUrl", avatarPath(user.email, user.login)).endObject();
    if (!sessionId.isEmpty())
        out.member("sessionId", sessionId);
    if (!message.isEmpty())
        out.member("message", message);
    if (version > 0)
        out.member("version", version);
    if (timestamp > 0)
        out.member("timestamp", timestamp);
    if (!title.isEmpty())
        out.member("title", title);
    if (!node.isEmpty())
        out.member("node", node);
    out.endObject();
    return text;
}

} // namespace mdash
