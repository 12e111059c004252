#include "platform/work/worklabel.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

UserText subjectOfWork(const WorkLabel &label)
{
    const std::string &object = label.object, &part = label.part;
    switch (label.kind) {
    case WorkKind::Request: return userText("work.request", u"request %1"_s, object);
    case WorkKind::Panel:
        return part.empty() ? userText("work.dashboard", u"dashboard %1 (version %2)"_s, object, label.version)
                            : userText("work.panel", u"panel %1 of dashboard %2 (version %3)"_s, part, object, label.version);
    case WorkKind::Preview: return userText("work.preview", u"preview in Explore or the editor"_s);
    case WorkKind::Image: return userText("work.image", u"image of alert rule %1"_s, object);
    case WorkKind::Report: return userText("work.report", u"report %1"_s, object);
    case WorkKind::Rule: return userText("work.rule", u"alert rule %1 (version %2)"_s, object, label.version);
    case WorkKind::Group: return userText("work.group", u"alert group %1"_s, object);
    case WorkKind::Notification: return userText("work.notification", u"notification with the templates of integration %1"_s, object);
    case WorkKind::DefaultNotification:
        return userText("work.defaultNotification", u"notification with the default text to integration %1"_s, object);
    case WorkKind::Job: break;
    }
    return userText("work.job", u"job %1"_s, object);
}

} // namespace

UserText WorkLabel::description() const
{
    UserText text = subjectOfWork(*this);
    if (orgId != 0)
        text = userText("work.inOrganisation", u"%1 in organisation %2"_s, text, orgId);
    const bool namesCaller = kind == WorkKind::Request || kind == WorkKind::Panel || kind == WorkKind::Preview;
    return namesCaller && !caller.empty() ? userText("work.forCaller", u"%1, for %2"_s, text, caller) : text;
}

WorkLabelPtr makeLabel(WorkLabel label)
{
    return std::make_shared<const WorkLabel>(std::move(label));
}

std::string shortHashOf(std::string_view text)
{
    return std::to_string(static_cast<quint32>(std::hash<std::string_view>()(text)));
}

} // namespace mdash
