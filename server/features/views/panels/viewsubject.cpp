#include "features/views/panels/viewsubject.h"

#include "platform/work/work.h"

namespace mdash {

WorkLabelPtr labelOfView(OrgId orgId, const StoredDashboard &stored, std::string content, bool isPreview)
{
    return makeLabel({.kind = isPreview ? WorkKind::Preview : WorkKind::Panel,
                      .orgId = orgId.value,
                      .object = stored.uid.empty() && !isPreview ? Work::current().label().caller : stored.uid,
                      .version = stored.version,
                      .variant = std::move(content),
                      .caller = Work::current().label().caller,
                      .isForViewer = true});
}

Qt::DayOfWeek weekStartOf(const DashboardModel &model, const ViewRequest &request)
{
    const std::string &own = model.time.weekStart;
    const std::string &day = own.empty() || own == "browser" ? request.weekStart : own;
    return day == "sunday" ? Qt::Sunday : day == "saturday" ? Qt::Saturday : Qt::Monday;
}

bool usesBrowserZone(const DashboardModel &model, const ViewRequest &request)
{
    const std::string &named = request.timezone.empty() ? model.time.timezone : request.timezone;
    return named.empty() || named == "browser";
}

BuiltInValues builtInsOf(const ViewSubject &subject)
{
    BuiltInValues values;
    values.range = subject.range;
    values.zone = subject.zone;
    values.rawFrom = subject.rawFrom;
    values.rawTo = subject.rawTo;
    values.dashboardUid = subject.stored.uid;
    values.dashboardTitle = subject.dashboard->model->title;
    values.orgId = subject.caller.orgId.value;
    values.orgName = subject.orgName.toStdString();
    values.userId = subject.caller.userId.value;
    values.userLogin = subject.caller.login.toStdString();
    values.userEmail = subject.caller.email.toStdString();
    values.mayQuery = subject.mayQuery;
    values.dateFormats = subject.dateFormats;
    return values;
}

std::vector<const AnnotationModel *> enabledAnnotationsOf(const ViewSubject &subject)
{
    const auto &switches = subject.request.annotationSwitches;
    std::vector<const AnnotationModel *> enabled;
    for (const AnnotationModel &query : subject.dashboard->model->annotations) {
        const auto found = query.hidden || subject.terms.isForVisitor ? switches.end() : switches.find(query.key);
        if (found == switches.end() ? query.enabled : found->second)
            enabled.push_back(&query);
    }
    return enabled;
}

} // namespace mdash
